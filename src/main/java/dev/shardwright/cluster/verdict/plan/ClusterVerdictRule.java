package dev.shardwright.cluster.verdict.plan;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.ElasticClusterStatusBuilder;
import dev.shardwright.api.HandoverStatus;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.Verdict;
import dev.shardwright.api.Verdict.State;
import dev.shardwright.api.WorkStatus;
import dev.shardwright.base.elasticsearch.cluster.Roles;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.cluster.observation.DiskUse;
import dev.shardwright.cluster.observation.SizeAdvice;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The verdict of a cluster: the worst state of the cluster and of the resources that refer to it. It reads the rest of the
 * new status, and never an earlier verdict. While the cluster is not ready or changes, a resource that waits for it does
 * not count.
 */
public final class ClusterVerdictRule {
    private static final int MOST = 20;
    private static final int LONGEST_CAUSE = 300;
    private static final int LONGEST_PROBLEM = 500;
    private static final int MOST_NODES = 6;

    /** The reasons with which Ready says that the cluster is not ready because a user has asked for something. */
    private static final Set<ConditionReason> REQUESTED = Set.of(
            ConditionReason.NotFormed,
            ConditionReason.TakingOver,
            ConditionReason.Recovering,
            ConditionReason.Standby,
            ConditionReason.Handover,
            ConditionReason.PlannedDowntime,
            ConditionReason.Hibernating,
            ConditionReason.Hibernated);

    private final ObjectMeta cluster;
    private final ElasticClusterStatus status;
    private final List<Referrer> referrers;

    /**
     * One state that applies.
     *
     * @param message the cause without the name of its resource, and without advice
     * @param other the resource that is the cause, unless it is the cluster
     */
    private record Claim(State state, String cause, String command, String message, Optional<Referrer> other) {
        Claim(State state, String cause, String command) {
            this(state, cause, command, cause, Optional.empty());
        }
    }

    private ClusterVerdictRule(ObjectMeta cluster, ElasticClusterStatus status, List<Referrer> all) {
        this.cluster = cluster;
        this.status = status;
        boolean isSettled = isTrue(ConditionType.Ready) && !isTrue(ConditionType.Reconciling);
        this.referrers = all.stream()
                .filter(referrer -> isSettled || !referrer.waitsForCluster())
                .sorted(Comparator.comparing(Referrer::state)
                        .thenComparing(Referrer::resource)
                        .thenComparing(Referrer::namespace))
                .toList();
    }

    /** The status with its verdict. Its work is that of the cluster, followed by that of these resources. */
    public static ElasticClusterStatus judged(
            ObjectMeta cluster, ElasticClusterStatus status, List<Referrer> referrers) {
        ClusterVerdictRule rule = new ClusterVerdictRule(cluster, status, referrers);
        return ElasticClusterStatusBuilder.builder(status)
                .verdict(rule.verdict())
                .work(Stream.concat(rule.ownWork(), rule.referrers.stream().flatMap(other -> other.work().stream()))
                        .limit(MOST)
                        .toList())
                .build();
    }

    /**
     * The verdict from the claim with the worst state. Of two with the same state the earlier one wins, because it is
     * nearer to the cause.
     */
    private Verdict verdict() {
        Claim worst = Stream.of(
                        outage().stream(),
                        ownProblems(),
                        referrers.stream().filter(Referrer::isProblem).map(this::claim),
                        recoveryPoint().stream(),
                        fullDisks().stream(),
                        missingReplicas().stream(),
                        requests(),
                        running(),
                        Stream.of(atRest()))
                .flatMap(claims -> claims)
                .min(Comparator.comparing(Claim::state))
                .orElseThrow();
        String cause = ShortText.firstSentences(worst.cause(), LONGEST_CAUSE);
        return new Verdict(
                worst.state(),
                cause,
                cause.equals(worst.message()) ? null : Conditions.shortened(worst.message()),
                worst.other().map(Referrer::resource).orElse(null),
                worst.other().map(this::otherNamespace).orElse(null),
                worst.command(),
                referrers.stream()
                        .filter(Referrer::isProblem)
                        .limit(MOST)
                        .map(other -> new Verdict.Problem(
                                other.resource(),
                                otherNamespace(other),
                                other.reason(),
                                ShortText.firstSentences(other.message(), LONGEST_PROBLEM)))
                        .toList());
    }

    /** The namespace of the resource; null if it is that of the cluster. */
    private String otherNamespace(Referrer other) {
        return other.namespace().equals(cluster.getNamespace()) ? null : other.namespace();
    }

    private Optional<Claim> outage() {
        if (serves() || status.clusterUUID() == null || isRequested()) {
            return Optional.empty();
        }
        String effect =
                "red".equals(status.health()) ? "some data is not available: " : "the cluster does not answer: ";
        String cause = message(isTrue(ConditionType.Stalled) ? ConditionType.Stalled : ConditionType.Ready);
        return Optional.of(own(State.Unavailable, effect + cause));
    }

    private Stream<Claim> ownProblems() {
        List<Claim> claims = new ArrayList<>();
        if (isTrue(ConditionType.Stalled)) {
            claims.add(own(State.NeedsAction, message(ConditionType.Stalled)));
        }
        condition(ConditionType.CredentialsValid)
                .filter(valid -> valid.getStatus().equals("False"))
                .ifPresent(valid -> claims.add(own(State.NeedsAction, valid.getMessage())));
        condition(ConditionType.Reconciling)
                .filter(ReferrerRule::isError)
                .ifPresent(error -> claims.add(own(State.Degraded, error.getMessage())));
        if (!(isTrue(ConditionType.Ready) && serves()) && !isRequested()) {
            claims.add(own(State.Degraded, message(ConditionType.Ready)));
        }
        return claims.stream();
    }

    /**
     * The claim for a recovery point that needs an action. An unknown one is only Degraded: a repository that cannot be
     * read often recovers by itself, and becomes Stalled if it does not.
     */
    private Optional<Claim> recoveryPoint() {
        RecoveryPoint point = status.recoveryPoint();
        if (point == null || !point.needsAction()) {
            return Optional.empty();
        }
        return Optional.of(own(
                point.outcome() == RecoveryPoint.Outcome.Unknown ? State.Degraded : State.NeedsAction, point.action()));
    }

    /**
     * The claim for disks that have reached the high watermark, where Elasticsearch must move shards away. Above the
     * low one, a node only gets no more shards.
     */
    private Optional<Claim> fullDisks() {
        List<String> nodes = status.plan().stream()
                .filter(node -> DiskUse.Mark.named(node.diskWatermark()).compareTo(DiskUse.Mark.HIGH) >= 0)
                .map(NodePlanStatus::node)
                .toList();
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Claim(
                State.Degraded,
                (nodes.size() == 1 ? "the disk of " : "the disks of ") + ShortList.of(nodes, MOST_NODES)
                        + (nodes.size() == 1 ? " has" : " have")
                        + " reached the high watermark. Raise storage.size, or add nodes"
                        + status.autoscaling().stream()
                                .filter(pool -> pool.replicas() != null)
                                .map(pool -> SizeAdvice.toGrow(pool.pool(), pool.replicas(), pool.storage()))
                                .collect(Collectors.joining()),
                command("es " + cluster.getName() + " GET /_cat/allocation", cluster.getNamespace())));
    }

    /**
     * The claim for a yellow health without an expected cause. A cluster is also yellow while it changes or starts
     * copies, and always if replicas have no second data node.
     */
    private Optional<Claim> missingReplicas() {
        long dataNodes = status.plan().stream()
                .filter(node -> Roles.holdShards(node.roles()))
                .count();
        if (!"yellow".equals(status.health())
                || dataNodes < 2
                || isTrue(ConditionType.Reconciling)
                || ownWork().findAny().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new Claim(
                State.Degraded,
                "some shard copies are not assigned to a node, so the health is yellow",
                command("es " + cluster.getName() + " GET /_cluster/allocation/explain", cluster.getNamespace())));
    }

    private Stream<Claim> requests() {
        return condition(ConditionType.Reconciling).filter(ConditionReason.Paused::isOf).stream()
                .map(paused -> new Claim(State.Paused, paused.getMessage(), onCluster("resume")));
    }

    /**
     * The claims for work that is under way. A stopped cluster has none, because no other resource can work on it. In a
     * settled cluster, the work of others comes first: a Restore says more than the copies that it starts.
     */
    private Stream<Claim> running() {
        if (isStopped() || isHandedOver()) {
            return Stream.empty();
        }
        Stream<Claim> others = referrers.stream()
                .filter(other -> other.state() == State.Working)
                .map(this::claim);
        Stream<Claim> own = ownWork().map(work -> new Claim(State.Working, work.message(), null));
        if ((isTrue(ConditionType.Ready) || isStandby()) && !isTrue(ConditionType.Reconciling)) {
            return Stream.concat(others, own);
        }
        ConditionType waiting = isTrue(ConditionType.Ready) ? ConditionType.Reconciling : ConditionType.Ready;
        return Stream.concat(own, Stream.of(new Claim(State.Working, message(waiting), null)));
    }

    /**
     * The claim that applies if nothing else does: Stopped or Healthy. Advice blocks nothing, so it changes no state.
     */
    private Claim atRest() {
        if (isStopped()) {
            return new Claim(State.Stopped, message(ConditionType.Ready), onCluster("start"));
        }
        if (isHandedOver()) {
            return new Claim(State.Stopped, message(ConditionType.Ready), null);
        }
        if (isStandby()) {
            return new Claim(State.Healthy, status.recovery().message(), null);
        }
        String cause = status.nodes() + " nodes are ready, and the health is " + status.health()
                + ("yellow".equals(status.health()) ? ", because a replica needs a second data node" : "");
        return condition(ConditionType.Stalled)
                .filter(ConditionReason.ActionRecommended::isOf)
                .map(advice -> new Claim(
                        State.Healthy,
                        cause + ". Advice: " + advice.getMessage(),
                        onCluster("why"),
                        cause,
                        Optional.empty()))
                .orElseGet(() -> new Claim(State.Healthy, cause, null));
    }

    private Claim claim(Referrer other) {
        return new Claim(
                other.state(),
                other.resource() + ": " + other.message(),
                other.isProblem() ? command("why " + other.resource(), other.namespace()) : null,
                other.message(),
                Optional.of(other));
    }

    private Claim own(State state, String cause) {
        return new Claim(state, cause, onCluster("why"));
    }

    private String onCluster(String verb) {
        return command(verb + " " + cluster.getName(), cluster.getNamespace());
    }

    private static String command(String words, String namespace) {
        return "kubectl shardwright " + words + " -n " + namespace;
    }

    private Stream<WorkStatus> ownWork() {
        return status.work().stream().filter(work -> work.resource() == null);
    }

    private boolean serves() {
        return "green".equals(status.health()) || "yellow".equals(status.health());
    }

    private boolean isRequested() {
        return Boolean.TRUE.equals(status.plannedChange())
                || condition(ConditionType.Ready)
                        .filter(ready -> REQUESTED.stream().anyMatch(reason -> reason.isOf(ready)))
                        .isPresent();
    }

    private boolean isStandby() {
        return status.recovery() != null
                && condition(ConditionType.Ready)
                        .filter(ConditionReason.Standby::isOf)
                        .isPresent();
    }

    private boolean isHandedOver() {
        return status.handover() != null && status.handover().stage() == HandoverStatus.Stage.Done;
    }

    private boolean isStopped() {
        return condition(ConditionType.Ready)
                .filter(ConditionReason.Hibernated::isOf)
                .isPresent();
    }

    private boolean isTrue(ConditionType type) {
        return condition(type).filter(found -> found.getStatus().equals("True")).isPresent();
    }

    private String message(ConditionType type) {
        return condition(type).map(Condition::getMessage).orElse("the operator has not reported " + type + " yet");
    }

    private Optional<Condition> condition(ConditionType type) {
        return Conditions.find(status.conditions(), type.name());
    }
}
