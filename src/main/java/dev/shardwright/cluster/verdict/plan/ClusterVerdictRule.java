package dev.shardwright.cluster.verdict.plan;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.ElasticClusterStatusBuilder;
import dev.shardwright.api.HandoverStatus;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.Verdict;
import dev.shardwright.api.Verdict.State;
import dev.shardwright.api.WorkStatus;
import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.Roles;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.Json;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.cluster.observation.DiskUse;
import dev.shardwright.cluster.observation.SizeAdvice;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
    private final Map<String, Message> messages;
    private final List<Referrer> referrers;

    /**
     * One state that applies.
     *
     * @param cause the line of the verdict, before it is shortened
     * @param command the next step; null if there is nothing to do
     * @param message the whole message, without the name of its resource, and without the advice for a healthy cluster
     * @param other the resource that is the cause, unless it is the cluster
     */
    private record Claim(State state, String cause, Remedy command, String message, Optional<Referrer> other) {
        Claim(State state, String cause, Remedy command) {
            this(state, cause, command, cause, Optional.empty());
        }
    }

    private ClusterVerdictRule(
            ObjectMeta cluster, ElasticClusterStatus status, Map<String, Message> messages, List<Referrer> all) {
        this.messages = messages;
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

    /** The verdict for a status whose messages are only stored. The remedies that only its earlier verdict has named go with that. */
    public static ElasticClusterStatus judged(
            ObjectMeta cluster, ElasticClusterStatus status, List<Referrer> referrers) {
        ElasticClusterStatusBuilder rest =
                ElasticClusterStatusBuilder.builder(status).verdict(null).remedies(List.of());
        String texts = Json.text(rest.build());
        // Both are compared as JSON writes them.
        rest.remedies(status.remedies().stream()
                .filter(remedy -> texts.contains(Json.text(remedy.text()).replaceAll("^\"|\"$", "")))
                .toList());
        Map<String, Message> messages = status.conditions().stream()
                .collect(Collectors.toMap(Condition::getType, Message::of, (first, later) -> first));
        return judged(cluster, rest.build(), messages, referrers);
    }

    /**
     * The status with its verdict. Its work and its remedies are those of the cluster, followed by those of these resources.
     *
     * @param messages those of the conditions of the status, by type
     */
    public static ElasticClusterStatus judged(
            ObjectMeta cluster, ElasticClusterStatus status, Map<String, Message> messages, List<Referrer> referrers) {
        ClusterVerdictRule rule = new ClusterVerdictRule(cluster, status, messages, referrers);
        Claim worst = rule.worst();
        return ElasticClusterStatusBuilder.builder(status)
                .verdict(rule.verdict(worst))
                .work(Stream.concat(rule.ownWork(), rule.referrers.stream().flatMap(other -> other.work().stream()))
                        .limit(MOST)
                        .toList())
                .remedies(rule.remedies(worst))
                .build();
    }

    private List<Remedy> remedies(Claim worst) {
        return Stream.of(
                        status.remedies().stream(),
                        Stream.ofNullable(worst.command()),
                        Stream.concat(worst.other().stream(), problems())
                                .flatMap(other -> other.message().remedies().stream()))
                .flatMap(remedies -> remedies)
                .distinct()
                .toList();
    }

    private Stream<Referrer> problems() {
        return referrers.stream().filter(Referrer::isProblem).limit(MOST);
    }

    /**
     * The claim with the worst state. Of two with the same state the earlier one wins, because it is
     * nearer to the cause.
     */
    private Claim worst() {
        return Stream.of(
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
    }

    private Verdict verdict(Claim worst) {
        String cause = ShortText.beginning(worst.cause(), LONGEST_CAUSE);
        return new Verdict(
                worst.state(),
                cause,
                cause.equals(worst.message()) ? null : worst.message(),
                worst.other().map(Referrer::resource).orElse(null),
                worst.other().map(this::otherNamespace).orElse(null),
                worst.command() == null ? null : worst.command().text(),
                problems()
                        .map(other -> new Verdict.Problem(
                                other.resource(),
                                otherNamespace(other),
                                other.reason(),
                                other.message().text(Conditions.LONGEST)))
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
        return Optional.of(about(
                isTrue(ConditionType.Stalled) ? ConditionType.Stalled : ConditionType.Ready,
                State.Unavailable,
                effect,
                why()));
    }

    private Stream<Claim> ownProblems() {
        List<Claim> claims = new ArrayList<>();
        if (isTrue(ConditionType.Stalled)) {
            claims.add(own(State.NeedsAction, ConditionType.Stalled));
        }
        condition(ConditionType.CredentialsValid)
                .filter(valid -> valid.getStatus().equals("False"))
                .ifPresent(valid -> claims.add(own(State.NeedsAction, ConditionType.CredentialsValid)));
        condition(ConditionType.Reconciling)
                .filter(ReferrerRule::isError)
                .ifPresent(error -> claims.add(own(State.Degraded, ConditionType.Reconciling)));
        if (!(isTrue(ConditionType.Ready) && serves()) && !isRequested()) {
            claims.add(own(State.Degraded, ConditionType.Ready));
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
        return Optional.of(quoting(
                point.outcome() == RecoveryPoint.Outcome.Unknown ? State.Degraded : State.NeedsAction,
                point.action(),
                why()));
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
                onCluster().plugin("To see the disks", "es", "GET", "/_cat/allocation")));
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
                AllocationExplanation.command(onCluster())));
    }

    private Stream<Claim> requests() {
        return condition(ConditionType.Reconciling).filter(ConditionReason.Paused::isOf).stream()
                .map(paused -> new Claim(
                        State.Paused, paused.getMessage(), onCluster().plugin("To apply the spec again", "resume")));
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
        Stream<Claim> own = ownWork().map(work -> quoting(State.Working, work.message(), null));
        if ((isTrue(ConditionType.Ready) || isStandby()) && !isTrue(ConditionType.Reconciling)) {
            return Stream.concat(others, own);
        }
        ConditionType waiting = isTrue(ConditionType.Ready) ? ConditionType.Reconciling : ConditionType.Ready;
        return Stream.concat(own, Stream.of(about(waiting, State.Working, "", null)));
    }

    /**
     * The claim that applies if nothing else does: Stopped or Healthy. Advice blocks nothing, so it changes no state.
     */
    private Claim atRest() {
        if (isStopped()) {
            return about(ConditionType.Ready, State.Stopped, "", onCluster().plugin("To start the nodes", "start"));
        }
        if (isHandedOver()) {
            return about(ConditionType.Ready, State.Stopped, "", null);
        }
        if (isStandby()) {
            return quoting(State.Healthy, status.recovery().message(), null);
        }
        String cause = status.nodes() + " nodes are ready, and the health is " + status.health()
                + ("yellow".equals(status.health()) ? ", because a replica needs a second data node" : "");
        return condition(ConditionType.Stalled)
                .filter(ConditionReason.ActionRecommended::isOf)
                .map(advice -> new Claim(
                        State.Healthy,
                        cause + ". Advice: " + messages.get(advice.getType()).cause(),
                        why(),
                        cause,
                        Optional.empty()))
                .orElseGet(() -> new Claim(State.Healthy, cause, null));
    }

    private Claim claim(Referrer other) {
        return new Claim(
                other.state(),
                other.resource() + ": " + other.message().cause(),
                other.isProblem()
                        ? new Remedies(other.namespace(), other.resource())
                                .plugin("To see what to do about " + other.resource(), "why")
                        : null,
                other.message().text(Conditions.LONGEST),
                Optional.of(other));
    }

    private Claim own(State state, ConditionType type) {
        return about(type, state, "", why());
    }

    /** The claim whose cause is that of a condition, after the effect. */
    private Claim about(ConditionType type, State state, String effect, Remedy command) {
        return condition(type)
                .map(found -> new Claim(
                        state,
                        effect + messages.get(found.getType()).cause(),
                        command,
                        effect + found.getMessage(),
                        Optional.empty()))
                .orElseGet(() -> new Claim(state, effect + "the operator has not reported " + type + " yet", command));
    }

    /** The claim whose message is another text of the status. */
    private Claim quoting(State state, String text, Remedy command) {
        return new Claim(state, Message.stored(text, status.remedies()).cause(), command, text, Optional.empty());
    }

    private Remedy why() {
        return onCluster().plugin("To see what to do", "why");
    }

    private Remedies onCluster() {
        return new Remedies(cluster.getNamespace(), cluster.getName());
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

    private Optional<Condition> condition(ConditionType type) {
        return Conditions.find(status.conditions(), type.name());
    }
}
