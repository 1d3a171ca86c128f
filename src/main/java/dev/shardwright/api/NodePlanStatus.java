package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/** One node: the plan for it, and what is known about it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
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
                "Present if a new volume was requested for the node, and its drain has begun. True when other nodes"
                        + " have all of its data.")
        Boolean drained,

        @JsonPropertyDescription("How far the node is with spec.update.minReadySeconds. Absent unless it has a change"
                + " that other nodes do not have yet.")
        ReadyTimeStatus readyTime,

        @JsonPropertyDescription(
                "Present while Elasticsearch runs in the pod, but has stopped answering or has left the"
                        + " cluster. A change that was pending then waits for the node.")
        SilenceStatus silence,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonPropertyDescription("The roles of the node.")
        List<String> roles,

        @JsonPropertyDescription("True on the elected master. Absent on other nodes, and if no master is known.")
        Boolean master,

        @JsonPropertyDescription("How often Elasticsearch has ended and was started again in the current pod.")
        Integer restarts,

        @JsonPropertyDescription("How full the disk is, in steps of 5. Absent if that is not known.")
        Integer diskPercent,

        @JsonPropertyDescription("The highest disk watermark that the node has passed: low, high or flood_stage."
                + " Absent if it has passed none, or if that is not known.")
        String diskWatermark,

        @JsonPropertyDescription("During a rolling restart: whether the node has the change. Absent otherwise.")
        Boolean changed) {

    public NodePlanStatus {
        roles = Copies.of(roles);
    }

    public enum Intent {
        Keep,
        Create,
        Restart,
        Remove
    }
}
