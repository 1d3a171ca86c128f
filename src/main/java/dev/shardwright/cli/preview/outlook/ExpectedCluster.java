package dev.shardwright.cli.preview.outlook;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.elasticsearch.cluster.Awareness;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealthBuilder;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.kubernetes.Quantities;
import dev.shardwright.base.kubernetes.pods.YmlSettings;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.NodeCondition.State;
import dev.shardwright.cluster.observation.ShardTable;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.nodes.PoolSizes;
import dev.shardwright.cluster.plan.problems.StuckPods;
import dev.shardwright.cluster.plan.rules.RemovalRules;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A cluster as it will be after some steps of a change, for an {@link Outlook}. What ends by itself has ended: nodes that
 * start have joined, and shards have recovered. Nodes that fail stay down until they are restarted.
 */
final class ExpectedCluster {
    private final PlanContext first;
    private final Known facts;
    private final Map<String, NodeView> nodes = new LinkedHashMap<>();
    private final ExpectedShards shards;
    private final Set<String> unknown = new LinkedHashSet<>();

    /** The context must have facts. */
    ExpectedCluster(PlanContext first) {
        this.first = first;
        this.facts = first.facts().orElseThrow();
        this.shards = new ExpectedShards(first.details());
        first.nodes().forEach(node -> nodes.put(node.name(), node));
        first.nodes().stream().filter(this::isStarting).forEach(node -> start(node, node.intent()));
        first.nodes().stream().filter(this::getsReplicasSoon).forEach(node -> shards.assignReplicas(node, context()));
        createNodes();
        noteMovingOnlyCopies();
        noteLateReplicas();
        noteChangeUnderWay();
    }

    /** Where shards and votes are after a node has started or stopped is up to Elasticsearch. */
    private void noteChangeUnderWay() {
        first.nodes().stream()
                .filter(node -> isStarting(node) || (node.is(Intent.Remove) && !node.isUp() && !node.fails()))
                .findFirst()
                .ifPresent(node -> unknown.add("whether the same rules block the change when " + node.name()
                        + " has started or stopped: preview it again then"));
    }

    /** A replica that has no place yet can still get one on a node that leaves, and must then be drained too. */
    private void noteLateReplicas() {
        List<ShardCopy> waiting = shards.details().table().notStarted();
        first.with(Intent.Remove)
                .filter(node -> node.holdsShards() && !first.isDraining(node) && !waiting.isEmpty())
                .filter(node -> node.pod()
                        .filter(pod -> !StuckPods.isLate(pod, first.now()))
                        .isPresent())
                .findFirst()
                .ifPresent(node -> unknown.add("whether " + node.name() + ", which has just started, gets "
                        + RemovalRules.describe(waiting) + " before its drain, and whether these can leave it again"));
    }

    /** Elasticsearch chooses where a drained shard goes, and restarts can come before or after that. */
    private void noteMovingOnlyCopies() {
        ShardTable table = shards.details().table();
        List<ShardCopy> only = first.with(Intent.Remove)
                .flatMap(node -> table.on(node.name()).stream())
                .filter(copy -> table.others(copy).findAny().isEmpty())
                .toList();
        if (!only.isEmpty() && first.with(Intent.Restart).anyMatch(NodeView::holdsShards)) {
            unknown.add("whether " + RemovalRules.describe(only)
                    + " move to a node that has yet to restart: without a replica, they then block that restart");
        }
    }

    /** The input of the rules at this point of the change. */
    PlanContext context() {
        List<ElasticsearchFacts.Node> members = Stream.concat(
                        nodes.values().stream().flatMap(node -> node.member().stream()),
                        facts.nodes().stream()
                                .filter(other -> first.node(other.name()).isEmpty()))
                .toList();
        Known expected = new Known(
                facts.at(),
                facts.clusterName(),
                facts.clusterUuid(),
                facts.uuidCommitted(),
                facts.masterNode(),
                members,
                new ElasticsearchFacts.Votes(voters(), facts.votes().exclusions()),
                health(),
                Optional.of(shards.details()),
                facts.writeBlocks(),
                facts.explanation(),
                List.of());
        return new PlanContext(
                first.cluster(),
                first.seen().with(new ElasticsearchFacts(Optional.of(expected), Optional.empty())),
                first.revisions(),
                first.bootstrap(),
                first.problems(),
                List.copyOf(nodes.values()),
                first.now());
    }

    /** The health is read before the shards, so it can still be red when all primary shards have started. */
    private ClusterHealth health() {
        ClusterHealth read = facts.health();
        if (read.status() != ClusterHealth.Status.RED
                || !shards.details().table().lostPrimaries().isEmpty()) {
            return read;
        }
        return ClusterHealthBuilder.builder(read)
                .status(ClusterHealth.Status.YELLOW)
                .build();
    }

    /** Restarts or removes a node, as its intent says. */
    void change(NodeView node) {
        if (node.is(Intent.Restart)) {
            start(node, Intent.Keep);
            return;
        }
        shards.drain(node, context());
        nodes.remove(node.name());
        createNodes();
    }

    /** What the removals so far have moved, by pool. */
    Map<String, Outlook.Drain> drains() {
        return shards.drains();
    }

    List<String> unknown() {
        return List.copyOf(unknown);
    }

    private boolean isStarting(NodeView node) {
        if (node.is(Intent.Remove) || node.fails() || node.isKeptUnreadyByOthers()) {
            return false;
        }
        return switch (node.condition().state()) {
            case Absent -> node.ordinal() < size(node.pool());
            case Leaving -> true;
            case Scheduling, Starting, Joining ->
                node.isRegistered() || !StuckPods.isLate(node.pod().orElseThrow(), first.now());
            case Member, Unready, Failing -> false;
        };
    }

    /** A node that has just joined, and one whose drain the operator ends because it stays. */
    private boolean getsReplicasSoon(NodeView node) {
        return node.holdsShards()
                && node.isUp()
                && !node.mayBeDrained()
                && (first.isDraining(node) || !StuckPods.isLate(node.pod().orElseThrow(), first.now()));
    }

    private int size(String pool) {
        return PoolSizes.existing(pool, first.cluster(), first.seen()).orElse(0);
    }

    /** As many as update.maxSurge allows, pool by pool. */
    private void createNodes() {
        List<NodeView> waiting = nodes.values().stream()
                .filter(node -> node.is(Intent.Create) && node.ordinal() >= size(node.pool()))
                .toList();
        ElasticClusterSpec spec = first.cluster().getSpec();
        long room = (long) spec.totalReplicas() + spec.update().maxSurge() - (nodes.size() - waiting.size());
        waiting.stream().limit(Math.max(0, room)).forEach(node -> start(node, Intent.Keep));
    }

    private void start(NodeView node, Intent then) {
        NodePool pool = first.cluster().getSpec().pool(node.pool()).orElseThrow();
        // A pod that is being deleted comes back from the new template.
        boolean restarts = then == Intent.Restart && node.condition().state() != State.Leaving;
        ElasticsearchFacts.Node member = restarts && node.member().isPresent()
                ? node.member().get()
                : new ElasticsearchFacts.Node(
                        node.name(),
                        node.member().map(ElasticsearchFacts.Node::id).orElse(node.name()),
                        Optional.of(first.cluster().getSpec().version()),
                        PlanContext.roleNames(pool).stream().sorted().toList(),
                        attributes(node, pool));
        NodeView started = new NodeView(
                node.name(),
                node.pool(),
                node.ordinal(),
                restarts ? Intent.Restart : Intent.Keep,
                restarts ? node.restart() : Optional.empty(),
                node.changes(),
                Set.copyOf(member.roles()),
                new NodeCondition(State.Member, ""),
                node.pod(),
                node.claim(),
                Optional.of(member),
                node.isRegisteredByOthers() ? node.shutdown() : Optional.empty(),
                node.zone().or(() -> Optional.ofNullable(member.attributes().get(Awareness.ZONE))),
                Optional.empty(),
                restarts && node.idle());
        nodes.put(node.name(), started);
        if (!started.holdsShards()) {
            return;
        }
        shards.addDisk(node.name(), Quantities.bytes(pool.storage().size()).orElse(0L));
        List<ShardCopy> lost = shards.details().table().lostPrimaries();
        if (node.member().isEmpty() && node.hasBeenMember() && !lost.isEmpty()) {
            unknown.add("whether " + RemovalRules.describe(lost) + " start again when " + node.name()
                    + " is back. Until then the cluster is red");
            shards.startOn(started, lost);
        }
        // The rules expect that a changed spec brings back the copies that a node could not hold: see DamageRule.
        if (node.restartsForSpec() && !restarts) {
            shards.startOn(started, shards.details().table().missingFrom(node.name()));
        }
        if (node.member().isEmpty() || !node.roles().equals(started.roles())) {
            shards.assignReplicas(started, context());
        }
    }

    /**
     * The attributes of a node: those in the spec, and for each attribute of allocation awareness the value that the
     * fewest other nodes have.
     */
    private Map<String, String> attributes(NodeView node, NodePool pool) {
        Map<String, String> attributes = new HashMap<>(Map.of(Awareness.HOST, node.name()));
        node.member().ifPresent(member -> attributes.putAll(member.attributes()));
        for (Map<String, Object> config : List.of(first.cluster().getSpec().config(), pool.config())) {
            YmlSettings.flatten(config).forEach((key, value) -> {
                if (key.startsWith("node.attr.") && !String.valueOf(value).contains("${")) {
                    attributes.put(key.substring("node.attr.".length()), String.valueOf(value));
                }
            });
        }
        for (String name : first.details().settings().awareness()) {
            boolean isGuess =
                    !attributes.containsKey(name) && attributes.computeIfAbsent(name, this::rarestValue) != null;
            if (isGuess && pool.holdsShards() && first.with(Intent.Remove).anyMatch(NodeView::holdsShards)) {
                unknown.add("whether allocation awareness lets the shards move to the new nodes: their " + name
                        + " is not known yet");
            }
        }
        return attributes;
    }

    /** The value of an attribute that the fewest staying data nodes have; null if no data node has the attribute. */
    private String rarestValue(String attribute) {
        Map<String, Integer> staying = new TreeMap<>();
        for (NodeView node : nodes.values()) {
            Optional<String> value =
                    node.member().map(member -> member.attributes().get(attribute));
            if (node.holdsShards() && value.isPresent()) {
                staying.merge(value.get(), node.is(Intent.Remove) ? 0 : 1, Integer::sum);
            }
        }
        return staying.entrySet().stream()
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    /** Elasticsearch keeps the voting configuration until a master node joins or leaves. */
    private List<String> voters() {
        List<String> masters = masterIds(nodes.values());
        return masters.equals(masterIds(first.nodes())) ? first.voters() : masters;
    }

    private static List<String> masterIds(Collection<NodeView> nodes) {
        return nodes.stream()
                .filter(NodeView::isMasterEligible)
                .map(node -> node.member().map(ElasticsearchFacts.Node::id).orElse("absent " + node.name()))
                .toList();
    }
}
