package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.Copies;
import dev.shardwright.api.Remedy;
import java.util.List;

/** Why a Restore has not started. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RestoreRefusal(
        @JsonPropertyDescription("What is wrong. If there is no remedy, also what to change in the spec.")
        String cause,

        @JsonPropertyDescription("The commands that lead out, in the order in which to consider them.")
        List<Remedy> remedies) {

    public RestoreRefusal {
        remedies = Copies.of(remedies);
    }
}
