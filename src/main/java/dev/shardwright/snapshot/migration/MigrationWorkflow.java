package dev.shardwright.snapshot.migration;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.CatchUpStatus;
import dev.shardwright.api.snapshot.Cutover;
import dev.shardwright.api.snapshot.Cutover.Move;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationSpec;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatus.PendingPolicy;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.connection.LinkState;
import dev.shardwright.connection.TargetCluster;
import dev.shardwright.connection.TargetClusters;
import dev.shardwright.kubernetes.Origin;
import dev.shardwright.kubernetes.ShortList;
import dev.shardwright.kubernetes.Timestamps;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.workflow.FailedException;
import dev.shardwright.workflow.WaitingException;
import dev.shardwright.workflow.Workflow;
import dev.shardwright.workflow.WorkflowRun;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The steps of a migration. Each phase in the status is one step, and the step ends when the next phase is written. So
 * after a restart of the operator, at most one step is repeated. Until the application is switched, the source has all
 * data. So if a step fails, or the cutover takes longer than the user allows, the source accepts writes again.
 */
final class MigrationWorkflow implements Workflow<MigrationStatus> {
    /** If the source still changes after this number of rounds, its writes are not really blocked. */
    static final int MOST_ROUNDS = 5;

    private static final int MOST_FAILURES = 3;
    /** After so many indices, the status is written again. This fails if the user has requested a roll-back. */
    private static final int BATCH = 100;

    private static final Duration PAUSE = Duration.ofSeconds(10);
    /** Each check of the target reads all templates of both clusters. */
    private static final Duration PAUSE_FOR_TARGET = Duration.ofSeconds(30);
    /** The application must be switched within this time after the check that nothing was written to the source. */
    private static final Duration CHECK_LASTS = Duration.ofMinutes(1);
    /** With these reasons, the Migration waits until the user changes the spec. */
    private static final Set<Reason> NEEDS_USER = Set.of(SnapshotReason.Waiting, SnapshotReason.BlockTooLong);
    /**
     * The phases in which writes are blocked and can be allowed again without data loss, because the application still
     * uses the source.
     */
    private static final Set<Phase> INTERRUPTIBLE =
            EnumSet.of(Phase.Blocking, Phase.DeltaSnapshotting, Phase.DeltaRestoring);

    private final WorkflowRun<Migration, MigrationStatus> run;
    private final MigrationReferences references;
    private final MigrationClusters clusters;

    MigrationWorkflow(
            WorkflowRun<Migration, MigrationStatus> run, MigrationReferences references, TargetClusters connections) {
        this.run = run;
        this.references = references;
        this.clusters = new MigrationClusters(
                connections.at(() -> references.cluster(migration(), spec().source()), this::check),
                connections.at(() -> references.cluster(migration(), spec().target()), this::check));
    }

    /** Writes were blocked for the longest time that the user allows. */
    private static final class OutOfTimeException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @Override
    public void run() {
        try {
            migrate();
        } catch (WaitingException e) {
            run.repeatAfter(pause(e));
            throw e;
        }
    }

    private void migrate() {
        waitForClusters();
        references.releaseSecrets(migration()); // if the operator was stopped after the source was opened
        if (status().startedAt() != null) {
            run.annotate(Origin.annotation(migration())); // if an earlier version of the operator has started it
        }
        while (!isOver(migration())) {
            try {
                step();
            } catch (FailedException e) {
                run.write(report().rollingBack(e.reason(), e.getMessage()));
            } catch (OutOfTimeException e) {
                run.write(report().outOfTime());
            }
        }
    }

    private void step() {
        if (phase() == null
                && move(migration()) == Move.RollBack
                && continuesAs(earlier().status())) {
            return;
        }
        if (move(migration()) == Move.RollBack && phase() != Phase.RollingBack) {
            throw new FailedException(
                    SnapshotReason.RolledBack, "spec.cutover.move is RollBack: the source has the documents");
        }
        check();
        switch (phase()) {
            case null -> start();
            case Registering -> registerRepository();
            case Snapshotting -> takeFirstSnapshot();
            case Restoring -> restoreFirstSnapshot();
            case Waiting -> waitForCutover();
            case CatchUpSnapshotting -> takeSnapshotOfChanges();
            case CatchUpRestoring -> restoreChanges();
            case Blocking -> blockWrites();
            case DeltaSnapshotting -> takeLastSnapshot();
            case DeltaRestoring -> restoreLastSnapshot();
            case Reopening -> interruptCutover();
            case Switching -> switchApplication();
            case StartingPolicies -> startPolicies();
            case RollingBack -> rollBack();
            case Switched, Ended -> throw new IllegalStateException("the Migration has finished");
        }
    }

    /** Whether the Migration has finished. A switch can still be rolled back. */
    static boolean isOver(Migration migration) {
        Phase phase =
                migration.getStatus() == null ? null : migration.getStatus().phase();
        return phase == Phase.Ended || (phase == Phase.Switched && move(migration) != Move.RollBack);
    }

    /** The requested move of the application; null if there is no cutover. */
    static Move move(Migration migration) {
        Cutover cutover = migration.getSpec().cutover();
        return cutover == null ? null : cutover.move();
    }

    // ---- the first copy

    /** Checks the spec, and writes the start to the status before anything is changed. */
    private void start() {
        MigrationSpecCheck.problem(migration()).ifPresent(MigrationWorkflow::refuseSpec);
        if (continuesAs(earlier().status())) {
            return;
        }
        findService();
        if (spec().source().external() != null) {
            requireHotIndices(source()); // now spec.indices can still be changed
        }
        Map<String, String> annotations = new HashMap<>(Origin.annotation(migration()));
        annotations.put(EarlierPolicies.CHECKED, "true");
        run.annotate(annotations);
        next(report().started());
    }

    /** Writes the status that the clusters show, if there is one. */
    private boolean continuesAs(Optional<MigrationStatus> status) {
        status.ifPresent(run::write);
        return status.isPresent();
    }

    /** A status from a backup of etcd can be older than the switch. Then the target must not be overwritten. */
    private boolean hasSwitchedBefore() {
        return continuesAs(earlier().succeeded());
    }

    private void registerRepository() {
        round().requireRepositories();
        createService();
        SourceIndices source = source();
        if (spec().cutover() != null) {
            source.requireNoStreams();
        }
        requireHotIndices(source);
        target().require(source);
        next(report().at(Phase.Snapshotting));
    }

    private void takeFirstSnapshot() {
        round().snapshot();
        next(report().at(Phase.Restoring));
    }

    private void restoreFirstSnapshot() {
        Restore restore = round().restore();
        if (spec().cutover() == null) {
            if (target().hasWorkAfterCopy()) {
                target().require(source());
            }
            markLater();
        }
        next(report().copied(restore));
    }

    // ---- rounds while the source accepts writes

    /** Starts the first round when the user wants the cutover, and every index can be copied. */
    private void waitForCutover() {
        if (CatchUp.isStuck(migration())) {
            throw new WaitingException(SnapshotReason.BlockTooLong, report().blockTooLong());
        }
        if (move(migration()) == Move.Wait && !target().isReady()) {
            target().require(source()); // so that the user can test the target
        }
        requireReadyForCutover();
        round().requireNoRestore(); // of an interrupted cutover
        SourceIndices source = source();
        source.requireNoStreams();
        source.closedMessage().ifPresent(why -> {
            throw new WaitingException(SnapshotReason.IndexClosed, why);
        });
        requireHotIndices(source);
        if (hasSwitchedBefore()) {
            return;
        }
        target().require(source);
        next(report().catchUpSnapshotting(CatchUp.restarted(catchUp())));
    }

    private void requireHotIndices(SourceIndices source) {
        source.warmMessage(spec().cutover() != null).ifPresent(why -> {
            throw new WaitingException(
                    SnapshotReason.WarmIndices, status().startedAt() == null ? why : why + " of a new Migration");
        });
    }

    /** If the snapshot is not complete, another one is taken. This is safe, because the source has all data. */
    private void takeSnapshotOfChanges() {
        Snapshot snapshot;
        try {
            snapshot = round().snapshot();
        } catch (FailedException e) {
            if (source().warmMessage(true).isPresent()) {
                next(report().at(Phase.Waiting));
                return;
            }
            if (CopyRound.number(migration()) - CatchUp.lastRound(migration()) >= MOST_FAILURES) {
                throw e;
            }
            next(report().catchUpSnapshotting(catchUp()));
            return;
        }
        if (hasSwitchedBefore()) {
            return;
        }
        copies().requireFreeNames(copies().counts(snapshot));
        next(report().at(Phase.CatchUpRestoring));
    }

    /** Decides from the duration of the round whether writes can be blocked now. */
    private void restoreChanges() {
        Restore restore = round().restore();
        requireReadyForCutover();
        Instant ended = Timestamps.parse(restore.getStatus().finishedAt()).orElse(run.now());
        CatchUpStatus round = CatchUp.measured(migration(), round().findSnapshot(), ended);
        if (CatchUp.isOutdated(ended, run.now())) {
            next(report().catchUpSnapshotting(CatchUp.restarted(round)));
            return;
        }
        next(
                switch (CatchUp.after(
                        round.expectedBlockSeconds(),
                        catchUp().expectedBlockSeconds(),
                        spec().cutover().maxBlockSeconds())) {
                    case Repeat -> report().catchUpSnapshotting(round);
                    case Wait -> report().tooSlow(round);
                    case Block -> report().blocking(round);
                });
    }

    /** Do not block writes before the user wants it, or while nodes of either cluster are restarted or removed. */
    private void requireReadyForCutover() {
        createService();
        if (move(migration()) == Move.Wait) {
            throw new WaitingException(
                    SnapshotReason.Waiting,
                    "set spec.cutover.move to Proceed to continue. The first copy is complete; the source still accepts"
                            + " writes");
        }
        TargetLookup.SYSTEM.require(migration());
        round().requireRepositories();
        references.changing(migration()).ifPresent(what -> {
            throw new WaitingException(SnapshotReason.ClusterChanging, what);
        });
    }

    // ---- while writes are blocked

    /** Records the indices, blocks writes to them, and checks the result. */
    private void blockWrites() {
        SourceIndices source = source();
        source.requireNoStreams();
        if (reopens(SnapshotReason.IndexClosed, source.closedMessage())
                || reopens(SnapshotReason.WarmIndices, source.warmMessage(true))) {
            return;
        }
        if (!source.writable().isEmpty()) {
            if (status().blockedAt() == null && CatchUp.isOutdated(catchUp(), run.now())) {
                next(report().catchUpSnapshotting(CatchUp.restarted(catchUp())));
                return;
            }
            if (hasSwitchedBefore()
                    || (status().blockedAt() == null
                            && reopens(SnapshotReason.TargetNotPrepared, target().prepare(source)))) {
                return;
            }
            references.keepSecrets(migration());
            for (int from = 0; from < source.writable().size(); from += BATCH) {
                int to = Math.min(from + BATCH, source.writable().size());
                List<String> batch = source.writable().subList(from, to);
                next(report().aboutToBlock(batch));
                mark(MigrationMark.State.Blocked, clusters.source());
                batch.forEach(clusters::blockWrites);
            }
            List<String> stillFailed = source().writable();
            if (!stillFailed.isEmpty()) {
                throw new WaitingException(
                        SnapshotReason.StillWritable,
                        "another client has allowed writes to the source, or created an index: "
                                + ShortList.of(stillFailed) + ". Writes to them are blocked, too");
            }
        }
        int round = CopyRound.number(migration()) + 1;
        if (round - CatchUp.lastRound(migration()) > MOST_ROUNDS) {
            throw new FailedException(
                    SnapshotReason.SourceChanges, "the source still changes although writes are blocked");
        }
        next(report().deltaSnapshotting(round));
    }

    /** Interrupts the cutover if there is an obstacle. */
    private boolean reopens(Reason reason, Optional<String> obstacle) {
        obstacle.ifPresent(why -> next(report().reopening(reason, why)));
        return obstacle.isPresent();
    }

    /** The last snapshot must have exactly the documents of the source. */
    private void takeLastSnapshot() {
        Counts counts = copies().counts(round().snapshot());
        if (hasSwitchedBefore()) {
            return;
        }
        Optional<String> changed = CopyCheck.inexactIndex(counts);
        if (changed.isEmpty()) {
            copies().requireFreeNames(counts);
        }
        next(changed.map(report()::copyingAgain).orElseGet(() -> report().at(Phase.DeltaRestoring)));
    }

    /** The last check before the switch: the documents were compared, and nothing was written since the snapshot. */
    private void restoreLastSnapshot() {
        Restore restore = round().restore();
        Condition compared = CopyRound.succeeded(restore);
        if (!SnapshotReason.Verified.isOf(compared)) {
            throw new FailedException(
                    compared::getReason, "the last changes were not compared: " + compared.getMessage());
        }
        SourceIndices source = source();
        if (reopens(SnapshotReason.TargetNotPrepared, target().prepare(source))) {
            return;
        }
        List<PendingPolicy> policies = policies().pending(source);
        next(copies().changedIndex().map(report()::copyingAgain).orElseGet(() -> report().switching(
                        restore, policies)));
    }

    /** The source accepts writes again, and the Migration waits. */
    private void interruptCutover() {
        allowWrites(report().reopened());
    }

    // ---- the switch and the roll-back

    /** Switches the aliases first, because the application needs them when the Service points to the target. */
    private void switchApplication() {
        markLater();
        TrafficSwitch traffic = traffic();
        Optional<Service> service = references.service(migration());
        if (traffic.isTaken(service)) {
            throw new FailedException(
                    SnapshotReason.ServiceTaken,
                    "Service " + traffic.name() + " is no longer the one that this Migration created");
        }
        if (!traffic.pointsTo(spec().target(), service)) {
            requireTimeLeft(); // the operator may have been down since the last check
            if (!target().isReady()) {
                prepareLate();
            }
            mark(MigrationMark.State.Switching, clusters.source());
            copies().changedIndex().ifPresent(index -> {
                throw new FailedException(
                        SnapshotReason.SourceChanges, "index " + index + " was written to before the switch");
            });
            requireTimeLeft(); // the check of thousands of indices takes minutes
            Instant checked = run.now();
            run.write(report().checked()); // refused if the user has requested a roll-back in the meantime
            clusters.createAliases(spec().cutover().aliases(), () -> requireRecent(checked));
            traffic.pointingTo(spec().target(), service).ifPresent(references::apply);
        }
        run.write(status().pendingPolicies().isEmpty() ? report().switched() : report().at(Phase.StartingPolicies));
    }

    /** An earlier version of the operator has reached the switch without a check of the target. */
    private void prepareLate() {
        SourceIndices source = source();
        run.write(
                status().toBuilder().pendingPolicies(policies().pending(source)).build());
        target().prepare(source).ifPresent(why -> {
            throw new FailedException(SnapshotReason.TargetNotPrepared, why);
        });
    }

    /** The mark comes first, so that a Migration that loses its status now still starts the policies. */
    private void startPolicies() {
        markLater();
        mark(MigrationMark.State.Succeeded, clusters.target());
        policies().start();
        run.write(report().switched());
    }

    private void requireTimeLeft() {
        timeLeft(migration(), run.now()).filter(left -> !left.isPositive()).ifPresent(late -> {
            throw new FailedException(
                    SnapshotReason.BlockTooLong,
                    "the application was not switched within the time in spec.cutover.maxBlockSeconds ("
                            + spec().cutover().maxBlockSeconds() + " s)");
        });
    }

    /** A request may have waited for others to the same cluster. */
    private void requireRecent(Instant checked) {
        if (run.now().isAfter(checked.plus(CHECK_LASTS))) {
            throw new WaitingException(ConnectionReason.Overloaded, "the target was busy: the source is checked again");
        }
    }

    private void rollBack() {
        if (!status().blockedIndices().isEmpty()) {
            keepSecretsIfPossible();
        }
        openSource();
        removeAliases();
        run.write(report().rolledBack());
    }

    /** After a switch, the Secrets were released. If they cannot be kept now, the source may still be reachable. */
    private void keepSecretsIfPossible() {
        try {
            references.keepSecrets(migration());
        } catch (WaitingException | KubernetesClientException e) {
            // If a Secret is missing, the next request to its cluster says so.
        }
    }

    /**
     * Switches the application to the source, then allows writes to the source. This does not depend on the target. A
     * Service of another owner, or one that was never switched, is not changed.
     */
    void openSource() {
        if (status().switchedAt() != null) {
            Optional<Service> service = references.service(migration());
            if (service.isPresent() && !traffic().isTaken(service)) {
                traffic().pointingTo(spec().source(), service).ifPresent(references::apply);
            }
        }
        if (!status().blockedIndices().isEmpty()) {
            allowWrites(report().writable());
        }
    }

    /** Removes the aliases that the switch has created on the target. */
    void removeAliases() {
        if (status().switchedAt() != null) {
            clusters.removeAliases(spec().cutover().aliases());
            mark(MigrationMark.State.Open, clusters.target());
        }
    }

    /** The Secrets are needed until the status says that the source accepts writes. */
    private void allowWrites(MigrationStatus open) {
        if (!status().blockedIndices().isEmpty()) {
            clusters.allowWrites(status().blockedIndices());
            mark(MigrationMark.State.Open, clusters.source());
        }
        run.write(open);
        references.releaseSecrets(migration());
    }

    // ---- what the steps need

    private void mark(MigrationMark.State state, TargetCluster cluster) {
        MigrationMark.of(state, status(), run.now()).write(migration(), cluster);
    }

    /** The success is marked after it is in the status, so that a cluster that does not answer cannot delay it. */
    private void markLater() {
        run.annotate(Map.of(Origin.MARK_PENDING, "true"));
    }

    EarlierMigration earlier() {
        return new EarlierMigration(run, references, clusters);
    }

    /** The Service must point to the source before anything is copied. */
    private void createService() {
        traffic().pointingTo(spec().source(), findService()).ifPresent(references::apply);
    }

    /** The Service of the application; empty if it does not exist. One that points elsewhere may already be in use. */
    private Optional<Service> findService() {
        traffic().problem().ifPresent(MigrationWorkflow::refuseSpec);
        Optional<Service> service = references.service(migration());
        traffic().conflict(service).ifPresent(why -> {
            throw new WaitingException(SnapshotReason.ServiceTaken, why);
        });
        return service;
    }

    private static void refuseSpec(String problem) {
        throw new WaitingException(SnapshotReason.InvalidSpec, problem);
    }

    /** After its start, the operator does not know all ElasticClusters yet. */
    void waitForClusters() {
        links().forEach(LinkState::requireSeen);
    }

    private List<LinkState> links() {
        return List.of(
                references.cluster(migration(), spec().source()), references.cluster(migration(), spec().target()));
    }

    /** How long writes can still be blocked; empty if they are not blocked. It is not positive if the time is over. */
    static Optional<Duration> timeLeft(Migration migration, Instant now) {
        return Optional.ofNullable(migration.getStatus())
                .flatMap(status -> Timestamps.parse(status.blockedAt()))
                .map(since -> Duration.between(
                        now, since.plusSeconds(migration.getSpec().cutover().maxBlockSeconds())));
    }

    /** The same, if the cutover can still be interrupted. */
    private Optional<Duration> timeToInterruption() {
        return timeLeft(migration(), run.now()).filter(left -> INTERRUPTIBLE.contains(phase()));
    }

    /** Ends the current step if the workflow must stop, or if writes were blocked for too long. */
    private void check() {
        run.check();
        if (timeToInterruption().filter(left -> !left.isPositive()).isPresent()) {
            throw new OutOfTimeException();
        }
    }

    // ---- the status

    /** Writes the next phase. */
    private void next(MigrationStatus status) {
        check();
        run.write(status);
    }

    @Override
    public MigrationStatus waiting(WaitingException why) {
        return HibernationRule.cause(why.reason(), migration(), links())
                .map(cause -> report().waiting(cause.reason(), cause.message()))
                .orElseGet(() -> report().waiting(why.reason(), why.getMessage()));
    }

    /** The next attempt is not later than the end of the time for which writes can be blocked. */
    private Duration pause(WaitingException why) {
        Duration pause = NEEDS_USER.contains(why.reason())
                ? Duration.ofHours(1)
                : SnapshotReason.TargetNotPrepared.equals(why.reason()) ? PAUSE_FOR_TARGET : PAUSE;
        return timeToInterruption().filter(left -> left.compareTo(pause) < 0).orElse(pause);
    }

    private MigrationReport report() {
        return new MigrationReport(migration(), run.now());
    }

    private CopyRound round() {
        return new CopyRound(migration(), references);
    }

    private CopyCheck copies() {
        return new CopyCheck(migration(), references, clusters);
    }

    private TargetPreparation target() {
        return new TargetPreparation(run, references, clusters);
    }

    TargetPolicies policies() {
        return new TargetPolicies(migration(), references, clusters);
    }

    private SourceIndices source() {
        return clusters.sourceIndices(spec().indices());
    }

    private CatchUpStatus catchUp() {
        return Optional.ofNullable(status().catchUp()).orElse(CatchUp.NONE);
    }

    private TrafficSwitch traffic() {
        return new TrafficSwitch(migration());
    }

    private Phase phase() {
        return status().phase();
    }

    private Migration migration() {
        return run.resource();
    }

    private MigrationSpec spec() {
        return migration().getSpec();
    }

    private MigrationStatus status() {
        return Optional.ofNullable(migration().getStatus()).orElseGet(MigrationStatus::none);
    }
}
