package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/** The observed state of an ElasticCluster. */
@JsonClassDescription("The observed state. Set by the operator; do not edit.")
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record ElasticClusterStatus(
        @JsonPropertyDescription("The metadata.generation to which this status belongs.")
        Long observedGeneration,

        @JsonPropertyDescription("Whether the cluster and all resources that refer to it are healthy, and if not, why.")
        Verdict verdict,

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription("What runs now, on the cluster or for a resource that refers to it; at most 20.")
        List<WorkStatus> work,

        @JsonPropertyDescription(
                "Health that Elasticsearch reports: green, yellow or red. unknown if it does not answer.")
        String health,

        @Size(max = 20) @JsonPropertyDescription("The lowest Elasticsearch version of the nodes in the cluster.")
        String version,

        @JsonProperty("clusterUUID")
        @JsonPropertyDescription(
                "UUID of the Elasticsearch cluster. Elasticsearch creates it when the cluster first forms.")
        String clusterUUID,

        @JsonPropertyDescription("Ready nodes in the cluster / desired nodes, for example 5/5.")
        String nodes,

        @JsonPropertyDescription("What the cluster waits for, in one line. Absent if it waits for nothing.")
        String waitingFor,

        @JsonPropertyDescription("The first formation of the cluster.")
        BootstrapStatus bootstrap,

        @JsonPropertyDescription("One entry for each node: what the operator does with it, and what that waits for.")
        List<NodePlanStatus> plan,

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription(
                "One entry for each pool whose changed pod template is tried, until its nodes have it.")
        List<TrialStatus> trials,

        @JsonPropertyDescription("One entry for each pool with autoscaling: its size, and why.")
        List<AutoscalingStatus> autoscaling,

        @JsonPropertyDescription("The certificates of the cluster, and when they expire.")
        List<CertificateStatus> certificates,

        @JsonPropertyDescription(
                "Ready: all nodes are in the cluster, and its health is green or yellow. Bootstrapped: the cluster"
                        + " has formed. Reconciling: changes are in progress. Stalled: you need to do something;"
                        + " the message says what.")
        List<Condition> conditions,

        @JsonPropertyDescription("The last change of the spec that has restarted nodes, and its fields.")
        RestartStatus lastRestart,

        @JsonPropertyDescription(
                "Since when snapshots or restores run without a pause (RFC 3339). Absent if none runs.")
        String snapshotsRunningSince,

        @JsonPropertyDescription("What spec.restoreFrom has done. Absent if the cluster has formed without it.")
        RecoveryStatus recovery,

        @JsonPropertyDescription("The last handover to a standby. Absent if none was requested.")
        HandoverStatus handover,

        @JsonPropertyDescription(
                "What a recovery would bring back if the cluster were lost now. Absent during a recovery,"
                        + " and if the cluster has neither spec.restoreFrom nor a writable SnapshotRepository.")
        RecoveryPoint recoveryPoint,

        @JsonPropertyDescription(
                "From which snapshots the red indices can be restored. Absent unless the cluster is red.")
        RedIndices redIndices,

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription(
                "All problems, waits and advice, the most urgent first; at most 20. The condition Stalled has the first.")
        List<FindingStatus> findings,

        @JsonPropertyDescription("true while the cluster is not ready only because nodes restart or start as planned.")
        Boolean plannedChange,

        @JsonPropertyDescription("The snapshot before the current or the last upgrade of Elasticsearch.")
        UpgradeSnapshotStatus upgradeSnapshot,

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription("The progress of each running restore, and of the oldest running snapshot of each"
                + " repository, for which later ones wait. While they advance, no node that they need is stopped.")
        List<SnapshotProgressStatus> snapshotProgress,

        @JsonPropertyDescription("The license that Elasticsearch has reported last.")
        LicenseStatus license,

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @JsonPropertyDescription("The copies that Restores with conflict Replace have kept of the replaced indices:"
                + " the 20 largest. They stay until you delete them. A change shows within a few minutes.")
        List<KeptCopy> keptCopies,

        List<Remedy> remedies)
        implements HasConditions {

    public ElasticClusterStatus {
        work = Copies.of(work);
        plan = Copies.of(plan);
        trials = Copies.of(trials);
        autoscaling = Copies.of(autoscaling);
        certificates = Copies.of(certificates);
        remedies = Copies.of(remedies);
        conditions = AdvisedCondition.all(conditions, remedies);
        findings = Copies.of(findings);
        snapshotProgress = Copies.of(snapshotProgress);
        keptCopies = Copies.of(keptCopies);
    }

    /** Whether an operator has written it. The CRD gives a resource without a status one with the generation -1. */
    public boolean wasWritten() {
        return observedGeneration == null || observedGeneration >= 0;
    }
}
