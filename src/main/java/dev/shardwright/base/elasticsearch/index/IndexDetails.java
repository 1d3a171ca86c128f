package dev.shardwright.base.elasticsearch.index;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An index.
 *
 * @param uuid           its identity
 * @param open           whether it is open; else closed
 * @param hidden         whether it is hidden by its settings
 * @param system         whether it belongs to a feature of the server; empty if the server does not report it
 * @param createdVersion version that created it, as the server numbers it (7170299; OpenSearch's begin at 134217728)
 * @param shards         number of primary shards
 * @param replicas       index.number_of_replicas
 * @param aliases        names of its aliases
 * @param settings       those that are set on it, flat, without {@link #LARGE_SETTINGS}; a list is a text with commas
 */
public record IndexDetails(
        String name,
        String uuid,
        boolean open,
        boolean hidden,
        Optional<Boolean> system,
        int createdVersion,
        int shards,
        int replicas,
        List<String> aliases,
        Map<String, String> settings) {
    /**
     * The beginnings of settings with lists of words or fields. They are not read: those of one index can have
     * megabytes.
     */
    public static final List<String> LARGE_SETTINGS = List.of(
            "index.analysis.",
            "index.similarity.",
            "index.query.default_field",
            "index.routing_path",
            "index.dimensions");

    /**
     * Marks a closed index that an IndexLifecycle has hidden before it opened it. No node has this attribute, so the filter
     * has no effect.
     */
    public static final String REOPENED = "index.routing.allocation.exclude.shardwright_reopened";

    /** Whether it is hidden, and not only because it was {@linkplain #REOPENED reopened}. */
    public boolean hiddenByOwner() {
        return hidden && !settings.containsKey(REOPENED);
    }

    /** When it was created, if its settings say so. A restored index has the time of its original. */
    public Optional<Instant> created() {
        String millis = settings.getOrDefault("index.creation_date", "");
        return millis.matches("[0-9]{1,18}")
                ? Optional.of(Instant.ofEpochMilli(Long.parseLong(millis)))
                : Optional.empty();
    }
}
