package dev.shardwright.simulation.story;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.ElasticClusterSpecBuilder;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.NodePoolBuilder;
import dev.shardwright.api.NodeRole;
import dev.shardwright.api.Placement;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.Storage;
import dev.shardwright.api.TrialPolicy;
import dev.shardwright.api.Update;
import dev.shardwright.api.UpdateBuilder;
import dev.shardwright.simulation.SeededRandom;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Random specs of clusters with different topologies. */
public final class Specs {
    private static final List<String> VERSIONS = List.of("7.17.29", "8.19.10", "8.19.21");
    private static final List<NodeRole> MASTER = List.of(NodeRole.MASTER);
    private static final List<NodeRole> DATA = List.of(NodeRole.DATA, NodeRole.INGEST);
    private static final List<NodeRole> BOTH = List.of(NodeRole.MASTER, NodeRole.DATA);
    private static final List<NodeRole> HOT = List.of(NodeRole.DATA_CONTENT, NodeRole.DATA_HOT);

    private Specs() {}

    static ElasticClusterSpec any(SeededRandom random) {
        return with(Specs::pools, random, 20);
    }

    /** Like {@link #any}, also with pools whose different roles hold the same shards, and more often with zones. */
    public static ElasticClusterSpec varied(SeededRandom random) {
        Function<SeededRandom, List<NodePool>> overlapping = r -> List.of(
                pool("master", r.pick(List.of(1, 3)), MASTER),
                pool("data", 1, List.of(NodeRole.DATA)),
                pool("hot", r.between(1, 2), HOT));
        return with(random.percent(20) ? overlapping : Specs::pools, random, 35);
    }

    /** A copy in which each pool replaces a lost volume after this time. */
    public static ElasticClusterSpec replacingLostVolumes(ElasticClusterSpec spec, String after) {
        return new SpecEditor(spec)
                .pools(spec.nodePools().stream()
                        .map(p -> NodePoolBuilder.builder(p)
                                .storage(new Storage(p.storage().size(), null, after, null, null))
                                .build())
                        .toList());
    }

    /** The first spec of a story. Two of three seeds have trials. In the others, mistakes reach the nodes. */
    public static ElasticClusterSpec withTrialsForMost(long seed, ElasticClusterSpec spec) {
        TrialPolicy trial = seed % 3 == 0 ? TrialPolicy.Never : TrialPolicy.Auto;
        return ElasticClusterSpecBuilder.builder(spec)
                .update(UpdateBuilder.builder(spec.update()).trial(trial).build())
                .build();
    }

    /** A copy whose data is in the backups of this repository. */
    public static ElasticClusterSpec withBackupsIn(String repository, ElasticClusterSpec spec) {
        return ElasticClusterSpecBuilder.builder(spec)
                .restoreFrom(Serialization.unmarshal("repositoryRef: {name: " + repository + "}", RestoreFrom.class))
                .build();
    }

    public static ElasticClusterSpec withMoreHeap(ElasticClusterSpec spec) {
        return spec.withPools(
                pool -> NodePoolBuilder.builder(pool).heap("1100Mi").build());
    }

    /** Six to eight nodes. A majority of the masters and a replica of each shard stay while any one of them is down. */
    public static ElasticClusterSpec redundant(SeededRandom random) {
        return withSurge(
                random.percent(50)
                        ? List.of(pool("main", 3, BOTH), pool("data", 2, DATA), pool("more", 1, DATA))
                        : List.of(
                                pool("master", 3, MASTER),
                                pool("data", random.between(2, 3), DATA),
                                pool("more", 2, DATA)),
                2,
                random);
    }

    /** Fifty nodes. */
    public static ElasticClusterSpec large(SeededRandom random) {
        return withSurge(
                List.of(
                        pool("master", 3, MASTER),
                        pool("a", 12, DATA),
                        pool("b", 12, DATA),
                        pool("c", 12, DATA),
                        pool("d", 11, DATA)),
                5,
                random);
    }

    /** The version can be upgraded, and each change ends without a further edit. */
    private static ElasticClusterSpec withSurge(List<NodePool> pools, int mostUnavailable, SeededRandom random) {
        return ElasticClusterSpecBuilder.builder()
                .version(random.pick(VERSIONS.subList(0, 2)))
                .nodePools(pools)
                .update(new Update(random.between(1, mostUnavailable), random.between(1, 2), null, null, null))
                .build();
    }

    /** One to three nodes. */
    static ElasticClusterSpec small(SeededRandom random) {
        return with(Specs::fewPools, random, 20);
    }

    private static ElasticClusterSpec with(
            Function<SeededRandom, List<NodePool>> pools, SeededRandom random, int zonedPercent) {
        Placement placement = random.percent(zonedPercent) ? new Placement(null, "topology.kubernetes.io/zone") : null;
        return ElasticClusterSpecBuilder.builder()
                .version(random.pick(VERSIONS))
                .nodePools(pools.apply(random))
                .placement(placement)
                .update(new Update(random.between(1, 2), random.between(0, 2), null, null, null))
                .build();
    }

    private static List<NodePool> pools(SeededRandom random) {
        return switch (random.between(0, 3)) {
            case 0 -> List.of(pool("all", random.between(1, 3), BOTH));
            case 1 ->
                List.of(pool("master", random.pick(List.of(1, 3)), MASTER), pool("data", random.between(1, 3), DATA));
            case 2 -> List.of(pool("main", 3, BOTH), pool("extra", random.between(1, 2), DATA));
            default ->
                List.of(
                        pool("master", random.between(1, 3), MASTER),
                        pool("hot", 2, HOT),
                        pool("warm", 1, List.of(NodeRole.DATA_WARM, NodeRole.DATA_CONTENT)));
        };
    }

    private static List<NodePool> fewPools(SeededRandom random) {
        return random.percent(60)
                ? List.of(pool("all", random.between(1, 3), BOTH))
                : List.of(pool("master", 1, MASTER), pool("data", random.between(1, 2), DATA));
    }

    static NodePool pool(String name, int replicas, List<NodeRole> roles) {
        return NodePoolBuilder.builder()
                .name(name)
                .replicas(replicas)
                .roles(roles)
                .storage(new Storage("1Gi", null, null, null, null))
                .config(Map.of())
                .podTemplate(Map.of())
                .build();
    }
}
