package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** One way out of a problem. Clients show it, and quote its words for their shell. */
public record Remedy(
        @JsonPropertyDescription("What the command does, and what that costs.")
        String description,

        @JsonPropertyDescription("The command, as a list of words without quotes.")
        List<String> command) {

    public Remedy {
        command = Copies.of(command);
    }
}
