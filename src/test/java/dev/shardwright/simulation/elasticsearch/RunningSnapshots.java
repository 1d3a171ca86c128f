package dev.shardwright.simulation.elasticsearch;

import dev.shardwright.elasticsearch.cluster.SnapshotActivity;
import java.util.List;
import java.util.Optional;

/** The snapshots of another client. Each needs all nodes with shards, and the elected master, until it ends. */
public final class RunningSnapshots {
    private long end;

    /** Snapshots follow each other without a pause until this time of the clock. */
    public void runUntil(long time) {
        end = time;
    }

    public List<SnapshotActivity> at(long time) {
        return time < end
                ? List.of(new SnapshotActivity(
                        false, "hourly-" + time / 3_600_000, Optional.empty(), 1, 0, Optional.empty()))
                : List.of();
    }
}
