package dev.shardwright.snapshot.recovery.point;

import dev.shardwright.api.Legacy;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RecoveryPointBuilder;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.elasticsearch.snapshot.ServerIdentity;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.snapshot.RecordedSizes;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import dev.shardwright.snapshot.catalog.WantedSnapshot;
import dev.shardwright.snapshot.datadrop.FullerRunRule;
import dev.shardwright.snapshot.recovery.choice.OneRecoveryRule;
import dev.shardwright.snapshot.recovery.choice.OtherRepositories;
import dev.shardwright.snapshot.recovery.choice.RecoveryChoiceRule;
import dev.shardwright.snapshot.recovery.choice.RecoveryDecision;
import dev.shardwright.snapshot.recovery.choice.RecoveryDecision.Cause;
import dev.shardwright.snapshot.recovery.choice.RecoveryDecision.Stop;
import dev.shardwright.snapshot.recovery.choice.VersionTooOldRule;
import dev.shardwright.snapshot.repository.plan.Registration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Creates status.recoveryPoint of a repository: what a recovery from it would do now. Only the repository that
 * spec.restoreFrom names asks the user for an action.
 *
 * @param declared spec.restoreFrom, if it names this repository
 * @param schedules those of the cluster
 */
public record RecoveryPointFactory(
        SnapshotRepository repository,
        Optional<RestoreFrom> declared,
        String clusterUuid,
        List<SnapshotSchedule> schedules) {
    private static final String PAGE = "docs/disaster-recovery.md#what-a-loss-would-cost";

    public String request() {
        return RecoveryState.request(clusterUuid, from());
    }

    /** @param resources the Snapshots of the repository */
    public RecoveryPoint of(
            SnapshotCatalog catalog,
            OtherRepositories others,
            CurrentIndices living,
            List<Snapshot> resources,
            ServerIdentity server) {
        RecoveryPointBuilder point = point().newest(catalog.newestFirst().stream()
                        .filter(CatalogEntry::isComplete)
                        .findFirst()
                        .map(CatalogEntry::name)
                        .orElse(null))
                .unreadable(RecoveryPoint.Parts.of(catalog.unreadable().stream()
                        .map(one -> ShortText.of(one.name(), 255))
                        .toList()));
        WantedSnapshot wanted = WantedSnapshot.forRecovery(from());
        OneRecoveryRule once = OneRecoveryRule.of(catalog, others, isCopy());
        RecoveryDecision decision = RecoveryChoiceRule.choose(catalog, others, wanted, once);
        if (decision.snapshot().isEmpty() && decision.stops().isEmpty()) {
            return finish(withoutSnapshot(point, living));
        }
        // Retention must also keep the snapshots that a recovery needs once the user removes the fields snapshot and
        // before.
        RecoveryDecision free = wanted.equals(wanted.newest())
                ? decision
                : RecoveryChoiceRule.choose(catalog, others, wanted.newest(), once);
        point.kept(Stream.of(decision, free)
                .flatMap(one -> needed(one, others))
                .distinct()
                .toList());
        decision.snapshot()
                .ifPresent(chosen -> restores(
                        point,
                        new UnsavedDataRule(chosen, patterns(chosen, resources), living, from(), isCopy()),
                        !isCopy() || hasMoved(free, others)));
        // During an upgrade, the node that has answered can be older than the cluster's own snapshot.
        Optional<String> tooNew = decision.snapshot()
                .filter(best -> !best.cluster().equals(Optional.of(clusterUuid)))
                .flatMap(new VersionTooOldRule(catalog, wanted, server)::refusal)
                .map(why -> why + decision.besideName());
        if (tooNew.isPresent()) {
            stops(
                    point,
                    tooNew.get(),
                    Message.of(
                            "Its snapshot is of a later version: raise spec.version, or name a repository with this cluster's own backups in spec.restoreFrom"));
        } else if (decision.snapshot()
                .filter(chosen -> isTooLarge(chosen.info()))
                .isPresent()) {
            stops(
                    point,
                    "one Restore can restore at most " + RestoreSpec.MOST_INDICES + " indices, and "
                            + decision.snapshot().get().describe() + " has more",
                    Message.of("Its snapshot has too many indices: exclude some in the schedule"));
        } else if (!decision.stops().isEmpty()) {
            stops(point, decision, others);
        }
        decision.snapshot()
                .map(CatalogEntry::name)
                .flatMap(new FullerRunRule(resources, declared)::dropIn)
                .map(drop -> drop.with(catalog.named(drop.fullest().name()).flatMap(fuller -> new DeletionAdvice(
                                repository, fuller, decision.snapshot().orElseThrow())
                        .command())))
                .ifPresent(drop -> point.fuller(drop.fullest().name())
                        .message(point.message() + ". " + shown(point, drop.describe())));
        return finish(point);
    }

    public NextRuns nextRuns() {
        return new NextRuns(repository.getMetadata().getName(), Optional.ofNullable(from().schedule()), schedules);
    }

    /**
     * Whether the recovery would stop for a snapshot in another repository of the cluster. Then the cluster has backups
     * of its own, and is not just a copy that reads this repository.
     */
    private static boolean hasMoved(RecoveryDecision free, OtherRepositories others) {
        return free.stops().stream().flatMap(stop -> stop.other().stream()).anyMatch(other -> others.nameOf(other)
                .isPresent());
    }

    /**
     * The snapshots that retention must keep, because a recovery would take or offer them. If no snapshot fits, those
     * of the last recovery point stay.
     */
    private Stream<String> needed(RecoveryDecision decision, OtherRepositories others) {
        if (decision.snapshot().isEmpty()) {
            return keptBefore().stream();
        }
        CatalogEntry chosen = decision.snapshot().get();
        // After a schedule has excluded most data, its last run before that can have the only copy.
        Stream<CatalogEntry> withExcludedData = decision.withOtherIndices().stream()
                .filter(other -> from().schedule() == null
                        && other.schedule().isPresent()
                        && other.bytes() > 2 * chosen.bytes());
        return Stream.of(
                        Stream.of(chosen),
                        decision.stops().stream().flatMap(stop -> stop.other().stream()),
                        withExcludedData)
                .flatMap(snapshots -> snapshots)
                .filter(snapshot -> others.nameOf(snapshot).isEmpty())
                .map(CatalogEntry::name);
    }

    /**
     * Records that a recovery would stop. If the next scheduled run removes the cause, the stop needs no action. An
     * action about data that the runs of this cluster lack stays, because the next run will lack it too.
     */
    private void stops(RecoveryPointBuilder point, RecoveryDecision decision, OtherRepositories others) {
        StopAdvice advice = new StopAdvice(
                decision.snapshot(),
                others,
                nextRuns(),
                clusterUuid,
                isCopy(),
                repository,
                WantedSnapshot.forRecovery(from()));
        Optional<Stop> lasting = decision.stops().stream()
                .filter(stop -> !advice.endsWithNextRun(stop) || isPinned())
                .findFirst();
        if (lasting.isPresent()) {
            boolean isRepair = lasting.get().cause() == Cause.UNREADABLE_SNAPSHOT && point.unreadable() != null;
            stops(
                    point,
                    decision.why(lasting.get()),
                    isRepair
                            ? Message.of("Take a Snapshot, and " + repair(point.unreadable()))
                            : advice.advice(lasting.get()));
            return;
        }
        point.outcome(RecoveryPoint.Outcome.Stops)
                .message("a recovery would stop until the next run. After a loss, it would say: "
                        + decision.why().orElseThrow());
        boolean showsNextRun = decision.snapshot()
                .filter(run ->
                        run.series().isPresent() && run.cluster().stream().allMatch(clusterUuid::equals))
                .isPresent();
        if (!showsNextRun && point.unreadable() == null) {
            point.action(null);
        }
        point.untilNextRun(point.action() == null ? true : null);
    }

    private boolean isPinned() {
        return from().snapshot() != null || from().before() != null;
    }

    private String repair(RecoveryPoint.Parts unreadable) {
        return "find out why these snapshots cannot be read: " + listed(unreadable.names())
                + ". Put their files back, or send DELETE /_snapshot/" + Registration.name(repository)
                + "/<name> for each, which loses what no other snapshot has";
    }

    private static boolean isTooLarge(SnapshotInfo snapshot) {
        return snapshot.indices().size() - snapshot.featureIndices().size() > RestoreSpec.MOST_INDICES;
    }

    /**
     * The point before the first read of the repository. It keeps all snapshots from retention, because the status may
     * have been lost, and with it the list of those that a recovery needs.
     */
    public RecoveryPoint notReadYet() {
        return finish(point().outcome(RecoveryPoint.Outcome.Unknown)
                .kept(List.of(RecoveryPoint.ALL))
                .message("the repository has not been read yet"));
    }

    /**
     * The point while the repository cannot be read. Retention still keeps the snapshots that the last point has
     * listed.
     */
    public RecoveryPoint unknown(String why) {
        return finish(point().outcome(RecoveryPoint.Outcome.Unknown)
                .kept(last().map(RecoveryPoint::kept).orElse(List.of(RecoveryPoint.ALL)))
                .message("what a recovery would bring back is not known: " + why
                        + sentence("Before, it would have used", keptBefore()))
                .action("find out why the snapshots cannot be compared with the cluster: see status.recoveryPoint"));
    }

    public Optional<RecoveryPoint> last() {
        return Optional.ofNullable(repository.getStatus()).map(SnapshotRepositoryStatus::recoveryPoint);
    }

    private List<String> keptBefore() {
        return last().map(RecoveryPoint::kept)
                .filter(kept -> !kept.contains(RecoveryPoint.ALL))
                .orElse(List.of());
    }

    private RecoveryPointBuilder withoutSnapshot(RecoveryPointBuilder point, CurrentIndices living) {
        Set<String> data = living.savedBy(List.of());
        boolean isRenewed = !isCopy() && !nextRuns().renewing(Optional.empty()).isEmpty();
        boolean waits = from().waitsIfNone(isCopy());
        String result = "SnapshotRepository " + point.repository() + " has no snapshot, so a recovery would "
                + (waits ? "wait" : "start empty");
        return point.outcome(waits ? RecoveryPoint.Outcome.Stops : RecoveryPoint.Outcome.StartsEmpty)
                .missing(RecoveryPoint.Parts.of(data))
                .message(result)
                .untilNextRun(isRenewed ? true : null)
                .action(waits || !data.isEmpty() ? shown(point, takeSnapshot(result)) : null);
    }

    private Message takeSnapshot(String cause) {
        if (isCopy() || repository.getSpec().clusterRef() == null) {
            return Message.of(cause, "Take a Snapshot of the original");
        }
        Remedies remedies = new Remedies(
                repository.getMetadata().getNamespace(),
                repository.getSpec().clusterRef().name());
        return Message.of(
                cause,
                remedies.plugin(
                        "Take a Snapshot",
                        "backup",
                        "--repository",
                        repository.getMetadata().getName()));
    }

    /** The text for a field of the point, which gets the remedies of this message. */
    private static String shown(RecoveryPointBuilder point, Message message) {
        point.remedies(
                Stream.concat(Stream.ofNullable(point.remedies()).flatMap(List::stream), message.remedies().stream())
                        .toList());
        return message.text();
    }

    private static void stops(RecoveryPointBuilder point, String why, Message advice) {
        point.outcome(RecoveryPoint.Outcome.Stops)
                .message("a recovery would stop. After a loss, it would say: " + why)
                .action(shown(
                        point, advice.withAdvice("Until then, a recovery would stop and wait for you: see " + PAGE)));
    }

    /** @param isOwn false for a copy, whose snapshots another team takes */
    private void restores(RecoveryPointBuilder point, UnsavedDataRule rule, boolean isOwn) {
        CatalogEntry chosen = rule.snapshot();
        Map<UnsavedDataRule.Cause, List<String>> losses = rule.losses();
        List<String> missing = losses.get(UnsavedDataRule.Cause.MISSING);
        point.outcome(RecoveryPoint.Outcome.Restores)
                .snapshot(chosen.name())
                .startedAt(Timestamps.text(chosen.start()))
                .poolSizes(RecordedSizes.in(chosen.info().metadata()))
                .missing(RecoveryPoint.Parts.of(missing))
                .excluded(RecoveryPoint.Parts.of(losses.get(UnsavedDataRule.Cause.EXCLUDED)))
                .newer(RecoveryPoint.Parts.of(losses.get(UnsavedDataRule.Cause.NEWER)))
                .message("a recovery would go back to " + Timestamps.text(chosen.start()) + ", with snapshot "
                        + ShortText.of(chosen.name(), 255)
                        + sentence("Missing", missing)
                        + sentence("Excluded", losses.get(UnsavedDataRule.Cause.EXCLUDED))
                        + sentence("Newer than the snapshot", losses.get(UnsavedDataRule.Cause.NEWER)))
                .action(
                        isOwn
                                ? action(missing, Optional.ofNullable(point.unreadable()))
                                        .orElse(null)
                                : null);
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

    /**
     * The spec.indices with which a snapshot was taken. Its metadata has only their digest, and its own Snapshot
     * resource can be gone, so they come from any Snapshot with the same digest.
     */
    @Legacy(upTo = "8fb973cb", partly = true)
    private static Optional<List<String>> patterns(CatalogEntry snapshot, List<Snapshot> resources) {
        return resources.stream()
                .map(resource -> resource.getSpec().indices())
                .distinct()
                .filter(patterns -> SnapshotMetadata.selection(patterns).equals(snapshot.selection()))
                .findFirst()
                // Earlier releases added the prefix of a drill to the patterns, and recorded those of the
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
