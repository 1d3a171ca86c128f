package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.Copies;
import java.util.List;

/** A drill that has done what spec.restoreFrom would do after a loss. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ProvenRecovery(
        @JsonPropertyDescription("Name of the Restore that made this test.")
        String name,

        @JsonPropertyDescription("When the temporary cluster began to serve clients (RFC 3339).")
        String at,

        @JsonPropertyDescription("The time from the creation of that cluster until then, for example 91s.")
        String duration,

        @JsonPropertyDescription("The same time in seconds.")
        Long seconds,

        @JsonPropertyDescription("The features of the snapshot that the test did not restore.")
        List<String> leftOutFeatures,

        @JsonPropertyDescription("The result, with the indices and settings that were left out.")
        String message) {

    public ProvenRecovery {
        leftOutFeatures = Copies.of(leftOutFeatures);
    }
}
