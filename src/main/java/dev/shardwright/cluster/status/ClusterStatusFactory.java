package dev.shardwright.cluster.status;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import dev.shardwright.api.BootstrapStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.ElasticClusterStatusBuilder;
import dev.shardwright.api.KeptCopy;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.NodePlanStatusBuilder;
import dev.shardwright.api.OverridableRule;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.UpgradeSnapshotStatus;
import dev.shardwright.api.Verdict;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.errors.ApplyFailure;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.DeploymentHealth;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.cluster.handover.plan.HandoverProgress;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.StepFailure;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor.PollMode;
import dev.shardwright.cluster.plan.bootstrap.BootstrapDecision;
import dev.shardwright.cluster.plan.checks.MasterMajority;
import dev.shardwright.cluster.plan.context.Trials;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.cluster.plan.spec.UpgradeRule;
import dev.shardwright.cluster.recovery.plan.ClusterRedIndices;
import dev.shardwright.cluster.verdict.plan.ClusterVerdictRule;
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
    /** An entry of status.plan, and the message that it shows. */
    private record NodeEntry(NodePlanStatus status, Message message) {}

    private ClusterStatusFactory() {}

    public static ElasticClusterStatus of(ReconcileResult report) {
        Optional<ElasticClusterStatus> before =
                Optional.ofNullable(report.cluster().getStatus());
        Optional<ElasticsearchFacts.Known> facts = report.facts();
        Findings findings = new Findings(report);
        ClusterCondition stalled = findings.stalled();
        Map<String, NodePlanStatus> stored = before.stream()
                .flatMap(last -> last.plan().stream())
                .collect(toMap(NodePlanStatus::node, entry -> entry, (one, other) -> one));
        RestartProgress restarts = new RestartProgress(report, stored);
        List<NodeEntry> nodes = report.plan().nodes().stream()
                .map(node -> entry(node, Optional.ofNullable(stored.get(node.node())), report, restarts))
                .toList();
        List<ClusterCondition> conditions = conditions(report, stalled);
        Optional<Message> waitingFor = waitingFor(report, nodes, stalled);
        List<KeptCopy> keptCopies = KeptCopiesStatus.of(report);
        List<Remedy> remedies = Stream.concat(
                        Stream.of(
                                        Stream.of(stalled.message()),
                                        findings.messages(),
                                        conditions.stream().map(ClusterCondition::message),
                                        nodes.stream().map(NodeEntry::message),
                                        waitingFor.stream(),
                                        ofOtherFields(report))
                                .flatMap(messages -> messages)
                                .flatMap(message -> message.remedies().stream()),
                        keptCopies.stream().map(copy -> KeptCopiesStatus.deletion(copy.name(), report)))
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
                .waitingFor(waitingFor
                        .map(message -> message.text(Conditions.LONGEST))
                        .orElse(null))
                .bootstrap(bootstrap(report, before.map(ElasticClusterStatus::bootstrap)))
                .plan(nodes.stream().map(NodeEntry::status).toList())
                .work(OwnWork.of(report, restarts, stalled.isTrue()))
                .trials(report.plan().trials().toStatus())
                .autoscaling(report.sizes())
                .certificates(report.credentials().certificates())
                .license(report.credentials().license().installed().orElse(null))
                .conditions(DeploymentHealth.stalledFirst(
                        conditions.stream().map(ClusterCondition::condition).toList()))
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
                .keptCopies(keptCopies)
                .remedies(remedies)
                .build();
        Map<String, Message> messages =
                conditions.stream().collect(toMap(shown -> shown.condition().getType(), ClusterCondition::message));
        ElasticClusterStatus judged =
                ClusterVerdictRule.judged(report.cluster().getMetadata(), status, messages, report.referrers());
        return before.map(ElasticClusterStatus::verdict)
                .map(last -> withCauseOf(last, judged))
                .orElse(judged);
    }

    /**
     * Keeps the line of the last verdict while its whole message is the same. In a finding that is taken from the stored status,
     * the cause is no longer apart from the advice, so each start of the operator would change that line.
     */
    private static ElasticClusterStatus withCauseOf(Verdict last, ElasticClusterStatus status) {
        Verdict next = status.verdict();
        String whole = Objects.requireNonNullElse(next.message(), next.cause());
        if (next.state() == Verdict.State.Healthy
                || next.state() != last.state()
                || next.resource() != null
                || last.resource() != null
                || !whole.equals(last.message())) {
            return status;
        }
        return ElasticClusterStatusBuilder.builder(status)
                .verdict(new Verdict(next.state(), last.cause(), whole, null, null, next.command(), next.problems()))
                .build();
    }

    /** The messages of the trials, the recovery, the recovery point, the red indices and the snapshot before an upgrade. */
    private static Stream<Message> ofOtherFields(ReconcileResult report) {
        StatusAdditions additions = report.additions();
        return Stream.of(
                        report.plan().trials().all().stream().map(Trials.Trial::content),
                        additions.recoveryMessage().stream(),
                        additions.recoveryPoint().stream()
                                .flatMap(point -> Stream.of(point.message(), point.action()))
                                .filter(Objects::nonNull)
                                .map(text -> StatusAdditions.quoting(additions.repositories(), text)),
                        RedIndicesStatus.of(report).stream()
                                .flatMap(red -> red.unsearched().stream())
                                .map(text -> Message.stored(
                                        text,
                                        additions.repositories().stream()
                                                .map(ClusterRedIndices::whyUnread)
                                                .toList())),
                        report
                                .plan()
                                .upgrade()
                                .status()
                                .map(UpgradeSnapshotStatus::message)
                                .map(text -> UpgradeFindings.quoting(report, text))
                                .stream())
                .flatMap(messages -> messages);
    }

    /**
     * The entry of a node in status.plan. After a step, its last message is kept until shards and the voting
     * configuration are read again.
     */
    private static NodeEntry entry(
            NodePlan node, Optional<NodePlanStatus> stored, ReconcileResult report, RestartProgress restarts) {
        NodePlanStatus current = node.toStatus();
        boolean isReading = report.seen().elasticsearch().pollFailure().isEmpty()
                && node.blockedBy().equals(Optional.of(NodeRule.ClusterStateUnknown));
        Optional<NodePlanStatus> kept = stored.filter(last -> isReading
                && last.blockedBy() != null
                && last.intent() == current.intent()
                && last.state().equals(current.state())
                && Objects.equals(last.silence(), current.silence()));
        return new NodeEntry(
                NodePlanStatusBuilder.builder(NodeFacts.added(kept.orElse(current), node, stored, report))
                        .changed(restarts.hasChanged(node.node()))
                        .build(),
                kept.map(NodePlanStatus::message).map(report.stored()::message).orElse(node.content()));
    }

    private static List<ClusterCondition> conditions(ReconcileResult report, ClusterCondition stalled) {
        List<ClusterCondition> conditions =
                new ArrayList<>(List.of(ReadyCondition.of(report), bootstrapped(report), reconciling(report), stalled));
        List<Problem> warnings = report.credentials().warnings();
        if (!warnings.isEmpty()) {
            Message message =
                    Message.join("; ", warnings.stream().map(Problem::content).toList());
            conditions.add(ClusterCondition.of(
                    report, ConditionType.CredentialsValid, warnings.getFirst().reason(), message));
        }
        UpgradeRule.requested(report.cluster(), report.seen())
                .map(result ->
                        ClusterCondition.of(report, ConditionType.Upgradeable, result.reason(), result.content()))
                .map(condition -> keptWhileReading(report, condition))
                .ifPresent(conditions::add);
        CapacityCondition.of(report).ifPresent(conditions::add);
        List<OverridableRule> ignored = report.cluster().getSpec().update().ignoreRules();
        if (!ignored.isEmpty()) {
            conditions.add(ClusterCondition.of(
                    report,
                    ConditionType.Overridden,
                    ConditionReason.RulesIgnored,
                    "spec.update.ignoreRules disables these rules: "
                            + ignored.stream().map(Enum::name).collect(joining(", "))
                            + ". Remove them from the list when the change is done"));
        }
        return conditions;
    }

    /** After a restart of the operator, the last result of the check before an upgrade stays until there is a new one. */
    private static ClusterCondition keptWhileReading(ReconcileResult report, ClusterCondition next) {
        if (report.seen().upgrade().isPresent()) {
            return next;
        }
        return Conditions.find(report.cluster(), next.condition().getType())
                .filter(earlier -> Objects.equals(
                        earlier.getObservedGeneration(), next.condition().getObservedGeneration()))
                .map(earlier -> new ClusterCondition(earlier, Message.of(earlier)))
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

    private static ClusterCondition bootstrapped(ReconcileResult report) {
        BootstrapDecision decision = report.plan().bootstrap();
        boolean complete = decision.state() == BootstrapStatus.State.Complete;
        Optional<MasterMajority> lost = report.doubt().filter(MasterMajority::certain);
        if (lost.isPresent()) {
            return ClusterCondition.of(
                    report,
                    ConditionType.Bootstrapped,
                    "True",
                    ConditionReason.Stopped,
                    Message.of(lost.get().message()));
        }
        return ClusterCondition.of(
                report,
                ConditionType.Bootstrapped,
                complete ? "True" : "False",
                decision.reason(),
                Message.of(decision.message()));
    }

    static ClusterCondition reconciling(ReconcileResult report) {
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
                        report.additions().progress(report.cluster()));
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
                ConditionMessages.of(changing).withCause(steps::concat));
    }

    private static ClusterCondition done(ReconcileResult report) {
        return report.difference()
                .map(difference -> reconciling(report, ConditionReason.DiffersFromSpec, difference.content()))
                .orElseGet(() -> reconciling(report, ConditionReason.Done, "the cluster matches the spec"));
    }

    private static Optional<String> changingVolumes(ReconcileResult report) {
        return report.growing().isEmpty()
                ? report.volumeAttributes().progress()
                : Optional.of("volumes are being enlarged: " + KubernetesWaits.describe(report.growing()));
    }

    private static ClusterCondition reconciling(ReconcileResult report, ConditionReason reason, String message) {
        return reconciling(report, reason, Message.of(message));
    }

    private static ClusterCondition reconciling(ReconcileResult report, ConditionReason reason, Message message) {
        return ClusterCondition.of(report, ConditionType.Reconciling, reason, message);
    }

    private static Optional<Message> waitingFor(
            ReconcileResult report, List<NodeEntry> nodes, ClusterCondition stalled) {
        if (report.plan().paused()) {
            return Optional.of(Message.of("spec.paused must be set to false"));
        }
        if (stalled.isTrue() || ConditionReason.WaitingForRepository.isOf(stalled.condition())) {
            return Optional.of(
                    stalled.message().withCause(cause -> stalled.condition().getReason() + ": " + cause));
        }
        if (!report.failures().isEmpty()) {
            return Optional.of(Message.of(report.failures().getFirst().message()));
        }
        if (report.hibernates()) {
            return report.isHibernated() ? Optional.empty() : Optional.of(Message.of("the pods are being stopped"));
        }
        if (report.plan().bootstrap().state() != BootstrapStatus.State.Complete) {
            return Optional.of(ConditionMessages.withMissing(
                    report, Message.of(report.plan().bootstrap().message())));
        }
        if (report.plan().takesOver()) {
            return Optional.of(TakeoverProgress.of(report));
        }
        if (!report.nodes().missing().isEmpty()) {
            return Optional.of(ConditionMessages.of(report.nodes().missing()));
        }
        if (report.facts().isEmpty()) {
            return report.seen()
                    .elasticsearch()
                    .pollFailure()
                    .map(failure -> Message.of(ConditionMessages.of(failure)));
        }
        // Other nodes only wait for one that these rules hold.
        List<String> first = List.of(NodeRule.SnapshotRunning.name(), NodeRule.MinReadyNotReached.name());
        return nodes.stream()
                .filter(n -> n.status().blockedBy() != null)
                .min(Comparator.comparing(n -> !first.contains(n.status().blockedBy())))
                .map(n -> new Message(
                        n.status().node() + ": "
                                + ShortText.clause(n.message().withoutRemedies().text()) + " ["
                                + n.status().blockedBy() + "]",
                        "",
                        n.message().remedies()))
                .or(() -> report.plan().snapshots().hibernation().map(Message::of))
                .or(() -> changingVolumes(report).map(Message::of))
                .or(() -> report.awaitsData()
                        ? Optional.of(report.additions().progress(report.cluster()))
                        : report.additions().advice().stream().findFirst());
    }
}
