/**
 * Tests on pods of repositories, snapshots, schedules and drills, also with failing storage.
 *
 * <p>Begin at {@link SharedFolderBackupTest}.
 */
package dev.shardwright.e2e.backup;
