package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** One way out of a problem. Clients show it, and quote its words for their shell. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Remedy(
        @JsonPropertyDescription(
                "What the command does, and what that costs. Absent if an earlier release has written it.")
        String description,

        @JsonPropertyDescription("The command, as a list of words without quotes.")
        List<String> command,

        @JsonPropertyDescription("The command as the messages of this status write it. ")
        String text) {

    public Remedy {
        command = Copies.of(command);
    }

    /** How a message names this remedy. Without a description, which earlier releases did not store, it is only the command. */
    public String sentence() {
        return description == null ? text : description + ": " + text;
    }

    /** Those of these remedies that a message names, in its order. The message can be null. */
    public static List<Remedy> namedIn(String message, List<Remedy> remedies) {
        return remedies.stream()
                .filter(remedy -> remedy.positionIn(message) >= 0)
                .distinct()
                .sorted(Comparator.comparingInt(remedy -> remedy.positionIn(message)))
                .toList();
    }

    /** Those of these remedies whose command is in one of these fields of a status. Each field can be null. */
    public static List<Remedy> shownIn(Stream<String> fields, List<Remedy> remedies) {
        return fields.flatMap(Stream::ofNullable)
                .flatMap(
                        field -> remedies.stream().filter(remedy -> remedy.text != null && field.contains(remedy.text)))
                .distinct()
                .toList();
    }

    /** A sentence must be whole, because one command can be the beginning of another. */
    private int positionIn(String message) {
        if (message == null || text == null) {
            return -1;
        }
        return description == null ? message.indexOf(text) : (message + ". ").indexOf(sentence() + ". ");
    }
}
