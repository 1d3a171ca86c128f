package dev.shardwright.api.snapshot;

/** What happens to the snapshot when the resource is deleted. */
public enum SnapshotDeletion {
    /** The snapshot is kept in the repository. */
    Retain,
    /** The snapshot is deleted from the repository. */
    Delete
}
