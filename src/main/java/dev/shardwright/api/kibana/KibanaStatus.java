package dev.shardwright.api.kibana;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.AdvisedCondition;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.Remedy;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import java.util.List;

/** The observed state of a Kibana. */
@JsonClassDescription("The observed state. Set by the operator; do not edit.")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record KibanaStatus(
        @JsonPropertyDescription("The metadata.generation to which this status belongs.")
        Long observedGeneration,

        @JsonPropertyDescription("The version that the pods run. During an upgrade, the earlier one.")
        String version,

        @StatusReplicas @JsonPropertyDescription("Number of pods.")
        Integer replicas,

        @JsonPropertyDescription("Number of pods that answer requests.")
        Integer readyReplicas,

        @LabelSelector @JsonPropertyDescription("Labels of the pods, for kubectl scale and autoscalers.")
        String selector,

        @JsonPropertyDescription(
                "Digest of the cluster's certificate authorities with which all pods have started. A cluster"
                        + " that replaces its authorities waits for it.")
        String trustedAuthorities,

        @JsonPropertyDescription("While a change is in progress: when it last made progress (RFC 3339).")
        String waitingSince,

        @JsonPropertyDescription(
                "While Kibana waits for the upgrade of its cluster or for a Snapshot: a value that changes with their progress.")
        String progress,

        @JsonPropertyDescription(
                "Ready: all pods answer requests. Reconciling: a change is in progress. Stalled: a user must do something.")
        List<Condition> conditions,

        List<Remedy> remedies)
        implements HasConditions {

    public KibanaStatus {
        conditions = AdvisedCondition.all(conditions, remedies);
        remedies = AdvisedCondition.remedies(conditions);
    }
}
