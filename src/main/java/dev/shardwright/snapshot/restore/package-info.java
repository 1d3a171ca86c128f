/**
 * The plain restore, and the steps that it shares with the other two workflows. These steps send requests. Their
 * decisions are in {@code snapshot.restore.plan} and below it.
 *
 * <p>Begin at {@link PlainRestore}. It checks by {@link RestorePreparation}, starts by {@link RestoreStarter}, waits by
 * {@link RestoredShards}, counts by {@link RestoreVerifier}, and sets its {@link TemporaryChanges} back.
 */
package dev.shardwright.snapshot.restore;
