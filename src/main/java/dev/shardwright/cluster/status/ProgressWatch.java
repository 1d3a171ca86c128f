package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.plan.bootstrap.BootstrapView;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers when a cluster last made {@link ChangeProgress}. Nothing of this is written to the status. An operator that has just
 * started estimates it from the times in the conditions and in the pods.
 */
public final class ProgressWatch {
    /** The first facts after a start of the operator, or after an edit, look like progress. */
    private static final Duration FIRST_FACTS = Duration.ofSeconds(30);

    /** Moves of shards leave no time in Kubernetes. So an operator watches for this long before it reports a new stall. */
    private static final Duration FIRST_LOOK = Duration.ofMinutes(2);

    private boolean isFirstResult = true;

    private Map<String, Instant> unattended = Map.of();

    private volatile MissingCopies copies = MissingCopies.NONE;

    /** The current wait; empty for a cluster that waits for nothing. */
    private volatile Optional<Wait> current = Optional.empty();

    /**
     * A wait for one generation of the spec.
     *
     * @param countsFrom before this time, higher marks are only recorded
     * @param highest the highest value that each mark has had
     */
    private record Wait(Long generation, Instant countsFrom, LastProgress lastProgress, Map<String, Long> highest) {}

    /** Adds the times of an outage and of the last progress to the result of a reconcile, if the cluster waits. */
    public ReconcileResult follow(ReconcileResult result) {
        Map<String, Instant> earlier = unattended;
        unattended = Outage.unattended(result).stream()
                .collect(Collectors.toUnmodifiableMap(
                        subject -> subject, subject -> earlier.getOrDefault(subject, result.now())));
        ReconcileResult report = result.withUnattended(unattended);
        copies = copies.after(report);
        if (!ChangeProgress.isAwaited(report)) {
            remember(Optional.empty());
            return report;
        }
        Long generation = report.cluster().getMetadata().getGeneration();
        Instant now = report.now();
        Wait before = (isFirstResult ? resumed(report) : current)
                .flatMap(wait ->
                        Objects.equals(wait.generation(), generation) ? Optional.of(wait) : afterEdit(wait, report))
                .orElseGet(() -> new Wait(generation, now, new LastProgress(now, false), Map.of()));
        Wait after = next(before, report);
        remember(Optional.of(after));
        return report.withProgress(after.lastProgress());
    }

    /**
     * Whether the cluster advances and needs no user. Alerts wait meanwhile. Any thread may call it.
     *
     * @param facts the current ones, because a recovery that begins or ends causes no reconcile
     */
    public boolean isProgressing(ElasticCluster cluster, ElasticsearchFacts facts, Instant now) {
        return !isStalled(cluster) && (changeProgresses(now) || ChangeProgress.recoversCopies(facts, now));
    }

    /** Whether something brings the missing shard copies back. The alerts about them wait meanwhile. Any thread may call it. */
    public boolean areCopiesReturning(ElasticCluster cluster, ElasticsearchFacts facts, Instant now) {
        return !isStalled(cluster) && copies.areReturning(facts.fresh(now, BootstrapView.FRESH), changeProgresses(now));
    }

    private static boolean isStalled(ElasticCluster cluster) {
        return Conditions.isTrue(cluster, ConditionType.Stalled.name());
    }

    private boolean changeProgresses(Instant now) {
        return current.filter(wait -> now.isBefore(wait.lastProgress().deadline()))
                .isPresent();
    }

    /** An edit that cannot be applied is no progress, although it changes the marks. */
    private static Optional<Wait> afterEdit(Wait wait, ReconcileResult report) {
        boolean removesCause = report.stored().wasTrue(ConditionType.Stalled) && !NoProgress.wasFound(report);
        return removesCause || ChangeProgress.appliesSpec(report)
                ? Optional.empty()
                : Optional.of(new Wait(
                        report.cluster().getMetadata().getGeneration(),
                        report.now().plus(FIRST_FACTS),
                        wait.lastProgress(),
                        Map.of()));
    }

    private void remember(Optional<Wait> wait) {
        isFirstResult = false;
        current = wait;
    }

    private static Wait next(Wait before, ReconcileResult report) {
        Map<String, Long> marks = new HashMap<>(ChangeProgress.marks(report));
        // When a user has removed a reported cause, the cluster needs time again.
        report.stored()
                .stall()
                .filter(stall -> !NoProgress.wasFound(report)
                        && !new Findings(report).isExplained(StatusCheck.Standstill, Finding.CLUSTER))
                .ifPresent(stall -> marks.put("end of " + stall.getReason(), 0L));
        Map<String, Long> highest = new HashMap<>(before.highest());
        marks.forEach((name, value) -> highest.merge(name, value, Math::max));
        Instant last = before.lastProgress().at();
        if (ChangeProgress.isUnderWay(report)) {
            last = report.now();
        } else if (report.now().isBefore(before.countsFrom())) {
            last = latest(Stream.concat(Stream.of(last), podChanges(report)));
        } else if (!highest.equals(before.highest())) {
            last = report.now();
        }
        // A node that crashes during its start does not shorten the limit until it starts again.
        boolean includesStart = report.nodes().away().stream().anyMatch(node -> NodeStarts.isStarting(node, report))
                || (before.lastProgress().includesStart()
                        && last.equals(before.lastProgress().at()));
        return new Wait(before.generation(), before.countsFrom(), new LastProgress(last, includesStart), highest);
    }

    /** The wait that an earlier process has reported; empty if the status shows none. */
    private static Optional<Wait> resumed(ReconcileResult report) {
        Instant now = report.now();
        Instant stalled = now.minus(NoProgress.LIMIT).minusSeconds(1);
        Optional<Instant> last = NoProgress.wasFound(report)
                ? Optional.of(now.minus(NodeStarts.LIMIT))
                : waitsSince(report).map(since -> latest(Stream.of(since, stalled.plus(FIRST_LOOK))));
        return last.map(at -> new Wait(
                report.cluster().getStatus().observedGeneration(),
                now.plus(FIRST_FACTS),
                new LastProgress(at, false),
                Map.of()));
    }

    private static Optional<Instant> waitsSince(ReconcileResult report) {
        return Stream.of(
                        Conditions.find(report.cluster(), ConditionType.Reconciling.name())
                                .filter(c -> c.getStatus().equals("True")),
                        Conditions.find(report.cluster(), ConditionType.Ready.name())
                                .filter(c -> !c.getStatus().equals("True")))
                .flatMap(Optional::stream)
                .flatMap(c -> Timestamps.parse(c.getLastTransitionTime()).stream())
                .max(Comparator.naturalOrder());
    }

    /** When pods were created, were scheduled or became ready. */
    private static Stream<Instant> podChanges(ReconcileResult report) {
        return report.seen().pods().stream()
                .flatMap(pod -> Stream.of(
                        Optional.of(Timestamps.created(pod)),
                        NodeCondition.changed("PodScheduled", pod),
                        NodeCondition.of(pod).state() == NodeCondition.State.Member
                                ? NodeCondition.changed("Ready", pod)
                                : Optional.<Instant>empty()))
                .flatMap(Optional::stream)
                .filter(at -> !at.isAfter(report.now()));
    }

    private static Instant latest(Stream<Instant> times) {
        return times.max(Comparator.naturalOrder()).orElseThrow();
    }
}
