package dev.shardwright.snapshot.recovery;

import dev.shardwright.base.connection.SettingsHolds;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.settings.HeldSettings;
import dev.shardwright.base.elasticsearch.settings.HeldSettings.Scope;
import dev.shardwright.base.elasticsearch.settings.Holder;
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
    /** The settings of the pause that must be persistent. A stop of ILM, SLM or Watcher outlasts a restart anyway. */
    private static final List<String> HELD =
            List.of("cluster.persistent_tasks.allocation.enable", "data_streams.lifecycle.poll_interval");

    private StandbyPause() {}

    /** Whether a refresh has begun in this cluster, and no promotion has ended since. */
    public static boolean isHeld(TargetCluster cluster) {
        return holdsSettings(new SettingsHolds(cluster).read())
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
        SettingsHolds holds = new SettingsHolds(cluster);
        HeldSettings before = holds.read();
        if (holdsSettings(before)) {
            return;
        }
        cluster.require(api -> api.runSnapshotPolicies(false));
        Map<String, String> offered = values();
        offered.keySet().retainAll(before.temporary().keySet());
        cluster.require(api -> api.updateSettings(before.displace(Holder.STANDBY, offered)));
    }

    /** Starts SLM, sets the values of the snapshot again, and removes the mark. It changes no cluster that is no standby. */
    static void end(TargetCluster cluster) {
        if (!isHeld(cluster)) {
            return;
        }
        cluster.require(api -> api.runSnapshotPolicies(true));
        new SettingsHolds(cluster)
                .require(settings -> settings.release(
                        Holder.STANDBY, Scope.PERSISTENT, holdsSettings(settings) ? values() : Map.of()));
        cluster.require(api -> api.putStandbyMark(Optional.empty()));
    }

    private static boolean holdsSettings(HeldSettings settings) {
        return settings.scopeOf(Holder.STANDBY).isPresent();
    }

    private static Map<String, String> values() {
        Map<String, String> values = new TreeMap<>();
        HELD.forEach(key -> values.put(key, RecoveryPause.value(key).orElseThrow()));
        return values;
    }
}
