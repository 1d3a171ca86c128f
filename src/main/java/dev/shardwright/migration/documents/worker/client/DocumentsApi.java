package dev.shardwright.migration.documents.worker.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.base.elasticsearch.layout.IndexDefinition;
import dev.shardwright.base.elasticsearch.layout.WriteState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;

/**
 * The requests of a copy of documents. Each gives a complete answer, or throws a {@link DocumentsException}. No search
 * pipeline runs for them.
 */
public interface DocumentsApi {
    /** The most bytes that an answer can have. */
    int LARGEST_ANSWER = 64 << 20;

    /**
     * The sequence numbers of a primary shard.
     *
     * @param global all copies of the shard have the operations up to this one, so no failover takes them back
     * @param highest that of the last operation; -1 if there was none
     * @param history the UUID of the history to which these numbers belong; empty if the server does not show it
     */
    record Checkpoints(long global, long highest, String history) {
        /** One short text for the histories of all these shards. See {@link WriteState#history}. */
        public static String historyOf(List<Checkpoints> shards) {
            return WriteState.historyOf(
                    shards.stream().map(Checkpoints::history).toList());
        }
    }

    /** Sequence numbers, including both ends. */
    record SeqRange(long from, long to) {}

    /**
     * A page of a scroll.
     *
     * @param total how many keys all pages have together
     */
    record KeyPage(String scrollId, long total, List<DocumentKey> keys) {}

    String uuid(String index);

    /** A digest of the mappings and settings of an index. See {@link IndexDefinition#revision}. */
    String revision(String index);

    JsonNode mappings(String index);

    /** The checkpoints of the primary shards of an index, with one element for each shard. */
    List<Checkpoints> checkpoints(String index);

    /** What an index is, and how far its writes have come. */
    record Statistics(String uuid, List<Checkpoints> shards) {}

    /**
     * The statistics of these indices by name, read with few requests. An index is left out if it is missing, or if the
     * answer about it is not complete.
     */
    Map<String, Statistics> statistics(List<String> indices);

    /** Makes all operations visible to searches, on all copies. */
    void refresh(String index);

    long count(String index);

    long count(String index, Collection<String> ids);

    /** Counts the documents in these ranges, in groups of {@code width} sequence numbers. A key is the first of its group. */
    SortedMap<Long, Integer> histogram(String index, int shard, List<SeqRange> ranges, int width);

    /**
     * The first documents in these ranges, in the order of their sequence numbers. In a shrunk index, several documents share
     * a number.
     *
     * @param known the IDs of documents with the very first number that are left out
     */
    List<StoredDocument> read(
            String index, int shard, List<SeqRange> ranges, Set<String> known, int size, int mostBytes);

    /** The key of the first document that {@link #read} would give. */
    Optional<DocumentKey> firstKey(String index, int shard, List<SeqRange> ranges, Set<String> known);

    /**
     * The documents with these IDs in the shard of one key, as a search sees them. It can leave some out. This costs the
     * server far less than {@link #get}.
     */
    List<StoredDocument> find(String index, DocumentKey inShardOf, Collection<String> ids, int mostBytes);

    /** The sequence numbers of documents with these IDs, as a search sees them. It can leave some out. */
    Map<DocumentKey, Long> locate(String index, OptionalInt shard, Collection<String> ids);

    /**
     * What the shard of each key has under its ID now, also without a refresh. That can be a document with another routing.
     * An element is empty only if its shard has said that it has no such document.
     */
    List<Optional<StoredDocument>> get(String index, List<DocumentKey> keys, int mostBytes);

    /** Sends the writes in one bulk request, and returns one result for each. No pipeline runs. */
    List<WriteResult> write(String index, List<DocumentWrite> writes);

    /** Begins a scroll over one of several parts of an index. */
    KeyPage firstKeys(String index, int slice, int slices);

    /** Reads the next page of a scroll. Do not repeat this after a failure, because the server may have moved on. */
    KeyPage nextKeys(String scrollId);

    void endScroll(String scrollId);
}
