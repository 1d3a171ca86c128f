package dev.shardwright.base.elasticsearch.cluster;

import static dev.shardwright.base.elasticsearch.answer.MalformedAnswerException.require;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.shardwright.base.elasticsearch.answer.FlatSettings;
import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity.Watermark;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.base.util.CommaList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings of a cluster. */
public record SettingsJson(
        FlatSettings persistent, @JsonProperty("transient") FlatSettings temporary, FlatSettings defaults) {
    private static final String SHARDS_PER_NODE = "cluster.max_shards_per_node";

    ClusterSettings allocation() {
        Map<String, String> standard = defaults.below(ClusterSettings.PREFIX);
        Map<String, String> allocation = new HashMap<>(standard);
        // The default headroom belongs to the default watermark. Elasticsearch reports it beside another one, too.
        allocation
                .keySet()
                .removeIf(key -> key.endsWith(ClusterSettings.HEADROOM)
                        && !standard.containsKey(key.substring(0, key.length() - ClusterSettings.HEADROOM.length())));
        allocation.putAll(persistent.below(ClusterSettings.PREFIX));
        allocation.putAll(temporary.below(ClusterSettings.PREFIX));
        require(allocation.containsKey("enable"), "the defaults are incomplete"); // it has one in every version
        RecoveryRate rate = Stream.of(temporary, persistent, defaults)
                .flatMap(section -> section.value(RecoveryRate.SETTING).stream())
                .findFirst()
                .map(RecoveryRate::new)
                .orElse(RecoveryRate.DEFAULT);
        return new ClusterSettings(
                allocation,
                awareness(temporary),
                awareness(persistent),
                rate,
                PartialResults.of(persistent, temporary, defaults));
    }

    private static List<String> awareness(FlatSettings section) {
        return CommaList.entries(
                section.value(ClusterSettings.PREFIX + Awareness.KEY).orElse(""));
    }

    /** How much a restore can add to the cluster. */
    public ClusterCapacity capacity(List<NodeDisk> disks, long openShards) {
        ClusterSettings settings = allocation();
        // In some versions, the watermarks are not used if there is only one data node.
        boolean marked = !isFalse(settings, "disk.threshold_enabled")
                && (disks.size() > 1 || !isFalse(settings, "disk.watermark.enable_for_single_data_node"));
        return new ClusterCapacity(
                disks,
                watermark("low", settings, marked),
                watermark("high", settings, marked),
                shardsPerNode(),
                openShards,
                settings.value("enable").orElse("all").toLowerCase(Locale.ROOT));
    }

    /** The setting cluster.max_shards_per_node. */
    int shardsPerNode() {
        return List.of(temporary, persistent, defaults).stream()
                .filter(section -> section.value(SHARDS_PER_NODE).isPresent())
                .findFirst()
                .orElse(defaults)
                .number(SHARDS_PER_NODE);
    }

    private static Watermark watermark(String name, ClusterSettings settings, boolean marked) {
        Optional<Watermark> watermark = settings.watermark(name);
        require(watermark.isPresent(), "a disk watermark is missing or not valid"); // each has a default
        return marked ? watermark.orElseThrow() : new Watermark.None();
    }

    private static boolean isFalse(ClusterSettings settings, String key) {
        return settings.value(key).filter("false"::equals).isPresent();
    }
}
