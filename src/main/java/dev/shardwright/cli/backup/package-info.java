/**
 * The commands backup and snapshots, and what restore shares with them.
 *
 * <p>Begin at {@link BackupCommand}.
 */
package dev.shardwright.cli.backup;
