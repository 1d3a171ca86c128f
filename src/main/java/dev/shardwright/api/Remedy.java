package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** One way out of a problem. Clients show it, and quote its words for their shell. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Remedy(
        @JsonPropertyDescription("What the command does, and what that costs. Absent if a message says it.")
        String description,

        @JsonPropertyDescription("The command, as a list of words without quotes.")
        List<String> command,

        @JsonPropertyDescription("The command as the messages of this status write it. Absent if it has a description.")
        String text) {

    public Remedy {
        command = Copies.of(command);
    }

    public Remedy(String description, List<String> command) {
        this(description, command, null);
    }
}
