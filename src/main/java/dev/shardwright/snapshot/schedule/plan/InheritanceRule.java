package dev.shardwright.snapshot.schedule.plan;

import dev.shardwright.api.snapshot.EarlierSnapshots;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.steps.KeptRuns;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides which snapshots of a lost cluster become runs of a schedule, so that its retention deletes them in time. */
public final class InheritanceRule {
    private InheritanceRule() {}

    /**
     * Takes a run of a lost cluster out of the schedule if its data did not come back. Retention then cannot delete it,
     * even if the repository loses the status that protects it.
     */
    static Optional<ScheduleChange> exclusion(ScheduleView view) {
        return view.runs().stream()
                .filter(run -> view.repositoryState().isReady() && view.isNotRestored(run))
                .findFirst()
                .map(run -> new ScheduleChange.Exclude(run.snapshot()));
    }

    /**
     * Takes over the snapshots of the lost cluster. This happens only after this cluster has succeeded it and restored
     * its data, and has a good snapshot of its own.
     */
    static Optional<ScheduleChange> change(ScheduleView view) {
        String done = Optional.ofNullable(view.schedule().getStatus())
                .map(SnapshotScheduleStatus::inheritedFrom)
                .orElse("");
        return view.repository()
                .flatMap(EarlierSnapshots::in)
                .filter(earlier -> earlier.notRestored() != null)
                .filter(earlier -> earlier.succeeded() && earlier.restored() && !done.equals(earlier.writer()))
                .filter(earlier -> view.repositoryState().isReady()
                        && view.newestGood()
                                .filter(run -> run.repository().equals(view.repositoryName())
                                        && Timestamps.parse(earlier.newest())
                                                .filter(run.due()::isAfter)
                                                .isPresent())
                                .isPresent())
                .map(earlier -> new ScheduleChange.Inherit(view.repository().orElseThrow(), earlier));
    }

    /** The Snapshots for those of the last writer, and of clusters that ran in its place before. Each finds its snapshot. A run that a user has kept gets none. */
    public static List<Snapshot> runs(
            SnapshotSchedule schedule, EarlierSnapshots earlier, List<CatalogEntry> snapshots, KeptRuns kept) {
        Predicate<CatalogEntry> ofWriter = snapshot -> snapshot.cluster().equals(Optional.of(earlier.writer()));
        Set<String> homes = snapshots.stream()
                .filter(ofWriter)
                .flatMap(snapshot -> snapshot.metadata(SnapshotMetadata.HOME).stream())
                .collect(Collectors.toSet());
        return snapshots.stream()
                .filter(ofWriter.or(snapshot ->
                        homes.contains(snapshot.metadata(SnapshotMetadata.HOME).orElse(""))))
                .filter(snapshot -> !snapshot.cluster().equals(Optional.of(earlier.foundBy())))
                .filter(snapshot -> snapshot.metadata(SnapshotMetadata.MANUAL).isEmpty())
                .flatMap(snapshot -> run(schedule, snapshot).stream())
                .filter(run -> !kept.contains(run.getMetadata().getName()))
                .filter(run -> !earlier.keeps(
                        schedule.getMetadata().getName(), run.getMetadata().getName()))
                .toList();
    }

    private static Optional<Snapshot> run(SnapshotSchedule schedule, CatalogEntry snapshot) {
        String name = SnapshotMetadata.resourceName(snapshot.name());
        String uid = snapshot.metadata(SnapshotMetadata.UID).orElse("");
        Optional<Snapshot> run = RunName.due(schedule.getMetadata().getName(), name)
                .map(due -> Run.create(schedule, due))
                .filter(created -> created.getMetadata().getName().equals(name));
        run.ifPresent(created -> created.getMetadata().getAnnotations().putAll(Origin.annotation(created, uid)));
        return run.filter(Origin::isCopy);
    }
}
