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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the {@link RecoveryPause} of a standby outlast restarts, and marks the cluster as one whose data a refresh may replace.
 * A restart of all nodes removes transient settings, and a restore of the global state replaces the persistent ones, so it
 * uses both.
 */
public final class StandbyPause {
    private static final String MARK = "cluster.metadata.shardwright.standby";

    /** The mark is this word, and then the features of the last restore. Nothing else shows them after a restart. */
    private static final String HAS = "restores";

    /** The prefix for the values that the snapshot has. */
    private static final String SAVED = "cluster.metadata.shardwright.saved.";

    /** Whether ILM and Watcher run is no setting, and outlasts a restart anyway. */
    private static final List<String> HELD =
            List.of("cluster.persistent_tasks.allocation.enable", "data_streams.lifecycle.poll_interval");

    private StandbyPause() {}

    /** Whether a refresh has begun in this cluster, and no promotion has ended since. */
    public static boolean isHeld(TargetCluster cluster) {
        StoredSettings stored = cluster.require(DataApi::storedSettings);
        return stored.temporary().containsKey(MARK) || stored.persistent().containsKey(MARK);
    }

    /** The features that the last restore has requested. */
    public static Set<String> features(TargetCluster cluster) {
        StoredSettings stored = cluster.require(DataApi::storedSettings);
        return Stream.of(stored.temporary(), stored.persistent())
                .flatMap(settings -> Stream.ofNullable(settings.get(MARK)))
                .flatMap(mark -> Stream.of(mark.asText().split(" ", -1)).skip(1))
                .collect(Collectors.toSet());
    }

    /** Follows {@link RecoveryPause#begin}, which shows the settings that this version has. It can be repeated. */
    public static void hold(TargetCluster cluster, List<String> features) {
        TextNode mark = new TextNode(
                Stream.concat(Stream.of(HAS), features.stream().sorted()).collect(Collectors.joining(" ")));
        StoredSettings stored = cluster.require(DataApi::storedSettings);
        if (!mark.equals(stored.temporary().get(MARK))) {
            cluster.require(api -> api.putTransientSettings(Map.of(MARK, Optional.of(mark.asText()))));
        }
        if (mark.equals(stored.persistent().get(MARK))) {
            return;
        }
        Map<String, JsonNode> settings = new TreeMap<>(Map.of(MARK, mark));
        for (String key : HELD) {
            if (stored.temporary().containsKey(key) && !stored.persistent().containsKey(MARK)) {
                settings.put(key, new TextNode(RecoveryPause.value(key).orElseThrow()));
                settings.put(SAVED + key, stored.persistent().getOrDefault(key, NullNode.getInstance()));
            }
        }
        cluster.require(api -> api.putPersistentSettings(settings));
    }

    /** Sets the values of the snapshot again. It sends no request to a cluster that is no standby. */
    static void end(TargetCluster cluster, StoredSettings stored) {
        if (stored.persistent().containsKey(MARK)) {
            Map<String, JsonNode> settings = new TreeMap<>(Map.of(MARK, NullNode.getInstance()));
            for (String key : HELD) {
                if (RecoveryPause.value(key)
                        .equals(Optional.ofNullable(stored.persistent().get(key))
                                .map(JsonNode::asText))) {
                    settings.put(key, stored.persistent().getOrDefault(SAVED + key, NullNode.getInstance()));
                }
                settings.put(SAVED + key, NullNode.getInstance());
            }
            cluster.require(api -> api.putPersistentSettings(settings));
        }
        if (stored.temporary().containsKey(MARK)) {
            cluster.require(api -> api.putTransientSettings(Map.of(MARK, Optional.empty())));
        }
    }
}
