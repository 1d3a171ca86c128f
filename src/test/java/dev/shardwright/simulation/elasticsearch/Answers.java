package dev.shardwright.simulation.elasticsearch;

import static dev.shardwright.base.elasticsearch.cluster.ShardCopy.State.INITIALIZING;
import static dev.shardwright.base.elasticsearch.cluster.ShardCopy.State.RELOCATING;
import static dev.shardwright.base.elasticsearch.cluster.ShardCopy.State.UNASSIGNED;

import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.ClusterSettings;
import dev.shardwright.base.elasticsearch.cluster.ClusterView;
import dev.shardwright.base.elasticsearch.cluster.ClusterView.Member;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchApi.NodeVersion;
import dev.shardwright.base.elasticsearch.cluster.IndexInfo;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.cluster.WriteBlocks;
import dev.shardwright.simulation.VirtualClock;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The responses of the elected master, without faults. */
final class Answers {
    private final VirtualClock clock;
    private final SimElasticsearch cluster;
    private final String clusterName;

    Answers(VirtualClock clock, SimElasticsearch cluster, String clusterName) {
        this.clock = clock;
        this.cluster = cluster;
        this.clusterName = clusterName;
    }

    ClusterHealth health() {
        List<Shard> shards = cluster.routing().shards();
        List<Copy> copies = shards.stream().flatMap(s -> s.copies().stream()).toList();
        boolean red =
                shards.stream().anyMatch(s -> s.primary().filter(Copy::isActive).isEmpty());
        boolean yellow = copies.stream().anyMatch(c -> !c.isActive());
        return new ClusterHealth(
                clusterName,
                red ? ClusterHealth.Status.RED : yellow ? ClusterHealth.Status.YELLOW : ClusterHealth.Status.GREEN,
                false,
                cluster.members().size(),
                (int) cluster.members().stream().filter(EsNode::holdsShards).count(),
                (int) copies.stream().filter(Copy::isActive).count(),
                count(copies, RELOCATING),
                count(copies, INITIALIZING),
                count(copies, UNASSIGNED),
                (int) copies.stream()
                        .filter(c -> c.state() == UNASSIGNED && c.delayedUntil() > clock.now())
                        .count(),
                0);
    }

    private static int count(List<Copy> copies, ShardCopy.State state) {
        return (int) copies.stream().filter(c -> c.state() == state).count();
    }

    ClusterView view() {
        return new ClusterView(
                clusterName,
                cluster.identities().stream().findFirst(),
                cluster.isCommitted(),
                cluster.master().map(EsNode::name),
                cluster.members().stream()
                        .sorted(Comparator.comparing(EsNode::name))
                        .map(n -> new Member(n.id(), n.process(), n.name(), n.roles(), attributes(n)))
                        .toList(),
                List.copyOf(cluster.votes().config()),
                cluster.votes().exclusions(),
                cluster.routing().registrations().isReadOnly()
                        ? new WriteBlocks(List.of(), List.of("cluster.blocks.read_only"))
                        : WriteBlocks.NONE,
                cluster.snapshots());
    }

    List<NodeVersion> versions() {
        return cluster.liveMembers().stream()
                .map(n -> new NodeVersion(n.id(), n.name(), n.version().toString()))
                .toList();
    }

    List<ShardCopy> shards() {
        return cluster.routing().shards().stream()
                .flatMap(s -> s.copies().stream()
                        .map(c -> new ShardCopy(
                                s.index().name(),
                                s.number(),
                                c.isPrimary(),
                                c.state(),
                                c.node().map(EsNode::name),
                                c.target().map(EsNode::name),
                                c.isActive() ? Optional.of(s.index().shardBytes()) : Optional.empty(),
                                c.history())))
                .toList();
    }

    ClusterSettings settings() {
        Allocation allocation = cluster.routing().allocation();
        Map<String, String> settings = new TreeMap<>(allocation.settings());
        settings.put("awareness.attributes", String.join(",", allocation.awareness()));
        return new ClusterSettings(
                settings,
                allocation.transientAwareness(),
                List.of(),
                RecoveryRate.DEFAULT,
                allocation.search().answer());
    }

    List<IndexInfo> indices() {

        return cluster.routing().indices().stream()
                .map(i -> new IndexInfo(
                        i.name(),
                        i.replicas(cluster.members().stream()
                                .filter(n ->
                                        n.holdsShards() && cluster.routing().isInTier(i, n))
                                .count()),
                        i.autoExpands(),
                        Optional.of(i.createdVersion()),
                        i.allocation(),
                        false))
                .toList();
    }

    List<NodeDisk> disks() {
        return cluster.liveMembers().stream()
                .filter(EsNode::holdsShards)
                .map(n -> new NodeDisk(
                        n.name(), n.volume().capacity(), n.volume().capacity() - Allocation.used(n, cluster.routing())))
                .toList();
    }

    private static Map<String, String> attributes(EsNode node) {
        Map<String, String> attributes = new TreeMap<>(node.attributes());
        node.pod().ifPresent(uid -> attributes.put(Member.POD_ATTRIBUTE, uid));
        return attributes;
    }

    /** Why a copy is not assigned, or does not leave its node; empty if there is no such copy. */
    Optional<AllocationExplanation> explain(ShardCopy asked) {
        return cluster.routing().shards().stream()
                .filter(s -> s.index().name().equals(asked.index()) && s.number() == asked.shard())
                .flatMap(s -> s.copies().stream()
                        .filter(c -> c.isPrimary() == asked.primary()
                                && c.node().map(EsNode::name).equals(asked.node()))
                        .map(c -> explain(s, c)))
                .findFirst();
    }

    private AllocationExplanation explain(Shard shard, Copy copy) {
        String name = shard.index().name() + "[" + shard.number() + "]";
        if (copy.isGivenUp()) {
            return new AllocationExplanation(name, "no", "", Map.of("max_retry", "5 attempts"), "a file is missing");
        }
        if (copy.isPrimary() && !copy.isAssigned() && !shard.inSync().isEmpty()) {
            return new AllocationExplanation(
                    name, "no_valid_shard_copy", "no node has a copy that is in sync", Map.of());
        }
        List<Map<String, String>> byNode = cluster.liveMembers().stream()
                .filter(n -> n.holdsShards() && !copy.isOn(n))
                .map(n -> cluster.routing().allocation().refusals(shard, copy, n, cluster.routing()))
                .toList();
        if (byNode.contains(Map.of())) {
            return new AllocationExplanation(
                    name, copy.delayedUntil() > clock.now() ? "allocation_delayed" : "throttled", "", Map.of());
        }
        Map<String, String> refusals = new TreeMap<>();
        byNode.forEach(refusals::putAll);
        return new AllocationExplanation(name, "no", "no node may have this copy", refusals);
    }
}
