package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.kubernetes.ShortList;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.SuccessorRule;
import dev.shardwright.trust.TrustRule;
import dev.shardwright.workflow.FailedException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The snapshot that {@code _latest} stands for.
 *
 * @param note what another snapshot has in addition, or why a newer one was not chosen
 */
record LatestSnapshot(String name, Optional<String> note) {
    /** Stands for the name in spec.snapshot. No snapshot can have this name. */
    static final String WANTED = "_latest";

    /** A snapshot with more indices is preferred if it is at most this much older. A weekly one always is. */
    private static final Duration PREFERRED = Duration.ofDays(8);

    /** If no snapshot has what the spec needs, the preflight check says what the newest one lacks. */
    static LatestSnapshot of(
            List<SnapshotInfo> snapshots,
            RestoreSpec spec,
            SnapshotRepository repository,
            ToLongFunction<SnapshotInfo> bytes) {
        SnapshotSearch search = new SnapshotSearch(snapshots, spec);
        List<SnapshotInfo> allowed = search.complete().filter(search::isAllowed).toList();
        if (allowed.isEmpty()) {
            throw new FailedException(
                    SnapshotReason.SnapshotMissing,
                    search.complete().findAny().isEmpty()
                            ? "none of the " + snapshots.size()
                                    + " snapshots in the repository is complete: choose one in"
                                    + " spec.snapshot, with spec.partial: true"
                            : "no complete snapshot matches spec.latest."
                                    + (search.complete().anyMatch(search::isOfWantedSchedule)
                                            ? "before"
                                            : "scheduleName")
                                    + search.hint(WANTED));
        }
        List<SnapshotInfo> fitting = allowed.stream().filter(search::fits).toList();
        if (fitting.isEmpty()) {
            return new LatestSnapshot(allowed.getFirst().name(), Optional.empty());
        }
        SnapshotInfo chosen = widest(fitting, search);
        // Older snapshots than one in doubt are in doubt too.
        TrustRule trust = TrustRule.of(chosen.name(), chosen.start(), repository);
        if (trust.isInDoubt()) {
            throw new FailedException(
                    SnapshotReason.SnapshotsInDoubt,
                    "the newest snapshot that fits is " + SnapshotSearch.describe(chosen)
                            + ". To try it, create a Restore with this name in spec.snapshot. _latest does not choose it: "
                            + trust.why());
        }
        if (spec.latest() == null || spec.latest().before() == null) {
            Optional<String> objection = SuccessorRule.objection(chosen, fitting, bytes, "spec.latest.before");
            if (objection.isPresent()) {
                throw new FailedException(SnapshotReason.SnapshotNotGood, objection.get() + ", in a new Restore");
            }
        }
        Stream<String> predecessor = SuccessorRule.predecessors(chosen, fitting).stream()
                .limit(1)
                .map(last -> "The last snapshot of the cluster before is " + SnapshotSearch.describe(last));
        return new LatestSnapshot(
                chosen.name(),
                Stream.concat(note(chosen, fitting, search).stream(), predecessor)
                        .reduce((one, other) -> one + ". " + other));
    }

    private static SnapshotInfo widest(List<SnapshotInfo> newestFirst, SnapshotSearch search) {
        SnapshotInfo chosen = newestFirst.getFirst();
        Instant oldest = SnapshotSearch.start(chosen).minus(PREFERRED);
        for (SnapshotInfo older : newestFirst) {
            if (SnapshotSearch.start(older).isAfter(oldest)
                    && width(older) > width(chosen)
                    && !SnapshotSearch.isSameSchedule(older, chosen)
                    && !search.onlyIn(older, chosen).isEmpty()) {
                chosen = older;
            }
        }
        return chosen;
    }

    /** Highest for the whole cluster, and lowest for a single Snapshot that is known to be of some indices. */
    private static int width(SnapshotInfo snapshot) {
        if (SnapshotMetadata.isOfCluster(snapshot)) {
            return 2;
        }
        return snapshot.metadata().containsKey(SnapshotMetadata.SELECTION)
                        && SnapshotMetadata.schedule(snapshot).isEmpty()
                ? 0
                : 1;
    }

    private static Optional<String> note(SnapshotInfo chosen, List<SnapshotInfo> newestFirst, SnapshotSearch search) {
        SnapshotInfo newest = newestFirst.getFirst();
        if (!chosen.equals(newest)) {
            return Optional.of("The newer snapshot " + SnapshotSearch.describe(newest)
                    + " was not chosen, because it lacks " + ShortList.of(search.onlyIn(chosen, newest), 5));
        }
        return Stream.concat(
                        newestFirst.stream()
                                .filter(older -> width(older) > width(chosen))
                                .limit(1),
                        newestFirst.stream().skip(1).limit(1))
                .filter(older -> !search.onlyIn(older, chosen).isEmpty())
                .findFirst()
                .map(older -> "The earlier snapshot " + SnapshotSearch.describe(older) + " also has "
                        + ShortList.of(search.onlyIn(older, chosen), 5));
    }
}
