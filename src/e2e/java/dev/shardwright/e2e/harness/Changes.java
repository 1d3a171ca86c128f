package dev.shardwright.e2e.harness;

import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Changes of a running cluster, as a user makes them. */
public final class Changes {
    /** The timeout for adding or removing one or two nodes. */
    public static final Duration A_FEW_NODES = Duration.ofMinutes(6);

    /** The timeout for a rolling restart of a small cluster on two cores. */
    public static final Duration EVERY_NODE = Duration.ofMinutes(12);

    private Changes() {}

    /** Applies the manifest and waits until the cluster is settled. */
    public static void applyAndWait(Cluster cluster, ClusterManifest wanted, Duration atMost) {
        long began = System.nanoTime();
        cluster.namespace().apply(wanted);
        cluster.awaitSettled(atMost);
        Console.print("  applied in %d s: %s"
                .formatted(Duration.ofNanos(System.nanoTime() - began).toSeconds(), podNames(cluster)));
    }

    public static ClusterManifest replicas(ClusterManifest manifest, String pool, int replicas) {
        return manifest.putInPool(pool, "replicas", Integer.toString(replicas));
    }

    /** Adds a setting that is valid on every node and requires a restart. */
    public static ClusterManifest configured(ClusterManifest manifest, String pool) {
        return manifest.putInPool(pool, "config", "{indices.recovery.max_bytes_per_sec: 80mb}");
    }

    /** Asks for a rolling restart. */
    public static ClusterManifest restarted(ClusterManifest manifest) {
        return manifest.put("/update/restartTrigger", "once");
    }

    /** Renames a pool, which replaces all of its nodes. */
    public static ClusterManifest renamed(ClusterManifest manifest, String pool, String name) {
        return manifest.with(m -> m.pool(pool).put("name", name));
    }

    public static Set<String> podNames(Cluster cluster) {
        return cluster.pods().stream().map(Pods::name).collect(Collectors.toCollection(TreeSet::new));
    }
}
