package dev.shardwright.base.kubernetes.status;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.AdvisedCondition;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.Remedy;
import dev.shardwright.base.kubernetes.errors.Rejection;
import dev.shardwright.base.kubernetes.errors.Unreadable;
import dev.shardwright.base.util.Backoff;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles errors that prevent the reconcile of a resource: fields that are not valid, requests that the API server
 * refuses, internal errors. It reports them in the status, and retries with increasing pauses. Other resources are not
 * affected.
 *
 * @param <R> the resource
 * @param <S> its status
 */
public final class ErrorReporter<R extends CustomResource<?, S>, S extends HasConditions> {
    private static final Logger LOG = LoggerFactory.getLogger(ErrorReporter.class);

    private static final String STALLED = ConditionType.Stalled.name();
    private static final String INTERNAL_ERROR = "The operator has an internal error with this resource. It tries again"
            + " with growing pauses of up to a minute; its log has the details.";

    private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
    /** A conflict or a short outage of the API server is not reported. */
    private static final int UNREPORTED = 3;

    private final KubernetesSerialization json;
    private final InstantSource clock;
    private final StatusApply<R, S> statuses;
    private final EventWriter events;
    private final Class<S> statusType;
    private final String result;
    private final BiFunction<R, S, S> completion;
    private final Map<ResourceID, Failures> failures = new ConcurrentHashMap<>();
    private final Set<String> written = ConcurrentHashMap.newKeySet();

    private record Failures(int count, Instant last) {}

    /**
     * Creates a reporter for one kind.
     *
     * @param fresh creates an empty resource
     * @param statusType the class of its status
     * @param result the condition with the result: Ready or Succeeded
     */
    public ErrorReporter(
            KubernetesClient client, InstantSource clock, Supplier<R> fresh, Class<S> statusType, String result) {
        this(client, clock, fresh, statusType, result, (resource, status) -> status);
    }

    /** @param completion updates the fields of a status that follow from its conditions */
    public ErrorReporter(
            KubernetesClient client,
            InstantSource clock,
            Supplier<R> fresh,
            Class<S> statusType,
            String result,
            BiFunction<R, S, S> completion) {
        this.completion = completion;
        this.json = client.getKubernetesSerialization();
        this.clock = clock;
        this.statuses = new StatusApply<>(client, fresh);
        this.events = new EventWriter(client);
        this.statusType = statusType;
        this.result = result;
    }

    /** The result for a resource that is not completely readable: it is not reconciled, and the status says so. */
    public Optional<UpdateControl<R>> unreadable(R resource, Context<R> context) {
        List<String> parts = Unreadable.in(resource);
        if (parts.isEmpty()) {
            return readableAgain(resource, context);
        }
        String message = "%s cannot be read by this version of the operator, so it changes nothing for this resource."
                        .formatted(String.join(", ", parts))
                + " Correct the value, or use a version of the operator that supports it.";
        if (isStatusUnreadable(resource)) {
            if (written.add(resource.getMetadata().getUid() + message)) {
                events.write(resource, EventWriter.Type.Warning, ConditionReason.Unreadable, message, clock.instant());
            }
        } else {
            write(resource, context, ConditionType.Stalled, ConditionReason.Unreadable, message);
        }
        return Optional.of(UpdateControl.noUpdate());
    }

    /** No later status would replace this condition of a finished resource. */
    private Optional<UpdateControl<R>> readableAgain(R resource, Context<R> context) {
        List<Condition> before = Conditions.in(resource);
        List<Condition> others = before.stream()
                .filter(c -> !c.getType().equals(STALLED) || !ConditionReason.Unreadable.isOf(c))
                .toList();
        if (others.size() == before.size()) {
            return Optional.empty();
        }
        write(resource, context, others, false);
        return Optional.of(UpdateControl.<R>noUpdate().rescheduleAfter(PAUSES.first()));
    }

    /** Implements {@link io.javaoperatorsdk.operator.api.reconciler.Reconciler#updateErrorStatus}. */
    public ErrorStatusUpdateControl<R> failed(R resource, Context<R> context, Exception error) {
        if (error instanceof KubernetesClientException refusal) {
            return ErrorStatusUpdateControl.<R>noStatusUpdate()
                    .withNoRetry()
                    .rescheduleAfter(refused(resource, context, refusal));
        }
        // The framework logs the error and tries again with increasing pauses.
        write(resource, context, ConditionType.Reconciling, ConditionReason.InternalError, INTERNAL_ERROR);
        return ErrorStatusUpdateControl.noStatusUpdate();
    }

    /** Reports an error that the framework does not see. Returns the pause before the next attempt. */
    public Duration report(R resource, Context<R> context, Throwable error) {
        if (error instanceof KubernetesClientException refusal) {
            return refused(resource, context, refusal);
        }
        LOG.error("work for {} failed", name(resource), error);
        write(resource, context, ConditionType.Reconciling, ConditionReason.InternalError, INTERNAL_ERROR);
        return pause(resource);
    }

    private Duration refused(R resource, Context<R> context, KubernetesClientException error) {
        boolean permanent = Rejection.is(error);
        Duration pause = pause(resource);
        String message = Rejection.message(error);
        if (permanent) {
            String text = "The API server refuses a request that this resource needs: %s. The operator tries again with"
                    + " growing pauses of up to a minute.";
            write(resource, context, ConditionType.Stalled, ConditionReason.Rejected, text.formatted(message));
        } else if (failures.get(ResourceID.fromResource(resource)).count() > UNREPORTED) {
            String text = "Requests to the API server fail: %s. The operator tries again with growing pauses of up to a"
                    + " minute.";
            write(
                    resource,
                    context,
                    ConditionType.Reconciling,
                    ConditionReason.ApiServerError,
                    text.formatted(message));
        }
        LOG.warn("{}: the API server answered {}: {}; next try in {}", name(resource), error.getCode(), message, pause);
        return pause;
    }

    /** Doubles with each failure that follows soon after another one. */
    private Duration pause(R resource) {
        Instant now = clock.instant();
        failures.values()
                .removeIf(f -> f.last().plus(PAUSES.longest().multipliedBy(2)).isBefore(now));
        int count = failures.merge(
                        ResourceID.fromResource(resource),
                        new Failures(1, now),
                        (before, first) -> new Failures(before.count() + 1, now))
                .count();
        return PAUSES.after(count);
    }

    /**
     * Adds a condition. The condition with the result gets the same message only if it is missing or Unknown: True and
     * False are kept, because they are the result of earlier steps.
     */
    private void write(R resource, Context<R> context, ConditionType type, ConditionReason reason, String message) {
        Instant now = clock.instant();
        List<Condition> before = Conditions.in(resource);
        List<Condition> after = new ArrayList<>(before);
        replace(after, Conditions.of(resource, now, type.name(), "True", reason, message));
        if (Conditions.find(before, result)
                .filter(c -> !c.getStatus().equals("Unknown"))
                .isEmpty()) {
            replace(after, Conditions.of(resource, now, result, "Unknown", reason, message));
        }
        List<Condition> ordered = DeploymentHealth.stalledFirst(after);
        if (!ordered.equals(before)) {
            write(resource, context, ordered, type == ConditionType.Stalled);
        }
    }

    private static void replace(List<Condition> conditions, Condition condition) {
        conditions.removeIf(c -> c.getType().equals(condition.getType()));
        conditions.add(condition);
        conditions.sort((one, other) -> one.getType().compareTo(other.getType()));
    }

    /** @param isResult whether this is the result for the current spec. Flux and Helm read no status of another one */
    private void write(R resource, Context<R> context, List<Condition> after, boolean isResult) {
        if (isStatusUnreadable(resource)) {
            return;
        }
        ObjectNode status = json.convertValue(
                Optional.<Object>ofNullable(resource.getStatus()).orElse(Map.of()), ObjectNode.class);
        status.set("conditions", json.convertValue(after, ArrayNode.class));
        // The constructor of the status keeps those that its messages still name.
        for (Remedy remedy : AdvisedCondition.remedies(after)) {
            status.withArray("remedies").add(json.convertValue(remedy, ObjectNode.class));
        }
        if (isResult) {
            status.put("observedGeneration", resource.getMetadata().getGeneration());
        }
        try {
            statuses.write(resource, completion.apply(resource, json.convertValue(status, statusType)), context);
        } catch (KubernetesClientException e) {
            LOG.warn("status of {} could not be written: {}", name(resource), Rejection.message(e));
        }
    }

    /** In this case a write would replace the part that is not readable, which may be the UUID of a cluster. */
    private boolean isStatusUnreadable(R resource) {
        return Unreadable.in(resource).stream().anyMatch(part -> part.startsWith("status"));
    }

    private String name(R resource) {
        return resource.getKind() + " " + ResourceID.fromResource(resource);
    }
}
