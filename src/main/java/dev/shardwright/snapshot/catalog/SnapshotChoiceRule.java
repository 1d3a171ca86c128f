package dev.shardwright.snapshot.catalog;

import dev.shardwright.elasticsearch.snapshot.ListedSnapshot;
import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.snapshot.SnapshotMetadata;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the snapshot for spec.restoreFrom, for the recovery point and for _latest: the newest backup of the cluster, unless
 * another snapshot may be better.
 *
 * <p>A Restore differs in two ways, because it needs only a part, and replaces no cluster. It takes a newer snapshot that
 * has this part. And it only names snapshots with more data, where a recovery stops.
 */
public final class SnapshotChoiceRule {
    /** The last run of a weekly schedule is always within this time. */
    static final Duration WEEK = Duration.ofDays(8);

    private final SnapshotCatalog catalog;
    private final WantedSnapshot wanted;
    private final List<CatalogEntry> inTime;
    private final List<CatalogEntry> complete;
    private final ClusterBackupRule backups;
    private final ChoiceText text;
    private final Map<CatalogEntry, Boolean> candidates = new HashMap<>();

    private SnapshotChoiceRule(SnapshotCatalog catalog, WantedSnapshot wanted) {
        this.catalog = catalog;
        this.wanted = wanted;
        this.inTime = catalog.newestFirst().stream()
                .filter(snapshot -> !snapshot.isOfIlm() || isOfNamedIndex(snapshot, wanted))
                .filter(snapshot -> wanted.name().isPresent() || wanted.isInTime(snapshot))
                .toList();
        this.complete = inTime.stream().filter(CatalogEntry::isComplete).toList();
        this.backups = new ClusterBackupRule(complete);
        this.text = new ChoiceText(catalog, wanted, backups);
    }

    public static SnapshotChoice choose(SnapshotCatalog catalog, WantedSnapshot wanted) {
        SnapshotChoiceRule rule = new SnapshotChoiceRule(catalog, wanted);
        return wanted.name().map(rule::byName).orElseGet(rule::best);
    }

    /** There can be thousands of snapshots of ILM. Each has its index in its name. */
    private static boolean isOfNamedIndex(CatalogEntry ofIlm, WantedSnapshot wanted) {
        return wanted.part().stream().flatMap(WantedSnapshot.Part::plainNames).anyMatch(index -> ofIlm.name()
                .contains("-" + index + "-"));
    }

    private SnapshotChoice byName(String name) {
        return inTime.stream()
                .filter(snapshot -> snapshot.hasData() && snapshot.name().equals(name))
                .findFirst()
                .map(chosen ->
                        take(chosen, other -> other.selection().equals(chosen.selection()) || backups.isBackup(other)))
                .orElseGet(() -> text.unknownName(name));
    }

    private SnapshotChoice best() {
        if (wanted.invalidTime().isPresent()) {
            return text.notATime();
        }
        Optional<CatalogEntry> newest =
                complete.stream().filter(this::isCandidate).findFirst();
        if (newest.isEmpty()) {
            return onlyOfIlm().orElseGet(text::noCandidate);
        }
        CatalogEntry chosen =
                wanted.part().map(part -> widest(newest.get(), part)).orElse(newest.get());
        return unreadable(chosen)
                .or(() -> isRecovery() ? passedOver(chosen) : Optional.empty())
                // With a time, the user has answered this question.
                .or(() -> wanted.before().isEmpty() ? largerBefore(chosen) : Optional.empty())
                .orElseGet(() -> take(chosen, this::isCandidate));
    }

    private boolean isRecovery() {
        return wanted.part().isEmpty();
    }

    private boolean isCandidate(CatalogEntry snapshot) {
        return candidates.computeIfAbsent(
                snapshot,
                any -> wanted.isOfSchedule(snapshot.name())
                        && wanted.part()
                                .map(part -> part.isIn(snapshot))
                                .orElseGet(() -> wanted.schedule().isPresent() || backups.isBackup(snapshot)));
    }

    /** A snapshot of ILM can have the last copy of an index that a pattern selects. */
    private Optional<SnapshotChoice> onlyOfIlm() {
        return catalog.newestFirst().stream()
                .filter(snapshot -> !isRecovery()
                        && snapshot.isOfIlm()
                        && snapshot.isComplete()
                        && wanted.isInTime(snapshot)
                        && isCandidate(snapshot))
                .findFirst()
                .map(snapshot -> new SnapshotChoice.Taken(snapshot, List.of(), List.of()));
    }

    /** A wider snapshot of the week before is better, if the newest one lacks something of the part. */
    private CatalogEntry widest(CatalogEntry newest, WantedSnapshot.Part part) {
        CatalogEntry chosen = newest;
        Stream<CatalogEntry> ofWeek =
                before(newest).takeWhile(other -> other.start().plus(WEEK).isAfter(newest.start()));
        for (CatalogEntry older : CatalogEntry.newestOfEach(ofWeek)) {
            if (isWider(older, chosen)
                    && (older.schedule().isEmpty() || !older.schedule().equals(chosen.schedule()))
                    && isCandidate(older)
                    && !part.onlyIn(older, chosen).isEmpty()) {
                chosen = older;
            }
        }
        return chosen;
    }

    /** A backup with exclusions gives way to no older snapshot. It displaces a newer run only if all indices are wanted. */
    private boolean isWider(CatalogEntry older, CatalogEntry newer) {
        return width(older, wanted.part().orElseThrow().hasAllIndices()) > width(newer, true);
    }

    /** Highest for the whole cluster, and lowest for a single Snapshot that is known to be of some indices. */
    private int width(CatalogEntry snapshot, boolean isBackupWhole) {
        if (!snapshot.recordsSelection()) {
            return 1;
        }
        if (snapshot.isOfCluster() || (isBackupWhole && backups.isBackup(snapshot))) {
            return 2;
        }
        return snapshot.schedule().isPresent() ? 1 : 0;
    }

    /** Nobody knows what an unreadable snapshot has, so only an older one is skipped. */
    private Optional<SnapshotChoice> unreadable(CatalogEntry chosen) {
        List<ListedSnapshot> newer = catalog.unreadableSince(chosen.start()).stream()
                .filter(listed -> wanted.isOfSchedule(listed.name())
                        && !listed.state().equals(Optional.of(SnapshotInfo.State.FAILED)))
                .toList();
        return newer.isEmpty() ? Optional.empty() : Optional.of(text.unreadable(chosen, newer));
    }

    private Optional<SnapshotChoice> passedOver(CatalogEntry chosen) {
        boolean isScheduleNamed = wanted.schedule().isPresent();
        PassedOverRule rule = new PassedOverRule(chosen, backups, isScheduleNamed);
        // A copy replaces no cluster, so it may follow a schedule that runs rarely.
        List<CatalogEntry> newer = wanted.isCopy() && isScheduleNamed ? List.of() : lastWithDataAfter(chosen);
        return firstBetter(chosen, newer, rule::forNewer)
                .or(() -> firstBetter(chosen, backups.withOtherIndices(chosen), rule::forOtherIndices));
    }

    /** One of each kind. An empty run must not hide the one before it. */
    private List<CatalogEntry> lastWithDataAfter(CatalogEntry chosen) {
        Map<List<?>, CatalogEntry> last = new LinkedHashMap<>();
        for (CatalogEntry other : after(chosen).filter(CatalogEntry::hasData).toList()) {
            if (!last.containsKey(other.kind()) && other.names().stream().anyMatch(name -> !name.startsWith("."))) {
                last.put(other.kind(), other);
            }
        }
        return List.copyOf(last.values());
    }

    private Optional<SnapshotChoice> firstBetter(
            CatalogEntry chosen, List<CatalogEntry> others, Function<CatalogEntry, Optional<String>> advantage) {
        return others.stream()
                .flatMap(other -> advantage.apply(other).map(why -> text.passedOver(chosen, other, why)).stream())
                .findFirst();
    }

    /** The lost cluster may have had another schedule, whose runs are no candidates. They are offered last. */
    private Optional<SnapshotChoice> largerBefore(CatalogEntry chosen) {
        return emptySuccessor(chosen, this::isCandidate)
                .or(() -> isRecovery() ? shrunk(chosen) : Optional.empty())
                .or(() -> isRecovery() && wanted.schedule().isEmpty()
                        ? emptySuccessor(chosen, any -> true)
                        : Optional.empty());
    }

    private Optional<SnapshotChoice> emptySuccessor(CatalogEntry chosen, Predicate<CatalogEntry> counts) {
        return new SuccessorRule(chosen, complete, counts)
                .largerPredecessor()
                .map(lost -> text.emptySuccessor(chosen, lost));
    }

    /** Each series is compared by itself, so that the many runs of a small one do not hide a large one. */
    private Optional<SnapshotChoice> shrunk(CatalogEntry chosen) {
        ShrinkRule rule = new ShrinkRule(chosen);
        Map<List<?>, List<CatalogEntry>> bySeries = before(chosen)
                .filter(other -> wanted.isOfSchedule(other.name()) && rule.canCompare(other))
                .collect(Collectors.groupingBy(
                        other -> List.of(other.series(), other.isOfCluster(), other.hasGlobalState()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return rule.lastLarger(List.copyOf(bySeries.values())).map(larger -> text.shrunk(chosen, larger));
    }

    private SnapshotChoice take(CatalogEntry chosen, Predicate<CatalogEntry> canReplaceIt) {
        if (isRecovery()) {
            List<CatalogEntry> earlier =
                    before(chosen).filter(canReplaceIt).limit(ChoiceText.SHOWN).toList();
            return new SnapshotChoice.Taken(
                    chosen,
                    text.forRecovery(
                            chosen, after(chosen).findFirst(), earlier.stream().findFirst()),
                    earlier);
        }
        // Most snapshots can lack the part, so a note looks only at the last one of each kind.
        List<CatalogEntry> kinds = CatalogEntry.firstOfEach(
                before(chosen),
                other -> List.of(other.series(), other.metadata(SnapshotMetadata.SELECTION), other.cluster()));
        Stream<CatalogEntry> earlier = Stream.concat(
                kinds.stream()
                        .filter(other -> isWider(other, chosen))
                        .filter(canReplaceIt)
                        .limit(1),
                kinds.stream().filter(canReplaceIt).limit(1));
        return new SnapshotChoice.Taken(
                chosen,
                text.forRestore(
                        chosen,
                        after(chosen)
                                .filter(CatalogEntry::isComplete)
                                .filter(canReplaceIt)
                                .findFirst(),
                        earlier.toList(),
                        new SuccessorRule(chosen, complete, canReplaceIt)
                                .predecessors().stream().findFirst()),
                List.of());
    }

    /** The snapshots that began later, in any state, the newest first. */
    private Stream<CatalogEntry> after(CatalogEntry snapshot) {
        return inTime.stream().limit(inTime.indexOf(snapshot));
    }

    /** The complete snapshots that began earlier, the newest first. */
    private Stream<CatalogEntry> before(CatalogEntry snapshot) {
        return inTime.stream().skip(inTime.indexOf(snapshot) + 1L).filter(CatalogEntry::isComplete);
    }
}
