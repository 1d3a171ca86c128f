/** Repositories, snapshots, schedules and drills. Begin at {@link BackupsOutliveResourcesTest}. */
package dev.shardwright.server.backup;
