package dev.shardwright.snapshot.datadrop;

import dev.shardwright.api.snapshot.ApplicationData;
import dev.shardwright.base.elasticsearch.layout.CopyMarkers;
import dev.shardwright.base.elasticsearch.selection.NoUserData;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.Plural;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.verification.CarriedCounts;
import dev.shardwright.snapshot.verification.IndexCount;
import dev.shardwright.snapshot.verification.MemberNames;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Measures and compares the data in snapshots: by documents, and by bytes where documents were not counted. */
public final class Amounts {
    /**
     * The size above which fewer bytes can show a drop in counted data. Below it, a size says little: a merge can halve
     * it.
     */
    private static final long MEANINGFUL_BYTES = 64L << 20;

    private Amounts() {}

    /** The indices with data of applications, among them the members of such data streams. */
    public static List<String> indicesOfApplications(SnapshotInfo snapshot) {
        Set<String> streams = Set.copyOf(snapshot.dataStreams());
        Set<String> ofFeatures = Set.copyOf(snapshot.featureIndices());
        return snapshot.indices().stream()
                .filter(index -> !ofFeatures.contains(index)
                        && NoUserData.isOfApplications(
                                MemberNames.stream(index, streams).orElse(index)))
                .toList();
    }

    /**
     * The data in some indices of a snapshot.
     *
     * @param counts by index. For an index without one, the numbers in the metadata of the snapshot are used
     * @param sizes by index; empty if they were not read
     */
    public static ApplicationData of(
            SnapshotInfo snapshot,
            Collection<String> indices,
            Map<String, IndexCount> counts,
            Optional<Map<String, Long>> sizes) {
        Set<String> uncounted = new HashSet<>();
        long documents = 0;
        List<String> counted =
                indices.stream().filter(index -> !isSecondCopy(index, counts)).toList();
        for (String index : counted) {
            IndexCount count = counts.get(index);
            if (count != null && count.before() != null) {
                documents += count.before();
            } else {
                uncounted.add(index);
            }
        }
        for (CarriedCounts.Group group : CarriedCounts.in(snapshot)) {
            if (uncounted.containsAll(group.indices())) {
                group.indices().forEach(uncounted::remove);
                documents += group.documents();
            }
        }
        return new ApplicationData(
                Timestamps.text(snapshot.start().orElse(Instant.EPOCH)),
                snapshot.metadata().get(SnapshotMetadata.SELECTION),
                counted.size(),
                uncounted.size(),
                documents,
                sizes.map(all -> counted.stream()
                                .mapToLong(index -> all.getOrDefault(index, 0L))
                                .sum())
                        .orElse(null));
    }

    /**
     * Whether this index is the unused one of an index and its copy by copyFrom. Only the one in use counts, so the
     * deletion of the other is no drop.
     */
    private static boolean isSecondCopy(String index, Map<String, IndexCount> counts) {
        return other(index, CopyMarkers.COPY_FROM, counts).isPresent()
                || other(index, CopyMarkers.COPY_TO, counts)
                        .filter(copy ->
                                other(copy, CopyMarkers.COPY_FROM, counts).isEmpty())
                        .isPresent();
    }

    /** The index of the same snapshot that a marker names. */
    private static Optional<String> other(String index, String marker, Map<String, IndexCount> counts) {
        return Optional.ofNullable(counts.get(index))
                .map(IndexCount::origin)
                .flatMap(origin -> origin.filter(marker))
                .filter(counts::containsKey);
    }

    /** Whether it is known to have no documents. */
    public static boolean isEmpty(ApplicationData data) {
        return data.uncounted() == 0 && data.documents() == 0;
    }

    public static boolean isMore(ApplicationData one, ApplicationData other) {
        if (isEmpty(one) || isEmpty(other)) {
            return !isEmpty(one);
        }
        if (areCounted(one, other)) {
            return one.documents() > other.documents();
        }
        return haveSizes(one, other)
                ? one.bytes() > other.bytes()
                : one.documents() > other.documents() || one.uncounted() > other.uncounted();
    }

    /** Whether more than half of the earlier data is gone. */
    public static boolean isDrop(ApplicationData earlier, ApplicationData later) {
        if (isEmpty(earlier)) {
            return false;
        }
        if (isEmpty(later)) {
            // Only its size can show that an index without a count had documents.
            return earlier.documents() > 0
                    || (hasSize(earlier) && later.bytes() != null && earlier.bytes() > 2 * later.bytes());
        }
        // An index that was closed meanwhile still has its documents, and its size.
        boolean mayBeUncounted = later.uncounted() > earlier.uncounted()
                || (later.uncounted() > 0 && haveSizes(earlier, later) && later.bytes() >= earlier.bytes());
        if (earlier.documents() > 2 * later.documents() && !mayBeUncounted) {
            return true;
        }
        if (!haveSizes(earlier, later) || earlier.bytes() <= 2 * later.bytes()) {
            return false;
        }
        // A few large documents can be most of the data. A merge alone removes no index and no document.
        return !areCounted(earlier, later)
                || (earlier.bytes() > MEANINGFUL_BYTES
                        && (earlier.indices() > later.indices() || earlier.documents() > later.documents()));
    }

    /**
     * The amount in words, for example "2000 documents". It has the size too, unless the documents show the difference
     * from the other one.
     */
    public static String describe(ApplicationData data, ApplicationData other) {
        boolean isPlain = areCounted(data, other)
                && Math.max(data.documents(), other.documents()) > 2 * Math.min(data.documents(), other.documents());
        String documents = Plural.of(data.documents(), "document");
        String size = isPlain || !hasSize(data) ? "" : data.bytes() + " bytes";
        if (data.uncounted() == 0) {
            return size.isEmpty() ? documents : documents + " in " + size;
        }
        return size.isEmpty() ? "at least " + documents : size;
    }

    private static boolean areCounted(ApplicationData one, ApplicationData other) {
        return one.uncounted() == 0 && other.uncounted() == 0;
    }

    private static boolean haveSizes(ApplicationData one, ApplicationData other) {
        return hasSize(one) && hasSize(other);
    }

    /** Whether the size is known. Zero counts as unknown, because even an index without documents has some bytes. */
    private static boolean hasSize(ApplicationData data) {
        return data.bytes() != null && data.bytes() > 0;
    }
}
