package dev.shardwright.lifecycle.plan;

import dev.shardwright.base.elasticsearch.index.IndexDetails;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * A change of one index.
 *
 * @param at when the index reaches the age for it
 * @param requiredSnapshot the snapshot that must have the index before it is deleted; empty if none is required
 */
public record LifecycleStep(
        Action action, IndexDetails index, Instant at, Optional<SnapshotLookup.Found> requiredSnapshot) {
    /** The changes, the most important one first. */
    public enum Action {
        Delete,
        /** A closed index is hidden and opened, so that the next snapshot can count its documents before it is deleted. */
        Open,
        Close,
        Optimize
    }

    /** Identifies the change among others. With a newer snapshot, it is another change. */
    public String key() {
        return action + " " + index.uuid()
                + requiredSnapshot
                        .map(SnapshotLookup.Found::name)
                        .map(" "::concat)
                        .orElse("");
    }

    @Override
    public String toString() {
        return action.name().toLowerCase(Locale.ROOT) + " " + index.name();
    }
}
