package dev.shardwright.migration;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.Legacy;
import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.BackupReason;
import dev.shardwright.api.snapshot.Cutover.Move;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.migration.access.MigrationReferences;
import dev.shardwright.migration.plan.BlockLimit;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/**
 * The steps of a migration. Each phase in the status is one step, and the step ends when the next phase is written. So
 * after a restart of the operator, at most one step is repeated. Until the application is switched, the source has all
 * data. So if a step fails, or the cutover takes longer than the user allows, the source accepts writes again.
 */
final class MigrationWorkflow implements Workflow<MigrationStatus> {
    private static final Duration PAUSE = Duration.ofSeconds(10);
    /**
     * The pause before the target is checked again. It is longer, because each check reads all templates of both
     * clusters.
     */
    private static final Duration PAUSE_FOR_TARGET = Duration.ofSeconds(30);
    /** The pause while a block is being ended, if the usual one would take most of the time that is left. */
    private static final Duration PAUSE_NEAR_LIMIT = Duration.ofMillis(250);

    /** With these reasons, the Migration waits until the user changes the spec. */
    static final Set<Reason> NEEDS_USER =
            Set.of(MigrationReason.Waiting, MigrationReason.BlockTooLong, MigrationReason.DryRun);

    private final MigrationContext context;

    MigrationWorkflow(
            WorkflowRun<Migration, MigrationStatus> run, MigrationReferences references, TargetClusters connections) {
        this.context = new MigrationContext(run, references, connections);
    }

    @Override
    public void run() {
        try {
            migrate();
        } catch (WaitingException e) {
            context.run().repeatAfter(pause(e));
            throw e;
        }
    }

    @Legacy(upTo = "5b8961f7", partly = true)
    private void migrate() {
        context.waitForClusters();
        // The operator may have been stopped after it opened the source.
        context.references().releaseSecrets(context.migration());
        if (context.status().startedAt() != null) {
            // An earlier release may have started it without this annotation.
            context.run().annotate(Origin.annotation(context.migration()));
        }
        while (!isOver(context.migration())) {
            try {
                step();
            } catch (FailedException e) {
                context.write(context.report().rollingBack(e.reason(), e.explanation()));
            } catch (MigrationContext.OutOfTimeException e) {
                context.write(context.report().outOfTime());
            }
        }
    }

    private void step() {
        if (context.cutover().continuesAfterSwitch()) {
            return;
        }
        if (context.phase() == null && context.spec().onlyChecks()) {
            new StartStep(context).start();
            return;
        }
        if (context.phase() == null
                && context.move() == Move.RollBack
                && context.continuesAs(context.earlier().status())) {
            return;
        }
        if (context.move() == Move.RollBack && context.phase() != Phase.RollingBack) {
            throw new FailedException(
                    MigrationReason.RolledBack,
                    "spec.cutover.move is RollBack: "
                            + (context.status().switchedAt() == null
                                    ? "the source has the documents"
                                    : "the application is switched back to the source"));
        }
        context.check();
        switch (context.phase()) {
            case null -> new StartStep(context).start();
            case Blocking -> new BlockStep(context).blockWrites();
            case Reopening -> new RollBackSteps(context).interruptCutover();
            case Switching -> context.cutover().switchApplication();
            case StartingPolicies -> context.cutover().finish();
            case RollingBack -> new RollBackSteps(context).rollBack();
            case Switched, Ended -> throw new IllegalStateException("the Migration has finished");
            default -> context.method().step(context.phase());
        }
    }

    /** Whether the Migration has finished. A switch can still be rolled back. */
    static boolean isOver(Migration migration) {
        Phase phase =
                migration.getStatus() == null ? null : migration.getStatus().phase();
        return phase == Phase.Ended || (phase == Phase.Switched && MigrationContext.move(migration) != Move.RollBack);
    }

    @Override
    public MigrationStatus waiting(WaitingException why) {
        return context.waiting(why);
    }

    /** The pause before the next attempt. It ends no later than the time for which writes can be blocked. */
    private Duration pause(WaitingException why) {
        BlockLimit limit = context.limit();
        Instant now = context.now();
        if (limit.toEndBlock(now)
                .filter(left -> left.compareTo(PAUSE.multipliedBy(2)) < 0)
                .isPresent()) {
            return PAUSE_NEAR_LIMIT;
        }
        Duration pause = limit.nextAttempt(now)
                .filter(next -> context.phase() == Phase.Waiting)
                .map(next -> Duration.between(now, next))
                .or(() -> context.method().pause(why.reason()))
                .or(() -> context.cutover().pause(why.reason()))
                .orElseGet(() -> usualPause(why.reason()));
        return limit.untilInterruption(now)
                .filter(left -> left.compareTo(pause) < 0)
                .orElse(pause);
    }

    private Duration usualPause(Reason reason) {
        if (NEEDS_USER.contains(reason)) {
            return Duration.ofHours(1);
        }
        // Before the start, a cluster that does not answer ends the checks early.
        boolean readsAll = context.phase() == null
                ? reason instanceof BackupReason || ConnectionReason.Unauthorized.equals(reason)
                : MigrationReason.TargetNotPrepared.equals(reason);
        return readsAll ? PAUSE_FOR_TARGET : PAUSE;
    }
}
