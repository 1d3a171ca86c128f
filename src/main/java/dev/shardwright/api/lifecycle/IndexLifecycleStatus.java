package dev.shardwright.api.lifecycle;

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

/** What was done, and what comes next. */
@JsonClassDescription("What was done, and what comes next. Set by the operator; do not edit.")
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record IndexLifecycleStatus(
        @JsonPropertyDescription("The metadata.generation to which this status belongs.")
        Long observedGeneration,

        @JsonPropertyDescription("The cluster: the name of an ElasticCluster, or the address of an external one.")
        String cluster,

        @JsonPropertyDescription(
                "true if an index of a data stream without a recorded rollover ages from the creation of the"
                        + " next one. Absent while such indices stay kept, because an earlier release of the operator kept them.")
        Boolean estimatesRollovers,

        @JsonPropertyDescription("The change that is in progress.")
        IndexStep current,

        @JsonPropertyDescription(
                "The next 50 changes, the earliest first. With dryRun, they would happen at these times.")
        List<PlannedStep> next,

        @JsonPropertyDescription("The first 50 indices that are not changed although they match, and why.")
        List<KeptIndex> kept,

        @JsonPropertyDescription("How many indices this resource has deleted.")
        Integer deletions,

        @JsonPropertyDescription("The last 100 indices that this resource has deleted, the newest first.")
        List<DeletedIndex> deleted,

        @JsonPropertyDescription("Ready: the rules can be applied to all indices that match.")
        List<Condition> conditions,

        List<Remedy> remedies)
        implements HasConditions {
    public IndexLifecycleStatus {
        next = Copies.of(next);
        kept = Copies.of(kept);
        deletions = deletions == null ? Integer.valueOf(0) : deletions;
        deleted = Copies.of(deleted);
        conditions = AdvisedCondition.all(conditions, remedies);
        remedies = AdvisedCondition.remedies(conditions);
    }
}
