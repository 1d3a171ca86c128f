package dev.shardwright.migration.documents.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity;
import dev.shardwright.base.elasticsearch.layout.CopyMarkers;
import dev.shardwright.base.elasticsearch.layout.DynamicFields;
import dev.shardwright.base.elasticsearch.layout.IndexBodies;
import dev.shardwright.base.elasticsearch.layout.IndexDefinition;
import dev.shardwright.base.elasticsearch.layout.IndexEntries;
import dev.shardwright.base.kubernetes.Quantities;
import dev.shardwright.base.util.Plural;
import dev.shardwright.base.util.ShortList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether an index can take the place of another one in its cluster. Each text is a whole sentence. */
public record NewIndexRule(IndexDefinition old, NewIndexBody next) {
    private static final int MOST_NAMES = 20;
    private static final String WINDOW = "index.max_result_window";
    private static final String SOURCE_MODE = "index.mapping.source.mode";
    private static final int PAGE = 10_000;

    /** Why the documents of an index cannot be read, or its aliases cannot be moved. */
    static List<String> refusals(IndexDefinition old) {
        List<String> reasons = new ArrayList<>();
        CopyRefusalRule.incompleteSource(old, old.mappings())
                .forEach(why -> reasons.add(why + ". Remove copyFrom, and fill the new index from the original data"));
        CopyRefusalRule.embeddingsInSource(old, old.mappings())
                .ifPresent(
                        why -> reasons.add(why + ". Remove copyFrom, and fill the new index with _reindex and a script"
                                + " that replaces each such value by its key text"));
        if (hasOwnIds(old.settings())) {
            reasons.add(
                    "the documents of an index with this index.mode cannot be copied by their IDs. Remove copyFrom");
        }
        if (old.settings().path(WINDOW).asInt(PAGE) < PAGE) {
            reasons.add("the copy reads pages of " + PAGE + " documents. Declare the present " + WINDOW
                    + " for the new index, and raise it on this one");
        }
        Stream.of("index.blocks.read_only", "index.blocks.read")
                .filter(block -> old.settings().path(block).asBoolean())
                .forEach(block ->
                        reasons.add(block + " keeps the operator from reading or switching it. Remove that block"));
        return reasons.stream()
                .map(why -> "Index " + old.name() + ": " + why + ".")
                .toList();
    }

    private static boolean hasOwnIds(JsonNode settings) {
        String mode = settings.path("index.mode").asText();
        return mode.endsWith("columnar")
                || CopyRefusalRule.routesByFields(settings)
                || settings.path("index.disable_sequence_numbers").asBoolean();
    }

    /**
     * What prevents the start, besides the {@link #refusals} of the old index.
     *
     * @param major the major version of the cluster
     */
    public List<String> obstacles(int major) {
        List<String> obstacles = new ArrayList<>();
        if (next.takesNameOf(old.name()) && old.createdBefore(major - 1)) {
            obstacles.add("This version cannot clone index " + old.name()
                    + ", so its name cannot become an alias. Give it an alias"
                    + " with another name, and let the application use that.");
        }
        if (old.aliases().propertyStream().map(Map.Entry::getKey).allMatch(CopyMarkers::isMarker)
                && !next.takesNameOf(old.name())) {
            obstacles.add("Index " + old.name()
                    + " has no alias, so its clients cannot be switched. To let that name lead to " + next.name()
                    + ", add it to the aliases there: {" + old.name() + ": {}}.");
        }
        IndexDefinition wanted =
                new IndexDefinition(next.name(), "", 0, next.mappings(), next.settings(), next.aliases());
        if (hasOwnIds(next.settings())
                || !CopyRefusalRule.incompleteSource(wanted, next.mappings()).isEmpty()
                || isSynthetic(wanted)) {
            obstacles.add("Index " + next.name()
                    + " would not return its documents as they were written, so they could not be"
                    + " compared. Drop the options of _source and index.mode, or with logsdb, set " + SOURCE_MODE
                    + " to stored.");
        }
        VectorRule.obstacle(old, next).ifPresent(obstacles::add);
        return obstacles;
    }

    private static boolean isSynthetic(IndexDefinition index) {
        return index.mappings().at("/_source/mode").asText().equalsIgnoreCase("synthetic")
                || index.settings()
                        .path(SOURCE_MODE)
                        .asText(index.settings().path("index.mode").asText().equals("logsdb") ? "synthetic" : "")
                        .equalsIgnoreCase("synthetic");
    }

    /**
     * The obstacle if the old index has entries that the new one neither has nor drops.
     *
     * @param stored the settings and mappings of the new index, as the server shows them
     */
    public Optional<String> lackingEntries(JsonNode stored) {
        ObjectNode declared = next.settings().objectNode();
        declared.setAll(Map.of("settings", next.settings(), "mappings", next.mappings()));
        ObjectNode filled = declared.objectNode();
        filled.set("settings", IndexBodies.flatSettings(stored.path("settings")).without(CopyMarkers.WHILE_FILLED));
        filled.set("mappings", withDynamicFields(stored.path("mappings")));
        List<String> lacking = IndexEntries.of(old, next.dropped()).lackingIn(declared, filled);
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of("Index " + next.name() + " lacks these entries of " + old.name() + ": "
                        + ShortList.of(lacking, MOST_NAMES) + ". Declare each, or add its path to the list "
                        + IndexEntries.DROP + " beside copyFrom. Either begins the copy again.");
    }

    /** The stored mappings of the new index, with the fields of the old one that dynamic mapping brings back. */
    public ObjectNode withDynamicFields(JsonNode stored) {
        return DynamicFields.addedTo(
                stored instanceof ObjectNode mappings
                        ? mappings
                        : next.mappings().objectNode(),
                IndexEntries.of(old, next.dropped()).mappings());
    }

    /**
     * Why the cluster has no room for the new index, and for the kept copy of the old one if that is needed.
     *
     * @param bytes of the primary shards of the old index
     */
    public Optional<String> lackOfRoom(long bytes, ClusterCapacity capacity) {
        long copies = copies(next.settings(), capacity);
        long shards = next.settings().path("index.number_of_shards").asLong(1) * (1 + replicas(next.settings()));
        if (next.takesNameOf(old.name())) {
            // The primary shards of a clone share the files of their originals.
            copies += copies(old.settings(), capacity) - 1;
            shards += old.shards() * (1 + replicas(old.settings()));
        }
        if (shards > capacity.shardsLeft()) {
            return Optional.of(
                    "The copy needs " + Plural.of(shards, "shard") + ", and cluster.max_shards_per_node leaves "
                            + capacity.shardsLeft() + ". Add a data node, or raise that setting.");
        }
        if (bytes * copies > capacity.bytesBelowLow()) {
            return Optional.of("The copy needs about " + Quantities.text(bytes * copies) + ", and the disks have "
                    + Quantities.text(capacity.bytesBelowLow())
                    + " left below the low disk watermark. Enlarge the volumes.");
        }
        return Optional.empty();
    }

    /** How many copies of each shard take room on the disks. A replica without a node takes none. */
    private static long copies(JsonNode settings, ClusterCapacity capacity) {
        return Math.min(1 + replicas(settings), Math.max(1, capacity.disks().size()));
    }

    private static long replicas(JsonNode settings) {
        return settings.path("index.number_of_replicas").asLong(1);
    }
}
