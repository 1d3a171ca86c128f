package dev.shardwright.cluster.plan.rules;

import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.api.OverridableRule;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.NodeCondition.State;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.PlannedChanges;
import dev.shardwright.cluster.plan.context.RestartReason;
import dev.shardwright.cluster.plan.context.UsableFacts;
import dev.shardwright.cluster.plan.problems.StuckPods;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * update.minReadySeconds: a working node restarts for a change only when the nodes that have it, in all pools, have served
 * for that time. A trial has no data and no load, so only this stops a change that fails after some minutes.
 *
 * <p>With 300 seconds and a new heap size, the next node restarts five minutes after search-data-0 is back with its shards.
 */
public final class MinReadyRule {
    private static final Function<PlanContext, Optional<Message>> WAIT = MinReadyRule::waitAsMessage;

    private MinReadyRule() {}

    private static Optional<Message> waitAsMessage(PlanContext context) {
        return waitForChangedNodes(context).map(Message::of);
    }

    /**
     * Why the node waits for update.minReadySeconds; empty if it does not. A node whose restart is registered does not
     * wait: it has passed this rule, together with the others that may stop at the same time.
     */
    static Optional<Message> minReadyNotReached(NodeView node, PlanContext context, PlannedChanges chosen) {
        boolean waits = !minReadyTime(context).isZero()
                && awaitsChange(node, context)
                && !node.isRegistered()
                && !isRepair(node, context);
        return waits ? context.once(WAIT) : Optional.empty();
    }

    /**
     * For how long each changed node has been ready, by the name of the node. Empty if no other node must still restart
     * for the change, or without update.minReadySeconds.
     */
    public static Map<String, ReadyTime> readyTimesOfChangedNodes(PlanContext context) {
        if (minReadyTime(context).isZero()) {
            return Map.of();
        }
        List<NodeView> outdated = context.nodes().stream()
                .filter(node -> awaitsChange(node, context))
                .toList();
        if (outdated.isEmpty()) {
            return Map.of();
        }
        boolean areAssigned = areShardsAssigned(context);
        Instant now = context.now().truncatedTo(ChronoUnit.SECONDS);
        Map<String, ReadyTime> times = new TreeMap<>();
        for (NodeView node : context.nodes()) {
            if (isAlreadyChanged(node, outdated, context)) {
                boolean recovers = context.shards().on(node.name()).stream()
                        .anyMatch(copy -> copy.state() == ShardCopy.State.INITIALIZING);
                times.put(
                        node.name(), storedReadyTime(node, context).next(readyAt(node), areAssigned && !recovers, now));
            }
        }
        return times;
    }

    private static Optional<String> waitForChangedNodes(PlanContext context) {
        return readyTimesOfChangedNodes(context).entrySet().stream()
                .filter(entry -> !entry.getValue().isOver(context.now()))
                .max(Comparator.comparing(entry -> entry.getValue().end().orElse(Instant.MAX)))
                .map(last -> describe(last.getKey(), last.getValue()));
    }

    /**
     * The message about the wait for a node. It has no remaining time, because the status would then change each
     * second.
     */
    private static String describe(String node, ReadyTime time) {
        return "waits until "
                + time.end().map(end -> Timestamps.text(end) + ", when ").orElse("")
                + node + " has run with the change and its shards for "
                + time.required().toSeconds() + " s (update.minReadySeconds)"
                + (time.interruptions() > 0 ? ". The time starts again each time that node is not ready" : "");
    }

    /**
     * Whether the node restarts for a changed spec or for kubectl rollout restart. The other reasons for a restart are
     * repairs, or bring no change.
     */
    private static boolean isOutdated(NodeView node) {
        return node.restartsForSpec() || node.restart().equals(Optional.of(RestartReason.Requested));
    }

    private static boolean awaitsChange(NodeView node, PlanContext context) {
        return isOutdated(node) && !RevisionOrder.isReverted(node, context);
    }

    /**
     * Whether the node runs with a change for which an outdated node must still restart. A node that has never joined
     * does not count: it may be waiting for these restarts.
     */
    private static boolean isAlreadyChanged(NodeView node, List<NodeView> outdated, PlanContext context) {
        if (node.is(Intent.Remove) || isOutdated(node) || !node.hasBeenMember()) {
            return false;
        }
        Instant changed = node.pod()
                .filter(pod -> Labels.annotation(pod, Labels.RESTARTED_AT).isPresent())
                .map(Timestamps::created)
                .or(() -> RevisionOrder.wantedSince(node.pool(), context))
                .orElse(Instant.MAX);
        return outdated.stream()
                .anyMatch(other -> other.pool().equals(node.pool())
                        || RestartRules.hasOtherVersion(other, context)
                        || changed.isAfter(Timestamps.created(other.pod().orElseThrow())));
    }

    /**
     * Whether the restart is a repair, which does not wait: the node is down or damaged, or the cluster is red although
     * all its nodes are up. A cluster that is red while a node is away may be so because of the change.
     */
    private static boolean isRepair(NodeView node, PlanContext context) {
        return isDown(node, context)
                || DamageRule.isRepairedByRestart(node, context)
                || (context.shards().lostPrimaries().stream()
                                .anyMatch(copy -> copy.state() == ShardCopy.State.UNASSIGNED)
                        && context.nodes().stream()
                                .filter(NodeView::hasBeenMember)
                                .allMatch(NodeView::isUp));
    }

    /**
     * Whether the node is down. Being unready and unlisted is not enough just after a master node has returned: if a
     * changed master node crashes, sound nodes can be so until they have found it again.
     */
    private static boolean isDown(NodeView node, PlanContext context) {
        if (node.condition().state() != State.Joining) {
            return node.condition().state() != State.Member;
        }
        Pod pod = node.pod().orElseThrow();
        boolean wasNeverReady = NodeCondition.changed("Ready", pod).isPresent() && !NodeCondition.hasBeenReady(pod);
        return wasNeverReady || node.fails() || (node.member().isEmpty() && !hasMasterJustReturned(context));
    }

    private static boolean hasMasterJustReturned(PlanContext context) {
        return UsableFacts.fresh(context.seen().elasticsearch(), context.now())
                        .flatMap(Known::masterNode)
                        .isPresent()
                && context.nodes().stream()
                        .filter(node -> node.isMasterEligible() && node.member().isPresent())
                        .flatMap(node -> node.pod().stream())
                        .anyMatch(pod -> !StuckPods.isLate(pod, context.now()));
    }

    /**
     * Whether all replicas that can be assigned have started, or the spec ignores the health. The node's own copies do
     * not show this: one that has just joined has no recovering copy yet, because its replicas are still unassigned.
     */
    private static boolean areShardsAssigned(PlanContext context) {
        return context.facts().isPresent()
                && (context.cluster().getSpec().update().ignoreRules().contains(OverridableRule.ClusterNotHealthy)
                        || HealthRule.missingReplicas(context).isEmpty());
    }

    private static Optional<Instant> readyAt(NodeView node) {
        if (node.condition().state() != State.Member) {
            return Optional.empty();
        }
        Pod pod = node.pod().orElseThrow();
        return Stream.concat(NodeCondition.changed("Ready", pod).stream(), StuckPods.runsSince(pod).stream())
                .max(Comparator.naturalOrder())
                .map(time -> time.truncatedTo(ChronoUnit.SECONDS));
    }

    /**
     * The ready time of the node in the status, or a new one. A node that served before the change began counts from
     * its pod's time. If the status is lost, the times of all nodes begin again.
     */
    private static ReadyTime storedReadyTime(NodeView node, PlanContext context) {
        List<NodePlanStatus> plan = context.cluster().getStatus() == null
                ? List.of()
                : context.cluster().getStatus().plan();
        for (NodePlanStatus entry : plan) {
            if (entry.node().equals(node.name()) && entry.readyTime() != null) {
                return ReadyTime.of(minReadyTime(context), entry.readyTime());
            }
        }
        boolean begins = !plan.isEmpty() && plan.stream().noneMatch(entry -> entry.intent() == Intent.Restart);
        Optional<Instant> ready = begins ? readyAt(node) : Optional.empty();
        return new ReadyTime(minReadyTime(context), ready, ready, 0);
    }

    private static Duration minReadyTime(PlanContext context) {
        return Duration.ofSeconds(context.cluster().getSpec().update().minReadySecondsOrZero());
    }
}
