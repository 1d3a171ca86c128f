/**
 * The command restore. The operator chooses the snapshot and the remedies, and the command shows them.
 *
 * <p>Begin at {@link RestoreIndicesCommand}.
 */
package dev.shardwright.cli.restore;
