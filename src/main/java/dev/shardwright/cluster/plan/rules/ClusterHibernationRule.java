package dev.shardwright.cluster.plan.rules;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.elasticsearch.settings.HeldSettings.Scope;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.resources.PoolStatefulSet;
import java.time.Duration;
import java.util.Optional;

/** A hibernation stops the nodes when no snapshot needs them, and partial search results are off. */
public final class ClusterHibernationRule {
    /**
     * How recent the last poll must be before the nodes stop. A cluster without changes is read once a minute, and a
     * snapshot may have started since. This time counts from the end of a poll, so that a slow cluster can meet it too.
     */
    private static final Duration RECENT = Duration.ofSeconds(5);

    private ClusterHibernationRule() {}

    /** Whether the nodes stop now, or stay stopped. */
    public static boolean stopsNodes(PlanContext s) {
        return isAllowed(s) && waitsFor(s).isEmpty();
    }

    /** Whether the nodes stop as soon as partial search results are off. */
    public static boolean isAboutToBegin(PlanContext s) {
        return isAllowed(s) && SnapshotRules.firstAwaited(s).isEmpty();
    }

    /** Why the nodes keep running although spec.hibernate is true. A cluster that does not answer is stopped. */
    public static Optional<String> waitsFor(PlanContext s) {
        ElasticsearchFacts facts = s.seen().elasticsearch();
        if (!s.cluster().getSpec().hibernate()
                || !s.bootstrap().isOver()
                || SnapshotRules.isIgnored(s)
                || facts.pollFailure().isPresent()
                || s.seen().statefulSets().stream()
                        .anyMatch(set -> PoolStatefulSet.hibernatedReplicas(set).isPresent())
                || s.nodes().stream().noneMatch(node -> node.condition().state() == NodeCondition.State.Member)) {
            return Optional.empty();
        }
        Optional<String> snapshot = SnapshotRules.firstAwaited(s);
        if (snapshot.isPresent()) {
            return Optional.of("SnapshotRunning: the hibernation " + snapshot.get());
        }
        if (facts.known()
                .filter(known -> !s.now().isAfter(known.polledAt().plus(RECENT)))
                .isEmpty()) {
            return Optional.of("spec.hibernate is true: the operator checks whether a snapshot runs");
        }
        return isAllowed(s) ? pendingSettings(s) : Optional.empty();
    }

    /** Whether a hibernation is requested, and waits at most for a snapshot or for a setting. */
    private static boolean isAllowed(PlanContext s) {
        return s.cluster().getSpec().hibernate()
                && s.bootstrap().isOver()
                && s.problems().stream()
                        .noneMatch(p -> p.reason() == ConditionReason.DataWouldBeLost
                                || p.reason() == ConditionReason.NodeSuspended);
    }

    /**
     * Why the hibernation waits for partial search results to be turned off; empty if it does not. They must be off
     * because, after a hibernation, some nodes answer before the others have started.
     */
    private static Optional<String> pendingSettings(PlanContext s) {
        // A cluster without a change is polled without its settings.
        if (s.seen()
                .elasticsearch()
                .known()
                .filter(known ->
                        known.masterNode().isPresent() && known.details().isEmpty())
                .isPresent()) {
            return Optional.of("spec.hibernate is true: the operator reads the cluster settings");
        }
        if (s.facts().isEmpty() || !PartialResultsRule.acceptsSettings(s)) {
            return Optional.empty();
        }
        boolean arePersistent =
                PartialResultsRule.settings(s).scopeOf(Holder.RESTART).equals(Optional.of(Scope.PERSISTENT));
        return PartialResultsRule.toTurnOff(s).isEmpty() || (arePersistent && PartialResultsRule.areOff(s))
                ? Optional.empty()
                : Optional.of("spec.hibernate is true: " + PartialResultsRule.pending(s));
    }
}
