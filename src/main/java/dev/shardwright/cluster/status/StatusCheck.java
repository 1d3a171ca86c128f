package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.plan.checks.FailedStep;
import dev.shardwright.cluster.plan.checks.MinReadyWait;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.volumes.VolumeSizes;
import dev.shardwright.cluster.trial.plan.TrialMessages;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** All checks behind the condition Stalled, the most urgent first. Their names are stored in status.findings. */
enum StatusCheck {
    Spec(Kind.CAUSE, ChangeFindings::spec),
    KeptVolumes(Kind.CAUSE_OF_OUTAGE, NodeFindings::keptVolumes),
    Masters(Kind.CAUSE_OF_OUTAGE, report -> NodeFindings.election(report, true)),
    SickNode(Kind.CAUSE_OF_OUTAGE, UnhealthyNodeFindings::of),
    RefusedObject(Kind.CAUSE, ChangeFindings::refusedObjects),
    Recovery(Kind.CAUSE_OF_OUTAGE, report -> Finding.of(report.additions().problem())),
    Handover(Kind.CAUSE, report -> Finding.of(HandoverMessages.problem(report))),
    Trial(Kind.CAUSE, report -> Finding.of(TrialMessages.failure(report.plan().trials()))),
    UpgradeSnapshot(Kind.CAUSE, UpgradeFindings::held),
    RefusedRequest(Kind.CAUSE_OF_OUTAGE, RefusedRequests::of),
    RefusedStep(
            Kind.CAUSE,
            report -> Finding.of(
                    report.blockingHandover().isPresent()
                            ? Optional.empty()
                            : FailedStep.problem(report.seen(), report.plan(), report.remedies()))),
    ShutdownByOthers(Kind.CAUSE, ChangeFindings::registrations),
    BlockingRule(Kind.CAUSE, ChangeFindings::rules),
    BrokenWordList(Kind.CAUSE, WordListFindings::heldRestart),
    RefusedReplacement(Kind.CAUSE, ChangeFindings::replacements),
    FailingChange(
            Kind.CAUSE, report -> Finding.of(MinReadyWait.problem(report.plan().nodes()))),
    FailingNode(Kind.CAUSE_OF_NODES, NodeFindings::failing),
    OverduePod(Kind.CAUSE_OF_NODES, KubernetesWaits::overdue),
    UnreadyNode(Kind.CAUSE, NodeFindings::unready),
    Shards(Kind.CAUSE_OF_OUTAGE, ShardFindings::of),
    UnexplainedOutage(Kind.OUTAGE, Outage::lasting),
    SlowStart(Kind.OUTAGE, NodeStarts::overdue),
    FailedResize(Kind.CAUSE, KubernetesWaits::failedResize),
    BlockedWrites(
            Kind.CAUSE,
            report -> report.facts().flatMap(known -> ConditionMessages.blockedWrites(known, report)).stream()
                    .map(message -> Finding.now(ConditionReason.WritesBlocked, Finding.CLUSTER, message))),
    BlockedDrain(Kind.CAUSE, report -> Finding.of(DrainInUpgrade.problem(report))),
    BlockedRestart(Kind.CAUSE, ChangeFindings::refusedRestart),
    SnapshotsWithoutGap(Kind.CAUSE, OverlappingSnapshots::ofChange),
    ShrunkVolume(
            Kind.CAUSE,
            report -> Finding.of(VolumeSizes.shrunk(
                    report.cluster(), report.seen(), report.plan().nodes()))),
    VolumeClass(Kind.CAUSE, report -> Finding.of(report.volumeAttributes().problem())),
    Version(
            Kind.CAUSE,
            report ->
                    Finding.of(report.difference().filter(found -> found.reason() == ConditionReason.VersionDiffers))),
    Standstill(Kind.STANDSTILL, NoProgress::of),
    Election(Kind.WAIT, report -> NodeFindings.election(report, false)),
    PendingPod(Kind.WAIT, KubernetesWaits::pending),
    Disruption(Kind.WAIT, Outage::current),
    WordLists(Kind.ADVICE, WordListFindings::advice),
    LongStart(Kind.ADVICE, NodeStarts::slow),
    MemoryMapping(Kind.ADVICE, NodeFindings::withoutMemoryMapping),
    LateAnswers(Kind.ADVICE, SlowMaster::of),
    RepeatedResize(Kind.ADVICE, KubernetesWaits::repeatedResize),
    SkippedSnapshot(Kind.ADVICE, UpgradeFindings::skipped),
    Setup(Kind.ADVICE, report -> Finding.advice(report.additions().advice().stream())),
    Credentials(Kind.ADVICE, report -> report.credentials().warnings().stream()
            .map(warning -> Finding.now(
                    ConditionReason.ActionRecommended, warning.reason().name(), warning.content()))),
    Capacity(
            Kind.ADVICE,
            report -> Finding.advice(CapacityCondition.of(report).stream()
                    .map(risk -> Message.of("see the condition CapacityAtRisk: "
                            + risk.condition().getReason())))),
    Allocation(Kind.ADVICE, ShardFindings::advice),
    Evictions(Kind.ADVICE, BlockedEvictions::of),
    EvictionsBehindSnapshots(Kind.ADVICE, OverlappingSnapshots::ofEvictions),
    Difference(
            Kind.ADVICE,
            report -> Finding.advice(report.difference().stream()
                    .filter(found -> found.reason() != ConditionReason.VersionDiffers)
                    .map(Problem::content)));

    /** What the findings of a check say. A general finding is left out when an earlier one names its cause. */
    private enum Kind {
        /** Why the spec is not reached. */
        CAUSE,
        /** Why the nodes that it names are away. */
        CAUSE_OF_NODES,
        /** Why the cluster does not serve, or the nodes that it names are away. */
        CAUSE_OF_OUTAGE,
        /** Nodes or shards are not available, whatever the cause. */
        OUTAGE,
        /** The spec is not reached, whatever the cause. */
        STANDSTILL,
        /** What may still end by itself. */
        WAIT,
        /** What blocks nothing, but needs a user sooner or later. */
        ADVICE
    }

    private final Kind kind;
    private final Function<ReconcileResult, Stream<Finding>> check;

    StatusCheck(Kind kind, Function<ReconcileResult, Stream<Finding>> check) {
        this.kind = kind;
        this.check = check;
    }

    boolean isExplainedBy(StatusCheck earlier, Finding found, String subject) {
        return switch (kind) {
            case CAUSE, CAUSE_OF_NODES, CAUSE_OF_OUTAGE -> false;
            case OUTAGE ->
                subject.equals(Finding.CLUSTER)
                        ? earlier.kind == Kind.CAUSE_OF_OUTAGE
                        : earlier.kind != Kind.CAUSE && found.subjects().contains(subject);
            case STANDSTILL -> true;
            case WAIT -> earlier.kind != Kind.CAUSE || found.reason() == ConditionReason.NodeSuspended;
            case ADVICE -> this == Allocation && found.reason() == ConditionReason.ShardsNotAllocated;
        };
    }

    Stream<Finding> find(ReconcileResult report) {
        return check.apply(report);
    }
}
