/**
 * Backups. Four kinds have a controller each: SnapshotRepository ({@code snapshot.repository}), Snapshot
 * ({@code snapshot.backup}), SnapshotSchedule with retention and drills ({@code snapshot.schedule}), and Restore
 * ({@code snapshot.restore}).
 *
 * <p>{@code snapshot.recovery} brings a lost cluster back. {@code snapshot.catalog} lists the snapshots of a
 * repository, {@code snapshot.verification} counts documents, {@code snapshot.datadrop} notices deleted data, and
 * {@code snapshot.steps} has what the workflows share.
 *
 * <p>Begin at {@link SnapshotMetadata} for what the operator stores in each snapshot.
 */
package dev.shardwright.snapshot;
