package dev.shardwright.content.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.elasticsearch.content.StoredIndex;
import dev.shardwright.base.elasticsearch.layout.CopyMarkers;
import dev.shardwright.content.plan.objects.AliasMove;
import dev.shardwright.content.plan.objects.Bodies;
import dev.shardwright.content.plan.objects.ObjectFinding;
import dev.shardwright.content.plan.objects.ObjectId;
import dev.shardwright.content.plan.objects.OwnerMark;
import dev.shardwright.content.plan.objects.Section;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the writes to the name of an index that a copy has replaced, and that was deleted since. Such a write creates
 * the index again and succeeds, but no search through the aliases finds its document.
 */
public final class RecreatedIndexRule {
    /**
     * Elasticsearch sets this on each clone. A Restore that replaces an index puts a clone in its place, which has a new
     * time of creation.
     */
    private static final String OF_CLONES = "index.routing_partition_size";

    private final AliasHolders holders;

    RecreatedIndexRule(AliasHolders holders) {
        this.holders = holders;
    }

    /**
     * The indices whose place this one has taken, and that a client has created again. An index from a snapshot has the
     * time of its original, so it is older than the copy.
     */
    public static List<String> recreated(String name, Map<String, StoredIndex> existing) {
        StoredIndex copy = existing.get(name);
        // A copy that is unfinished, or that was replaced itself, is no place for the documents.
        if (copy == null
                || copy.setting(CopyMarkers.COPY_FROM).isPresent()
                || copy.setting(CopyMarkers.COPY_TO).isPresent()) {
            return List.of();
        }
        return CopyMarkers.earlier(copy.mappings().path("_meta")).stream()
                .filter(old -> existing.containsKey(old) && isCreatedByClientAfter(existing.get(old), copy))
                .toList();
    }

    private static boolean isCreatedByClientAfter(StoredIndex index, StoredIndex copy) {
        return created(index) > created(copy)
                && index.setting(OF_CLONES).isEmpty()
                && OwnerMark.of(index).isEmpty();
    }

    private static long created(StoredIndex index) {
        return index.setting("index.creation_date").map(Long::parseLong).orElse(0L);
    }

    /** The problem of a declared index if one that it has replaced exists again, and may have documents. */
    Optional<ObjectFinding> problem(ObjectId id) {
        return recreated(id.name(), holders.indices().existing()).stream()
                .filter(old ->
                        !AliasMove.NO_WRITES.equals(holders.indices().writes().get(old)) && !hasOtherUse(old))
                .findFirst()
                .map(old -> written(id, old));
    }

    private boolean hasOtherUse(String index) {
        Declared declared = holders.declared();
        return holders.isOfRival(index)
                || (declared.has(Section.Indices.named(index))
                        && !CopyFrom.sources(declared.in(Section.Indices)).contains(index));
    }

    private static ObjectFinding written(ObjectId id, String old) {
        ObjectNode reindex = Bodies.empty();
        reindex.putObject("source").put("index", old);
        reindex.putObject("dest").put("index", id.name());
        return new ObjectFinding(
                        id,
                        ContentReason.OldIndexWritten,
                        old + " exists again, because a client has written to that name after its deletion. Searches"
                                + " through the aliases miss these documents. First let that client use the alias")
                .withRequest(
                        "To copy the documents, which replace those with the same ID",
                        "POST",
                        "/_reindex",
                        reindex.toString())
                .withRequest("Then, to delete " + old + " with its documents", "DELETE", "/" + UrlText.of(old));
    }
}
