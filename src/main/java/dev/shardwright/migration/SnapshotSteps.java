package dev.shardwright.migration;

import dev.shardwright.api.snapshot.CatchUpStatus;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.api.snapshot.MigrationSpec;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatus.PendingPolicy;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.migration.access.MigrationClusters;
import dev.shardwright.migration.access.SourceIndices;
import dev.shardwright.migration.plan.CatchUp;
import dev.shardwright.migration.plan.MigrationStatusFactory;
import dev.shardwright.migration.plan.check.EngineRule;
import dev.shardwright.migration.plan.check.LocationRule;
import dev.shardwright.migration.plan.check.MigrationFindings;
import dev.shardwright.migration.plan.check.SelectionRule;
import dev.shardwright.migration.plan.check.TakenNamesRule;
import dev.shardwright.migration.snapshots.CopyCheck;
import dev.shardwright.snapshot.verification.Counts;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The rounds of a Migration that copies snapshots. Each takes a Snapshot on the source, and restores it on the target. */
final class SnapshotSteps implements CopyMethod {
    private static final int MOST_FAILURES = 3;
    private static final Set<String> LICENSES_WITH_ARCHIVES = Set.of("enterprise", "trial");

    private final MigrationContext context;
    private final CatchUpSteps catchUp;

    SnapshotSteps(MigrationContext context) {
        this.context = context;
        this.catchUp = new CatchUpSteps(context);
    }

    @Override
    public void check(MigrationPreflight preflight, MigrationPreflight.Both both) {
        MigrationSpec spec = context.spec();
        Migration migration = context.migration();
        MigrationFindings findings = preflight.findings();
        preflight.check(() -> new EngineRule(spec, both.source(), both.target())
                .check(both.selection().indices(), this::hasArchives, findings));
        new SelectionRule(spec, both.selection()).checkForSnapshots(findings);
        preflight.check(() -> context.requireHotIndices(both.indices()));
        preflight.check(() -> new TakenNamesRule(
                        migration,
                        both.indices().copies(spec),
                        MigrationClusters.namesIn(context.clusters().target()))
                .check(findings));
        LocationRule.conflict(migration, context.references().repositories(migration))
                .ifPresent(message -> findings.obstacle(MigrationReason.NameTaken, message));
    }

    private boolean hasArchives() {
        return context.clusters()
                .target()
                .ask(DataApi::features)
                .license()
                .map(LICENSES_WITH_ARCHIVES::contains)
                .orElse(true);
    }

    @Override
    public MigrationStatus started() {
        return context.report().started(Phase.Registering);
    }

    @Override
    public Phase catchUpPhase() {
        return Phase.CatchUpSnapshotting;
    }

    @Override
    public Phase lastPhase() {
        return Phase.DeltaSnapshotting;
    }

    @Override
    public void step(Phase phase) {
        switch (phase) {
            case Registering -> registerRepository();
            case Snapshotting -> takeFirstSnapshot();
            case Restoring -> restoreFirstSnapshot();
            case Waiting -> catchUp.waitForCutover();
            case CatchUpSnapshotting -> takeSnapshotOfChanges();
            case CatchUpRestoring -> restoreChanges();
            case DeltaSnapshotting -> takeLastSnapshot();
            case DeltaRestoring -> restoreLastSnapshot();
            default -> throw new IllegalStateException("a copy by snapshots has no phase " + phase);
        }
    }

    @Override
    public void requireRounds(SourceIndices source) {
        source.requireNoStreams();
    }

    @Override
    public void requireTransport() {
        context.round().requireRepositories();
    }

    @Override
    public Optional<String> changedIndex() {
        return context.copies().changedIndex();
    }

    @Override
    public Set<String> created() {
        return context.copies().created();
    }

    @Override
    public Message afterSwitch() {
        return context.policies().start();
    }

    private void registerRepository() {
        // The application may wait for its Service, and the repositories can need a restart of the target.
        context.createService();
        context.round().requireRepositories();
        SourceIndices source = context.source();
        if (context.spec().cutover() != null) {
            source.requireNoStreams();
        }
        context.requireHotIndices(source);
        context.target().require(source);
        context.next(context.report().at(Phase.Snapshotting));
    }

    private void takeFirstSnapshot() {
        context.round().snapshot();
        context.next(context.report().at(Phase.Restoring));
    }

    private void restoreFirstSnapshot() {
        Restore restore = context.round().restore();
        Message remark = Message.NONE;
        if (context.spec().cutover() == null) {
            if (context.target().hasWorkAfterCopy()) {
                context.target().require(context.source());
            }
            remark = context.policies().goOnAfter(restore);
            context.markLater();
        }
        context.next(context.report().copied(restore, remark));
    }

    /** If the snapshot is not complete, another one is taken. This is safe, because the source has all data. */
    private void takeSnapshotOfChanges() {
        Snapshot snapshot;
        try {
            snapshot = context.round().snapshot();
        } catch (FailedException e) {
            if (context.source().warmMessage(true).isPresent()) {
                context.next(context.report().at(Phase.Waiting));
                return;
            }
            if (CatchUp.currentRound(context.migration()) - CatchUp.lastRound(context.migration()) >= MOST_FAILURES) {
                throw e;
            }
            catchUp.beginRound(context.catchUp());
            return;
        }
        if (context.cutover().hasSwitchedBefore()) {
            return;
        }
        Counts counts = context.copies().counts(snapshot);
        context.copies().requireFreeNames(counts);
        context.aliases().giveUp(context.copies().removedIn(counts));
        context.next(context.report().at(Phase.CatchUpRestoring));
    }

    /** Decides from the duration of the round whether writes can be blocked now. */
    private void restoreChanges() {
        Restore restore = context.round().restore();
        catchUp.requireReadyForCutover();
        Instant ended = Timestamps.parse(restore.getStatus().finishedAt()).orElse(context.now());
        CatchUpStatus round =
                CatchUp.measured(context.migration(), context.round().findSnapshot(), ended);
        if (CatchUp.isOutdated(ended, context.now())) {
            catchUp.beginRound(CatchUp.restarted(round));
            return;
        }
        catchUp.decideAfter(round);
    }

    /** The last snapshot must have exactly the documents of the source. */
    private void takeLastSnapshot() {
        Counts counts = context.copies().counts(context.round().snapshot());
        if (context.cutover().hasSwitchedBefore()) {
            return;
        }
        Optional<String> changed = CopyCheck.inexactIndex(counts);
        if (changed.isPresent()) {
            context.next(context.report().copyingAgain(changed.get()));
            return;
        }
        context.copies().requireFreeNames(counts);
        context.aliases().giveUp(context.copies().removedIn(counts));
        context.next(context.report().at(Phase.DeltaRestoring));
    }

    /** The last check before the switch: the documents were compared, and nothing was written since the snapshot. */
    private void restoreLastSnapshot() {
        Restore restore = context.round().restore();
        Condition compared = MigrationStatusFactory.resultOf(restore);
        if (!MigrationReason.Verified.isOf(compared)) {
            throw new FailedException(
                    compared::getReason, "the last changes were not compared: " + compared.getMessage());
        }
        SourceIndices source = context.source();
        if (context.reopens(MigrationReason.TargetNotPrepared, context.target().prepare(source))
                || context.reopens(
                        MigrationReason.AliasConflict, context.aliases().conflict(source, created()))) {
            return;
        }
        List<PendingPolicy> policies = context.policies().pending(source);
        Optional<String> changed = context.aliases().difference(source);
        if (changed.isEmpty()) {
            changed = context.copies().changedIndex();
        }
        context.next(
                changed.isPresent()
                        ? context.report().copyingAgain(changed.get())
                        : context.report().switching(restore, policies));
    }
}
