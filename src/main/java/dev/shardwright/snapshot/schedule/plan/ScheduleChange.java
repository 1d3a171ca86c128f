package dev.shardwright.snapshot.schedule.plan;

import dev.shardwright.api.snapshot.EarlierSnapshots;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.snapshot.datadrop.Drop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.Optional;

/** A change for a schedule. It can be repeated: the second time, there is nothing to do. */
public sealed interface ScheduleChange {
    HasMetadata object();

    /** Identifies the change among others of the schedule. */
    default String name() {
        return getClass().getSimpleName() + " " + Names.withKind(object());
    }

    record Create(HasMetadata object) implements ScheduleChange {}

    /** Creates the Snapshots for the snapshots that a lost cluster has left in a repository. */
    record Inherit(SnapshotRepository object, EarlierSnapshots earlier) implements ScheduleChange {}

    /** Takes a run out of the schedule, and so out of its retention. */
    record Exclude(Snapshot object) implements ScheduleChange {}

    /** Writes the progress or the result of a recovery into the Restore of its drill. */
    record Report(Restore object, RestoreStatus status) implements ScheduleChange {}

    /** Writes the event about a drop, and records that on the last snapshot before it. */
    record ReportDrop(Drop drop) implements ScheduleChange {
        @Override
        public HasMetadata object() {
            return drop.before().resource();
        }

        public Map<String, String> annotation() {
            return Map.of(Labels.DROP_REPORTED, drop.after().data().at());
        }
    }

    record Delete(HasMetadata object, String why) implements ScheduleChange {}

    /**
     * Deletes a snapshot that retention has selected, and its Snapshot.
     *
     * @param newest the name in the repository of the newest successful snapshot, which must exist. Empty if there is
     *     none, or if it is in another repository
     */
    record DeleteSnapshot(Run run, Optional<SnapshotRepository> repository, Optional<String> newest, String why)
            implements ScheduleChange {
        @Override
        public HasMetadata object() {
            return run.snapshot();
        }
    }
}
