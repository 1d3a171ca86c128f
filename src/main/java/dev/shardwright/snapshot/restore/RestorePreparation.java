package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Doubt;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.RestoreStatus.Step;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.integrity.SnapshotTrust;
import dev.shardwright.base.kubernetes.DecisionLog;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.NotKnownYetException;
import dev.shardwright.base.workflow.WaitingException;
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
import dev.shardwright.snapshot.restore.plan.select.LatestChoiceRule;
import dev.shardwright.snapshot.restore.plan.select.WantedPart;
import dev.shardwright.snapshot.steps.SnapshotCatalogReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps before a restore changes anything: it chooses the snapshot, and checks whether it can be restored.
 *
 * @param request gives the request that would start the restore
 */
record RestorePreparation(RestoreRun at, Function<RestoreRecord, NewRestore> request) {
    /** Another snapshot may not have these obstacles. */
    private static final Set<RestoreReason> OF_THE_SNAPSHOT = Set.of(
            RestoreReason.SnapshotMissing,
            RestoreReason.IndexMissing,
            RestoreReason.NothingToRestore,
            RestoreReason.NotInSnapshot,
            RestoreReason.SnapshotNotGood);

    /** Checks whether the restore can be done, and records what it will do. */
    void check(Supplier<PreflightCheck.Result> plan) {
        Optional<RestoreStatus> earlier = RepeatRule.withoutOwner(at.restore())
                .map(at.report(Optional.empty())::notRepeated)
                .or(new RestoreHistory(at)::withoutSnapshot);
        if (earlier.isPresent()) {
            at.run().write(earlier.get());
            return;
        }
        try {
            RestorePrerequisites prerequisites = new RestorePrerequisites(at.restore(), at.references());
            at.choose(prerequisites.place(at::link));
            checkSpec();
            Optional<Choice> latest = latest();
            at.choose(
                    latest.isPresent()
                            ? at.place().with(latest.get().snapshot().name())
                            : prerequisites.withStoredName(at.place(), at.cluster()));
            if (at.status().step() != Step.Checking) {
                at.run().write(at.report().checking());
            }
            PreflightCheck.Result result = withHint(withTrust(plan.get()));
            RestoreFacts facts = result.facts();
            RestoreStatus checked = at.spec().dryRun() ? at.report().checked(result) : unlessRepeated(result);
            at.run()
                    .write(checked.toBuilder()
                            .snapshotTime(facts.snapshot()
                                    .flatMap(SnapshotInfo::start)
                                    .map(Timestamps::text)
                                    .orElse(null))
                            .snapshotSelection(facts.snapshot()
                                    .map(info -> info.metadata().get(SnapshotMetadata.SELECTION))
                                    .orElse(null))
                            .choice(latest.flatMap(choice -> choice.snapshot().note())
                                    .orElse(null))
                            .candidates(latest.map(Choice::candidates).orElse(List.of()))
                            .fuller(latest.flatMap(choice -> choice.snapshot().fuller())
                                    .map(found -> new RestoreStatus.Fuller(found.fullest(), found.message()))
                                    .orElse(null))
                            .build());
            logChoice();
        } catch (FailedException e) {
            at.run().write(at.report(Optional.empty()).refused(null, e.reason(), e.explanation()));
        }
    }

    /** The line follows the write of the status, so it is not repeated. */
    private void logChoice() {
        String time = at.status().snapshotTime();
        Optional<String> end = Conditions.find(at.restore(), RestoreStatusFactory.SUCCEEDED)
                .filter(result -> at.restore().hasFinished())
                .map(result -> "Nothing is restored (" + result.getReason() + ")");
        DecisionLog.write(
                "chose " + at.place().describe() + (time == null ? "" : " (" + time + ")"),
                Stream.of(at.terms().whyThisSnapshot(), at.status().choice(), end.orElse(null))
                        .filter(Objects::nonNull)
                        .collect(Collectors.joining(". ")));
    }

    /** The status after the check, which depends on whether this Restore has run before. */
    private RestoreStatus unlessRepeated(PreflightCheck.Result result) {
        RestoreRecord record = result.record();
        RepeatRule rule = new RestoreHistory(at).read(record, result.facts());
        if (rule.refusal().isPresent()) {
            return at.report().notRepeated(rule.refusal().get());
        }
        RestoreRecord next =
                request.apply(record).globalState() ? RestoreHistory.keeping(rule.marks(), record) : record;
        return at.report().checked(result.with(next));
    }

    /** With {@code _latest}, the snapshot is chosen now. The record has its own name. */
    private Optional<Choice> latest() {
        if (!at.place().snapshot().equals(LatestChoiceRule.WANTED)) {
            return Optional.empty();
        }
        SnapshotCatalog catalog = catalog();
        LatestSnapshot chosen = LatestSnapshot.of(catalog, at.spec(), repository());
        CandidateList candidates = new CandidateList(
                catalog,
                new WantedPart(at.spec()),
                repository(),
                name -> at.references().takerOf(at.restore(), name).map(taker -> taker.getMetadata()
                        .getName()),
                name -> at.references().counts(at.restore(), name));
        return Optional.of(new Choice(chosen, candidates.around(chosen)));
    }

    private record Choice(LatestSnapshot snapshot, List<RestoreStatus.Candidate> candidates) {}

    /**
     * Adds the doubt about the snapshot to the result. It matters most for a restore that overwrites, because an index
     * is lost if the restore over it fails.
     */
    private PreflightCheck.Result withTrust(PreflightCheck.Result result) {
        Set<String> replaced = new TreeSet<>(result.record().inTheWay().keySet());
        boolean risksData = !replaced.isEmpty() && !at.terms().hasNothingToLose();
        SnapshotRepository repository = repository();
        Optional<Doubt> known = risksData ? new DoubtMarks(at.cluster()).about(repository) : Doubt.in(repository);
        Optional<SnapshotTrust> doubt = result.facts()
                .snapshot()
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
        Obstacle hinted = last.get().and(hint());
        return result.with(result.obstacles().stream()
                .map(obstacle -> obstacle.equals(last.get()) ? hinted : obstacle)
                .toList());
    }

    /** Names a snapshot that would fit. If the others cannot be read, the refusal is reported without this hint. */
    private String hint() {
        try {
            return new WantedPart(at.spec()).hint(catalog(), at.place().snapshot());
        } catch (WaitingException e) {
            return "The other snapshots could not be searched";
        }
    }

    private SnapshotCatalog catalog() {
        return SnapshotCatalogReader.readOnce(at.cluster(), at.place().repository());
    }

    private void checkSpec() {
        Optional<String> problem = RestoreSpecCheck.of(at.spec());
        if (problem.isPresent()) {
            throw new FailedException(RestoreReason.InvalidSpec, problem.get());
        }
    }

    private SnapshotRepository repository() {
        return at.references().repository(at.restore()).orElseThrow(NotKnownYetException::new);
    }
}
