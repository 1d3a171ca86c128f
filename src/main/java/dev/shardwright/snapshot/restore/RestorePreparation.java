package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Doubt;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.RestoreStatus.Step;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.integrity.SnapshotTrust;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.NotKnownYetException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import dev.shardwright.snapshot.repository.DoubtMarks;
import dev.shardwright.snapshot.restore.plan.RepeatRule;
import dev.shardwright.snapshot.restore.plan.RestoreStatusFactory;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import dev.shardwright.snapshot.restore.plan.preflight.PreflightCheck;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreFacts;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreSpecCheck;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.SnapshotLocation;
import dev.shardwright.snapshot.restore.plan.select.LatestChoiceRule;
import dev.shardwright.snapshot.restore.plan.select.WantedPart;
import dev.shardwright.snapshot.steps.SnapshotCatalogReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The steps before a restore changes anything: it chooses the snapshot, and checks whether it can be restored. */
record RestorePreparation(
        WorkflowRun<Restore, RestoreStatus> run, RestoreReferences references, TargetClusters clusters) {
    /** Another snapshot may not have these obstacles. */
    private static final Set<RestoreReason> OF_THE_SNAPSHOT = Set.of(
            RestoreReason.SnapshotMissing,
            RestoreReason.IndexMissing,
            RestoreReason.NothingToRestore,
            RestoreReason.NotInSnapshot,
            RestoreReason.SnapshotNotGood);

    /** Checks whether the restore can be done, and records what it will do. */
    void check() {
        Optional<RepeatRule.Refusal> orphan = RepeatRule.withoutOwner(run.resource());
        if (orphan.isPresent()) {
            run.write(new RestoreStatusFactory(run.resource(), run.now()).notRepeated(orphan.get()));
            return;
        }
        Optional<RestoreStatus> earlier = references
                .refreshOf(run.resource())
                .flatMap(this::continuing)
                .or(() -> RestoreHistory.withoutSnapshot(run, references, clusters));
        if (earlier.isPresent()) {
            run.write(earlier.get());
            return;
        }
        try {
            RestorePrerequisites prerequisites = new RestorePrerequisites(run.resource(), references);
            SnapshotLocation named = prerequisites.place();
            checkSpec();
            Optional<Choice> latest = latest(named);
            SnapshotLocation place = latest.isPresent()
                    ? named.with(latest.get().snapshot().name())
                    : prerequisites.withStoredName(named, cluster(named));
            if (run.resource().getStatus() == null || run.resource().getStatus().step() != Step.Checking) {
                run.write(report(place).checking());
            }
            RestoreRun.Checked prepared = policy().prepare(RestoreRun.of(run, references, clusters, place));
            RestoreFacts facts = prepared.facts();
            PreflightCheck.Result result = withHint(withTrust(prepared.result(), facts));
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
                    .choice(latest.flatMap(choice -> choice.snapshot().note()).orElse(null))
                    .candidates(latest.map(Choice::candidates).orElse(List.of()))
                    .fuller(latest.flatMap(choice -> choice.snapshot().fuller())
                            .map(found -> new RestoreStatus.Fuller(found.fullest(), found.message()))
                            .orElse(null))
                    .build());
            RestoreLog.choice(run.resource(), place, references.repository(run.resource()));
        } catch (FailedException e) {
            run.write(new RestoreStatusFactory(run.resource(), run.now()).refused(null, e.reason(), e.explanation()));
        }
    }

    /** The status of a promotion that need not restore again what this refresh has restored; empty if it must. */
    private Optional<RestoreStatus> continuing(Restore refresh) {
        Optional<RestoreStatus> status = RestoreRecord.of(refresh.getStatus())
                .filter(record -> references.isAwaited(run.resource())
                        && new StandbyCopy(RestoreRun.of(run, references, clusters, record.place()))
                                .isUnchangedSince(refresh, record))
                .map(record -> report(record.place()).continuing(refresh.getStatus()));
        RestoreLog.continued(refresh, status.isPresent());
        return status;
    }

    /** The status after the check, which depends on whether this Restore has run before. */
    private RestoreStatus unlessRepeated(PreflightCheck.Result result, RestoreFacts facts) {
        RestoreRecord record = result.record();
        RepeatRule rule = RestoreHistory.read(run.resource(), cluster(record.place()), record, facts);
        RestoreRecord next =
                policy().request(run.resource(), record).globalState() ? record.withMarks(rule.marks()) : record;
        return rule.refusal().map(report(record.place())::notRepeated).orElseGet(() -> report(record.place())
                .checked(new PreflightCheck.Result(result.preflight(), result.obstacles(), next), false));
    }

    /** With {@code _latest}, the snapshot is chosen now. The record has its own name. */
    private Optional<Choice> latest(SnapshotLocation place) {
        if (!place.snapshot().equals(LatestChoiceRule.WANTED)) {
            return Optional.empty();
        }
        SnapshotCatalog catalog = catalog(place);
        LatestSnapshot chosen = LatestSnapshot.of(catalog, spec(), repository());
        CandidateList candidates = new CandidateList(
                catalog,
                new WantedPart(spec()),
                repository(),
                name -> references.takerOf(run.resource(), name).map(taker -> taker.getMetadata()
                        .getName()),
                name -> references.counts(run.resource(), name));
        return Optional.of(new Choice(chosen, candidates.around(chosen)));
    }

    private record Choice(LatestSnapshot snapshot, List<RestoreStatus.Candidate> candidates) {}

    /**
     * Adds the doubt about the snapshot to the result. It matters most for a restore that overwrites, because an index
     * is lost if the restore over it fails.
     */
    private PreflightCheck.Result withTrust(PreflightCheck.Result result, RestoreFacts facts) {
        Set<String> replaced = new TreeSet<>(result.record().inTheWay().keySet());
        boolean risksData = !replaced.isEmpty() && !policy().overwritesCopies();
        SnapshotRepository repository = repository();
        Optional<Doubt> known =
                risksData ? new DoubtMarks(cluster(result.record().place())).about(repository) : Doubt.in(repository);
        Optional<SnapshotTrust> doubt = facts.snapshot()
                .map(info -> SnapshotTrust.of(info.name(), info.start(), repository, known))
                .filter(SnapshotTrust::isInDoubt);
        if (doubt.isEmpty()) {
            return result;
        }

        List<Obstacle> obstacles = new ArrayList<>(result.obstacles());
        if (risksData) {
            obstacles.add(new Obstacle(
                    RestoreReason.SnapshotsInDoubt,
                    "these indices would be lost if the restore failed: " + ShortList.of(replaced, 5)
                            + ". Restore under other names (spec.rename), and keep the old ones: only they have the writes since the snapshot."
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
        Obstacle hinted = last.get().and(hint(result.record().place()));
        return result.with(
                result.obstacles().stream()
                        .map(obstacle -> obstacle.equals(last.get()) ? hinted : obstacle)
                        .toList(),
                List.of());
    }

    /** Names a snapshot that would fit. If the others cannot be read, the refusal is reported without this hint. */
    private String hint(SnapshotLocation place) {
        try {
            return new WantedPart(spec()).hint(catalog(place), place.snapshot());
        } catch (WaitingException e) {
            return "The other snapshots could not be searched";
        }
    }

    private SnapshotCatalog catalog(SnapshotLocation place) {
        return SnapshotCatalogReader.readOnce(cluster(place), place.repository());
    }

    private void checkSpec() {
        Optional<String> problem = RestoreSpecCheck.of(spec());
        if (problem.isPresent()) {
            throw new FailedException(RestoreReason.InvalidSpec, problem.get());
        }
    }

    private SnapshotRepository repository() {
        return references.repository(run.resource()).orElseThrow(NotKnownYetException::new);
    }

    private TargetCluster cluster(SnapshotLocation place) {
        return clusters.at(() -> references.cluster(run.resource(), place), run::check);
    }

    private RestoreStatusFactory report(SnapshotLocation place) {
        return new RestoreStatusFactory(run.resource(), place, run.now());
    }

    private RestoreSpec spec() {
        return run.resource().getSpec();
    }

    private RestorePolicy policy() {
        return RestorePolicy.of(run.resource());
    }
}
