package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** The plan for one node. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NodePlanStatus(
        @Required @JsonPropertyDescription("Name of the node, which is the name of its pod.")
        String node,

        @JsonPropertyDescription("What the operator does with the node: Keep, Create, Restart or Remove.")
        Intent intent,

        @JsonPropertyDescription(
                "State of the node: Absent, Scheduling, Starting, Joining, Unready (Elasticsearch is ready, but another"
                        + " container of the pod is not), Member, Failing or Leaving.")
        String state,

        @JsonPropertyDescription("Name of the rule that blocks the next step. Absent if no rule does.")
        String blockedBy,

        @JsonPropertyDescription("What the node waits for, or why it fails.")
        String message,

        @JsonPropertyDescription(
                "True if a new volume was requested for the node, and other nodes have all of its data. Absent otherwise.")
        Boolean drained,

        @JsonPropertyDescription("How far the node is with spec.update.minReadySeconds. Absent unless it has a change"
                + " that other nodes do not have yet.")
        ReadyTimeStatus readyTime,

        @JsonPropertyDescription(
                "Present while Elasticsearch runs in the pod, but has stopped answering or has left the"
                        + " cluster. A change that was pending then waits for the node.")
        SilenceStatus silence) {

    public enum Intent {
        Keep,
        Create,
        Restart,
        Remove
    }
}
