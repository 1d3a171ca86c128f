package dev.shardwright.cluster.observation.watches;

import dev.shardwright.base.kubernetes.Timestamps;
import io.fabric8.kubernetes.api.model.Event;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Since when the failure in an event has lasted. The event does not say this: when a failure returns, Kubernetes uses the
 * earlier event again, and keeps its firstTimestamp even if it has expired.
 */
final class FailureTimes {
    private static final Instant ENDED = Instant.MAX;

    private final InstantSource clock;
    private final Map<ResourceID, Instant> returnedAt = new ConcurrentHashMap<>();

    FailureTimes(InstantSource clock) {
        this.clock = clock;
    }

    /** Records that the failure is over. */
    void ended(Event event) {
        returnedAt.put(ResourceID.fromResource(event), ENDED);
    }

    /** When the event was created, or else the time of the first call after its failure had ended. */
    Instant since(Event event) {
        Instant returned = returnedAt.computeIfPresent(
                ResourceID.fromResource(event), (id, at) -> at.equals(ENDED) ? clock.instant() : at);
        return returned != null ? returned : Timestamps.created(event);
    }

    /** Forgets the events that have expired. */
    void forget(Predicate<ResourceID> hasExpired) {
        returnedAt.keySet().removeIf(hasExpired);
    }
}
