package dev.shardwright.snapshot.recovery.choice;

import dev.shardwright.base.elasticsearch.snapshot.ListedSnapshot;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.catalog.BackupRule;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.catalog.ChoiceText;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import dev.shardwright.snapshot.catalog.SuccessorRule;
import dev.shardwright.snapshot.catalog.WantedSnapshot;
import dev.shardwright.snapshot.recovery.choice.RecoveryDecision.Cause;
import dev.shardwright.snapshot.recovery.choice.RecoveryDecision.Stop;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the snapshot for spec.restoreFrom and for the recovery point: the newest backup of the cluster. A recovery stops
 * only for one of the {@link Cause}s, and never for a size or an age.
 */
public final class RecoveryChoiceRule {

    private final SnapshotCatalog catalog;
    private final OtherRepositories others;
    private final WantedSnapshot wanted;
    private final List<CatalogEntry> complete;
    private final BackupRule backups;
    private final RecoveryText text;

    private RecoveryChoiceRule(SnapshotCatalog catalog, OtherRepositories others, WantedSnapshot wanted) {
        this.catalog = catalog;
        this.others = others;
        this.wanted = wanted;
        this.complete = inTime(catalog).filter(CatalogEntry::isComplete).toList();
        this.backups = new BackupRule(complete);
        this.text = new RecoveryText(catalog, others, wanted);
    }

    public static RecoveryDecision choose(
            SnapshotCatalog catalog, OtherRepositories others, WantedSnapshot wanted, OneRecoveryRule once) {
        RecoveryDecision decision = asWanted(catalog, others, wanted);
        Optional<Stop> outdated = decision.snapshot().flatMap(chosen -> once.stop(chosen, wanted));
        if (outdated.isPresent()) {
            // A choice of the snapshot that the recovery takes anyway passes over no backup.
            RecoveryDecision newest = asWanted(catalog, others, wanted.newest());
            if (newest.stops().isEmpty() && newest.snapshot().equals(decision.snapshot())) {
                outdated = Optional.empty();
            }
        }
        return decision.with(outdated, once.besideName(catalog));
    }

    private static RecoveryDecision asWanted(SnapshotCatalog catalog, OtherRepositories others, WantedSnapshot wanted) {
        RecoveryChoiceRule rule = new RecoveryChoiceRule(catalog, others, wanted);
        if (catalog.size() == 0) {
            return rule.withoutBackup();
        }
        return wanted.name().map(rule::byName).orElseGet(rule::newestBackup);
    }

    private RecoveryDecision byName(String name) {
        return catalog.named(name)
                .filter(snapshot -> snapshot.hasData() && !snapshot.isOfIlm())
                .map(chosen -> decision(
                        chosen,
                        List.of(),
                        complete.stream()
                                .filter(one -> one.selection().equals(chosen.selection()) || backups.isBackup(one))))
                .orElseGet(() -> RecoveryDecision.without(text.unknownName(name)));
    }

    private RecoveryDecision newestBackup() {
        if (wanted.invalidTime().isPresent()) {
            return RecoveryDecision.without(new Stop(
                    Cause.NO_BACKUP, Optional.empty(), wanted.invalidTime().get()));
        }
        Optional<CatalogEntry> newest = backups.backups(wanted.schedule()).findFirst();
        if (newest.isEmpty()) {
            return withoutBackup();
        }
        CatalogEntry backup = newest.get();
        List<Stop> stops = new ArrayList<>();
        unreadable(backup).ifPresent(stops::add);
        newerWithData(backup).forEach(newer -> stops.add(text.newer(backup, newer)));
        if (wanted.schedule().isEmpty()) {
            backups.savesMoreThan(backup, everywhere().filter(one -> one.isComplete() && backup.isNewerThan(one)))
                    .ifPresent(other -> stops.add(text.excluded(backup, other)));
        }
        // A user who sets before has chosen the point in time, so earlier snapshots with more data stop nothing.
        if (wanted.before().isEmpty()) {
            lostCluster(backup).ifPresent(lost -> stops.add(text.startedEmpty(backup, lost)));
            lastWithDocuments(backup).ifPresent(full -> stops.add(text.noDocuments(backup, full)));
        }
        return decision(backup, stops, backups.backups(wanted.schedule()));
    }

    /**
     * The decision if the repository has no backup. The cluster may start empty only if this repository has no snapshot
     * at all, and its other repositories can be read and have no data.
     */
    private RecoveryDecision withoutBackup() {
        Optional<Stop> elsewhere = everywhere()
                .filter(snapshot -> others.nameOf(snapshot).isPresent() && snapshot.hasData())
                .filter(snapshot -> catalog.size() == 0 || wanted.isOfSchedule(snapshot.series()))
                .filter(CatalogEntry::mayHaveDocuments)
                .findFirst()
                .map(text::onlyElsewhere);
        if (catalog.size() == 0) {
            return elsewhere
                    .or(text::unreadRepository)
                    .map(RecoveryDecision::without)
                    .orElse(RecoveryDecision.EMPTY);
        }
        return RecoveryDecision.without(elsewhere.orElseGet(text::noBackup));
    }

    /**
     * Stops the recovery if a snapshot that may be newer than the backup cannot be read, or another repository cannot:
     * it could have the newest data. An unreadable older snapshot stops nothing.
     */
    private Optional<Stop> unreadable(CatalogEntry backup) {
        List<ListedSnapshot> newer = catalogs()
                .flatMap(one -> one.unreadableSince(backup.start()).stream())
                .filter(ListedSnapshot::mayHaveData)
                .filter(listed -> !backup.isOfOperator() || wanted.isOfSchedule(listed.name()))
                .toList();
        return newer.isEmpty() ? text.unreadRepository() : Optional.of(text.unreadable(backup, newer));
    }

    /**
     * The snapshots with documents that are newer than the backup, so that restoring the backup could lose data. The
     * list has the last run of each schedule, first that of the backup's own, and a few snapshots without a schedule.
     */
    private List<CatalogEntry> newerWithData(CatalogEntry backup) {
        List<CatalogEntry> newer =
                everywhere().takeWhile(other -> other.isNewerThan(backup)).toList();
        List<CatalogEntry> found = new ArrayList<>();
        for (CatalogEntry other : newer) {
            long alike = found.stream()
                    .filter(one -> one.series().equals(other.series()) && one.isComplete() == other.isComplete())
                    .count();
            if (alike < (other.series().isPresent() ? 1 : ChoiceText.SHOWN)
                    && other.hasData()
                    && (wanted.isOfSchedule(other.series()) || showsEndOfSchedule(other, backup))
                    && !isSpoiledByLoss(other, newer)
                    && other.mayHaveDocuments()) {
                found.add(other);
            }
        }
        found.sort(Comparator.comparing(other -> !other.series().equals(backup.series())));
        return found;
    }

    /**
     * Whether a newer snapshot shows that spec.restoreFrom.schedule is outdated: it names an SLM policy and the
     * operator now takes the backups, or it names a SnapshotSchedule that is gone. If the snapshot does not record the
     * schedules of its cluster, a schedule that began later and saves the same data is taken to have replaced the named
     * one.
     */
    private boolean showsEndOfSchedule(CatalogEntry newer, CatalogEntry backup) {
        if (backup.schedule().isEmpty()) {
            return newer.schedule().isPresent()
                    && newer.mayBeOfCluster()
                    && others.nameOf(newer).isEmpty();
        }
        if (!newer.metadata(SnapshotMetadata.HOME).equals(backup.metadata(SnapshotMetadata.HOME))) {
            return false;
        }
        if (newer.metadata(SnapshotMetadata.SCHEDULES).isPresent()) {
            return !SnapshotMetadata.mayHaveSchedule(
                    newer.summary().metadata(), backup.schedule().get());
        }
        return newer.schedule().isPresent()
                && (newer.mayBeOfCluster() || newer.selection().equals(backup.selection()))
                && everywhere().noneMatch(run -> run.schedule().equals(newer.schedule()) && backup.isNewerThan(run));
    }

    /**
     * Whether a scheduled run is partial because the cluster was lost while it ran. That is assumed if no snapshot
     * follows it, because a cluster that survives takes another one.
     */
    private static boolean isSpoiledByLoss(CatalogEntry run, List<CatalogEntry> newer) {
        Instant end = run.summary().end().orElse(run.start());
        return !run.isComplete()
                && run.series().isPresent()
                && newer.stream().noneMatch(other -> other.start().isAfter(end));
    }

    private Optional<CatalogEntry> lastWithDocuments(CatalogEntry backup) {
        if (backup.mayHaveDocuments()) {
            return Optional.empty();
        }
        return withDocuments(backup, other -> other.mayBeOfCluster() || wanted.isOfSchedule(other.series()));
    }

    /**
     * If the backup is of a cluster that has replaced an earlier one without restoring its data, the last snapshot with
     * documents of the earlier cluster.
     */
    private Optional<CatalogEntry> lostCluster(CatalogEntry backup) {
        if (backup.metadata(SnapshotMetadata.RESTORED).isEmpty()) {
            return new SuccessorRule(backup, complete, this::isCandidate)
                    .largerPredecessor()
                    .or(() -> new SuccessorRule(
                                    backup, complete, one -> wanted.schedule().isEmpty())
                            .largerPredecessor())
                    .flatMap(lost -> withDocuments(backup, one -> one.cluster().equals(lost.cluster())));
        }
        return withDocuments(backup, backup::isOfAnotherClusterThan).filter(lost -> !hasRestored(backup, lost));
    }

    /**
     * Whether the cluster of the backup has restored all indices since the lost cluster took its first snapshot. An
     * earlier time does not count: it is a restore of the lost cluster, whose record came back with the global state.
     */
    private boolean hasRestored(CatalogEntry backup, CatalogEntry lost) {
        Instant oldest = complete.reversed().stream()
                .filter(one -> one.cluster().equals(lost.cluster()))
                .findFirst()
                .orElseThrow()
                .start();
        return complete.stream()
                .filter(one -> one.cluster().equals(backup.cluster()))
                .flatMap(one -> one.metadata(SnapshotMetadata.RESTORED).flatMap(Timestamps::parse).stream())
                .anyMatch(restored -> !restored.isBefore(oldest));
    }

    /** The last earlier snapshot with documents; if possible, one that a recovery could take. */
    private Optional<CatalogEntry> withDocuments(CatalogEntry backup, Predicate<CatalogEntry> counts) {
        return Stream.concat(complete.stream().filter(this::isCandidate), complete.stream())
                .filter(other -> backup.isNewerThan(other) && counts.test(other) && other.mayHaveDocuments())
                .findFirst();
    }

    private boolean isCandidate(CatalogEntry snapshot) {
        return wanted.schedule().isPresent() ? wanted.isOfSchedule(snapshot.series()) : backups.isBackup(snapshot);
    }

    private RecoveryDecision decision(CatalogEntry chosen, List<Stop> stops, Stream<CatalogEntry> replacements) {
        List<CatalogEntry> earlier =
                replacements.filter(chosen::isNewerThan).limit(ChoiceText.SHOWN).toList();
        List<CatalogEntry> withOtherIndices = withOtherIndices(chosen);
        Optional<CatalogEntry> newer = everywhere().findFirst().filter(other -> other.isNewerThan(chosen));
        return new RecoveryDecision(
                Optional.of(chosen),
                stops,
                text.notes(chosen, withOtherIndices, earlier, newer),
                earlier,
                withOtherIndices,
                "");
    }

    /**
     * The last snapshot of each other set of index patterns that has indices which the chosen one lacks. If the chosen
     * one is of the whole cluster, older snapshots do not count: what it lacks was deleted before it.
     */
    private List<CatalogEntry> withOtherIndices(CatalogEntry chosen) {
        boolean isPart = chosen.recordsSelection() && !chosen.isOfCluster();
        // Other tools can leave thousands of snapshots, of which no two are known to have the same selection.
        Stream<CatalogEntry> candidates = complete.stream()
                .takeWhile(other -> isPart || other.isNewerThan(chosen))
                .filter(other -> other.recordsSelection() || other.series().isPresent())
                .filter(other -> !other.selection().equals(chosen.selection()));
        return CatalogEntry.newestOfEach(candidates).stream()
                .filter(other -> !other.dataNotIn(chosen).isEmpty())
                .toList();
    }

    /** The snapshots of all repositories, in any state, the newest first. */
    private Stream<CatalogEntry> everywhere() {
        return catalogs()
                .flatMap(this::inTime)
                .sorted(Comparator.comparing(CatalogEntry::start).reversed());
    }

    private Stream<SnapshotCatalog> catalogs() {
        return Stream.concat(Stream.of(catalog), others.catalogs().values().stream());
    }

    private Stream<CatalogEntry> inTime(SnapshotCatalog one) {
        return one.newestFirst().stream()
                .filter(snapshot -> !snapshot.isOfIlm() && (wanted.name().isPresent() || wanted.isInTime(snapshot)));
    }
}
