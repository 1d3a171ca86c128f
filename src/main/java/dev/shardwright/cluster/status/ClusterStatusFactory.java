package dev.shardwright.cluster.status;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import dev.shardwright.api.BootstrapStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.ElasticClusterStatusBuilder;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.NodePlanStatusBuilder;
import dev.shardwright.api.OverridableRule;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.errors.ApplyFailure;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.DeploymentHealth;
import dev.shardwright.cluster.handover.plan.HandoverProgress;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.StepFailure;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor.PollMode;
import dev.shardwright.cluster.plan.bootstrap.BootstrapDecision;
import dev.shardwright.cluster.plan.checks.MasterMajority;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.cluster.plan.spec.UpgradeRule;
import dev.shardwright.cluster.verdict.plan.ClusterVerdictRule;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates the status of an ElasticCluster after a reconcile. */
public final class ClusterStatusFactory {
    private ClusterStatusFactory() {}

    public static ElasticClusterStatus of(ReconcileResult report) {
        Optional<ElasticClusterStatus> before =
                Optional.ofNullable(report.cluster().getStatus());
        Optional<ElasticsearchFacts.Known> facts = report.facts();
        Findings findings = new Findings(report);
        Condition stalled = findings.stalled();
        Map<String, NodePlanStatus> stored = before.stream()
                .flatMap(last -> last.plan().stream())
                .collect(toMap(NodePlanStatus::node, entry -> entry, (one, other) -> one));
        RestartProgress restarts = new RestartProgress(report, stored);
        List<NodePlanStatus> plan = report.plan().nodes().stream()
                .map(node -> entry(node, Optional.ofNullable(stored.get(node.node())), report, restarts))
                .toList();
        ElasticClusterStatus status = ElasticClusterStatusBuilder.builder()
                .observedGeneration(report.cluster().getMetadata().getGeneration())
                .health(facts.map(f -> f.health().status().name().toLowerCase(Locale.ROOT))
                        .orElse("unknown"))
                .version(lowestVersion(facts)
                        .or(() -> before.map(ElasticClusterStatus::version))
                        .orElse(null))
                .clusterUUID(report.uuid().orElse(null))
                .nodes(report.nodes().members() + "/" + report.nodes().wanted())
                .waitingFor(waitingFor(report, plan, stalled).orElse(null))
                .bootstrap(bootstrap(report, before.map(ElasticClusterStatus::bootstrap)))
                .plan(plan)
                .work(OwnWork.of(report, restarts, stalled.getStatus().equals("True")))
                .trials(report.plan().trials().toStatus())
                .autoscaling(report.sizes())
                .certificates(report.credentials().certificates())
                .license(report.credentials().license().installed().orElse(null))
                .conditions(conditions(report, stalled))
                .lastRestart(LastRestart.of(report, before.map(ElasticClusterStatus::lastRestart))
                        .orElse(null))
                .snapshotsRunningSince(
                        report.plan().snapshots().since().map(Timestamps::text).orElse(null))
                .recovery(report.additions().recovery().orElse(null))
                .handover(report.handover().map(HandoverProgress::status).orElse(null))
                .recoveryPoint(report.additions().recoveryPoint().orElse(null))
                .redIndices(RedIndicesStatus.of(report).orElse(null))
                .findings(findings.toStatus())
                .plannedChange(PlannedChange.isOnlyCause(report) ? Boolean.TRUE : null)
                .upgradeSnapshot(report.plan().upgrade().status().orElse(null))
                .snapshotProgress(report.plan().snapshots().progress())
                .keptCopies(KeptCopiesStatus.of(report))
                .build();
        return ClusterVerdictRule.judged(report.cluster().getMetadata(), status, report.referrers());
    }

    /**
     * The entry of a node in status.plan. After a step, its last message is kept until shards and the voting
     * configuration are read again.
     */
    private static NodePlanStatus entry(
            NodePlan node, Optional<NodePlanStatus> stored, ReconcileResult report, RestartProgress restarts) {
        NodePlanStatus current = node.toStatus();
        boolean isReading = report.seen().elasticsearch().pollFailure().isEmpty()
                && node.blockedBy().equals(Optional.of(NodeRule.ClusterStateUnknown));
        NodePlanStatus shown = stored.filter(last -> isReading
                        && last.blockedBy() != null
                        && last.intent() == current.intent()
                        && last.state().equals(current.state())
                        && Objects.equals(last.silence(), current.silence()))
                .orElse(current);
        return NodePlanStatusBuilder.builder(NodeFacts.added(shown, node, stored, report))
                .changed(restarts.hasChanged(node.node()))
                .build();
    }

    private static List<Condition> conditions(ReconcileResult report, Condition stalled) {
        List<Condition> conditions =
                new ArrayList<>(List.of(ReadyCondition.of(report), bootstrapped(report), reconciling(report), stalled));
        List<Problem> warnings = report.credentials().warnings();
        if (!warnings.isEmpty()) {
            String message = warnings.stream().map(Problem::message).collect(joining("; "));
            conditions.add(ClusterConditions.of(
                    report, ConditionType.CredentialsValid, warnings.getFirst().reason(), message));
        }
        UpgradeRule.requested(report.cluster(), report.seen())
                .map(result ->
                        ClusterConditions.of(report, ConditionType.Upgradeable, result.reason(), result.message()))
                .map(condition -> keptWhileReading(report, condition))
                .ifPresent(conditions::add);
        CapacityCondition.of(report).ifPresent(conditions::add);
        List<OverridableRule> ignored = report.cluster().getSpec().update().ignoreRules();
        if (!ignored.isEmpty()) {
            conditions.add(ClusterConditions.of(
                    report,
                    ConditionType.Overridden,
                    ConditionReason.RulesIgnored,
                    "spec.update.ignoreRules disables these rules: "
                            + ignored.stream().map(Enum::name).collect(joining(", "))
                            + ". Remove them from the list when the change is done"));
        }
        return DeploymentHealth.stalledFirst(conditions);
    }

    /** After a restart of the operator, the last result of the check before an upgrade stays until there is a new one. */
    private static Condition keptWhileReading(ReconcileResult report, Condition next) {
        if (report.seen().upgrade().isPresent()) {
            return next;
        }
        return Conditions.find(report.cluster(), next.getType())
                .filter(earlier -> Objects.equals(earlier.getObservedGeneration(), next.getObservedGeneration()))
                .orElse(next);
    }

    private static Optional<String> lowestVersion(Optional<ElasticsearchFacts.Known> facts) {
        return facts.stream()
                .flatMap(f -> f.nodes().stream())
                .flatMap(n -> n.version().flatMap(ElasticVersion::parse).stream())
                .min(Comparator.naturalOrder())
                .map(ElasticVersion::toString);
    }

    private static BootstrapStatus bootstrap(ReconcileResult report, Optional<BootstrapStatus> before) {
        BootstrapDecision decision = report.plan().bootstrap();
        List<String> names = decision.offer().isEmpty()
                ? before.map(BootstrapStatus::initialMasterNodes).orElse(List.of())
                : decision.offer();
        boolean complete = decision.state() == BootstrapStatus.State.Complete;
        String completedAt =
                before.map(BootstrapStatus::completedAt).orElse(complete ? Timestamps.text(report.now()) : null);
        return new BootstrapStatus(decision.state(), names, completedAt);
    }

    private static Condition bootstrapped(ReconcileResult report) {
        BootstrapDecision decision = report.plan().bootstrap();
        boolean complete = decision.state() == BootstrapStatus.State.Complete;
        Optional<MasterMajority> lost = report.doubt().filter(MasterMajority::certain);
        if (lost.isPresent()) {
            return ClusterConditions.of(
                    report,
                    ConditionType.Bootstrapped,
                    "True",
                    ConditionReason.Stopped,
                    lost.get().message());
        }
        return ClusterConditions.of(
                report, ConditionType.Bootstrapped, complete ? "True" : "False", decision.reason(), decision.message());
    }

    static Condition reconciling(ReconcileResult report) {
        if (report.plan().paused()) {
            return reconciling(
                    report,
                    ConditionReason.Paused,
                    "spec.paused is true: the operator applies no change of the spec until it is false");
        }
        if (report.isHibernated()) {
            return reconciling(
                    report, ConditionReason.Hibernated, "spec.hibernate is true: no node runs until it is false");
        }
        if (report.plan().takesOver() && report.failures().isEmpty()) {
            return reconciling(report, ConditionReason.ChangesPending, TakeoverProgress.of(report));
        }
        Optional<String> hibernation = report.plan().snapshots().hibernation();
        if (hibernation.isPresent()) {
            return reconciling(report, ConditionReason.ChangesPending, hibernation.get());
        }
        List<NodePlan> changing =
                report.plan().nodes().stream().filter(n -> !n.isDone()).toList();
        if (changing.isEmpty() && report.failures().isEmpty()) {
            if (report.hibernates()) {
                return reconciling(
                        report, ConditionReason.ChangesPending, "spec.hibernate is true: the pods are being stopped");
            }
            if (report.awaitsData() && !report.isStandby()) {
                return reconciling(
                        report,
                        ConditionReason.ChangesPending,
                        report.additions().progress(report.cluster()).text());
            }
            Optional<String> volumes = changingVolumes(report);
            if (volumes.isPresent()) {
                return reconciling(report, ConditionReason.ChangesPending, volumes.get());
            }
            return report.pollMode() == PollMode.STEADY || !report.stored().wasTrue(ConditionType.Reconciling)
                    ? done(report)
                    : reconciling(
                            report,
                            ConditionReason.ChangesPending,
                            "the nodes match the spec; the operator makes a last check of the cluster"
                                    + report.failedStep()
                                            .map(failure -> "; retrying: " + failure.message())
                                            .orElse(""));
        }
        String steps = Stream.concat(
                        report.failures().stream().map(ApplyFailure::message),
                        report.failedStep().stream().map(StepFailure::message))
                .findFirst()
                .map(m -> "retrying: " + m + (changing.isEmpty() ? "" : "; "))
                .orElse("");
        return reconciling(
                report,
                ConditionReason.ChangesPending,
                steps + (changing.isEmpty() ? "" : ConditionMessages.of(changing)));
    }

    private static Condition done(ReconcileResult report) {
        return report.difference()
                .map(difference -> reconciling(report, ConditionReason.DiffersFromSpec, difference.message()))
                .orElseGet(() -> reconciling(report, ConditionReason.Done, "the cluster matches the spec"));
    }

    private static Optional<String> changingVolumes(ReconcileResult report) {
        return report.growing().isEmpty()
                ? report.volumeAttributes().progress()
                : Optional.of("volumes are being enlarged: " + KubernetesWaits.describe(report.growing()));
    }

    private static Condition reconciling(ReconcileResult report, ConditionReason reason, String message) {
        return ClusterConditions.of(report, ConditionType.Reconciling, reason, message);
    }

    private static Optional<String> waitingFor(ReconcileResult report, List<NodePlanStatus> plan, Condition stalled) {
        if (report.plan().paused()) {
            return Optional.of("spec.paused must be set to false");
        }
        if (stalled.getStatus().equals("True") || ConditionReason.WaitingForRepository.isOf(stalled)) {
            return Optional.of(stalled.getReason() + ": " + stalled.getMessage());
        }
        if (!report.failures().isEmpty()) {
            return Optional.of(report.failures().getFirst().message());
        }
        if (report.hibernates()) {
            return report.isHibernated() ? Optional.empty() : Optional.of("the pods are being stopped");
        }
        if (report.plan().bootstrap().state() != BootstrapStatus.State.Complete) {
            return Optional.of(ConditionMessages.withMissing(
                    report, report.plan().bootstrap().message()));
        }
        if (report.plan().takesOver()) {
            return Optional.of(TakeoverProgress.of(report));
        }
        if (!report.nodes().missing().isEmpty()) {
            return Optional.of(ConditionMessages.of(report.nodes().missing()));
        }
        if (report.facts().isEmpty()) {
            return report.seen().elasticsearch().pollFailure().map(ConditionMessages::of);
        }
        // Other nodes only wait for one that these rules hold.
        List<String> first = List.of(NodeRule.SnapshotRunning.name(), NodeRule.MinReadyNotReached.name());
        return plan.stream()
                .filter(n -> n.blockedBy() != null)
                .min(Comparator.comparing(n -> !first.contains(n.blockedBy())))
                .map(n -> n.node() + ": " + n.message() + " [" + n.blockedBy() + "]")
                .or(() -> report.plan().snapshots().hibernation())
                .or(() -> changingVolumes(report))
                .or(() -> report.awaitsData()
                        ? Optional.of(
                                report.additions().progress(report.cluster()).text())
                        : report.additions().advice().stream().findFirst().map(Message::text));
    }
}
