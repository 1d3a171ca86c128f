package dev.shardwright.snapshot.datadrop;

import dev.shardwright.api.Legacy;
import dev.shardwright.api.snapshot.ApplicationData;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.base.integrity.DoubtRule;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.snapshot.SnapshotMetadata;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A complete Snapshot whose status says how much data of applications it has. */
public record MeasuredSnapshot(Snapshot resource, ApplicationData data, Instant start) {
    /** The measured snapshots that began at this time or later, the newest first. */
    static List<MeasuredSnapshot> among(Collection<Snapshot> snapshots, Instant since) {
        return snapshots.stream()
                .filter(snapshot -> isComplete(snapshot) && snapshot.getStatus().applicationData() != null)
                .map(snapshot -> {
                    ApplicationData data = snapshot.getStatus().applicationData();
                    return new MeasuredSnapshot(
                            snapshot, data, Timestamps.parse(data.at()).orElse(Instant.EPOCH));
                })
                .filter(snapshot -> !snapshot.start().isBefore(since))
                .sorted(Comparator.comparing(MeasuredSnapshot::start)
                        .thenComparing(MeasuredSnapshot::name)
                        .reversed())
                .toList();
    }

    /** Whether it is complete, and its size is not read yet. Earlier releases measured nothing. */
    @Legacy(upTo = "629cba45", partly = true)
    public static boolean isPending(Snapshot snapshot) {
        return isComplete(snapshot)
                && snapshot.getStatus().uuid() != null
                && (snapshot.getStatus().applicationData() == null
                        || snapshot.getStatus().applicationData().bytes() == null);
    }

    private static boolean isComplete(Snapshot snapshot) {
        return Conditions.isTrue(snapshot, "Succeeded")
                && !snapshot.isMarkedForDeletion()
                && Conditions.find(snapshot, "Expired").isEmpty();
    }

    /** Its name in the repository, which spec.snapshot of a Restore takes. */
    public String name() {
        return resource.getStatus().snapshot();
    }

    Optional<String> schedule() {
        return Labels.label(resource, Labels.SCHEDULE);
    }

    /**
     * Identifies the index patterns of the snapshot. Those in its metadata come first, because the Snapshot for a run
     * of a lost cluster is created with the present patterns of the schedule.
     */
    String selection() {
        return Objects.requireNonNullElseGet(
                data.selection(),
                () -> SnapshotMetadata.selection(resource.getSpec().indices()));
    }

    /** Whether it selects all that the other one does. Only then does a smaller amount show a deletion. */
    boolean covers(MeasuredSnapshot other) {
        return selection().startsWith(DoubtRule.OF_CLUSTER) || selection().equals(other.selection());
    }

    /** When the snapshot began that had lost most data of this one; empty if no such drop was reported. */
    Optional<Instant> reportedDrop() {
        return Labels.annotation(resource, Labels.DROP_REPORTED).flatMap(Timestamps::parse);
    }
}
