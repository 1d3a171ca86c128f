package dev.shardwright.snapshot.verification;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;

/**
 * The number of documents of one index in a snapshot. Each shard is copied at some time between the start and the end
 * of the snapshot, so documents that are written in this time may be in the snapshot or not.
 *
 * @param uuid the UUID of the index; null if it could not be counted
 * @param shards the number of its primary shards
 * @param before the number of documents before the snapshot; null if it is not known
 * @param operations the number of all writes to the index until then
 * @param lowest the lowest possible number of documents in the snapshot; null until the snapshot has ended
 * @param highest the highest possible number of documents in the snapshot
 * @param uncounted why the number is not known; null if it is known
 * @param samples documents that were recorded before the snapshot; null if none were requested
 * @param origin null if it is not known
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record IndexCount(
        String uuid,
        Integer shards,
        Long before,
        Long operations,
        Long lowest,
        Long highest,
        String uncounted,
        List<Sample> samples,
        IndexOrigin origin) {
    public IndexCount {
        samples = samples == null ? null : List.copyOf(samples);
    }

    /** A count without an origin. */
    public IndexCount(
            String uuid,
            Integer shards,
            Long before,
            Long operations,
            Long lowest,
            Long highest,
            String uncounted,
            List<Sample> samples) {
        this(uuid, shards, before, operations, lowest, highest, uncounted, samples, null);
    }

    public static IndexCount before(int shards, DocumentCount count) {
        return new IndexCount(count.uuid(), shards, count.documents(), count.operations(), null, null, null, null);
    }

    /** An index that cannot be counted. */
    public static IndexCount uncounted(String why) {
        return new IndexCount(null, null, null, null, null, null, why, null);
    }

    /** An index with this number of shards that cannot be counted. */
    public static IndexCount uncounted(int shards, String why) {
        return new IndexCount(null, shards, null, null, null, null, why, null);
    }

    /** The exact count of an index without writes. */
    public static IndexCount exactly(DocumentCount count) {
        return new IndexCount(
                count.uuid(),
                null,
                count.documents(),
                count.operations(),
                count.documents(),
                count.documents(),
                null,
                null);
    }

    static IndexCount between(long lowest, long highest) {
        return new IndexCount(null, null, null, null, Math.max(0, lowest), Math.max(0, highest), null, null);
    }

    public IndexCount withSamples(List<Sample> documents) {
        return new IndexCount(uuid, shards, before, operations, lowest, highest, uncounted, documents, origin);
    }

    public IndexCount from(IndexOrigin known) {
        return new IndexCount(uuid, shards, before, operations, lowest, highest, uncounted, samples, known);
    }

    /** Where its documents are; empty if it is not mounted. */
    public Optional<Mount> mount() {
        return Optional.ofNullable(origin).map(IndexOrigin::mount);
    }

    /** A copy of this entry without a count, and with the reason for that. */
    public IndexCount without(String why) {
        return new IndexCount(null, shards, null, null, null, null, why, null, origin);
    }

    /** Whether nothing was written during the snapshot, so that the number of documents is exact. */
    @JsonIgnore
    public boolean isExact() {
        return isCounted() && lowest.equals(highest);
    }

    /** Whether the lowest and the highest number are known. */
    @JsonIgnore
    public boolean isCounted() {
        return uncounted == null && lowest != null && highest != null;
    }

    /**
     * Adds the count after the snapshot. Each write or deletion changes the number of documents by at most one. If w of
     * all writes happened until the snapshot, the snapshot has at least {@code before - w} and at least {@code after -
     * (all - w)} documents. So twice the number is at least the sum of both. The highest number is calculated in the
     * same way.
     */
    public IndexCount after(DocumentCount count) {
        if (uncounted != null) {
            return this;
        }
        long between = count.operations() - operations;
        if (!count.uuid().equals(uuid) || between < 0) {
            return without("the index was deleted and created again while the snapshot was taken");
        }
        if (Math.abs(count.documents() - before) > between) {
            return without("the counts before and after the snapshot contradict each other");
        }
        return new IndexCount(
                uuid,
                shards,
                before,
                operations,
                Math.max(0, Math.ceilDiv(before + count.documents() - between, 2)),
                Math.floorDiv(before + count.documents() + between, 2),
                null,
                samples,
                origin);
    }
}
