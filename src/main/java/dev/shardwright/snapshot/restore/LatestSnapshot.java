package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.workflow.FailedException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** Finds the newest snapshot from which everything can be restored. */
final class LatestSnapshot {
    /** Stands for the name in spec.snapshot. No snapshot can have this name. */
    static final String WANTED = "_latest";

    private static final Comparator<SnapshotInfo> AGE = Comparator.comparing(
                    (SnapshotInfo snapshot) -> snapshot.start().orElse(Instant.MIN))
            .thenComparing(SnapshotInfo::name);

    private LatestSnapshot() {}

    /**
     * The name of the newest complete snapshot of the kind that the spec needs. If none is of this kind, the preflight
     * check says what the newest one lacks.
     */
    static String of(List<SnapshotInfo> snapshots, RestoreSpec spec) {
        return snapshots.stream()
                .filter(snapshot -> snapshot.state() == SnapshotInfo.State.SUCCESS)
                .max(Comparator.comparing((SnapshotInfo snapshot) -> fits(snapshot, spec))
                        .thenComparing(AGE))
                .map(SnapshotInfo::name)
                .orElseThrow(() -> new FailedException(
                        SnapshotReason.SnapshotMissing,
                        "none of the " + snapshots.size() + " snapshots in the repository is complete: choose one in"
                                + " spec.snapshot, with spec.partial: true"));
    }

    /** A snapshot of only a feature, as before an upgrade of Kibana, is not a backup of the indices. */
    private static boolean fits(SnapshotInfo snapshot, RestoreSpec spec) {
        return Features.excludesAllIndices(spec)
                ? snapshot.featureStates().containsAll(Features.of(spec))
                        && (!spec.includeGlobalState() || snapshot.globalState().orElse(true))
                : Features.hasOtherIndices(snapshot);
    }
}
