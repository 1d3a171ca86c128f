package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** The last change of the spec for which nodes were restarted. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RestartStatus(
        @JsonPropertyDescription("When the first node was about to stop.")
        String startedAt,

        @JsonPropertyDescription(
                "The changed fields, for example spec.nodePools[data].heap: 4Gi -> 8Gi. At most 20. Values that can be"
                        + " secrets are left out. Empty if the earlier values were not stored.")
        List<String> fields,

        @JsonPropertyDescription("The names of the ControllerRevisions that the restarted nodes get.")
        List<String> revisions) {

    public RestartStatus {
        fields = Copies.of(fields);
        revisions = Copies.of(revisions);
    }
}
