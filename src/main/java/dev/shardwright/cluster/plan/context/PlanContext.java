package dev.shardwright.cluster.plan.context;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.NodeRole;
import dev.shardwright.base.elasticsearch.cluster.ClusterView.VotingExclusion;
import dev.shardwright.base.elasticsearch.cluster.Roles;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Details;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.ShardTable;
import dev.shardwright.cluster.plan.bootstrap.BootstrapDecision;
import dev.shardwright.cluster.plan.problems.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The input of the rules. It is created once for each reconcile and does not change. */
public final class PlanContext {
    public static final Duration FRESH = UsableFacts.FRESH;

    private final ElasticCluster cluster;
    private final Observation seen;
    private final Map<String, String> revisions;
    private final BootstrapDecision bootstrap;
    private final List<Problem> problems;
    private final Map<String, NodeView> nodes = new LinkedHashMap<>();
    private final Trials trials;
    private final UpgradeHold upgrade;
    private final Instant now;
    private final Optional<Known> facts;
    private final ShardTable shards;
    private final List<List<String>> rolesOfMembers;
    private final Map<Function<PlanContext, Optional<Message>>, Optional<Message>> findings = new HashMap<>();
    private final Map<String, Optional<Long>> unknownSizes = new HashMap<>(); // by node, computed when needed
    private TierRemoval tierRemoval; // computed when needed
    private List<List<String>> rolesInTiers; // computed when needed

    /** A context without trials, and without a snapshot before an upgrade. */
    public PlanContext(
            ElasticCluster cluster,
            Observation seen,
            Map<String, String> revisions,
            BootstrapDecision bootstrap,
            List<Problem> problems,
            List<NodeView> nodes,
            Instant now) {
        this(cluster, seen, revisions, bootstrap, problems, nodes, Trials.NONE, UpgradeHold.NONE, now);
    }

    public PlanContext(
            ElasticCluster cluster,
            Observation seen,
            Map<String, String> revisions,
            BootstrapDecision bootstrap,
            List<Problem> problems,
            List<NodeView> nodes,
            Trials trials,
            UpgradeHold upgrade,
            Instant now) {
        this.trials = trials;
        this.upgrade = upgrade;
        this.cluster = cluster;
        this.seen = seen;
        this.revisions = revisions;
        this.bootstrap = bootstrap;
        this.problems = problems;
        nodes.forEach(n -> this.nodes.put(n.name(), n));
        this.now = now;
        this.facts = UsableFacts.of(seen, bootstrap, nodes.stream(), now);
        this.shards = facts.flatMap(Known::details).map(Details::table).orElse(ShardTable.EMPTY);
        this.rolesOfMembers = facts.stream()
                .flatMap(known -> known.nodes().stream())
                .map(ElasticsearchFacts.Node::roles)
                .toList();
    }

    /** This context while the snapshot before an upgrade keeps the pod templates as they are. */
    public PlanContext heldBy(UpgradeHold hold) {
        return new PlanContext(
                cluster, seen, revisions, bootstrap, problems, List.copyOf(nodes.values()), trials, hold, now);
    }

    public ElasticCluster cluster() {
        return cluster;
    }

    public Remedies remedies() {
        return Remedies.of(cluster());
    }

    public boolean takesOver() {
        return cluster.getSpec().takesOver();
    }

    public Observation seen() {
        return seen;
    }

    /** The revision that the spec requires, by pool. */
    public Map<String, String> revisions() {
        return revisions;
    }

    public BootstrapDecision bootstrap() {
        return bootstrap;
    }

    public List<Problem> problems() {
        return problems;
    }

    /** All nodes that exist or should exist, with their intents. */
    public Collection<NodeView> nodes() {
        return nodes.values();
    }

    public Trials trials() {
        return trials;
    }

    public UpgradeHold upgrade() {
        return upgrade;
    }

    public Instant now() {
        return now;
    }

    /** Facts that rules may use: current, complete, with details, of this cluster, with an elected master. */
    public Optional<Known> facts() {
        return facts;
    }

    /** Shards and settings. Rules may use them only after {@code NodeRule.ClusterStateUnknown}. */
    public Details details() {
        return facts().flatMap(Known::details).orElseThrow();
    }

    /** All copies of all shards. Rules may use them only after {@code NodeRule.ClusterStateUnknown}. */
    public ShardTable shards() {
        return shards;
    }

    /** The result of {@link ShardSizes#mostOfUnknown} for a node, which is computed only once. */
    public Optional<Long> mostOfUnknownSizes(String node) {
        return unknownSizes.computeIfAbsent(
                node, name -> Optional.ofNullable(details().disks().get(name))
                        .flatMap(disk -> ShardSizes.mostOfUnknown(shards.on(name), disk)));
    }

    /** The result of a check of the whole cluster, which runs once for all nodes. The check must be a constant. */
    public Optional<Message> once(Function<PlanContext, Optional<Message>> check) {
        return findings.computeIfAbsent(check, c -> c.apply(this));
    }

    /** The roles of each node that Elasticsearch lists. */
    List<List<String>> rolesOfMembers() {
        return rolesOfMembers;
    }

    /**
     * The roles of each listed node, without the nodes that Elasticsearch no longer counts for their tiers. The facts
     * must be known.
     */
    public List<List<String>> rolesInTiers() {
        if (rolesInTiers == null) {
            rolesInTiers = tierRemoval().rolesWhileDraining(List.of());
        }
        return rolesInTiers;
    }

    /** Rules may use it only after {@code NodeRule.ClusterStateUnknown}. */
    public TierRemoval tierRemoval() {
        if (tierRemoval == null) {
            tierRemoval = new TierRemoval(this);
        }
        return tierRemoval;
    }

    public Optional<NodeView> node(String name) {
        return Optional.ofNullable(nodes.get(name));
    }

    public Stream<NodeView> with(Intent intent) {
        return nodes().stream().filter(n -> n.is(intent));
    }

    /** Whether the operator's allocation filter contains a node. */
    public boolean isDraining(NodeView node) {
        return details().settings().draining().contains(node.name());
    }

    /** Whether a node is excluded from voting, by the operator or by another client. */
    public boolean isExcluded(NodeView node) {
        return exclusions().stream().anyMatch(e -> isOf(e, node));
    }

    public List<VotingExclusion> exclusions() {
        return facts().map(k -> k.votes().exclusions()).orElse(List.of());
    }

    public static boolean isOf(VotingExclusion exclusion, NodeView node) {
        return exclusion.nodeName().equals(node.name())
                || node.member()
                        .map(ElasticsearchFacts.Node::id)
                        .filter(exclusion.nodeId()::equals)
                        .isPresent();
    }

    /** The IDs of the nodes in the voting configuration. */
    public List<String> voters() {
        return facts().map(k -> k.votes().voters()).orElse(List.of());
    }

    public boolean isElectedMaster(NodeView node) {
        return facts().flatMap(Known::masterNode).filter(node.name()::equals).isPresent();
    }

    /** How many nodes with a role the spec requires. */
    public int wanted(String role) {
        return cluster.getSpec().nodePools().stream()
                .filter(p -> Roles.serve(roleNames(p), role))
                .mapToInt(NodePool::replicas)
                .sum();
    }

    /** The Elasticsearch names of the roles of a pool. */
    public static Set<String> roleNames(NodePool pool) {
        return pool.roles().stream().map(NodeRole::elasticsearchName).collect(Collectors.toUnmodifiableSet());
    }
}
