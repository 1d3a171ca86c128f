/**
 * A recovery brings a lost cluster back by spec.restoreFrom. It has three places: the cluster waits and starts attempts
 * ({@code cluster.recovery}), the repository chooses the snapshot ({@code snapshot.recovery.choice}), and a Restore
 * copies it (this package). {@code snapshot.recovery.point} predicts this before a loss, and
 * {@code snapshot.recovery.succession} decides what follows it.
 *
 * <p>Begin at {@link RecoveringRestore}, which has the steps of an attempt. {@link RecoveryPause} holds lifecycles and
 * tasks meanwhile. {@link BlockingSettingsRule} finds settings of the lost cluster that keep data out, and
 * {@link Isolation} keeps a drill from reaching other systems.
 */
package dev.shardwright.snapshot.recovery;
