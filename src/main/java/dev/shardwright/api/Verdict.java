package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** One answer to "is everything healthy?", for a cluster and all resources that refer to it. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Verdict(
        @JsonPropertyDescription("The first that applies. Unavailable: the cluster is red or does not answer, and not"
                + " as planned. NeedsAction: only a person can end a problem. Degraded: a problem can end by itself."
                + " Paused. Working: a planned change, a creation, a restore or a recovery runs. Stopped. Healthy.")
        State state,

        @JsonPropertyDescription("Why, in one line.") String cause,

        @JsonPropertyDescription(
                "The whole message, with what to do, and without the name of its resource. Absent if it equals cause.")
        String message,

        @JsonPropertyDescription("The other resource that is the cause, for example essched/nightly.")
        String resource,

        @JsonPropertyDescription("The namespace of that resource. Absent if it is that of the cluster.")
        String namespace,

        @JsonPropertyDescription("A command for the next step. Absent if there is nothing to do.")
        String command,

        @JsonPropertyDescription("The other resources that refer to the cluster and need attention, the most urgent"
                + " first; at most 20.")
        List<Problem> problems) {

    public Verdict {
        problems = Copies.of(problems);
    }

    /** The states of a verdict. The first one in this order that applies is reported. */
    public enum State {
        Unavailable,
        NeedsAction,
        Degraded,
        Paused,
        Working,
        Stopped,
        Healthy
    }

    /** What is wrong with another resource. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Problem(
            @JsonPropertyDescription("The resource as kubectl names it, for example essched/nightly.")
            String resource,

            @JsonPropertyDescription("Its namespace. Absent if it is that of the cluster.")
            String namespace,

            @JsonPropertyDescription("The reason of its condition.")
            String reason,

            @JsonPropertyDescription("The message of its condition.")
            String message) {}
}
