package dev.shardwright.server;

import dev.shardwright.api.HasConditions;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Which workflows the reconciler of a kind runs. They are private to its package, so each such package has a class of
 * tests that returns this.
 *
 * @param isFinished whether a resource needs no workflow
 * @param work called once for each resource and each start of the operator, so the result can keep a memory
 * @param deletion empty for a kind without a finalizer
 */
public record KindWorkflows<R extends CustomResource<?, S>, S extends HasConditions>(
        Class<R> kind,
        Predicate<R> isFinished,
        Supplier<Function<WorkflowRun<R, S>, Workflow<S>>> work,
        Optional<Function<WorkflowRun<R, S>, Workflow<S>>> deletion) {
    /** For a workflow that only has to end. */
    public static <S> Workflow<S> nothing() {
        return new Workflow<>() {
            @Override
            public void run() {
                // The finalizer is removed at once.
            }

            @Override
            public S waiting(WaitingException why) {
                throw why;
            }
        };
    }
}
