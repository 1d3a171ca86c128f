package dev.shardwright.cluster.plan.steps;

import dev.shardwright.api.ConditionType;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchStep;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.settings.HeldSettings;
import dev.shardwright.base.elasticsearch.settings.HeldSettings.Scope;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.NodeCondition.State;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.rules.ClusterHibernationRule;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.cluster.plan.rules.PartialResultsRule;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns partial search results off before a node with shards stops, and on again when it is back or the change is
 * Stalled. They must not stay off: a search would then also fail whenever one of its indices is new or red.
 */
public final class PartialResultsPlanner {
    /** How long the master may need to find the shards on a volume after its pod has become ready. */
    private static final Duration FINDING_SHARDS = Duration.ofMinutes(1);

    private PartialResultsPlanner() {}

    /**
     * The step that turns partial search results off or on again; empty if the settings are as needed, or cannot be
     * changed now.
     *
     * @param mayTurnOff false if the operator may only remove its settings
     */
    public static Optional<ElasticsearchStep> step(PlanContext s, List<NodePlan> plans, boolean mayTurnOff) {
        if (s.facts().isEmpty() || !PartialResultsRule.acceptsSettings(s)) {
            return Optional.empty();
        }
        HeldSettings settings = PartialResultsRule.settings(s);
        Map<String, String> wanted = new HashMap<>(isNeeded(s, plans) ? PartialResultsRule.toTurnOff(s) : Map.of());
        if (!mayTurnOff) {
            wanted.keySet().retainAll(settings.heldBy(Holder.RESTART).keySet());
        }
        // Transient settings are preferred, because no snapshot has them. They would not outlast a hibernation.
        Scope scope = mayTurnOff && s.cluster().getSpec().hibernate()
                ? Scope.PERSISTENT
                : settings.scopeOf(Holder.RESTART)
                        .orElse(PartialResultsRule.mayLoseMaster(s) ? Scope.PERSISTENT : Scope.TRANSIENT);
        SettingsUpdate update = settings.hold(Holder.RESTART, scope, wanted);
        return update.changesNothing()
                ? Optional.empty()
                : Optional.of(new ElasticsearchStep.TurnOffPartialResults(Set.copyOf(wanted.keySet()), update));
    }

    /** Whether the last reading has shown a hold of a restart, or what a race with another holder has left. */
    public static boolean hasSettings(Observation seen) {
        return settings(seen)
                .filter(settings -> !settings.release(Holder.RESTART::equals).changesNothing())
                .isPresent();
    }

    /** Where the last reading has shown a hold of a restart. */
    private static Optional<Scope> scope(Observation seen) {
        return settings(seen).flatMap(settings -> settings.scopeOf(Holder.RESTART));
    }

    /** The cluster settings of the last reading. */
    public static Optional<HeldSettings> settings(Observation seen) {
        return seen.elasticsearch().known().flatMap(Known::details).map(details -> details.settings()
                .partialResults()
                .settings());
    }

    /** When the settings may no longer be needed, although nothing else changes. */
    public static Stream<Instant> deadlines(Observation seen) {
        if (scope(seen).isEmpty()) {
            return Stream.empty();
        }
        return seen.pods().stream()
                .flatMap(pod ->
                        Stream.of(shardsFoundAt(pod), replacedAt(pod).map(at -> at.plus(MoveRegistration.LONGEST))))
                .flatMap(Optional::stream);
    }

    private static boolean isNeeded(PlanContext s, List<NodePlan> plans) {
        return ClusterHibernationRule.isAboutToBegin(s)
                || plans.stream().anyMatch(plan -> stops(plan, s))
                || (scope(s.seen()).isPresent()
                        && (s.nodes().stream().anyMatch(node -> isAwaited(node, s)) || opensShards(s)));
    }

    /**
     * Whether the node stops, or is about to, and takes shards away. A removed node does not, because it has no shards.
     * The settings are sent already with the registration of a restart, which saves a poll.
     */
    private static boolean stops(NodePlan plan, PlanContext s) {
        if (!PartialResultsRule.takesShardsAway(plan.view(), s) || plan.intent() == Intent.Remove) {
            return false;
        }
        return plan.state() == State.Leaving
                || (plan.isAboutToStop()
                        && (plan.passed(NodeRule.ShutdownInProgress)
                                || stalledSince(s).isEmpty()));
    }

    private static boolean isAwaited(NodeView node, PlanContext s) {
        State state = node.condition().state();
        boolean isBack = node.member().isPresent() && (state == State.Member || state == State.Unready);
        boolean matters = node.holdsShards()
                || (node.isMasterEligible() && scope(s.seen()).equals(Optional.of(Scope.PERSISTENT)));
        if (isBack || !matters || !node.hasBeenMember() || node.is(Intent.Remove)) {
            return false;
        }
        Optional<Instant> stalled = stalledSince(s);
        if (stalled.isEmpty()) {
            return true;
        }
        // If the cluster was Stalled before the node stopped, that says nothing about the node, and may hide its fault.
        return !node.fails()
                && node.pod()
                        .flatMap(PartialResultsPlanner::replacedAt)
                        .map(at -> at.isAfter(stalled.get()) && s.now().isBefore(at.plus(MoveRegistration.LONGEST)))
                        .orElseGet(() -> s.seen().statefulSet(node.pool()).isPresent());
    }

    private static boolean opensShards(PlanContext s) {
        return s.facts().orElseThrow().health().status() == ClusterHealth.Status.RED
                && (s.shards().all().stream()
                                .anyMatch(copy -> copy.primary() && copy.state() == ShardCopy.State.INITIALIZING)
                        || s.nodes().stream().anyMatch(node -> hasJustJoined(node, s)));
    }

    private static boolean hasJustJoined(NodeView node, PlanContext s) {
        if (node.member().isEmpty()) {
            return false;
        }
        return node.condition().state() == State.Joining
                ? stalledSince(s).isEmpty()
                : node.pod()
                        .flatMap(PartialResultsPlanner::shardsFoundAt)
                        .filter(s.now()::isBefore)
                        .isPresent();
    }

    private static Optional<Instant> shardsFoundAt(Pod pod) {
        return NodeCondition.changed("Ready", pod).map(ready -> ready.plus(FINDING_SHARDS));
    }

    private static Optional<Instant> replacedAt(Pod pod) {
        return Timestamps.parse(pod.getMetadata().getDeletionTimestamp())
                .or(() -> Timestamps.parse(pod.getMetadata().getCreationTimestamp()));
    }

    private static Optional<Instant> stalledSince(PlanContext s) {
        return Conditions.find(s.cluster(), ConditionType.Stalled.name())
                .filter(stalled -> "True".equals(stalled.getStatus()))
                .map(stalled ->
                        Timestamps.parse(stalled.getLastTransitionTime()).orElse(s.now()));
    }
}
