package dev.shardwright.cluster.status;

import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.rules.DeletedVolumes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The cause of a missing primary shard, and then the step that loses least. */
final class RedShardAdvice {
    /** The master can need this time to notice that a node is gone, so its new claim can be that much older. */
    private static final Duration DETECTION = Duration.ofSeconds(40);

    private RedShardAdvice() {}

    static Message of(AllocationExplanation shard, ReconcileResult report) {
        return withStep(shard.message(report.remedies()), shard, report)
                .withAdvice("The cluster is red: see docs/runbooks/ClusterRed.md");
    }

    private static Message withStep(Message cause, AllocationExplanation shard, ReconcileResult report) {
        if (shard.isOfFailedRestore()) {
            return cause.withAdvice("Correct this, then restore the index again");
        }
        if (shard.damagedOn().isPresent()) {
            return orRestore(
                    cause.withAdvice(
                            "To keep its intact documents, repair it while only that node stops: see docs/repair-a-shard.md"),
                    report);
        }
        if (!shard.hasNoValidCopy()) {
            return shard.hasGivenUp() ? cause : cause.withAdvice("Correct this: see docs/runbooks/ShardsStuck.md");
        }
        if (shard.stored().filter(AllocationExplanation.StoredCopy::inSync).isPresent()) {
            return orRestore(
                    cause.withAdvice(reopen(shard.stored().orElseThrow().node(), report)), report);
        }
        String facts = shard.since().map(since -> newVolumes(since, report)).orElse("")
                + (report.cluster().getSpec().restoreFrom() == null
                        ? ""
                        : ". spec.restoreFrom does not act, because the master nodes still have this cluster");
        String advice = "If the volume that had the shard still exists, bring that node back with it"
                + (shard.stored().isPresent() ? ". You can also accept the outdated copy" : "");
        return orRestore(cause.withCause(text -> text + facts).withAdvice(advice), report);
    }

    private static String reopen(String node, ReconcileResult report) {
        return DeletedVolumes.inUse(report.seen()).contains(node)
                ? "Do not delete the pod: its volume claim is being deleted, so this last copy would go with it"
                : "Correct this, then delete the pod of that node, and keep its volume";
    }

    private static String newVolumes(Instant lost, ReconcileResult report) {
        List<String> nodes = report.plan().nodes().stream()
                .filter(node -> node.view().holdsShards())
                .filter(node -> node.view()
                        .claim()
                        .flatMap(claim -> Timestamps.parse(claim.getMetadata().getCreationTimestamp()))
                        .filter(lost.minus(DETECTION)::isBefore)
                        .isPresent())
                .map(NodePlan::node)
                .toList();
        return nodes.isEmpty() ? "" : ". These nodes have new volumes: " + ShortList.of(nodes);
    }

    private static Message orRestore(Message message, ReconcileResult report) {
        Optional<RecoveryPoint> point = report.additions().recoveryPoint();

        if (point.map(RecoveryPoint::newest).isEmpty()) {
            return message.withAdvice(
                            "No complete snapshot is known. The last step is to give the shard up, with all its documents")
                    .withRemedy(report.remedies().plugin("To see first whether a repository has a snapshot", "why"));
        }
        RecoveryPoint known = point.orElseThrow();
        return message.withAdvice(
                        "Otherwise, if a snapshot has the index, restore it in place, which loses its writes since the snapshot. The newest snapshot is "
                                + known.newest()
                                + (known.newest().equals(known.snapshot()) ? " of " + known.startedAt() : ""))
                .withRemedy(
                        report.remedies().plugin("To print the Restore, or see that no snapshot has the index", "why"));
    }
}
