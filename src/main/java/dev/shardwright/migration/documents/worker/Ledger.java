package dev.shardwright.migration.documents.worker;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.migration.documents.worker.client.StoredDocument;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records in the control index which document had which sequence number in a shard of the source. A search does not show
 * deletions, but the documents of a block can only become fewer. So a count shows which blocks have lost some, and this
 * record which ones.
 *
 * @param prefix names the pair of indices and the shard
 */
record Ledger(ControlDocuments control, String prefix, int pod) {
    /** The count of a block that a pod has begun to copy. It equals no real count. */
    static final int UNKNOWN = -1;

    /** In a shrunk index, several lines can have the same number. */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Line(long seqNo, String id, String routing) {
        static Line of(StoredDocument document) {
            return new Line(
                    document.seqNo(),
                    document.key().id(),
                    document.key().routing().orElse(null));
        }

        DocumentKey key() {
            return new DocumentKey(id, Optional.ofNullable(routing));
        }
    }

    record Lines(List<Line> lines) {}

    record Counts(SortedMap<Long, Integer> blocks) {}

    /** The lines of each block. */
    Map<Long, Set<Line>> read(Batch batch) {
        List<Optional<Lines>> stored =
                control.read(batch.blocks().stream().map(this::blockId).toList(), Lines.class);
        Map<Long, Set<Line>> blocks = new HashMap<>();
        for (int i = 0; i < stored.size(); i++) {
            blocks.put(
                    batch.blocks().get(i),
                    new LinkedHashSet<>(stored.get(i).map(Lines::lines).orElse(List.of())));
        }
        return blocks;
    }

    void write(Map<Long, Set<Line>> blocks) {
        Map<String, Lines> documents = new HashMap<>();
        blocks.forEach((block, lines) -> documents.put(blockId(block), new Lines(List.copyOf(lines))));
        control.write(documents);
    }

    /** How many lines this pod's blocks have, in the region of a sequence number. */
    SortedMap<Long, Integer> counts(long seqNo) {
        return control.read(countsId(seqNo), Counts.class).map(Counts::blocks).orElseGet(TreeMap::new);
    }

    void writeCounts(long seqNo, SortedMap<Long, Integer> counts) {
        counts.values().removeIf(count -> count == 0);
        control.write(countsId(seqNo), new Counts(counts));
    }

    private String blockId(long block) {
        return prefix + "-block-" + block;
    }

    private String countsId(long seqNo) {
        return prefix + "-counts-" + seqNo / Batch.REGION + "-" + pod;
    }
}
