package dev.shardwright.snapshot.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.content.StoredSettings;
import dev.shardwright.base.elasticsearch.data.DataApi;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Makes the {@link RecoveryPause} of a standby outlast restarts, and marks the cluster as one whose data a refresh may
 * replace. The mark lists the features of the last restore, which nothing else shows after a restart.
 */
public final class StandbyPause {
    /** This persistent setting shows that the {@link #HELD} ones have the values of the pause. */
    private static final String HOLDS = "cluster.metadata.shardwright.standby";

    /** The prefix for the values that the snapshot has. */
    private static final String SAVED = "cluster.metadata.shardwright.saved.";

    /** The settings of the pause that must be persistent. A stop of ILM, SLM or Watcher outlasts a restart anyway. */
    private static final List<String> HELD =
            List.of("cluster.persistent_tasks.allocation.enable", "data_streams.lifecycle.poll_interval");

    private StandbyPause() {}

    /** Whether a refresh has begun in this cluster, and no promotion has ended since. */
    public static boolean isHeld(TargetCluster cluster) {
        return isHeld(cluster, cluster.require(DataApi::storedSettings));
    }

    private static boolean isHeld(TargetCluster cluster, StoredSettings stored) {
        return stored.persistent().containsKey(HOLDS)
                || cluster.require(DataApi::standbyMark).isPresent();
    }

    /** The features that the last restore has requested. */
    public static Set<String> features(TargetCluster cluster) {
        return cluster.require(DataApi::standbyMark).orElse(Set.of());
    }

    /**
     * Marks the cluster, stops SLM, and makes the settings of the pause persistent. It follows {@link RecoveryPause#begin},
     * which shows the settings that this version has. A restore of the global state replaces these settings, and
     * before version 8.7 also the stop.
     */
    public static void hold(TargetCluster cluster, List<String> features) {
        Optional<Set<String>> mark = Optional.of(Set.copyOf(features));
        if (!cluster.require(DataApi::standbyMark).equals(mark)) {
            cluster.require(api -> api.putStandbyMark(mark));
        }
        StoredSettings stored = cluster.require(DataApi::storedSettings);
        if (stored.persistent().containsKey(HOLDS)) {
            return;
        }
        cluster.require(api -> api.runSnapshotPolicies(false));
        Map<String, JsonNode> settings = new TreeMap<>(Map.of(HOLDS, new TextNode("true")));
        for (String key : HELD) {
            if (stored.temporary().containsKey(key)) {
                settings.put(key, new TextNode(RecoveryPause.value(key).orElseThrow()));
                settings.put(SAVED + key, stored.persistent().getOrDefault(key, NullNode.getInstance()));
            }
        }
        cluster.require(api -> api.putPersistentSettings(settings));
    }

    /** Starts SLM, sets the values of the snapshot again, and removes the mark. It changes no cluster that is no standby. */
    static void end(TargetCluster cluster) {
        StoredSettings stored = cluster.require(DataApi::storedSettings);
        if (!isHeld(cluster, stored)) {
            return;
        }
        cluster.require(api -> api.runSnapshotPolicies(true));
        Map<String, JsonNode> settings = new TreeMap<>(Map.of(HOLDS, NullNode.getInstance()));
        for (String key : HELD) {
            Optional<String> present =
                    Optional.ofNullable(stored.persistent().get(key)).map(JsonNode::asText);
            if (stored.persistent().containsKey(HOLDS)
                    && RecoveryPause.value(key).equals(present)) {
                settings.put(key, stored.persistent().getOrDefault(SAVED + key, NullNode.getInstance()));
            }
            settings.put(SAVED + key, NullNode.getInstance());
        }
        cluster.require(api -> api.putPersistentSettings(settings));
        cluster.require(api -> api.putStandbyMark(Optional.empty()));
    }
}
