package dev.shardwright.base.workflow.reconcile;

import dev.shardwright.api.HasConditions;
import dev.shardwright.api.Legacy;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.StalledRule;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * The remaining work for a finished resource: its status follows the generation, and it gets what earlier releases
 * did not write. This does not change its result.
 *
 * @param <R> the resource
 * @param <S> its status
 * @param status creates the status with the current generation and these conditions
 * @param mark writes the marks of the resource, or throws a WaitingException; empty if it has none
 */
@Legacy(upTo = "5b8961f7", partly = true)
public record FinishedWorkflow<R extends CustomResource<?, S>, S extends HasConditions>(
        WorkflowRun<R, S> work, Function<List<Condition>, S> status, Optional<Runnable> mark) implements Workflow<S> {
    private static final Duration PAUSE = Duration.ofSeconds(30);

    /** Whether there is no such work. */
    public static boolean isDone(CustomResource<?, ? extends HasConditions> resource, Long observedGeneration) {
        return Objects.equals(observedGeneration, resource.getMetadata().getGeneration())
                && StalledRule.reportsItsFailure(resource)
                && Origin.recorded(resource).isPresent()
                && !Labels.isTrue(resource, Origin.MARK_PENDING);
    }

    @Override
    public void run() {
        R resource = work.resource();
        List<Condition> current = Conditions.in(resource).stream()
                .map(condition -> Conditions.changed(
                        condition,
                        copy -> copy.withObservedGeneration(
                                resource.getMetadata().getGeneration())))
                .toList();
        work.write(status.apply(StalledRule.with(resource, work.now(), current)));
        if (Origin.recorded(resource).isEmpty()) {
            Map<String, String> annotations = new HashMap<>(Origin.annotation(resource));
            if (mark.isPresent()) {
                annotations.put(Origin.MARK_PENDING, "true");
            }
            work.annotate(annotations);
        }
        if (Labels.isTrue(work.resource(), Origin.MARK_PENDING)) {
            mark.ifPresent(Runnable::run);
            work.annotate(Collections.singletonMap(Origin.MARK_PENDING, null));
        }
    }

    @Override
    public S waiting(WaitingException why) {
        work.repeatAfter(PAUSE);
        return work.resource().getStatus();
    }
}
