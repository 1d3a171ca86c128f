package dev.shardwright.cluster.status.publish;

import dev.shardwright.api.AutoscalingStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.Reason;
import dev.shardwright.api.RestartStatus;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.EventWriter;
import dev.shardwright.cluster.autoscaling.ScaleReason;
import dev.shardwright.cluster.status.LastRestart;
import dev.shardwright.cluster.status.PlannedChange;
import dev.shardwright.cluster.status.UpgradeFindings;
import dev.shardwright.cluster.trial.plan.TrialMessages;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Creates Kubernetes events: one for each condition and each size that has changed. Their reasons are those of the
 * conditions and of autoscaling. One more names the fields of a change that restarts nodes.
 */
public final class ClusterEvents {
    private static final Reason RESTARTING = () -> "RestartingNodes";
    private static final Reason WITHOUT_SNAPSHOT = () -> "UpgradeWithoutSnapshot";

    /** The reasons of Ready for the normal steps of a creation, a recovery, a takeover and a stop. */
    private static final List<ConditionReason> STEPS = List.of(
            ConditionReason.NotFormed,
            ConditionReason.Recovering,
            ConditionReason.Standby,
            ConditionReason.Handover,
            ConditionReason.TakingOver,
            ConditionReason.Hibernating,
            ConditionReason.Hibernated);

    private final EventWriter events;

    public ClusterEvents(KubernetesClient client) {
        this.events = new EventWriter(client);
    }

    /** Creates the events for the differences between two statuses. */
    public void write(
            ElasticCluster cluster, Optional<ElasticClusterStatus> before, ElasticClusterStatus after, Instant now) {
        changedConditions(before, after)
                .forEach(condition -> events.write(
                        cluster, type(condition, after), condition::getReason, condition.getMessage(), now));
        TrialMessages.skipped(before.map(ElasticClusterStatus::trials).orElse(List.of()), after.trials())
                .forEach(message ->
                        events.write(cluster, EventWriter.Type.Warning, TrialMessages.SKIPPED, message, now));
        scaled(before.map(ElasticClusterStatus::autoscaling).orElse(List.of()), after.autoscaling())
                .forEach(e -> events.write(
                        cluster,
                        ScaleReason.AtMaximum.isOf(e) ? EventWriter.Type.Warning : EventWriter.Type.Normal,
                        e::reason,
                        "pool " + e.pool() + ": " + e.message(),
                        now));
        Optional.ofNullable(after.upgradeSnapshot())
                .filter(next -> before.map(ElasticClusterStatus::upgradeSnapshot)
                        .filter(last -> last.state() == next.state() && Objects.equals(last.to(), next.to()))
                        .isEmpty())
                .flatMap(next -> UpgradeFindings.warning(cluster, next))
                .ifPresent(message -> events.write(cluster, EventWriter.Type.Warning, WITHOUT_SNAPSHOT, message, now));
        RestartStatus restart = after.lastRestart();
        if (restart != null && !Optional.of(restart).equals(before.map(ElasticClusterStatus::lastRestart))) {
            // With this key, a status that was lost during the change does not repeat the event.
            String key = after.observedGeneration() + " " + restart.revisions();
            events.writeOnce(cluster, EventWriter.Type.Normal, RESTARTING, LastRestart.message(restart), now, key);
        }
    }

    /** The pools whose size was changed, and those that now need more than their limits allow. */
    static List<AutoscalingStatus> scaled(List<AutoscalingStatus> before, List<AutoscalingStatus> after) {
        return after.stream()
                .filter(now -> before.stream()
                        .filter(b -> b.pool().equals(now.pool()))
                        .anyMatch(b -> !b.hasSizesOf(now)
                                || (ScaleReason.AtMaximum.isOf(now) && !ScaleReason.AtMaximum.isOf(b))))
                .toList();
    }

    /** The conditions whose change needs an event. */
    public static List<Condition> changedConditions(Optional<ElasticClusterStatus> before, ElasticClusterStatus after) {
        List<Condition> changed = new ArrayList<>();
        for (Condition condition : after.conditions()) {
            Optional<Condition> earlier =
                    before.flatMap(status -> Conditions.find(status.conditions(), condition.getType()));
            boolean same = earlier.filter(e -> e.getStatus().equals(condition.getStatus())
                            && e.getReason().equals(condition.getReason())
                            && type(e, before.orElseThrow()) == type(condition, after))
                    .isPresent();
            boolean leavesPlan = before.filter(PlannedChange::isIn).isPresent() && !isRequested(condition, after);
            if (!same && needsEvent(condition, earlier, leavesPlan)) {
                changed.add(condition);
            }
        }
        return changed;
    }

    private static boolean needsEvent(Condition condition, Optional<Condition> earlier, boolean leavesPlan) {
        return switch (ConditionType.valueOf(condition.getType())) {
            case Ready ->
                condition.getStatus().equals("True")
                        || earlier.filter(e -> e.getStatus().equals("True")).isPresent()
                        || ConditionReason.HealthRed.isOf(condition)
                        || leavesPlan;
            case Stalled ->
                condition.getStatus().equals("True")
                        || earlier.filter(e -> e.getStatus().equals("True")).isPresent();
            case Bootstrapped, CredentialsValid, CapacityAtRisk, Overridden -> true;
            case Upgradeable -> !condition.getStatus().equals("Unknown");
            case Reconciling -> ConditionReason.DiffersFromSpec.isOf(condition);
        };
    }

    public static EventWriter.Type type(Condition condition, ElasticClusterStatus status) {
        boolean isTrue = condition.getStatus().equals("True");
        boolean bad =
                switch (ConditionType.valueOf(condition.getType())) {
                    case Stalled, CapacityAtRisk, Overridden -> isTrue;
                    case Ready -> !isTrue && !isRequested(condition, status);
                    case CredentialsValid, Reconciling, Upgradeable -> !isTrue;
                    case Bootstrapped -> false;
                };
        return bad ? EventWriter.Type.Warning : EventWriter.Type.Normal;
    }

    /** Whether the cluster is not ready because of a change that the user has made. */
    private static boolean isRequested(Condition ready, ElasticClusterStatus status) {
        return PlannedChange.isIn(status) || STEPS.stream().anyMatch(reason -> reason.isOf(ready));
    }
}
