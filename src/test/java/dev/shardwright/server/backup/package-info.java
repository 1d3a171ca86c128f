/** Repositories, snapshots, schedules and drills. Begin at {@link ScheduleTest}. */
package dev.shardwright.server.backup;
