package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Runs of one schedule that follow each other. */
public record RunRange(
        @JsonPropertyDescription("Name of the SnapshotSchedule.")
        String schedule,

        @JsonPropertyDescription("Name of the oldest run.") String first,
        @JsonPropertyDescription("Name of the newest run.") String last) {

    /** The names of the runs of one schedule are ordered by time. */
    public boolean contains(String ofSchedule, String run) {
        return ofSchedule.equals(schedule)
                && (first == null || first.compareTo(run) <= 0)
                && (last == null || last.compareTo(run) >= 0);
    }
}
