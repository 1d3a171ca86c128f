package dev.shardwright.api.content;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.Reported;
import dev.shardwright.api.snapshot.Cutover;
import dev.shardwright.api.snapshot.RestoreSpec;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;

/** How the documents of an index with copyFrom are copied. */
public record CopyJobSpec(
        @Reported
        @Size(max = 20)
        @ValidationRule(value = RestoreSpec.RATE, message = RestoreSpec.RATE_MESSAGE)
        @JsonPropertyDescription(
                "How fast each copy reads its old index, for example 50mb or unlimited. Default: 20mb.")
        String maxBytesPerSec,

        @Reported(Reported.As.OBJECT)
        @SchemaFrom(type = Object.class)
        @PreserveUnknownFields
        @JsonPropertyDescription("Changes to the pod template of the Job, such as tolerations, resources and"
                + " imagePullSecrets, merged as in an ElasticCluster. The name of the container is copy.")
        Map<String, Object> podTemplate,

        @Reported
        @Min(15)
        @Max(Cutover.LONGEST_BLOCK)
        @JsonPropertyDescription(
                "The longest time in seconds for which a copy blocks writes to its old index. Default: 20."
                        + " The application must repeat its writes for longer than this. A change does not begin a copy again.")
        Integer maxBlockSeconds) {
    public static final CopyJobSpec DEFAULT = new CopyJobSpec(null, null, null);

    /** The manual tells applications to repeat a write for 25.5 seconds. */
    private static final int BLOCK_SECONDS = 20;

    public int blockSeconds() {
        return maxBlockSeconds == null ? BLOCK_SECONDS : maxBlockSeconds;
    }
}
