package dev.shardwright.cli.validation;

import dev.shardwright.api.snapshot.ScheduleReason;
import dev.shardwright.api.snapshot.SnapshotScheduleSpec;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.snapshot.schedule.plan.ParsedSchedule;
import java.util.List;

/** Finds the mistakes in the spec of a SnapshotSchedule that need no request. */
public final class ScheduleSpecCheck {
    private ScheduleSpecCheck() {}

    public static List<ResourceFinding> problems(SnapshotScheduleSpec spec) {
        return ParsedSchedule.of(spec).problems().stream()
                .map(message -> ResourceFinding.stalled(ScheduleReason.InvalidSchedule, message))
                .toList();
    }
}
