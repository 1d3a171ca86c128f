/**
 * The status of a Restore, and the decisions while it runs. The checks before it starts are in
 * {@code snapshot.restore.plan.preflight}.
 *
 * <p>Begin at {@link RestoreStatusFactory} for the status and its messages. {@link RestoreProgress} decides whether the
 * shards are restored or have failed, {@link TemporaryRefusalRule} whether a refused request is sent again, and
 * {@link RepeatRule} whether the Restore has run before.
 */
package dev.shardwright.snapshot.restore.plan;
