package dev.shardwright.snapshot.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.snapshot.recovery.plan.RecoveryRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The persistent settings that the global state of a lost cluster has brought. */
public record ClusterSettingOverrides(TargetCluster cluster) {
    /**
     * Removes those that keep data out, and renews the pause. Returns a line for each setting that is removed or overridden.
     *
     * @param rate the transient limit on recoveries that the restore sets; empty if it sets none
     * @param isCopy whether it is the cluster of a drill, or a read-only copy
     */
    public List<String> override(Optional<String> rate, boolean isCopy) {
        List<String> lines = removeBlocking();
        // Only a change makes Elasticsearch archive the settings that it does not know. It then refuses each further
        // one.
        cluster.ask(api -> api.putTransientSettings(Map.of(RecoveryPause.CLOSING, Optional.empty())));
        lines.addAll(removeBlocking());
        RecoveryPause.begin(cluster, isCopy); // Before 8.7, the global state includes whether ILM runs.
        persistent().forEach((key, value) -> RecoveryPause.value(key)
                .or(() -> key.equals(RecoveryRate.SETTING) ? rate : Optional.empty())
                .filter(paused -> !paused.equals(value))
                .ifPresent(paused -> lines.add(RecoveryRecord.line(key, value, "only during the recovery"))));
        return lines;
    }

    /** Removes what the {@link BlockingSettingsRule} finds, each setting once. */
    public List<String> removeBlocking() {
        BlockingSettingsRule rule = new BlockingSettingsRule(cluster.ask(DataApi::featuresOfNodes));
        Set<String> removed = new HashSet<>();
        List<String> lines = new ArrayList<>();
        while (true) {
            Map<String, String> found = rule.ofCluster(persistent());
            if (!removed.addAll(found.keySet())) {
                return lines;
            }
            cluster.require(api -> api.resetPersistentSettings(found.keySet()));
            // Elasticsearch no longer knows whether the value of an archived setting is a secret.
            found.forEach((key, value) ->
                    lines.add(RecoveryRecord.line(key, key.startsWith("archived.") ? "..." : value, "removed")));
        }
    }

    /** Removes the settings with which a copy would call the systems of production. Their values can be secrets. */
    public List<String> removeAddresses() {
        List<String> lines = persistent().keySet().stream()
                .filter(key -> Isolation.REMOVED.stream().anyMatch(key::startsWith))
                .map(key -> RecoveryRecord.line(key, "...", "removed from this copy"))
                .toList();
        // Elasticsearch does not show all of them.
        cluster.require(api -> api.resetPersistentSettings(
                Isolation.REMOVED.stream().map(prefix -> prefix + "*").collect(Collectors.toSet())));
        return lines;
    }

    private Map<String, String> persistent() {
        Map<String, String> settings = new TreeMap<>();
        cluster.require(DataApi::storedSettings)
                .persistent()
                .forEach((key, value) -> settings.put(
                        key,
                        value.isArray()
                                ? value.valueStream().map(JsonNode::asText).collect(Collectors.joining(","))
                                : value.asText()));
        return settings;
    }
}
