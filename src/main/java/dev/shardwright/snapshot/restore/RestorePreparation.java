package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Doubt;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestorePurpose;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.RestoreStatus.Step;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.connection.TargetCluster;
import dev.shardwright.connection.TargetClusters;
import dev.shardwright.elasticsearch.data.DataApi;
import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.kubernetes.ShortList;
import dev.shardwright.kubernetes.Timestamps;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.TestCopies;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import dev.shardwright.snapshot.catalog.SnapshotCatalogReader;
import dev.shardwright.snapshot.repository.DoubtMarks;
import dev.shardwright.snapshot.restore.RestoreRecord.SnapshotLocation;
import dev.shardwright.trust.TrustRule;
import dev.shardwright.workflow.FailedException;
import dev.shardwright.workflow.NotKnownYetException;
import dev.shardwright.workflow.WaitingException;
import dev.shardwright.workflow.WorkflowRun;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The steps before a restore changes anything: it chooses the snapshot, and checks whether it can be restored. */
record RestorePreparation(
        WorkflowRun<Restore, RestoreStatus> run, RestoreReferences references, TargetClusters clusters) {
    /** The only node that may hold an index can be restarted during the check. */
    private static final Duration NODE_STARTS = Duration.ofMinutes(2);

    private static final Duration PAUSE = Duration.ofSeconds(5);

    /** Another snapshot may not have these obstacles. */
    private static final Set<SnapshotReason> OF_THE_SNAPSHOT = Set.of(
            SnapshotReason.SnapshotMissing,
            SnapshotReason.IndexMissing,
            SnapshotReason.NothingToRestore,
            SnapshotReason.NotInSnapshot,
            SnapshotReason.SnapshotNotGood);

    /** Checks whether the restore can be done, and records what it will do. */
    void check() {
        Optional<RepeatRule.Refusal> orphan = RepeatRule.withoutOwner(run.resource());
        if (orphan.isPresent()) {
            run.write(new RestoreReport(run.resource(), run.now()).notRepeated(orphan.get()));
            return;
        }
        try {
            SnapshotLocation named = new RestorePrerequisites(run.resource(), references).place();
            checkSpec();
            Optional<LatestSnapshot> latest = latest(named);
            SnapshotLocation place =
                    latest.map(chosen -> named.with(chosen.name())).orElse(named);
            if (run.resource().getStatus() == null || run.resource().getStatus().step() != Step.Checking) {
                run.write(report(place).checking());
            }
            if (run.resource().purpose() == RestorePurpose.RECOVERY) {
                if (!references.isAwaited(run.resource())) {
                    throw new FailedException(
                            SnapshotReason.PutBack,
                            "its cluster no longer waits for this Restore. Nothing was restored. Delete it");
                }
                new FailedRecoveries(cluster(place), run.resource()).remove(place);
            }
            RestoreFacts facts = RestoreFacts.of(cluster(place), place);
            PreflightCheck.Result result = runPreflight(place, facts);
            Instant end = run.now().plus(NODE_STARTS);
            while (result.lacksOnlyNodes() && !spec().dryRun() && run.now().isBefore(end)) {
                Obstacle why = result.obstacles().getFirst();
                run.write(report(place).waiting(why.reason(), why.message()));
                run.sleep(PAUSE);
                facts = RestoreFacts.of(cluster(place), place);
                result = runPreflight(place, facts);
            }
            result = withHint(withTrust(withRoom(result, facts), facts));
            RestoreStatus checked =
                    spec().dryRun() ? report(place).checked(result, true) : unlessRepeated(result, facts);
            run.write(checked.toBuilder()
                    .snapshotTime(facts.snapshot()
                            .flatMap(SnapshotInfo::start)
                            .map(Timestamps::text)
                            .orElse(null))
                    .snapshotSelection(facts.snapshot()
                            .map(info -> info.metadata().get(SnapshotMetadata.SELECTION))
                            .orElse(null))
                    .choice(latest.flatMap(LatestSnapshot::note).orElse(null))
                    .build());
        } catch (FailedException e) {
            run.write(new RestoreReport(run.resource(), run.now()).refused(null, e.reason(), e.getMessage()));
        }
    }

    /** The status after the check, which depends on whether this Restore has run before. */
    private RestoreStatus unlessRepeated(PreflightCheck.Result result, RestoreFacts facts) {
        RestoreRecord record = result.obstacles().isEmpty() ? withTuning(result.record(), facts) : result.record();
        RepeatRule rule = EarlierRestore.read(run.resource(), cluster(record.place()), record, facts);
        RestoreRecord next = spec().includeGlobalState() ? record.withMarks(rule.marks()) : record;
        return rule.refusal().map(report(record.place())::notRepeated).orElseGet(() -> report(record.place())
                .checked(new PreflightCheck.Result(result.preflight(), result.obstacles(), next), false));
    }

    /** A managed service may hide its settings. They are needed only to change them. */
    private RestoreRecord withTuning(RestoreRecord record, RestoreFacts facts) {
        if (TestCopies.areMadeBy(run.resource())) {
            return record;
        }
        TargetCluster cluster = cluster(record.place());

        boolean isOwn = record.place().clusterRef() != null;
        return (isOwn || spec().maxBytesPerSec() != null
                        ? Optional.of(cluster.require(DataApi::storedSettings))
                        : cluster.attempt(DataApi::storedSettings))
                .map(stored -> ClusterTuning.of(
                        run.resource(),
                        stored,
                        references.configuredRate(run.resource(), record.place()),
                        isOwn && facts.hasNoUserData()))
                .map(tuning ->
                        record.with(record.coverage().toBuilder().tuning(tuning).build()))
                .orElse(record);
    }

    private PreflightCheck.Result runPreflight(SnapshotLocation place, RestoreFacts facts) {
        return PreflightCheck.of(
                spec(),
                place,
                facts,
                references.counts(run.resource(), place.snapshot()),
                () -> references.pods(run.resource(), place),
                MountCheck.Repositories.of(cluster(place)));
    }

    /** With {@code _latest}, the snapshot is chosen now. The record has its own name. */
    private Optional<LatestSnapshot> latest(SnapshotLocation place) {
        return place.snapshot().equals(LatestSnapshot.WANTED)
                ? Optional.of(LatestSnapshot.of(catalog(place), spec(), repository()))
                : Optional.empty();
    }

    private PreflightCheck.Result withRoom(PreflightCheck.Result result, RestoreFacts facts) {
        if (!TestCopies.areMadeBy(run.resource()) || !result.obstacles().isEmpty()) {
            return result;
        }
        SnapshotLocation place = result.record().place();
        Map<String, Long> sizes = cluster(place).require(api -> api.indexSizes(place.repository(), place.snapshot()));
        return CopyRoomRule.obstacle(
                        result.record().targets().keySet(),
                        sizes,
                        facts,
                        references.counts(run.resource(), place.snapshot()))
                .map(obstacle -> result.with(List.of(obstacle), List.of()))
                .orElse(result);
    }

    /** An index is lost if the restore over it fails. The indices that a Migration overwrites are copies. */
    private PreflightCheck.Result withTrust(PreflightCheck.Result result, RestoreFacts facts) {
        Set<String> replaced = new TreeSet<>(result.record().inTheWay().keySet());
        boolean risksData = !replaced.isEmpty() && run.resource().purpose() != RestorePurpose.MIGRATION;
        SnapshotRepository repository = repository();
        Optional<Doubt> known =
                risksData ? new DoubtMarks(cluster(result.record().place())).about(repository) : Doubt.in(repository);
        Optional<TrustRule> doubt = facts.snapshot()
                .map(info -> TrustRule.of(info.name(), info.start(), repository, known))
                .filter(TrustRule::isInDoubt);
        if (doubt.isEmpty()) {
            return result;
        }

        List<Obstacle> obstacles = new ArrayList<>(result.obstacles());
        if (risksData) {
            obstacles.add(new Obstacle(
                    SnapshotReason.SnapshotsInDoubt,
                    "these indices would be lost if the restore failed: " + ShortList.of(replaced, 5)
                            + ". Restore under other names (spec.rename), and delete the old ones only after that has succeeded."
                            + " Note that "
                            + doubt.get().why()));
        }
        return result.with(obstacles, List.of(doubt.get().why()));
    }

    private PreflightCheck.Result withHint(PreflightCheck.Result result) {
        Optional<Obstacle> last = result.obstacles().reversed().stream()
                .filter(obstacle -> OF_THE_SNAPSHOT.contains(obstacle.reason()))
                .findFirst();
        if (last.isEmpty()) {
            return result;
        }
        Obstacle hinted = new Obstacle(
                last.get().reason(), last.get().message() + hint(result.record().place()));
        return result.with(
                result.obstacles().stream()
                        .map(obstacle -> obstacle.equals(last.get()) ? hinted : obstacle)
                        .toList(),
                List.of());
    }

    /** The refusal does not wait for the other snapshots. */
    private String hint(SnapshotLocation place) {
        try {
            return new WantedPart(spec()).hint(catalog(place), place.snapshot());
        } catch (WaitingException e) {
            return ". The other snapshots could not be searched";
        }
    }

    private SnapshotCatalog catalog(SnapshotLocation place) {
        return SnapshotCatalogReader.readOnce(cluster(place), place.repository());
    }

    private void checkSpec() {
        Optional<String> problem = RestoreSpecCheck.of(spec());
        if (problem.isPresent()) {
            throw new FailedException(SnapshotReason.InvalidSpec, problem.get());
        }
    }

    private SnapshotRepository repository() {
        return references.repository(run.resource()).orElseThrow(NotKnownYetException::new);
    }

    private TargetCluster cluster(SnapshotLocation place) {
        return clusters.at(() -> references.cluster(run.resource(), place), run::check);
    }

    private RestoreReport report(SnapshotLocation place) {
        return new RestoreReport(run.resource(), place, run.now());
    }

    private RestoreSpec spec() {
        return run.resource().getSpec();
    }
}
