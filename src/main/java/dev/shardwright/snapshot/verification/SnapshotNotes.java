package dev.shardwright.snapshot.verification;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.shardwright.api.Copies;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.selection.IlmNames;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.util.Digest;
import dev.shardwright.snapshot.SnapshotMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What a recovery must know, and Elasticsearch does not tell about a snapshot. Short notes are in its metadata. Longer ones are
 * a mark, and come back with the global state. The metadata then has their digest, because a mark can be of another snapshot.
 *
 * @param closed the closed indices; a restore opens them
 * @param mounts the mounted indices
 * @param license the type of the license, which is in no snapshot; null if it is basic
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record SnapshotNotes(List<String> closed, Map<String, Mount> mounts, String license) {
    public static final SnapshotNotes NONE = new SnapshotNotes(null, null, null);

    private static final String MARK = "snapshot-notes";

    /**
     * The most bytes of the metadata with the notes in it. Longer notes become a mark, because the rest of the metadata
     * is for the counts.
     */
    private static final int MOST_BYTES = 560;

    public SnapshotNotes {
        closed = Copies.of(closed);
        mounts = Collections.unmodifiableMap(new TreeMap<>(Copies.of(mounts)));
    }

    /** The notes about all indices, so that snapshots which run at the same time share one mark. */
    public static SnapshotNotes of(List<IndexDetails> indices, Optional<String> license) {
        Map<String, Mount> mounts = new TreeMap<>();
        indices.forEach(index -> Mount.of(index).ifPresent(mount -> mounts.put(index.name(), mount)));
        return new SnapshotNotes(
                indices.stream()
                        .filter(index -> !index.open())
                        .map(IndexDetails::name)
                        .sorted()
                        .toList(),
                mounts,
                license.filter(type -> !type.equals("basic")).orElse(null));
    }

    /** Adds them to the metadata of a new snapshot. It is also taken if the cluster refuses the mark. */
    public void store(Map<String, String> metadata, TargetCluster cluster) {
        if (equals(NONE)) {
            return;
        }
        String text = PackedJson.pack(this);
        metadata.put(SnapshotMetadata.NOTES, text);
        if (bytes(metadata) > MOST_BYTES) {
            mark(cluster);
            metadata.put(SnapshotMetadata.NOTES, Digest.shortOf(text));
        }
        if (bytes(metadata) > SnapshotMetadata.MOST_BYTES) {
            metadata.remove(SnapshotMetadata.NOTES);
        }
    }

    /** Stores them in the cluster, for a snapshot whose metadata has no room for them. */
    public void mark(TargetCluster cluster) {
        if (!equals(NONE)) {
            cluster.attempt(api -> api.putMark(MARK, PackedJson.pack(this)));
        }
    }

    private static int bytes(Map<String, String> metadata) {
        return Serialization.asJson(metadata).getBytes(StandardCharsets.UTF_8).length;
    }

    /**
     * The earlier names of the indices in a snapshot that ILM has renamed.
     *
     * @param isMounted adds to the mounted indices in its metadata, which has room for only a few
     */
    public static SortedMap<String, List<String>> successors(SnapshotInfo snapshot, Predicate<String> isMounted) {
        Set<String> noted =
                in(snapshot.metadata(), Map.of()).orElse(NONE).mounts().keySet();
        return IlmNames.successors(snapshot.indices(), isMounted.or(noted::contains));
    }

    /** The notes of a snapshot; empty if it had some that cannot be read. */
    public static Optional<SnapshotNotes> in(Map<String, String> metadata, Map<String, String> marks) {
        String value = metadata.getOrDefault(SnapshotMetadata.NOTES, "{}");
        String text = Optional.ofNullable(marks.get(MARK))
                .filter(mark -> Digest.shortOf(mark).equals(value))
                .orElse(value);
        return new BoundedJson(BoundedJson.Limit.MARK)
                .read(text, SnapshotNotes.class)
                .known();
    }
}
