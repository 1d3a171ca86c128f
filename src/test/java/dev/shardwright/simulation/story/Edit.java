package dev.shardwright.simulation.story;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.NodeRole;
import dev.shardwright.simulation.SeededRandom;
import java.util.List;
import java.util.Map;

/** The changes that users make to a spec. Some are mistakes, which the user reverts after a while. */
public enum Edit {
    /** Adds one or two nodes. */
    SCALE_UP(false, (spec, random) -> {
        NodePool pool = random.pick(spec.nodePools());
        return new SpecEditor(spec).pool(pool, p -> SpecEditor.replicas(p, p.replicas() + random.between(1, 2)));
    }),
    /** Removes one or two nodes. */
    SCALE_DOWN(false, (spec, random) -> {
        NodePool pool = random.pick(spec.nodePools());
        return new SpecEditor(spec)
                .pool(pool, p -> SpecEditor.replicas(p, Math.max(1, p.replicas() - random.between(1, 2))));
    }),
    ADD_POOL(false, (spec, random) -> {
        NodePool like = random.pick(spec.nodePools());
        return new SpecEditor(spec)
                .plus(SpecEditor.replicas(
                        SpecEditor.named(like, like.name() + spec.nodePools().size()), random.between(1, 2)));
    }),
    /** Removes a pool if another pool has its roles. */
    REMOVE_POOL(false, (spec, random) -> {
        NodePool pool = random.pick(spec.nodePools());
        boolean replaced = spec.nodePools().stream()
                .anyMatch(p -> !p.equals(pool) && p.roles().containsAll(pool.roles()));
        return replaced ? new SpecEditor(spec).minus(pool) : spec;
    }),
    /** Renames a pool, which replaces its nodes and volumes. */
    RENAME_POOL(false, (spec, random) -> {
        NodePool pool = random.pick(spec.nodePools());
        return new SpecEditor(spec).pool(pool, p -> SpecEditor.named(p, p.name() + "n"));
    }),
    /** Replaces a pool that has master and data roles with a master pool and a data pool. */
    SPLIT_POOL(false, (spec, random) -> spec.nodePools().stream()
            .filter(p -> p.isMasterEligible() && p.holdsShards())
            .findFirst()
            .map(p -> new SpecEditor(spec)
                    .instead(
                            p,
                            SpecEditor.roles(p, "masters", List.of(NodeRole.MASTER)),
                            SpecEditor.roles(p, "datas", List.of(NodeRole.DATA))))
            .orElse(spec)),
    /** A setting of all nodes. */
    CONFIG(false, (spec, random) -> new SpecEditor(spec)
            .config(Map.of("indices.query.bool.max_clause_count", random.between(1_000, 9_000)))),
    /** A setting of one pool. */
    POOL_CONFIG(false, (spec, random) -> new SpecEditor(spec)
            .pool(
                    random.pick(spec.nodePools()),
                    p -> SpecEditor.config(p, Map.of("thread_pool.write.queue_size", random.between(1_000, 9_000))))),
    /** A newer version. */
    UPGRADE(false, (spec, random) -> new SpecEditor(spec)
            .version(spec.version().startsWith("7.") ? "8.19.10" : "8.19.21")),
    /** A rolling restart. */
    RESTART(false, (spec, random) -> new SpecEditor(spec).restartTrigger("t" + random.between(0, 1_000))),
    /** Larger volumes. */
    GROW(false, (spec, random) -> new SpecEditor(spec)
            .pool(random.pick(spec.nodePools()), p -> SpecEditor.grown(p, random.between(1, 2)))),
    /** Pods that cannot be scheduled. */
    IMPOSSIBLE_SELECTOR(true, (spec, random) -> new SpecEditor(spec)
            .pool(
                    random.pick(spec.nodePools()),
                    p -> SpecEditor.podTemplate(
                            p, Map.of("spec", Map.of("nodeSelector", Map.of("simulated", "nowhere")))))),
    /** A setting with which Elasticsearch does not start. */
    BAD_SETTING(true, (spec, random) -> new SpecEditor(spec)
            .pool(random.pick(spec.nodePools()), p -> SpecEditor.config(p, Map.of("simulated.invalid", true)))),
    /** An image that cannot be pulled. */
    BAD_IMAGE(true, (spec, random) -> new SpecEditor(spec).image("nowhere/elasticsearch:" + spec.version())),
    /** A downgrade, which is not allowed: every simulated cluster has a newer version. */
    FORBIDDEN_VERSION(true, (spec, random) -> new SpecEditor(spec).version("7.17.0")),
    /** A certificate Secret that does not exist. */
    MISSING_CERTIFICATE(true, (spec, random) -> new SpecEditor(spec).httpCertificate("nowhere")),
    /** Pauses the cluster for a while. */
    PAUSE(true, (spec, random) -> new SpecEditor(spec).paused(true)),
    /** Stops all nodes for a while. */
    HIBERNATE(true, (spec, random) -> new SpecEditor(spec).hibernate(true));

    private final boolean mistake;
    private final Change change;

    private interface Change {
        ElasticClusterSpec of(ElasticClusterSpec spec, SeededRandom random);
    }

    Edit(boolean mistake, Change change) {
        this.mistake = mistake;
        this.change = change;
    }

    /** Whether the user reverts it later. */
    boolean isMistake() {
        return mistake;
    }

    /** The spec after this change. */
    public ElasticClusterSpec of(ElasticClusterSpec spec, SeededRandom random) {
        return change.of(spec, random);
    }
}
