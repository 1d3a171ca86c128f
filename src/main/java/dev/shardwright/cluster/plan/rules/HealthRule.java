package dev.shardwright.cluster.plan.rules;

import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.Awareness;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.IndexInfo;
import dev.shardwright.base.elasticsearch.cluster.Roles;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy.State;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import dev.shardwright.cluster.plan.context.DataTiers;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.PlannedChanges;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Whether the health of the cluster allows a restart: green, or yellow only because of replicas that no node can hold.
 * Such replicas do not become assigned by waiting: their primary runs a newer version than every available node (during
 * an upgrade), or there are more copies than the nodes of the tier and their zones may take. Red only because of a tier that the
 * restarts add is allowed too. The cluster must also be able to become healthy again: see {@link ReplicaReturnRule}.
 */
final class HealthRule {
    private static final Function<PlanContext, Optional<Message>> PRIMARIES = HealthRule::missingPrimaries;
    private static final Function<PlanContext, Optional<Message>> REPLICAS = HealthRule::missingReplicas;

    private HealthRule() {}

    static Optional<Message> clusterNotHealthy(NodeView node, PlanContext s, PlannedChanges chosen) {
        if (DamageRule.isRepairedByRestart(node, s) || isRedStandby(s)) {
            return ReplicaReturnRule.obstacle(node, s.nodes(), s.details())
                    .map(Message::of)
                    .or(() -> recovering(s));
        }
        return s.once(PRIMARIES)
                .or(() ->
                        ReplicaReturnRule.obstacle(node, s.nodes(), s.details()).map(Message::of))
                .or(() -> s.once(REPLICAS));
    }

    /**
     * Whether the cluster is a waiting standby that lacks primary shards. Its nodes may restart: it serves no client,
     * and only a restore repairs it, which waits for the restarts.
     */
    private static boolean isRedStandby(PlanContext s) {
        return AwaitedData.recorded(s.cluster())
                        .filter(recovery ->
                                recovery.state() == RecoveryStatus.State.Waiting && recovery.standby() != null)
                        .isPresent()
                && !s.shards().lostPrimaries().isEmpty();
    }

    private static Optional<Message> missingPrimaries(PlanContext s) {
        List<ShardCopy> lost = s.shards().lostPrimaries().stream()
                .filter(copy -> !getsItsTierByRestart(copy, s))
                .toList();
        if (!lost.isEmpty()) {
            return Optional.of(
                    cause(lost, s)
                            .withCause(cause -> "the cluster is red: no started primary shard of "
                                    + RemovalRules.describe(lost) + cause + harm(s))
                            .withAdvice(
                                    "To restart nodes anyway, set update.ignoreRules: [ClusterNotHealthy]; these shards may then be unavailable for longer"));
        }
        return Optional.empty();
    }

    private static Optional<Message> recovering(PlanContext s) {
        List<ShardCopy> copies = s.shards().notStarted().stream()
                .filter(c -> c.state() == State.INITIALIZING)
                .toList();
        return copies.isEmpty()
                ? Optional.empty()
                : Optional.of(Message.of("waits for " + RemovalRules.describe(copies) + " to recover"));
    }

    static Optional<Message> missingReplicas(PlanContext s) {
        Optional<Message> recovering = recovering(s);
        if (recovering.isPresent()) {
            return recovering;
        }
        List<ShardCopy> waiting = s.shards().notStarted().stream()
                .filter(c -> c.state() == State.UNASSIGNED && someNodeCouldTake(c, s) && awarenessAllowsAnother(c, s))
                .toList();
        if (!waiting.isEmpty()) {
            return Optional.of(wayOut(s)
                    .withCause(cause -> "the cluster is yellow: waits for a replica of "
                            + RemovalRules.describe(waiting) + " to be assigned" + cause));
        }
        // Health and shards were read one after the other, so both must say that no primary is missing.
        boolean red = s.facts()
                .map(Known::health)
                .filter(h -> h.status() == ClusterHealth.Status.RED)
                .isPresent();
        return red && s.shards().lostPrimaries().isEmpty()
                ? Optional.of(Message.of("the cluster was red a moment ago"))
                : Optional.empty();
    }

    /**
     * Whether no node is in the tier of the shard, and the spec gives that role to nodes. They must restart for it, or
     * the spec could not be corrected.
     */
    private static boolean getsItsTierByRestart(ShardCopy primary, PlanContext s) {
        return missingTiers(primary, s).stream().anyMatch(tier -> s.wanted(tier) > 0);
    }

    private static List<String> missingTiers(ShardCopy primary, PlanContext s) {
        IndexInfo index = s.details().indices().get(primary.index());
        return index == null || primary.state() != State.UNASSIGNED ? List.of() : DataTiers.missingFor(index, s);
    }

    private static Message cause(List<ShardCopy> lost, PlanContext s) {
        return lost.stream()
                .filter(copy -> !missingTiers(copy, s).isEmpty())
                .findFirst()
                .map(copy -> Message.of(": no node has the role " + String.join(" or ", missingTiers(copy, s))
                        + ", which " + copy.index() + " needs. Add it to the roles of a pool"))
                .orElseGet(() -> explanation(s));
    }

    /**
     * The advice for replicas that stay unassigned. There is none while a data node is away: its replicas are then
     * missing as expected, and another restart could stop their last copy.
     */
    private static Message wayOut(PlanContext s) {
        boolean isAway = s.nodes().stream().anyMatch(node -> node.holdsShards() && !node.isUp());
        return isAway
                ? Message.of("")
                : explanation(s)
                        .withCause(cause -> cause + harm(s))
                        .withAdvice(
                                "If only the restart can correct this, set update.ignoreRules: [ClusterNotHealthy]");
    }

    private static String harm(PlanContext s) {
        return DamageRule.describeFailureWithCurrentSpec(s)
                .map(text -> ". " + text)
                .orElse("");
    }

    private static Message explanation(PlanContext s) {
        return s.facts()
                .flatMap(Known::explanation)
                .map(explanation -> explanation.message(s.remedies()).withCause(": "::concat))
                .orElse(Message.of("", AllocationExplanation.command(s.remedies())));
    }

    /**
     * Whether there is a data node in the tier of the index that has no copy of the shard and does not run an older
     * version than the node of the primary.
     */
    private static boolean someNodeCouldTake(ShardCopy replica, PlanContext s) {
        Optional<ElasticVersion> primary = s.shards()
                .others(replica)
                .filter(ShardCopy::primary)
                .flatMap(c -> c.node().stream())
                .flatMap(name -> s.node(name).stream())
                .flatMap(n -> version(n).stream())
                .findFirst();
        IndexInfo index = s.details().indices().get(replica.index());
        return s.facts().orElseThrow().nodes().stream()
                .filter(n -> Roles.holdShards(n.roles()))
                .filter(n -> index == null || AllowedNodes.tierAllows(n.roles(), index, s))
                .filter(n -> s.shards().others(replica).noneMatch(c -> c.isOn(n.name())))
                .anyMatch(n -> primary.isEmpty()
                        || n.version()
                                .flatMap(ElasticVersion::parse)
                                .map(v -> v.compareTo(primary.get()) >= 0)
                                .orElse(true));
    }

    /**
     * Whether allocation awareness may leave a place for this replica. That it does not is only known while all data
     * nodes are in the cluster: one that comes back can have a place for it.
     */
    private static boolean awarenessAllowsAnother(ShardCopy replica, PlanContext s) {
        Awareness awareness = AwarenessPlanner.fixed(s);
        IndexInfo index = s.details().indices().get(replica.index());
        if (awareness.attributes().isEmpty() || index == null || index.autoExpands()) {
            return true;
        }
        List<NodeView> nodes = s.nodes().stream().filter(NodeView::holdsShards).toList();
        boolean known = nodes.stream().allMatch(n -> n.member()
                .filter(m -> m.attributes().keySet().containsAll(awareness.attributes()))
                .isPresent());
        List<NodeView> inTier = nodes.stream()
                .filter(n -> AllowedNodes.tierAllows(n.roles(), index, s))
                .toList();
        return !known
                || AwarenessPlanner.places(awareness, index, inTier)
                        > s.shards().others(replica).filter(ShardCopy::isActive).count();
    }

    private static Optional<ElasticVersion> version(NodeView node) {
        return node.member().flatMap(ElasticsearchFacts.Node::version).flatMap(ElasticVersion::parse);
    }
}
