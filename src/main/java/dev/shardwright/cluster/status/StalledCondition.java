package dev.shardwright.cluster.status;

import static java.util.stream.Collectors.joining;

import dev.shardwright.cluster.plan.VolumeReplacement;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.NodeRole;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.plan.MasterMajority;
import dev.shardwright.cluster.plan.NodePlan;
import dev.shardwright.cluster.plan.NodeRule;
import dev.shardwright.cluster.plan.Problem;
import dev.shardwright.cluster.resources.ReadinessProbe;
import dev.shardwright.elasticsearch.ClusterHealth;
import dev.shardwright.kubernetes.ApplyFailure;
import dev.shardwright.kubernetes.Conditions;
import dev.shardwright.kubernetes.Timestamps;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Stalled: there is a problem that waiting does not solve, and a user must do something. */
final class StalledCondition {
    /** Before that, the scheduler or an autoscaler of Kubernetes nodes may still find a place. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

    /** If kept volumes do not lead to an elected master within this time, waiting does not help. */
    private static final Duration INSPECTION = Duration.ofMinutes(5);

    /** A node that has joined the cluster is normally ready some seconds later. */
    private static final Duration READINESS = Duration.ofMinutes(2);

    /** If one of these rules blocks a node, waiting does not help. */
    private static final Map<NodeRule, ConditionReason> FOR_PEOPLE_TO_DECIDE = Map.of(
            NodeRule.NoRoomForShards, ConditionReason.NoRoomForShards,
            NodeRule.OnlyCopyOfShard, ConditionReason.OnlyCopyOfShard,
            NodeRule.DataWouldBeLost, ConditionReason.DataWouldBeLost);

    private StalledCondition() {}

    static Condition of(ReconcileResult report) {
        List<Problem> problems = report.plan().problems();
        if (!problems.isEmpty()) {
            return condition(
                    report,
                    problems.getFirst().reason(),
                    problems.stream().map(Problem::message).collect(joining("; ")) + ". Until this is resolved, the"
                            + " operator does not change the nodes");
        }
        if (report.plan().bootstrap().reason() == ConditionReason.InspectingVolumes
                && createdBefore(report.cluster(), report.now().minus(INSPECTION))) {
            return condition(
                    report,
                    ConditionReason.KeptVolumesWithoutMaster,
                    report.plan().bootstrap().message()
                            + ". If the earlier resource never became ready, its volumes hold no data: delete this"
                            + " resource and its volume claims, and apply it again. Otherwise restore all"
                            + " volumes of its master nodes");
        }
        Optional<MasterMajority> doubt = MasterMajority.doubt(
                report.cluster(), report.seen(), report.plan().bootstrap(), report.now());
        if (doubt.filter(MasterMajority::certain).isPresent()) {
            return condition(
                    report, ConditionReason.CannotElectMaster, doubt.get().message());
        }
        List<ApplyFailure> refused =
                report.failures().stream().filter(f -> f.reason().isPresent()).toList();
        if (!refused.isEmpty()) {
            return condition(
                    report,
                    refused.getFirst().reason().orElseThrow(),
                    refused.stream().map(ApplyFailure::message).collect(joining("; ")));
        }
        Optional<NodePlan> registered = report.missing().stream()
                .filter(n -> n.view().isKeptUnreadyByOthers())
                .findFirst();
        if (registered.isPresent()) {
            return condition(
                    report,
                    ConditionReason.ShutdownRegistered,
                    registered.get().node() + ": " + registered.get().message());
        }
        Optional<NodePlan> deadlocked = report.plan().nodes().stream()
                .filter(n ->
                        n.blockedBy().filter(FOR_PEOPLE_TO_DECIDE::containsKey).isPresent())
                .findFirst();
        if (deadlocked.isPresent()) {
            NodePlan node = deadlocked.get();
            ConditionReason reason = FOR_PEOPLE_TO_DECIDE.get(node.blockedBy().orElseThrow());
            return condition(report, reason, node.node() + ": " + node.message());
        }
        Optional<VolumeReplacement> volume = report.plan().nodes().stream()
                .flatMap(n -> n.replacement().stream())
                .filter(r -> r.refusal().isPresent())
                .findFirst();
        if (volume.isPresent()) {
            return condition(report, volume.get().refusal().orElseThrow(), volume.get().node().name() + ": " + volume.get().message());
        }
        List<NodePlan> failing = report.missing().stream()
                .filter(n -> n.state() == NodeCondition.State.Failing || runsBesideFailingContainer(report, n))
                .toList();
        if (!failing.isEmpty()) {
            return condition(report, ConditionReason.NodesFailing, ConditionMessages.of(failing));
        }
        List<NodePlan> unschedulable = report.missing().stream()
                .filter(n -> isUnschedulable(report, n))
                .toList();
        if (!unschedulable.isEmpty()) {
            return condition(report, ConditionReason.NodesUnschedulable, ConditionMessages.of(unschedulable));
        }
        List<NodePlan> unready =
                report.missing().stream().filter(n -> staysUnready(report, n)).toList();
        if (!unready.isEmpty()) {
            return condition(report, ConditionReason.NodesNotReady, ConditionMessages.unready(unready, report));
        }
        if (isRedWithoutHotTier(report)) {
            return condition(
                    report,
                    ConditionReason.HotTierMissing,
                    "the cluster is red, and no node has the role data_hot or data. Data streams need it, also those that Elasticsearch creates by itself. Add data_hot to the roles of a pool in spec.nodePools");
        }
        return doubt.map(d -> condition(report, ConditionReason.ElectionPending, d.message()))
                .orElseGet(() -> condition(report, ConditionReason.NoActionNeeded, "no action needed"));
    }

    /** The times at which the current state becomes a problem for a user if it does not change; also past ones. */
    static Stream<Instant> deadlines(ReconcileResult report) {
        Stream<Instant> inspection = report.plan().bootstrap().reason() == ConditionReason.InspectingVolumes
                ? created(report.cluster()).map(at -> at.plus(INSPECTION)).stream()
                : Stream.empty();
        Stream<Instant> unscheduled = report.missing().stream()
                .filter(n -> n.state() == NodeCondition.State.Scheduling)
                .flatMap(n -> report.seen().pod(n.node()).stream())
                .flatMap(pod -> created(pod).map(at -> at.plus(GRACE_PERIOD)).stream());
        Stream<Instant> unready = report.unreadySince().values().stream().map(since -> since.plus(READINESS));
        return Stream.of(inspection, unscheduled, unready).flatMap(moments -> moments);
    }

    private static Condition condition(ReconcileResult report, ConditionReason reason, String message) {
        return ClusterConditions.of(report, ConditionType.Stalled, reason, message);
    }

    private static boolean runsBesideFailingContainer(ReconcileResult report, NodePlan node) {
        return (node.state() == NodeCondition.State.Unready || node.state() == NodeCondition.State.Joining)
                && report.seen()
                        .pod(node.node())
                        .filter(pod -> NodeCondition.hasFailingContainer(pod)
                                || (node.intent() == NodePlanStatus.Intent.Keep && ReadinessProbe.neverSucceeds(pod)))
                        .isPresent();
    }

    /** A restart of the operator loses the times, but not what the condition already says. */
    private static boolean staysUnready(ReconcileResult report, NodePlan node) {
        Instant since = report.unreadySince().get(node.node());
        boolean reported = Conditions.find(report.cluster(), ConditionType.Stalled.name())
                .filter(ConditionReason.NodesNotReady::isOf)
                .isPresent();
        return since != null && (reported || since.isBefore(report.now().minus(READINESS)));
    }

    private static boolean isRedWithoutHotTier(ReconcileResult report) {
        boolean hasHotTier = report.cluster().getSpec().nodePools().stream()
                .flatMap(pool -> pool.roles().stream())
                .anyMatch(role -> role == NodeRole.DATA || role == NodeRole.DATA_HOT);
        return !hasHotTier
                && report.missing().isEmpty()
                && report.facts()
                        .map(ElasticsearchFacts.Known::health)
                        .filter(health -> health.status() == ClusterHealth.Status.RED && health.unassignedShards() > 0)
                        .isPresent();
    }

    private static boolean isUnschedulable(ReconcileResult report, NodePlan node) {
        return node.state() == NodeCondition.State.Scheduling
                && report.seen()
                        .pod(node.node())
                        .filter(p -> createdBefore(p, report.now().minus(GRACE_PERIOD)))
                        .isPresent();
    }

    private static boolean createdBefore(HasMetadata object, Instant time) {
        return created(object).filter(created -> created.isBefore(time)).isPresent();
    }

    private static Optional<Instant> created(HasMetadata object) {
        return Timestamps.parse(object.getMetadata().getCreationTimestamp());
    }
}
