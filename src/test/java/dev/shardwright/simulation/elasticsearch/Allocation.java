package dev.shardwright.simulation.elasticsearch;

import dev.shardwright.base.elasticsearch.cluster.ClusterSettings;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The allocation settings of the cluster, and the nodes on which they allow a shard copy. */
public final class Allocation {
    private static final int LOW = 85;
    private static final int HIGH = 90;
    private static final int HUNDRED = 100;

    private final Map<String, String> settings = new TreeMap<>(Map.of(
            "enable", "all",
            "disk.threshold_enabled", "true",
            "disk.watermark.low", LOW + "%",
            "disk.watermark.high", HIGH + "%",
            "disk.watermark.flood_stage", "95%"));

    private final Map<String, String> administered = new TreeMap<>();
    private final SimElasticsearch cluster;
    private final SearchSettings search = new SearchSettings();
    private List<String> transientAwareness = List.of();

    Allocation(SimElasticsearch cluster) {
        this.cluster = cluster;
    }

    /** Settings below cluster.routing.allocation. */
    public Map<String, String> settings() {
        return settings;
    }

    /** An administrator changes a setting. */
    public void administer(String key, String value) {
        administered.put(key, value);
        settings.put(key, value);
    }

    /** The settings that an administrator has changed. */
    public Map<String, String> administered() {
        return administered;
    }

    public SearchSettings search() {
        return search;
    }

    /** The awareness attributes in the transient settings. */
    public List<String> transientAwareness() {
        return transientAwareness;
    }

    /** Sets the transient awareness attributes. An empty list removes the setting. */
    public void setTransientAwareness(List<String> attributes) {
        transientAwareness = List.copyOf(attributes);
    }

    /** The awareness attributes in effect: the transient ones, or those in the file of the elected master. */
    public List<String> awareness() {
        return transientAwareness.isEmpty() ? awarenessInFile() : transientAwareness;
    }

    /** The awareness attributes in the file of the elected master. */
    List<String> awarenessInFile() {
        return cluster.master()
                        .filter(master -> master.attributes().containsKey(EsNode.ZONE))
                        .isPresent()
                ? List.of(EsNode.ZONE)
                : List.of();
    }

    /** Whether a node may get a copy of a shard. */
    boolean allows(Shard shard, Copy copy, EsNode node, Routing routing) {
        return allows(shard, copy, node, routing, awareness());
    }

    /** Whether it could with these awareness attributes. */
    boolean allows(Shard shard, Copy copy, EsNode node, Routing routing, List<String> awareness) {
        return node.holdsShards()
                && !shard.isOn(node)
                && isEnabled(copy)
                && !routing.registrations().isRemoved(node)
                && !isFilteredOut(shard.index(), node)
                && routing.isInTier(shard.index(), node)
                && isNewEnough(shard, node)
                && hasSpace(shard, node, routing)
                && AwarenessDecider.allows(awareness, shard, copy, node, cluster.members());
    }

    /** What the deciders say that refuse a node, by their names. */
    Map<String, String> refusals(Shard shard, Copy copy, EsNode node, Routing routing) {
        Map<String, String> refusals = new TreeMap<>();
        if (shard.isOn(node)) {
            refusals.put("same_shard", "a copy of this shard is already on this node");
        }
        if (!isEnabled(copy)) {
            refusals.put("enable", "not allowed by [cluster.routing.allocation.enable=" + settings.get("enable") + "]");
        }
        if (isFilteredOut(shard.index(), node)) {
            refusals.put("filter", "the node matches a filter of [cluster.routing.allocation.exclude]");
        }
        if (routing.registrations().isRemoved(node)) {
            refusals.put("node_shutdown", "the removal of the node is registered");
        }
        if (!routing.isInTier(shard.index(), node)) {
            refusals.put("data_tier", "the node is not in the preferred tier of the index");
        }
        if (!isNewEnough(shard, node)) {
            refusals.put("node_version", "the node is older than that of the primary");
        }
        if (!hasSpace(shard, node, routing)) {
            refusals.put("disk_threshold", "the node is above [cluster.routing.allocation.disk.watermark.low]");
        }
        if (!AwarenessDecider.allows(awareness(), shard, copy, node, cluster.members())) {
            refusals.put("awareness", "too many copies for the attributes " + awareness());
        }
        return refusals;
    }

    /** Whether a copy may stay where it is. */
    boolean keeps(Shard shard, Copy copy, Routing routing) {
        EsNode node = copy.node().orElseThrow();
        return !isFilteredOut(shard.index(), node)
                && !routing.registrations().isRemoved(node)
                && routing.isInTier(shard.index(), node)
                && (shard.index().isPartiallyMounted() || used(node, routing) <= watermark(node, "high"))
                && AwarenessDecider.allows(awareness(), shard, copy, node, cluster.members());
    }

    /** The setting does not apply to a primary that starts from its own data. */
    private boolean isEnabled(Copy copy) {
        String enable = settings.get("enable");
        return enable.equals("all") || (enable.equals("primaries") && copy.isPrimary());
    }

    private boolean hasSpace(Shard shard, EsNode node, Routing routing) {
        return shard.index().isPartiallyMounted()
                || used(node, routing) + shard.index().shardBytes() <= watermark(node, "low");
    }

    private long watermark(EsNode node, String name) {
        String text = settings.get("disk.watermark." + name);
        return percent(node, Integer.parseInt(text, 0, text.length() - 1, 10));
    }

    /** A shard copy is never allocated to a node with an older version than the node of the primary. */
    private static boolean isNewEnough(Shard shard, EsNode node) {
        return shard.primary()
                .flatMap(Copy::node)
                .filter(holder -> node.version().compareTo(holder.version()) < 0)
                .isEmpty();
    }

    /** Whether filters keep an index off a node. */
    boolean isFilteredOut(Index index, EsNode node) {
        boolean drained = node.isDrainable() && names(settings, ClusterSettings.DRAIN_KEY, node.name());
        boolean required = Optional.ofNullable(index.allocation().get("require._name"))
                .filter(name -> !name.equals(node.name()))
                .isPresent();
        return drained
                || required
                || names(settings, "exclude._name", node.name())
                || names(index.allocation(), "exclude._name", node.name());
    }

    private static boolean names(Map<String, String> settings, String key, String node) {
        return Arrays.asList(settings.getOrDefault(key, "").split(",", -1)).contains(node);
    }

    static long used(EsNode node, Routing routing) {
        long held = node.volume().copies().keySet().stream()
                .mapToLong(s -> s.index().shardBytes())
                .sum();
        long coming = routing.shards().stream()
                .filter(s -> !node.volume().copies().containsKey(s) && s.isOn(node))
                .mapToLong(s -> s.index().shardBytes())
                .sum();
        // A dedicated frozen node reserves most of its disk for the cache.
        long cache = node.roles().equals(List.of("data_frozen")) ? percent(node, HIGH) : 0;
        return held + coming + cache;
    }

    private static long percent(EsNode node, int percent) {
        return node.volume().capacity() / HUNDRED * percent;
    }
}
