package dev.shardwright.migration;

import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.base.workflow.WaitingException;
import java.util.Optional;

/** The first step of a Migration, for both methods of copying. */
final class StartStep {
    private final MigrationContext context;

    StartStep(MigrationContext context) {
        this.context = context;
    }

    /** Checks the spec and both clusters, and writes the start to the status before anything is changed. */
    void start() {
        Optional<String> problem = MigrationSpecCheck.problem(context.migration());
        if (problem.isPresent()) {
            throw new WaitingException(MigrationReason.InvalidSpec, problem.get());
        }
        if (!context.spec().onlyChecks() && context.cutover().continuesEarlierAttempt()) {
            return;
        }
        MigrationStatus started = new MigrationPreflight(context).require();
        context.run().annotate(Origin.annotation(context.migration()));
        context.next(started);
    }
}
