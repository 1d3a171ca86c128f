package dev.shardwright.base.kubernetes.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.Reason;
import dev.shardwright.api.Urgency;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.ShortText;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Derives the conditions Reconciling and Stalled for all kinds except ElasticCluster. Flux and Helm read only these: they
 * report a failure only for Stalled, and wait without an end for a resource that is merely not ready.
 */
public final class StalledRule {
    /** A wait whose reason is {@link Urgency#Later} needs a person after this time. */
    public static final Duration LONGEST_WAIT = Duration.ofMinutes(15);

    private static final String READY = ConditionType.Ready.name();
    private static final String SUCCEEDED = "Succeeded";
    private static final String RECONCILING = ConditionType.Reconciling.name();
    private static final String STALLED = ConditionType.Stalled.name();

    private StalledRule() {}

    /** These conditions, followed by the one that their result requires. At most one is added, and it is True. */
    public static List<Condition> with(
            CustomResource<?, ? extends HasConditions> resource, Instant now, List<Condition> conditions) {
        List<ResourceFinding> waits = new ArrayList<>();
        for (Condition condition : conditions) {
            if (isResult(condition)) {
                waitOf(resource, condition).ifPresent(waits::add);
            }
        }
        return with(resource, now, conditions, waits);
    }

    /**
     * These conditions, followed by those that the waits require: Stalled for the first that needs a person now, and
     * Reconciling for the first that does not.
     */
    public static List<Condition> with(
            CustomResource<?, ? extends HasConditions> resource,
            Instant now,
            List<Condition> conditions,
            List<ResourceFinding> waits) {
        List<Condition> all = new ArrayList<>(conditions);
        all.removeIf(StalledRule::isDerived);
        for (ResourceFinding wait : waits) {
            String type = needsPerson(resource, now, wait) ? STALLED : RECONCILING;
            if (wait.urgency() != Urgency.Requested
                    && Conditions.find(all, type).isEmpty()) {
                String since = since(resource, type, wait).orElse(Timestamps.text(now));
                all.add(Conditions.changed(
                        Conditions.of(resource, now, type, "True", wait.reason(), wait.explanation()),
                        condition -> condition.withLastTransitionTime(since)));
            }
        }
        return DeploymentHealth.stalledFirst(all);
    }

    /** Adds Reconciling and Stalled as False if they are missing. It is for the kinds that always have both. */
    public static List<Condition> withBoth(
            CustomResource<?, ? extends HasConditions> resource, Instant now, List<Condition> conditions) {
        return withBoth(resource, now, conditions, ConditionReason.Done, "no change is in progress");
    }

    /** The same, with the reason why nothing is in progress. */
    public static List<Condition> withBoth(
            CustomResource<?, ? extends HasConditions> resource,
            Instant now,
            List<Condition> conditions,
            Reason idle,
            String message) {
        List<Condition> all = new ArrayList<>(conditions);
        if (Conditions.find(all, RECONCILING).isEmpty()) {
            all.add(1, Conditions.of(resource, now, RECONCILING, "False", idle, message));
        }
        if (Conditions.find(all, STALLED).isEmpty()) {
            all.add(Conditions.of(
                    resource,
                    now,
                    STALLED,
                    "False",
                    ConditionReason.NoActionNeeded,
                    "there is no problem that needs an action"));
        }
        return List.copyOf(all);
    }

    /** One message for several problems, the most important first. A condition has only one reason. */
    public static String together(Stream<String> messages) {
        return messages.distinct()
                .reduce((text, more) -> ShortText.withFullStop(text) + " Also: " + more)
                .orElseThrow();
    }

    /** The same for messages with remedies. Each advice stays with its cause, and all remedies follow at the end. */
    public static Message together(List<Message> messages) {
        return new Message(
                together(messages.stream()
                        .map(message -> message.withoutRemedies().text())),
                "",
                messages.stream()
                        .flatMap(message -> message.remedies().stream())
                        .toList());
    }

    /** When a wait in these conditions can become Stalled. A resource that is not checked often must be checked then. */
    public static Optional<Instant> deadline(List<Condition> conditions) {
        return Conditions.find(conditions, RECONCILING)
                .flatMap(waiting -> Timestamps.parse(waiting.getLastTransitionTime()))
                .map(start -> start.plus(LONGEST_WAIT));
    }

    /** Whether a resource that has ended with a failure says so with Stalled. */
    public static boolean reportsItsFailure(CustomResource<?, ? extends HasConditions> resource) {
        return Conditions.isTrue(resource, STALLED)
                || Conditions.in(resource).stream().noneMatch(condition -> isFailure(resource, condition));
    }

    static boolean isResult(Condition condition) {
        return condition.getType().equals(READY) || condition.getType().equals(SUCCEEDED);
    }

    static boolean isDerived(Condition condition) {
        return condition.getType().equals(RECONCILING) || condition.getType().equals(STALLED);
    }

    private static Optional<ResourceFinding> waitOf(HasMetadata resource, Condition result) {
        if (result.getStatus().equals("True")) {
            return Optional.empty();
        }
        Urgency urgency = isFailure(resource, result) ? Urgency.AtOnce : Urgencies.of(resource, result);
        if (urgency == Urgency.Requested && result.getStatus().equals("Unknown")) {
            urgency = Urgency.Never; // Without Reconciling, Flux and Helm would take the work for done.
        }
        return Optional.of(new ResourceFinding(result::getReason, Message.of(result), urgency));
    }

    private static boolean isFailure(HasMetadata resource, Condition condition) {
        return condition.getType().equals(SUCCEEDED)
                && condition.getStatus().equals("False")
                && Urgencies.of(resource, condition) != Urgency.Requested;
    }

    private static boolean needsPerson(
            CustomResource<?, ? extends HasConditions> resource, Instant now, ResourceFinding wait) {
        if (wait.urgency() != Urgency.Later) {
            return wait.urgency() == Urgency.AtOnce;
        }
        if (since(resource, STALLED, wait).isPresent()) {
            return true;
        }
        Optional<Instant> start = since(resource, RECONCILING, wait).flatMap(Timestamps::parse);
        return start.isPresent() && !now.isBefore(start.get().plus(LONGEST_WAIT));
    }

    /** Since when the stored condition of this type is True because of this wait. So a restart of the operator loses no time. */
    private static Optional<String> since(
            CustomResource<?, ? extends HasConditions> resource, String type, ResourceFinding wait) {
        return Conditions.find(resource, type)
                .filter(before -> before.getStatus().equals("True")
                        && isSameWait(before.getReason(), wait.reason().name()))
                .map(Condition::getLastTransitionTime);
    }

    /** All failed requests are one wait. Otherwise a cluster whose nodes crash again and again would never be reported. */
    private static boolean isSameWait(String before, String after) {
        return before.equals(after) || (isFailedRequest(before) && isFailedRequest(after));
    }

    private static boolean isFailedRequest(String name) {
        return Stream.of(ConnectionReason.values())
                .anyMatch(reason -> reason.name().equals(name) && reason.isFailedRequest());
    }
}
