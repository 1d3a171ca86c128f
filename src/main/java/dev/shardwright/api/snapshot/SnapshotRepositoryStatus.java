package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.AdvisedCondition;
import dev.shardwright.api.Copies;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.Legacy;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RedIndices;
import dev.shardwright.api.Remedy;
import io.fabric8.kubernetes.api.model.Condition;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.stream.Stream;

/** The observed state of a repository. */
@JsonClassDescription("The observed state. Set by the operator; do not edit.")
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record SnapshotRepositoryStatus(
        @JsonPropertyDescription("The metadata.generation to which this status belongs.")
        Long observedGeneration,

        @JsonPropertyDescription("The cluster: the name of an ElasticCluster, or the host of an external one.")
        String cluster,

        @JsonPropertyDescription(SnapshotRepositorySpec.TYPES + "; existing if the spec has none of them.")
        String type,

        @JsonPropertyDescription("Name of the repository in Elasticsearch.")
        String repository,

        @JsonPropertyDescription("UUID that is stored in the repository, if the server reports it. Two repositories"
                + " with the same UUID use the same storage location.")
        String uuid,

        @JsonPropertyDescription("When all nodes last verified the repository (RFC 3339).")
        String verifiedAt,

        @JsonPropertyDescription("How many nodes verified it.")
        Integer verifiedNodes,

        @JsonPropertyDescription("What that check has found.")
        String verifiedMessage,

        @JsonPropertyDescription("The snapshot that was read then. The next check reads it again.")
        String readSnapshot,

        @JsonPropertyDescription("For the type existing: the storage location to which the cluster writes.")
        String writesTo,

        @JsonPropertyDescription(
                "Digest of the last registration. When it changes, the repository is registered again.")
        String registered,

        @JsonPropertyDescription("Digests of the registrations that this resource has made. The operator changes"
                + " and removes only these registrations.")
        List<String> ownRegistrations,

        @JsonPropertyDescription("The evidence that the storage has lost data. Absent if there is none.")
        Doubt doubt,

        @JsonPropertyDescription("A read whose error does not show whether files are damaged. Deletions wait until"
                + " its indices were restored, and then it is removed.")
        Doubt failedRead,

        @JsonPropertyDescription("The resource after whose failure the repository is checked again.")
        String checkRequestedBy,

        @JsonPropertyDescription("The snapshots of other clusters that this one found before it wrote here.")
        EarlierSnapshots earlier,

        @JsonPropertyDescription("What it has for a new cluster, while that serves no client yet.")
        RecoveryChoice recovery,

        @JsonPropertyDescription("What a recovery of its cluster from this repository would bring back now.")
        RecoveryPoint recoveryPoint,

        @JsonPropertyDescription("From when missed runs count for recoveryPoint.overdueAt.")
        Renewal renewal,

        @JsonPropertyDescription("What it has for the red indices of its cluster. Absent unless the cluster is red.")
        RedIndices redIndices,

        @JsonPropertyDescription(
                "Ready: registered, verified by every node of the cluster, and its snapshots can be read."
                        + " Trusted: False while all its snapshots are in doubt, otherwise absent."
                        + " Stalled: a user must do something.")
        List<Condition> conditions,

        List<Remedy> remedies)
        implements HasConditions {

    @Legacy(upTo = "e168811", partly = true)
    public SnapshotRepositoryStatus {
        // Null is kept. It means that an earlier release, which did not know this field, wrote the status.
        ownRegistrations = ownRegistrations == null ? null : Copies.of(ownRegistrations);
        conditions = AdvisedCondition.all(conditions, remedies);
        remedies = AdvisedCondition.remedies(conditions);
        if (recoveryPoint != null) {
            remedies = Stream.concat(remedies.stream(), recoveryPoint.remedies().stream())
                    .distinct()
                    .toList();
        }
    }

    /** A copy of this status with these digests of the operator's own registrations. */
    public SnapshotRepositoryStatus withOwnRegistrations(List<String> digests) {
        return toBuilder().ownRegistrations(digests).build();
    }

    public SnapshotRepositoryStatusBuilder toBuilder() {
        return SnapshotRepositoryStatusBuilder.builder(this);
    }
}
