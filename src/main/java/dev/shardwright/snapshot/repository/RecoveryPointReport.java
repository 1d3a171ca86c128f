package dev.shardwright.snapshot.repository;

import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RecoveryPointBuilder;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.elasticsearch.snapshot.ServerIdentity;
import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.ShortList;
import dev.shardwright.kubernetes.ShortText;
import dev.shardwright.kubernetes.Timestamps;
import dev.shardwright.recovery.plan.RecoveryState;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.catalog.EarlierVersionRule;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import dev.shardwright.snapshot.catalog.SnapshotChoice;
import dev.shardwright.snapshot.catalog.SnapshotChoiceRule;
import dev.shardwright.snapshot.catalog.WantedSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Says what a recovery from a repository would do now. Only the repository that spec.restoreFrom names asks for an action.
 *
 * @param declared spec.restoreFrom, if it names this repository
 */
record RecoveryPointReport(SnapshotRepository repository, Optional<RestoreFrom> declared, String clusterUuid) {
    private static final String PAGE = "docs/disaster-recovery.md#what-a-loss-would-cost";
    private static final String CORRECT_SCHEDULE =
            "See status.recoveryPoint.message, and correct the schedule, or spec.restoreFrom.schedule and since";

    String request() {
        return RecoveryState.request(clusterUuid, from());
    }

    /** @param resources the Snapshots of the repository */
    RecoveryPoint of(SnapshotCatalog catalog, LivingData living, List<Snapshot> resources, ServerIdentity server) {
        RecoveryPointBuilder point = point().newest(catalog.newestFirst().stream()
                        .filter(CatalogEntry::isComplete)
                        .findFirst()
                        .map(CatalogEntry::name)
                        .orElse(null))
                .unreadable(RecoveryPoint.Parts.of(catalog.unreadable().stream()
                        .map(one -> ShortText.of(one.name(), 255))
                        .toList()));
        if (catalog.size() == 0) {
            return finish(withoutSnapshot(point, living));
        }
        WantedSnapshot wanted = WantedSnapshot.forRecovery(from(), isCopy());
        SnapshotChoice choice = SnapshotChoiceRule.choose(catalog, wanted);
        // A fixed name or time must not release the last snapshot from before a mistaken deletion.
        SnapshotChoice free =
                wanted.equals(wanted.newest()) ? choice : SnapshotChoiceRule.choose(catalog, wanted.newest());
        point.kept(Stream.of(choice, free).flatMap(this::needed).distinct().toList());
        // During an upgrade, the node that has answered can be older than the cluster's own snapshot.
        Optional<String> tooNew = choice.best()
                .filter(best -> !best.cluster().equals(Optional.of(clusterUuid)))
                .flatMap(new EarlierVersionRule(catalog, wanted, server)::refusal);
        if (tooNew.isPresent()) {
            return finish(
                    stops(
                            point,
                            tooNew.get(),
                            "Its snapshot is of a later version: raise spec.version, or name a repository with this cluster's own backups in spec.restoreFrom"));
        }
        return finish(
                switch (choice) {
                    case SnapshotChoice.NoneFits(var why) -> stops(point, why, CORRECT_SCHEDULE);
                    case SnapshotChoice.Unclear(var why, var candidates) ->
                        stops(point, why, advice(candidates, point.unreadable()));
                    case SnapshotChoice.Taken taken
                    when isTooLarge(taken.snapshot().info()) ->
                        stops(
                                point,
                                "one Restore can restore at most " + RestoreSpec.MOST_INDICES + " indices, and "
                                        + taken.snapshot().describe() + " has more",
                                CORRECT_SCHEDULE);
                    case SnapshotChoice.Taken taken ->
                        restores(
                                point,
                                new UnsavedDataRule(
                                        taken.snapshot(),
                                        patterns(taken.snapshot(), resources),
                                        living,
                                        from(),
                                        isCopy()));
                });
    }

    /** If the rule has stopped before it compared any snapshots, those of its last result stay. */
    private Stream<String> needed(SnapshotChoice choice) {
        return switch (choice) {
            case SnapshotChoice.Taken taken -> Stream.of(taken.snapshot().name());
            case SnapshotChoice.Unclear unclear ->
                Stream.concat(
                        unclear.candidates().stream().map(CatalogEntry::name),
                        unclear.candidates().size() == 1 ? keptBefore().stream() : Stream.empty());
            case SnapshotChoice.NoneFits none -> keptBefore().stream();
        };
    }

    /** Before a loss, the way out is a better backup, and not a choice. */
    private String advice(List<CatalogEntry> candidates, RecoveryPoint.Parts unreadable) {
        if (candidates.size() == 1) {
            return "Take a Snapshot, and " + repair(unreadable);
        }
        CatalogEntry best = candidates.getFirst();
        CatalogEntry other = candidates.getLast();
        return other.start().isBefore(best.start())
                ? "Its snapshot has much less data than an older one. If data is gone by mistake, restore it from "
                        + ShortText.of(other.name(), 255)
                        + ", and take a Snapshot. If it is no longer wanted, set spec.restoreFrom.since to "
                        + Timestamps.text(best.start())
                : CORRECT_SCHEDULE;
    }

    private String repair(RecoveryPoint.Parts unreadable) {
        return "find out why these snapshots cannot be read: " + listed(unreadable.names())
                + ". Put their files back, or send DELETE /_snapshot/" + Registration.name(repository)
                + "/<name> for each, which loses what no other snapshot has";
    }

    private static boolean isTooLarge(SnapshotInfo snapshot) {
        return snapshot.indices().size() - snapshot.featureIndices().size() > RestoreSpec.MOST_INDICES;
    }

    /** A status that was lost may have kept any snapshot. */
    RecoveryPoint notReadYet() {
        return finish(point().outcome(RecoveryPoint.Outcome.Unknown)
                .kept(List.of(RecoveryPoint.ALL))
                .message("the repository has not been read yet"));
    }

    /** What the last point has kept stays kept. */
    RecoveryPoint unknown(String why) {
        return finish(point().outcome(RecoveryPoint.Outcome.Unknown)
                .kept(last().map(RecoveryPoint::kept).orElse(List.of(RecoveryPoint.ALL)))
                .message("what a recovery would bring back is not known: " + why
                        + sentence("Before, it would have used", keptBefore()))
                .action("find out why the snapshots cannot be compared with the cluster: see status.recoveryPoint"));
    }

    Optional<RecoveryPoint> last() {
        return Optional.ofNullable(repository.getStatus()).map(SnapshotRepositoryStatus::recoveryPoint);
    }

    private List<String> keptBefore() {
        return last().map(RecoveryPoint::kept)
                .filter(kept -> !kept.contains(RecoveryPoint.ALL))
                .orElse(List.of());
    }

    private RecoveryPointBuilder withoutSnapshot(RecoveryPointBuilder point, LivingData living) {
        Set<String> data = living.savedBy(List.of());
        boolean waits = from().waitsIfNone(isCopy());
        String result = "a recovery would " + (waits ? "wait" : "start empty") + ", because SnapshotRepository "
                + point.repository() + " has no snapshot";
        return point.outcome(waits ? RecoveryPoint.Outcome.Stops : RecoveryPoint.Outcome.StartsEmpty)
                .missing(RecoveryPoint.Parts.of(data))
                .message(result)
                .action(
                        waits || !data.isEmpty()
                                ? "take a Snapshot" + (isCopy() ? " of the original: " : ": ") + result
                                : null);
    }

    private static RecoveryPointBuilder stops(RecoveryPointBuilder point, String why, String advice) {
        return point.outcome(RecoveryPoint.Outcome.Stops)
                .message("a recovery would stop. After a loss, it would say: " + why)
                .action("a recovery would stop and wait for you. " + advice + ". See " + PAGE);
    }

    private RecoveryPointBuilder restores(RecoveryPointBuilder point, UnsavedDataRule rule) {
        CatalogEntry chosen = rule.snapshot();
        Map<UnsavedDataRule.Cause, List<String>> losses = rule.losses();
        List<String> missing = losses.get(UnsavedDataRule.Cause.MISSING);
        return point.outcome(RecoveryPoint.Outcome.Restores)
                .snapshot(chosen.name())
                .startedAt(Timestamps.text(chosen.start()))
                .missing(RecoveryPoint.Parts.of(missing))
                .excluded(RecoveryPoint.Parts.of(losses.get(UnsavedDataRule.Cause.EXCLUDED)))
                .newer(RecoveryPoint.Parts.of(losses.get(UnsavedDataRule.Cause.NEWER)))
                .message("a recovery would go back to " + Timestamps.text(chosen.start()) + ", with snapshot "
                        + ShortText.of(chosen.name(), 255)
                        + sentence("Missing", missing)
                        + sentence("Excluded", losses.get(UnsavedDataRule.Cause.EXCLUDED))
                        + sentence("Newer than the snapshot", losses.get(UnsavedDataRule.Cause.NEWER)))
                .action(
                        isCopy()
                                ? null
                                : action(missing, Optional.ofNullable(point.unreadable()))
                                        .orElse(null));
    }

    private Optional<String> action(List<String> missing, Optional<RecoveryPoint.Parts> unreadable) {
        if (from().snapshot() != null) {
            return Optional.of(
                    "remove spec.restoreFrom.snapshot: the next recovery would go back to " + from().snapshot());
        }
        if (from().before() != null) {
            return Optional.of("remove spec.restoreFrom.before: the next recovery would go back to " + from().before());
        }
        if (!missing.isEmpty()) {
            return Optional.of("a recovery would not bring back " + listed(missing)
                    + ". Let the next snapshot save that, or exclude it: " + PAGE);
        }
        return unreadable.map(this::repair);
    }

    /** The Snapshot of a lost cluster can be gone, but each one with the same selection has the same patterns. */
    private static Optional<List<String>> patterns(CatalogEntry snapshot, List<Snapshot> resources) {
        return resources.stream()
                .map(resource -> resource.getSpec().indices())
                .distinct()
                .filter(patterns -> SnapshotMetadata.selection(patterns).equals(snapshot.selection()))
                .findFirst()
                // Releases up to 8fb973cb added the prefix of a drill to the patterns, and recorded those of the
                // template.
                .or(() -> resources.stream()
                        .filter(run -> !snapshot.isOfCluster()
                                && Labels.annotation(run, SnapshotMetadata.SELECTION)
                                        .equals(Optional.of(snapshot.selection())))
                        .map(run -> run.getSpec().indices())
                        .findFirst());
    }

    private static String sentence(String beginning, List<String> names) {
        return names.isEmpty() ? "" : ". " + beginning + ": " + listed(names);
    }

    private static String listed(List<String> names) {
        return ShortText.of(ShortList.of(names, 5), 300);
    }

    private RecoveryPointBuilder point() {
        return RecoveryPointBuilder.builder()
                .repository(repository.getMetadata().getName())
                .request(request());
    }

    private RecoveryPoint finish(RecoveryPointBuilder point) {
        return point.action(declared.isPresent() ? point.action() : null)
                .kept(declared.isPresent() && !isCopy() ? point.kept() : List.of())
                .build();
    }

    private RestoreFrom from() {
        return declared.orElseGet(() -> RestoreFrom.defaults(repository));
    }

    private boolean isCopy() {
        return repository.getSpec().readOnly();
    }
}
