package dev.shardwright.base.workflow;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The resource of a workflow in Kubernetes.
 *
 * @param <R> the resource
 * @param <S> its status
 */
public interface WorkflowResource<R, S> {
    /** The current resource; empty if there is no work for it, for example because it was deleted. */
    Optional<R> read();

    /** Whether a write of this status would change the stored one, which can be null. */
    default boolean wouldChange(S stored, S status) {
        return !status.equals(stored);
    }

    /**
     * Writes the status. Throws KubernetesClientException if the API server refuses it, with code 409 if the resource has
     * changed.
     *
     * @return the resource with this status
     */
    R write(R resource, S status);

    /** Changes annotations in the same way. A null removes one. Returns the resource with them. */
    R annotate(R resource, Map<String, String> annotations);

    /** Makes an attempt, and passes on to the user what Elasticsearch warns of meanwhile. */
    default <T> T reportingWarnings(R resource, Supplier<T> attempt) {
        return attempt.get();
    }

    /** Reports an error that has interrupted the workflow. Returns the pause before the next attempt. */
    Duration failed(R resource, Throwable error);
}
