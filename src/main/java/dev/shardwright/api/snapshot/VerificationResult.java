package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.Copies;
import java.util.List;

/** The result of the comparison. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record VerificationResult(
        @JsonPropertyDescription("How many indices were compared.")
        Integer indices,

        @JsonPropertyDescription("How many documents the compared indices have.")
        Long documents,

        @JsonPropertyDescription("How many documents were compared by their hash.")
        Integer samples,

        @JsonPropertyDescription("How many indices differ.") Integer differing,

        @JsonPropertyDescription("The first 20 indices that differ.")
        List<Mismatch> mismatches,

        @JsonPropertyDescription(
                "ConfigMap with all indices that differ or were not compared. Absent if both lists are complete.")
        String mismatchesConfigMap,

        @JsonPropertyDescription(
                "The first 20 restored indices that could not be compared, with the reason, for example that the"
                        + " index was closed when the snapshot was taken.")
        List<Mismatch> notCompared) {

    public VerificationResult {
        mismatches = Copies.of(mismatches);
        notCompared = Copies.of(notCompared);
    }
}
