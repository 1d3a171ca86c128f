package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Objects;

/** One result of the checks of an ElasticCluster. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record FindingStatus(
        @JsonPropertyDescription("The check that has found it.")
        String check,

        @JsonPropertyDescription("A reason of the condition Stalled.")
        String reason,

        @JsonPropertyDescription(
                "What it is about, such as nodes or a shard, separated by commas. Absent for the whole cluster.")
        String subject,

        @JsonPropertyDescription("The cause, and what to do.")
        String message) {

    public FindingStatus {
        subject = Objects.requireNonNullElse(subject, "");
    }
}
