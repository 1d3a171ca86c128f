package dev.shardwright.snapshot.catalog;

import java.util.List;
import java.util.Optional;

/** The answer of the {@link SnapshotChoiceRule}. */
public sealed interface SnapshotChoice {
    /** The snapshot that is taken, or offered first. */
    default Optional<CatalogEntry> best() {
        return switch (this) {
            case Taken taken -> Optional.of(taken.snapshot());
            case Unclear unclear -> Optional.of(unclear.candidates().getFirst());
            case NoneFits none -> Optional.empty();
        };
    }

    /**
     * This snapshot is plainly the best one.
     *
     * @param notes what other snapshots have in addition, as sentences
     * @param earlier a few that could take its place
     */
    record Taken(CatalogEntry snapshot, List<String> notes, List<CatalogEntry> earlier) implements SnapshotChoice {}

    /**
     * Only a user can choose.
     *
     * @param why with the way out
     * @param candidates the best one, and its rival unless that cannot be read
     */
    record Unclear(String why, List<CatalogEntry> candidates) implements SnapshotChoice {}

    /** No snapshot is what was asked for. */
    record NoneFits(String why) implements SnapshotChoice {}
}
