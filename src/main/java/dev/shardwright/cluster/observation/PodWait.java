package dev.shardwright.cluster.observation;

import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.Timestamps;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a pod waits for in Kubernetes. Each of these waits often ends by itself, so it needs a user only after some time.
 *
 * @param message what the events say, in addition to the status of the pod; may be empty
 * @param until when waiting no longer helps
 */
public record PodWait(Cause cause, Message message, Instant until) {
    /** An autoscaler needs some minutes for a host, and Kubernetes six to take a volume from a lost one. */
    private static final Duration START = Duration.ofMinutes(10);

    /** The kubelet kills the containers when the grace period ends. It then only has to unmount the volumes. */
    private static final Duration OVERDUE = Duration.ofSeconds(30);

    private static final Duration TERMINATION = Duration.ofMinutes(5);

    private static final Set<String> OF_VOLUMES = Set.of("FailedAttachVolume", "FailedMount", "FailedMapVolume");

    /** These events have the type Normal, also if no volume will ever come. */
    private static final Set<String> WITHOUT_VOLUME = Set.of("FailedBinding", "ExternalProvisioning");

    /** What the pod waits for. */
    public enum Cause {
        /** The pod is not scheduled. */
        HOST,
        /** A volume is not created, attached or mounted. */
        VOLUME,
        /** An image is not pulled, or the kubelet reports another problem before the first container starts. */
        CONTAINERS,
        /** The pod is deleted, and still exists. */
        TERMINATION
    }

    private PodWait(Cause cause, String message, Instant until) {
        this(cause, Message.of(message), until);
    }

    /** What a pod waits for; empty if nothing of this kind is known. */
    public static Optional<PodWait> of(Pod pod, Observation seen, Instant now) {
        NodeCondition.State state = NodeCondition.of(pod).state();
        if (state == NodeCondition.State.Leaving) {
            return termination(pod, now);
        }
        if (state == NodeCondition.State.Member) {
            return Optional.empty();
        }
        // The scheduler sets its condition only after it has waited ten minutes for a volume.
        List<String> conditions =
                state == NodeCondition.State.Scheduling ? List.of() : List.of("PodScheduled", "ContainersReady");
        Instant until = conditions.stream()
                .flatMap(condition -> NodeCondition.changed(condition, pod).stream())
                .max(Comparator.naturalOrder())
                .orElseGet(() -> Timestamps.created(pod))
                .plus(START);
        if (NodeCondition.onlyFailsToPull(pod)) {
            return Optional.of(new PodWait(Cause.CONTAINERS, "", until));
        }
        if (state == NodeCondition.State.Failing || NodeCondition.hasStartedAContainer(pod)) {
            return Optional.empty();
        }
        return seen.claim(pod.getMetadata().getName())
                .flatMap(claim -> withoutVolume(claim, seen))
                .map(message -> new PodWait(Cause.VOLUME, message, until))
                .or(() -> state == NodeCondition.State.Scheduling
                        ? Optional.of(new PodWait(Cause.HOST, "", until))
                        : warnings(seen.eventsOf(pod), until));
    }

    /** What Kubernetes says about a pod beside its status, for the message of the node; may be empty. */
    public static Message describe(Pod pod, Observation seen, Instant now) {
        return of(pod, seen, now)
                .map(PodWait::message)
                .orElseGet(() -> Message.of(
                        NodeCondition.isOnSilentHost(pod)
                                ? "its host " + pod.getSpec().getNodeName() + " does not report, and may be unreachable"
                                : ""));
    }

    /** When a pod that terminates is late; empty for other waits. */
    public Optional<Instant> lateFrom() {
        return cause == Cause.TERMINATION ? Optional.of(until.minus(TERMINATION).plus(OVERDUE)) : Optional.empty();
    }

    /** The time of deletion is the end of the grace period. It is the time of creation until the cache has the deletion. */
    private static Optional<PodWait> termination(Pod pod, Instant now) {
        String host = pod.getSpec().getNodeName();
        List<String> finalizers = pod.getMetadata().getFinalizers();
        String cause = "the pod does not terminate"
                + (finalizers.isEmpty() ? "" : ", and has the finalizers " + String.join(", ", finalizers));
        Message message = host == null
                ? Message.of(cause)
                : Message.of(
                        cause,
                        "If its host " + host + " is unreachable, start it again",
                        Remedies.command(
                                "Only if it is certain that the host is off, delete its Node, or remove all its pods and detach their volumes",
                                List.of(
                                        "kubectl",
                                        "taint",
                                        "node",
                                        host,
                                        "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute")));
        return Timestamps.parse(pod.getMetadata().getDeletionTimestamp())
                .filter(end -> end.isAfter(Timestamps.created(pod)))
                .map(end -> new PodWait(
                        Cause.TERMINATION,
                        now.isAfter(end.plus(OVERDUE)) ? message : Message.of(""),
                        end.plus(TERMINATION)));
    }

    private static Optional<String> withoutVolume(PersistentVolumeClaim claim, Observation seen) {
        String name = claim.getMetadata().getName();
        String phase = claim.getStatus() == null ? null : claim.getStatus().getPhase();
        if ("Lost".equals(phase)) {
            return Optional.of("the PersistentVolume of claim " + name + " no longer exists. Create it again, or delete"
                    + " the claim and the pod if other nodes have its data");
        }
        List<ObjectEvent> events = seen.eventsOf(claim).stream()
                .filter(event -> event.warning() || WITHOUT_VOLUME.contains(event.reason()))
                .toList();
        return events.isEmpty() || "Bound".equals(phase)
                ? Optional.empty()
                : Optional.of(Advice.after("claim " + name + " has no volume: " + quote(events)));
    }

    private static Optional<PodWait> warnings(List<ObjectEvent> all, Instant until) {
        List<ObjectEvent> events = all.stream().filter(ObjectEvent::warning).toList();
        boolean volume = events.stream().anyMatch(event -> OF_VOLUMES.contains(event.reason()));
        return events.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new PodWait(volume ? Cause.VOLUME : Cause.CONTAINERS, Advice.after(quote(events)), until));
    }

    private static String quote(List<ObjectEvent> events) {
        // An event that is not a warning only says that Kubernetes waits.
        return events.stream()
                .sorted(Comparator.comparing(event -> !event.warning()))
                .map(ObjectEvent::text)
                .collect(Collectors.joining("; "));
    }
}
