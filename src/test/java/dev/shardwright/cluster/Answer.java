package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.NodeRole;
import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.Awareness;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.ClusterSettings;
import dev.shardwright.base.elasticsearch.cluster.ClusterView.Member;
import dev.shardwright.base.elasticsearch.cluster.ClusterView.VotingExclusion;
import dev.shardwright.base.elasticsearch.cluster.IndexInfo;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.elasticsearch.cluster.SnapshotActivity;
import dev.shardwright.base.elasticsearch.cluster.WriteBlocks;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.observation.DiskUse;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Details;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Node;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Votes;
import dev.shardwright.cluster.observation.Pace;
import dev.shardwright.cluster.observation.ShardTable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds ElasticsearchFacts. By default, all nodes have joined, all masters vote, and the disks are empty. */
public final class Answer {
    private static final long DISK = 100L << 30;

    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final List<String> voters = new ArrayList<>();
    private final List<VotingExclusion> exclusions = new ArrayList<>();
    private final Map<String, IndexInfo> indices = new HashMap<>();
    private final Map<String, String> settings = new HashMap<>();
    private final Map<String, NodeDisk> disks = new HashMap<>();
    private List<String> temporaryAwareness = List.of();
    private List<String> persistentAwareness = List.of();
    private PartialResults partialResults = PartialResults.NONE;
    private List<ShardCopy> shards = List.of();
    private Shutdowns shutdowns = new Shutdowns.Unsupported();
    private ClusterHealth.Status health = ClusterHealth.Status.GREEN;
    private Optional<String> uuid = Optional.of(Fixtures.UUID);
    private boolean committed = true;
    private Optional<String> master = Optional.empty();
    private Duration age = Duration.ofSeconds(1);
    private Optional<Duration> detailsAge = Optional.of(Duration.ofSeconds(1));
    private boolean sized = true;
    private Duration took = Duration.ZERO;
    private WriteBlocks writeBlocks = WriteBlocks.NONE;
    private Optional<AllocationExplanation> explanation = Optional.empty();
    private int relocating;
    private boolean recoveriesStandStill;
    private Pace pace = Pace.QUICK;
    private Optional<Map<String, DiskUse>> diskUses = Optional.empty();
    private Optional<Map<String, Long>> keptCopies = Optional.empty();

    private List<SnapshotActivity> snapshots = List.of();

    private Answer() {}

    /** A snapshot has run for ten minutes, and these nodes still copy a shard. */
    public Answer snapshotOn(String... names) {
        snapshots = List.of(new SnapshotActivity(
                false,
                "",
                "nightly",
                Optional.of(Fixtures.NOW.minusSeconds(600)),
                names.length + 1,
                1,
                Optional.of(Stream.of(names).map(Answer::id).collect(Collectors.toSet())),
                Optional.empty()));
        return this;
    }

    /** The answer of a cluster that matches its spec. */
    public static Answer of(ElasticCluster cluster) {
        Answer answer = new Answer();
        for (NodePool pool : cluster.getSpec().nodePools()) {
            for (int i = 0; i < pool.replicas(); i++) {
                String name = Names.node(cluster.getMetadata().getName(), pool.name(), i);
                List<String> roles = pool.roles().stream()
                        .map(NodeRole::elasticsearchName)
                        .sorted()
                        .toList();
                answer.node(name, cluster.getSpec().version(), roles);
                if (pool.isMasterEligible()) {
                    answer.voters.add(id(name));
                }
            }
        }
        answer.master = answer.nodes.values().stream()
                .filter(n -> n.roles().contains("master"))
                .map(Node::name)
                .findFirst();
        answer.settings.putAll(Map.of("enable", "all", "disk.watermark.low", "85%", "disk.threshold_enabled", "true"));
        return answer;
    }

    public static String id(String node) {
        return "id-" + node;
    }

    public Answer node(String name, String version, List<String> roles) {
        nodes.put(name, new Node(name, id(name), Optional.ofNullable(version), roles, Map.of()));
        disks.put(name, new NodeDisk(name, DISK, DISK));
        return this;
    }

    /** Sets the version of a node. Null means that the version is unknown. */
    public Answer version(String node, String version) {
        return node(node, version, nodes.get(node).roles());
    }

    /** Sets the pod UID that a node reports. */
    public Answer inPod(String node, String podUid) {
        Node old = nodes.get(node);
        nodes.put(node, new Node(node, old.id(), old.version(), old.roles(), Map.of(Member.POD_ATTRIBUTE, podUid)));
        return this;
    }

    /** An attribute of a node (node.attr.*), as Elasticsearch reports it. */
    public Answer attribute(String node, String name, String value) {
        Node old = nodes.get(node);
        Map<String, String> all = new HashMap<>(old.attributes());
        all.put(name, value);
        nodes.put(node, new Node(node, old.id(), old.version(), old.roles(), all));
        return this;
    }

    public Answer without(String node) {
        nodes.remove(node);
        disks.remove(node);
        return this;
    }

    public Answer master(String node) {
        master = Optional.ofNullable(node);
        return this;
    }

    public Answer voters(String... names) {
        voters.clear();
        for (String name : names) {
            voters.add(id(name));
        }
        return this;
    }

    /** Adds a voting exclusion with the id and the name of the node. */
    public Answer excluded(String node) {
        exclusions.add(new VotingExclusion(id(node), node));
        return this;
    }

    public Answer exclusion(String nodeId, String nodeName) {
        exclusions.add(new VotingExclusion(nodeId, nodeName));
        return this;
    }

    /**
     * Sets the shards, in the format of {@link Shards}. A new index gets the number of replicas in its line, and no
     * filters.
     */
    public Answer shards(String... lines) {
        shards = Shards.of(lines);
        for (ShardCopy copy : shards) {
            int replicas = (int) shards.stream()
                            .filter(other -> isSameShard(copy, other))
                            .count()
                    - 1;
            Optional<IndexInfo> before = Optional.ofNullable(indices.get(copy.index()));
            indices.put(
                    copy.index(),
                    new IndexInfo(
                            copy.index(),
                            replicas,
                            before.filter(IndexInfo::autoExpands).isPresent(),
                            Optional.empty(),
                            before.map(IndexInfo::allocation).orElse(Map.of()),
                            false));
        }
        return this;
    }

    public Answer unknownSizes() {
        shards = shards.stream()
                .map(c -> new ShardCopy(
                        c.index(), c.shard(), c.primary(), c.state(), c.node(), c.relocatingTo(), Optional.empty()))
                .toList();
        return this;
    }

    public Answer unknownIndex(String name) {
        indices.remove(name);
        return this;
    }

    /** One setting of an index below index.routing.allocation. */
    public Answer indexSetting(String name, String key, String value) {
        IndexInfo index = indices.get(name);
        Map<String, String> all = new HashMap<>(index.allocation());
        all.put(key, value);
        indices.put(
                name, new IndexInfo(name, index.replicas(), index.autoExpands(), index.createdVersion(), all, false));
        return this;
    }

    public Answer mounted(String name) {
        IndexInfo index = indices.get(name);
        indices.put(name, new IndexInfo(name, 0, false, index.createdVersion(), index.allocation(), true));
        return this;
    }

    public Answer autoExpands(String name) {
        IndexInfo index = indices.get(name);
        indices.put(
                name, new IndexInfo(name, index.replicas(), true, index.createdVersion(), index.allocation(), false));
        return this;
    }

    /** One setting below cluster.routing.allocation. Null removes it. */
    public Answer setting(String key, String value) {
        if (value == null) {
            settings.remove(key);
        } else {
            settings.put(key, value);
        }
        return this;
    }

    public Answer partialResults(PartialResults state) {
        partialResults = state;
        return this;
    }

    public Answer temporaryAwareness(String... attributes) {
        temporaryAwareness = List.of(attributes);
        return setting(Awareness.KEY, String.join(",", attributes));
    }

    public Answer persistentAwareness(String... attributes) {
        persistentAwareness = List.of(attributes);
        settings.putIfAbsent(Awareness.KEY, String.join(",", attributes));
        return this;
    }

    /** Sets the allocation filter with which the operator drains nodes. */
    public Answer draining(String... names) {
        return setting(ClusterSettings.DRAIN_KEY, String.join(",", names));
    }

    public Answer disk(String node, long total, long available) {
        disks.put(node, new NodeDisk(node, total, available));
        return this;
    }

    /** The last reading of the disks for the status. */
    public Answer diskUses(Map<String, DiskUse> byNode) {
        diskUses = Optional.of(byNode);
        return this;
    }

    public Answer keptCopies(Map<String, Long> bytes) {
        keptCopies = Optional.of(bytes);
        return this;
    }

    public Answer unknownDisk(String node) {
        disks.remove(node);
        return this;
    }

    public Answer shutdowns(Shutdowns.Entry... entries) {
        shutdowns = new Shutdowns.Registered(List.of(entries));
        return this;
    }

    /** A setting makes the cluster read-only, so it does not show its shutdown registrations. */
    public Answer readOnly(String setting) {
        shutdowns = new Shutdowns.Blocked();
        return blocks(new WriteBlocks(List.of(), List.of(setting)));
    }

    public Answer health(ClusterHealth.Status status) {
        health = status;
        return this;
    }

    public Answer uuid(String other) {
        uuid = Optional.ofNullable(other);
        return this;
    }

    public Answer uncommitted() {
        committed = false;
        return this;
    }

    public Answer age(Duration old) {
        age = old;
        return this;
    }

    /** The age of shards and settings. Null means that they were not read. */
    public Answer detailsAge(Duration old) {
        detailsAge = Optional.ofNullable(old);
        return this;
    }

    /** How long it took to read shards and settings. */
    public Answer took(Duration reading) {
        took = reading;
        return this;
    }

    public Answer blocks(WriteBlocks blocks) {
        writeBlocks = blocks;
        return this;
    }

    public Answer explains(AllocationExplanation why) {
        explanation = Optional.of(why);
        return this;
    }

    public Answer relocating(int copies) {
        relocating = copies;
        return this;
    }

    public Answer copiesNothing() {
        recoveriesStandStill = true;
        return this;
    }

    public Answer pace(Pace ofPolls) {
        pace = ofPolls;
        return this;
    }

    public ElasticsearchFacts facts() {
        Instant now = Fixtures.NOW;
        int initializing = (int) shards.stream()
                .filter(c -> c.state() == ShardCopy.State.INITIALIZING)
                .count();
        int unassigned = (int) shards.stream()
                .filter(c -> c.state() == ShardCopy.State.UNASSIGNED)
                .count();
        ClusterHealth counters = new ClusterHealth(
                "es",
                health,
                false,
                nodes.size(),
                nodes.size(),
                shards.size(),
                relocating,
                initializing,
                unassigned,
                0,
                0);
        return Fixtures.facts(new Known(
                now.minus(age),
                "es",
                uuid,
                committed,
                master,
                List.copyOf(nodes.values()),
                new Votes(voters, exclusions),
                counters,
                detailsAge.map(old -> new Details(
                        now.minus(old),
                        new ShardTable(shards),
                        indices,
                        new ClusterSettings(
                                settings,
                                temporaryAwareness,
                                persistentAwareness,
                                RecoveryRate.DEFAULT,
                                partialResults),
                        disks,
                        shutdowns,
                        sized,
                        took)),
                writeBlocks,
                explanation,
                snapshots,
                recoveriesStandStill,
                pace,
                now.minus(age),
                diskUses,
                keptCopies));
    }

    /** The facts of a poll for restarts. */
    public Answer withoutSizes() {
        sized = false;
        return this;
    }

    public static boolean isSameShard(ShardCopy one, ShardCopy other) {
        return one.shard() == other.shard() && one.index().equals(other.index());
    }
}
