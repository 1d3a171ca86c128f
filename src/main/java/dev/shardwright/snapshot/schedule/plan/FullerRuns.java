package dev.shardwright.snapshot.schedule.plan;

import dev.shardwright.api.Remedy;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.snapshot.datadrop.Drop;
import dev.shardwright.snapshot.datadrop.FullerRunRule;
import dev.shardwright.snapshot.datadrop.MeasuredSnapshot;
import dev.shardwright.snapshot.datadrop.RestoreCommand;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Applies the {@link FullerRunRule} to the runs of a schedule. */
public final class FullerRuns {
    private final FullerRunRule rule;
    private final Optional<SnapshotRepository> repository;
    private final List<Run> runs;
    private final Set<String> kept;
    private final boolean isNewestUnknown;

    public FullerRuns(ScheduleView view, Instant now) {
        Optional<RestoreFrom> from = view.cluster()
                .map(cluster -> cluster.getSpec().restoreFrom())
                .filter(declared -> declared.repositoryRef().name().equals(view.repositoryName()));
        this.rule = new FullerRunRule(
                view.all().snapshots().stream()
                        .filter(snapshot ->
                                snapshot.getSpec().repositoryRef().name().equals(view.repositoryName()))
                        .toList(),
                from);
        this.repository = view.repository();
        this.runs = view.runs().stream()
                .filter(run -> run.repository().equals(view.repositoryName())
                        && !run.due().isAfter(now)
                        && (run.isGood() || isUnknown(run)))
                .toList();
        this.kept = rule.kept(
                runs.stream().flatMap(run -> run.nameInRepository().stream()).collect(Collectors.toSet()));
        this.isNewestUnknown = !runs.isEmpty() && isUnknown(runs.getFirst());
    }

    /**
     * Whether retention keeps this run in case data was deleted by mistake. A run that is not measured yet stays,
     * because it may be the fullest. While the newest is not measured, all stay, because any may be the last before a
     * drop.
     */
    boolean keeps(Run run) {
        return run.isGood()
                && run.isStored()
                && (isNewestUnknown
                        || isUnknown(run)
                        || run.nameInRepository().filter(kept::contains).isPresent());
    }

    /** The report of a drop in the newest run, if there has been none. */
    public Optional<ScheduleChange> report() {
        if (runs.isEmpty() || runs.stream().anyMatch(FullerRuns::isUnknown)) {
            return Optional.empty();
        }
        return runs.getFirst()
                .nameInRepository()
                .flatMap(rule::dropIn)
                .filter(drop -> !rule.isReported(drop))
                .map(drop -> new ScheduleChange.ReportDrop(drop.with(command(drop))));
    }

    /** A status has only the sum, so it does not show which indices have lost data. */
    private Optional<Remedy> command(Drop drop) {
        return repository
                .flatMap(found -> RestoreCommand.from(found, drop.fullest().name()))
                .map(RestoreCommand::copyOfAll);
    }

    /** A run of an earlier release, or one that was created again and has not found its snapshot yet. */
    private static boolean isUnknown(Run run) {
        return MeasuredSnapshot.isPending(run.snapshot()) || (run.isInProgress() && Origin.isCopy(run.snapshot()));
    }
}
