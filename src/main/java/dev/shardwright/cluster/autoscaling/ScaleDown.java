package dev.shardwright.cluster.autoscaling;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.rules.NodeRule;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Decides whether a pool that is within its targets gives up its last node: one that can be drained, or one that has never
 * joined. A node that has joined and is missing is never removed.
 */
final class ScaleDown {
    private final ScalingContext q;
    private final Known known;
    private final String last;

    /** Whether the last node has never joined, so that it has no shards to move. */
    private final boolean isUnused;

    /** Whether autoscaling has added that node, so that the pool only returns to the size that it had. */
    private final boolean isOwn;

    private ScaleDown(ScalingContext q, PoolNodes nodes, Known known) {
        this.q = q;
        this.known = known;
        this.last = Names.node(
                q.cluster().getMetadata().getName(), q.pool().name(), q.pool().replicas() - 1);
        this.isUnused = PoolNodes.names(nodes.notJoined()).contains(last);
        this.isOwn = nodes.added().equals(Optional.of(last));
    }

    /** The decision; empty if the pool needs all its nodes, or has the minimum number. */
    static Optional<ScalingDecision> decide(ScalingContext q, PoolNodes nodes, PoolUsage usage, Known known) {
        ScaleDown down = new ScaleDown(q, nodes, known);
        boolean isSpare = down.isUnused || (!ScalingSuspended.isChanging(q) && usage.fitsOnOneNodeLess(q.targets()));
        return isSpare && q.pool().replicas() > q.targets().minReplicas()
                ? Optional.of(down.decision(usage))
                : Optional.empty();
    }

    private ScalingDecision decision(PoolUsage usage) {
        NodePool pool = q.pool();
        if (AwaitedData.isMissing(q.cluster(), q.seen(), q.plan().bootstrap())) {
            return ScalingDecision.stay(
                    pool, ScaleReason.Suspended, "no node is removed before the new cluster serves clients");
        }
        Instant due = q.lowSince().plus(isOwn ? q.scaleUpCooldown() : q.scaleDownCooldown());
        if (q.now().isBefore(due)) {
            return held(
                    ScaleReason.ShrinkPending,
                    "the last node is removed at " + due.truncatedTo(ChronoUnit.SECONDS) + " if this does not change ("
                            + (isOwn ? "scaleUpCooldown" : "scaleDownCooldown") + ")");
        }
        return obstacle()
                .orElseGet(() -> ScalingDecision.nodes(
                        pool,
                        pool.replicas() - 1,
                        why() + ": disks are " + usage.fillRounded() + " % full, " + usage.shardsPerNode()
                                + " shards per node"));
    }

    private String why() {
        return isUnused ? last + " has not joined the cluster, and is not needed" : "one node fewer is enough";
    }

    private Optional<ScalingDecision> obstacle() {
        if (!isUnused && (!q.plan().isSettled() || !q.alone())) {
            return Optional.of(held(ScaleReason.Changing, "waits until other changes are done"));
        }
        // The node may have joined while the operator was down, and have the only copy of a shard.
        if (isOwn && known.health().status() == ClusterHealth.Status.RED) {
            return Optional.of(held(ScaleReason.ClusterNotGreen, "waits until the cluster is no longer red"));
        }
        if (!isOwn && (known.health().status() != ClusterHealth.Status.GREEN || isMoving())) {
            return Optional.of(
                    held(ScaleReason.ClusterNotGreen, "waits until the cluster is green and no shard is relocating"));
        }
        if (!q.cluster().getSpec().update().ignoreRules().isEmpty()) {
            return Optional.of(
                    held(ScaleReason.CannotShrink, "no node is removed while spec.update.ignoreRules disables rules"));
        }
        return blocker().map(rule -> held(ScaleReason.CannotShrink, last + " cannot be removed: " + rule));
    }

    private ScalingDecision held(ScaleReason reason, String message) {
        return ScalingDecision.stay(q.pool(), reason, why() + "; " + message, Optional.of(q.lowSince()));
    }

    private boolean isMoving() {
        return known.details().orElseThrow().shards().stream().anyMatch(ShardCopy::isMoving);
    }

    /**
     * The rule of the plan that would block the removal of the last node. It is checked before the removal starts. The plan has no
     * such node if the StatefulSet was never enlarged for it.
     */
    private Optional<String> blocker() {
        ElasticCluster smaller = AutoscaledSizes.with(
                q.cluster(),
                q.pool().sized(q.pool().replicas() - 1, q.pool().storage().size()));
        Optional<NodePlan> blocked = Planner.plan(smaller, q.seen(), q.now()).nodes().stream()
                .filter(n -> n.node().equals(last) && !n.passed(NodeRule.NoRoomForShards))
                .findFirst();
        return blocked.map(n -> n.blockedBy().orElseThrow() + ": " + n.message());
    }
}
