package dev.shardwright.snapshot.steps;

import dev.shardwright.connection.ClusterResolver;
import dev.shardwright.workflow.WaitingException;
import dev.shardwright.workflow.WorkflowRun;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The last change of a cluster for a resource that is being deleted. After 20 seconds without success, it is given up. So a
 * cluster that does not exist any more never blocks the deletion of a resource or a namespace.
 *
 * @param isClusterUnseen whether the cluster exists, but was not reconciled by this operator yet
 */
public record LastChange(
        WorkflowRun<?, ?> run, BooleanSupplier isClusterUnseen, Supplier<ClusterResolver.Lookup> cluster) {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Makes the change. Returns why it was not possible; empty if it was made. */
    public Optional<String> attempt(Runnable change) {
        while (isClusterUnseen.getAsBoolean()) {
            run.sleep(PAUSE);
        }
        Instant end = run.now().plus(TIMEOUT);
        while (true) {
            try {
                change.run();
                return Optional.empty();
            } catch (WaitingException e) {
                if (cluster.get() instanceof ClusterResolver.Lookup.Missing
                        || !run.now().isBefore(end)) {
                    return Optional.of(e.getMessage());
                }
                run.sleep(PAUSE);
            }
        }
    }
}
