package dev.shardwright.snapshot.recovery;

import dev.shardwright.api.RecoveryStatus.Paused;
import dev.shardwright.base.connection.SettingsHolds;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.workflow.WaitingException;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Holds what would change the restored data, and lifts the limits that would keep it out, from the first attempt of a recovery
 * to its end. The settings are transient: they win over those of the lost cluster and of the nodes, a restore of the global state
 * keeps them, and no snapshot has them. They are constants, so the end needs no record.
 */
public final class RecoveryPause {
    /** Holds replicas while one attempt copies the primaries. It also holds drains, so the attempt sets and removes it. */
    public static final Map<String, String> ONLY_PRIMARIES =
            Map.of("cluster.routing.allocation.node_concurrent_incoming_recoveries", "0");

    static final String CLOSING = "cluster.indices.close.enable";

    private static final String DISK = "cluster.routing.allocation.disk.watermark.";

    /** The settings of the pause, in groups. A server accepts all settings of a group, or none. */
    private static final List<Map<String, String>> GROUPS = List.of(
            Map.of("data_streams.lifecycle.poll_interval", "3650d"),
            Map.of(
                    // Transforms and jobs come back before their indices.
                    "cluster.persistent_tasks.allocation.enable",
                    "none",
                    "cluster.routing.allocation.enable",
                    "all",
                    "cluster.routing.allocation.total_shards_per_node",
                    "-1",
                    "cluster.max_shards_per_node",
                    "1000000",
                    "cluster.max_shards_per_node.frozen",
                    "1000000",
                    CLOSING,
                    "true"),
            // A headroom of the lost cluster would contradict the others, which a watermark turns off.
            Map.of(
                    DISK + "low",
                    "98%",
                    DISK + "high",
                    "98%",
                    DISK + "flood_stage",
                    "99%",
                    DISK + "low.max_headroom",
                    "20gb",
                    DISK + "high.max_headroom",
                    "20gb",
                    DISK + "flood_stage.max_headroom",
                    "10gb"),
            // Before 8.5, there are no headrooms.
            Map.of(DISK + "low", "98%", DISK + "high", "98%", DISK + "flood_stage", "99%"));

    private RecoveryPause() {}

    /**
     * Begins the pause. A transient setting that a user has made stays, and a group that the server refuses is skipped,
     * because that version does not offer it. ILM must stop, because it deletes data. Watches must stop only in a drill
     * or a read-only copy, where they would call the systems of production.
     */
    public static void begin(TargetCluster cluster, boolean isCopy) {
        SettingsHolds holds = new SettingsHolds(cluster);
        // Each request changes the cluster state, so the groups are sent one by one only after a refusal.
        if (!holds.offer(settings -> settings.set(all()))) {
            GROUPS.forEach(group -> holds.offer(settings -> settings.set(group)));
        }
        cluster.require(api -> api.runLifecyclePolicies(false));
        if (isCopy) {
            cluster.require(api -> api.runWatches(false));
        } else {
            cluster.attempt(api -> api.runWatches(false));
        }
    }

    private static Map<String, String> all() {
        Map<String, String> all = new TreeMap<>();
        GROUPS.forEach(all::putAll);
        return all;
    }

    /** Ends these parts of the pause. Returns those for which that has failed, each with the cause. */
    public static Map<Paused, String> end(TargetCluster cluster, Collection<Paused> parts) {
        Map<Paused, String> failures = new EnumMap<>(Paused.class);
        for (Paused part : parts) {
            try {
                switch (part) {
                    case Lifecycles -> cluster.require(api -> api.runLifecyclePolicies(true));
                    case Watches -> cluster.require(api -> api.runWatches(true));
                    case Settings -> removeSettings(cluster);
                }
            } catch (WaitingException e) {
                failures.put(part, e.getMessage());
            }
        }
        return failures;
    }

    /** Removes the settings of the pause, and also what an attempt has added to read the snapshot faster. */
    public static void removeSettings(TargetCluster cluster) {
        StandbyPause.end(cluster);
        Map<String, String> own = all();
        own.putAll(ONLY_PRIMARIES);
        own.put(RecoveryRate.SETTING, RecoveryRate.UNLIMITED.text());
        new SettingsHolds(cluster).require(settings -> settings.unset(own));
    }

    /** The value that a setting has during the pause; empty if it keeps its own. */
    static Optional<String> value(String key) {
        return Stream.concat(GROUPS.stream(), Stream.of(ONLY_PRIMARIES))
                .flatMap(group -> Stream.ofNullable(group.get(key)))
                .findFirst();
    }
}
