package dev.shardwright.api.content;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.AdvisedCondition;
import dev.shardwright.api.Copies;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.Remedy;
import io.fabric8.kubernetes.api.model.Condition;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.stream.Stream;

/** What is applied, and what is not. */
@JsonClassDescription("What is applied, and what is not. Set by the operator; do not edit.")
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record ClusterContentStatus(
        @JsonPropertyDescription("The metadata.generation to which this status belongs.")
        Long observedGeneration,

        @JsonPropertyDescription("The cluster: the name of an ElasticCluster, or the address of an external one.")
        String cluster,

        @JsonPropertyDescription("How many objects and settings the spec has.")
        Integer declared,

        @JsonPropertyDescription("How many of them need no change, and have no problem.")
        Integer applied,

        @JsonPropertyDescription(
                "The first 50 changes that are not made yet, in their order. With dryRun, they would be made.")
        List<ContentChange> changes,

        @JsonPropertyDescription("The first 50 objects and settings that cannot be applied or removed, and why.")
        List<ContentFinding> problems,

        @JsonPropertyDescription("The first 50 things that you should know, and that do not prevent Ready.")
        List<ContentFinding> warnings,

        @JsonPropertyDescription("The UUID of the cluster to which settings and indices refer.")
        String clusterUUID,

        @JsonPropertyDescription(
                "The cluster settings that this resource manages. It resets those that leave the spec.")
        List<String> settings,

        @JsonPropertyDescription(
                "The indices of the spec that this resource has created or adopted. It does not create them again.")
        List<String> indices,

        @JsonPropertyDescription(
                "Ready: the cluster has everything in the spec. Reconciling: the operator works or waits. Stalled: you"
                        + " must do something.")
        List<Condition> conditions,

        List<Remedy> remedies)
        implements HasConditions {
    public ClusterContentStatus {
        changes = Copies.of(changes);
        problems = Copies.of(problems);
        warnings = Copies.of(warnings);
        settings = Copies.of(settings);
        indices = Copies.of(indices);
        conditions = AdvisedCondition.all(conditions, remedies);
        remedies = AdvisedCondition.remedies(
                conditions,
                remedies,
                Stream.concat(problems.stream(), warnings.stream()).map(ContentFinding::message));
    }
}
