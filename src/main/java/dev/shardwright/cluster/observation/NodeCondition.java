package dev.shardwright.cluster.observation;

import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.cluster.resources.pod.ReadinessProbe;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateRunning;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a node. While its container elasticsearch runs, only this container decides it: other containers that
 * users add to the pod can fail beside a working node.
 *
 * @param content what the pod waits for, or why one of its containers fails; empty if there is no problem
 */
public record NodeCondition(State state, Message content) {
    /** Reasons from the kubelet that need a change by a user. */
    private static final Set<String> STUCK = Set.of(
            "ImagePullBackOff",
            "ErrImagePull",
            "ErrImageNeverPull",
            "InvalidImageName",
            "CreateContainerConfigError",
            "CreateContainerError",
            "CrashLoopBackOff",
            "RunContainerError",
            "StartError");

    /** With these, the end of the last container says more than the message of the kubelet. */
    private static final Set<String> AFTER_START = Set.of("CrashLoopBackOff", "RunContainerError", "StartError");

    /** A registry that is busy or cannot be reached causes these, too. */
    private static final Set<String> PULL_FAILED = Set.of("ImagePullBackOff", "ErrImagePull");

    private static final Pattern NO_SUCH_IMAGE = Pattern.compile("not found|manifest unknown");

    /** Zero, and the codes after SIGKILL and SIGTERM: another process has ended it. */
    private static final Set<Integer> WITHOUT_ERROR = Set.of(0, 137, 143);

    /** Elasticsearch finds what prevents its start within this time. */
    private static final Duration START = Duration.ofMinutes(5);

    /** No node is ready sooner. The kubelet reports the end of the last container up to some seconds after the next start. */
    private static final Duration QUICKEST_START = Duration.ofSeconds(5);

    public enum State {
        /** There is no pod. */
        Absent,
        /** The pod is not scheduled. */
        Scheduling,
        /** Containers are being created, or init containers run. */
        Starting,
        /** Elasticsearch runs, but has not joined the cluster or is not ready. */
        Joining,
        /** Elasticsearch is ready, but the pod is not, so Services leave it out: another container or the probe is at fault. */
        Unready,
        /** The node is in the cluster and ready. */
        Member,
        /** Elasticsearch cannot start; the message says why. */
        Failing,
        /** The pod is being deleted. */
        Leaving
    }

    public NodeCondition(State state, String message) {
        this(state, Message.of(message));
    }

    /** The whole text. A status needs the content. */
    public String message() {
        return content.text();
    }

    public static NodeCondition of(Pod pod) {
        if (pod.getMetadata().getDeletionTimestamp() != null) {
            return new NodeCondition(State.Leaving, "");
        }
        if (pod.getStatus() == null) {
            return new NodeCondition(State.Scheduling, "");
        }
        if ("Failed".equals(pod.getStatus().getPhase())) {
            return new NodeCondition(
                    State.Failing,
                    "pod failed: "
                            + or(
                                    pod.getStatus().getMessage(),
                                    or(pod.getStatus().getReason(), "no message")));
        }
        Optional<Message> failure = failure(pod);
        if (runs(pod)) {
            return running(pod, failure);
        }
        return unscheduled(pod)
                .or(() -> failure.map(message -> new NodeCondition(State.Failing, message)))
                .orElseGet(() -> new NodeCondition(State.Starting, ""));
    }

    /** Whether a container of the pod fails, so that a user must do something, also if Elasticsearch runs. */
    public static boolean hasFailingContainer(Pod pod) {
        return failure(pod).isPresent();
    }

    /** Whether the only failure of a pod is the pull of an image that may exist. The next attempt can succeed. */
    public static boolean onlyFailsToPull(Pod pod) {
        List<ContainerState> failed = Stream.concat(statuses(pod, true).stream(), statuses(pod, false).stream())
                .filter(status -> failure(pod, status).isPresent())
                .map(ContainerStatus::getState)
                .toList();
        return !failed.isEmpty()
                && failed.stream()
                        .map(ContainerState::getWaiting)
                        .allMatch(waiting -> waiting != null
                                && PULL_FAILED.contains(waiting.getReason())
                                && !NO_SUCH_IMAGE
                                        .matcher(or(waiting.getMessage(), ""))
                                        .find());
    }

    /** Whether a container has started. The volumes and the network of the pod were ready then. */
    static boolean hasStartedAContainer(Pod pod) {
        return Stream.concat(statuses(pod, true).stream(), statuses(pod, false).stream())
                .map(ContainerStatus::getState)
                .anyMatch(state -> state != null && (state.getRunning() != null || state.getTerminated() != null));
    }

    /** The init container for which the pod waits. A sidecar among them goes on running, and is no longer awaited. */
    public static Optional<ContainerStatus> runningInitContainer(Pod pod) {
        Set<String> sidecars = pod.getSpec().getInitContainers().stream()
                .filter(container -> "Always".equals(container.getRestartPolicy()))
                .map(Container::getName)
                .collect(Collectors.toSet());
        return statuses(pod, true).stream()
                .filter(status -> status.getState() != null && status.getState().getRunning() != null)
                .filter(status -> !sidecars.contains(status.getName()) || !Boolean.TRUE.equals(status.getStarted()))
                .findFirst();
    }

    /** Whether Elasticsearch has been ready in this pod at some time. It has then been a member of the cluster. */
    public static boolean hasBeenReady(Pod pod) {
        Optional<Instant> prepared = initContainers(pod, Set.of(Names.PREPARE_CONTAINER))
                .flatMap(status -> Stream.ofNullable(status.getState()))
                .flatMap(state -> Stream.ofNullable(state.getTerminated()))
                .flatMap(ended -> Timestamps.parse(ended.getFinishedAt()).stream())
                .findFirst()
                .or(() -> elasticsearch(pod)
                        .map(ContainerState::getRunning)
                        .flatMap(running -> Timestamps.parse(running.getStartedAt())));
        return isTrue("Ready", pod)
                || changed("Ready", pod)
                        .filter(at -> prepared.filter(end -> at.isAfter(end.plus(QUICKEST_START)))
                                .isPresent())
                        .isPresent();
    }

    /** Whether the container that runs now has been ready, or has opened its HTTP port. */
    public static boolean hasEndedItsStart(Pod pod, ElasticsearchFacts facts) {
        return hasServed(pod)
                || facts.ownAnswerOf(pod).filter(NodeProbeResult::hasOpenPort).isPresent();
    }

    /** Whether the container that runs now has been ready. */
    public static boolean hasServed(Pod pod) {
        boolean isFirstRun = elasticsearchStatus(pod)
                .map(ContainerStatus::getRestartCount)
                .filter(restarts -> restarts > 0)
                .isEmpty();
        return isTrue("Ready", pod)
                || (isFirstRun && hasBeenReady(pod))
                || elasticsearch(pod)
                        .map(ContainerState::getRunning)
                        .filter(running -> wasReady(pod, running))
                        .isPresent();
    }

    /** When the status of a condition of the pod last changed. */
    public static Optional<Instant> changed(String condition, Pod pod) {
        return conditions(pod).stream()
                .filter(c -> condition.equals(c.getType()))
                .flatMap(c -> Timestamps.parse(c.getLastTransitionTime()).stream())
                .findFirst();
    }

    /** Kubernetes marks the pods of a host that does not report as not ready, and leaves the rest of their status. */
    public static boolean isOnSilentHost(Pod pod) {
        return isTrue("ContainersReady", pod)
                && conditions(pod).stream()
                        .anyMatch(c -> "Ready".equals(c.getType())
                                && "False".equals(c.getStatus())
                                && !"ReadinessGatesNotReady".equals(c.getReason()));
    }

    public static boolean everRan(Pod pod) {
        return elasticsearchStatus(pod)
                .filter(s -> (s.getState() != null
                                && (s.getState().getRunning() != null
                                        || s.getState().getTerminated() != null))
                        || (s.getLastState() != null && s.getLastState().getTerminated() != null)
                        || (s.getRestartCount() != null && s.getRestartCount() > 0))
                .isPresent();
    }

    /** The state of the Elasticsearch container; empty if the pod has none yet. */
    public static Optional<ContainerState> elasticsearch(Pod pod) {
        return elasticsearchStatus(pod).map(ContainerStatus::getState);
    }

    /** The status of the Elasticsearch container; empty if the pod has none yet. */
    public static Optional<ContainerStatus> elasticsearchStatus(Pod pod) {
        return statuses(pod, false).stream()
                .filter(s -> Names.CONTAINER.equals(s.getName()))
                .findFirst();
    }

    public static Stream<ContainerStatus> initContainers(Pod pod, Set<String> names) {
        return statuses(pod, true).stream().filter(s -> names.contains(s.getName()));
    }

    /** Whether Elasticsearch ended soon after its last start, and now starts again. */
    private static boolean hasFailedToStart(Pod pod, ContainerStatus status) {
        ContainerStateRunning running = status.getState().getRunning();
        if (running == null || !Names.CONTAINER.equals(status.getName()) || Boolean.TRUE.equals(status.getReady())) {
            return false;
        }
        if (wasReady(pod, running)
                || status.getLastState() == null
                || status.getLastState().getTerminated() == null) {
            return false;
        }
        ContainerStateTerminated ended = status.getLastState().getTerminated();
        boolean failed = ExitCause.OUT_OF_MEMORY.equals(ended.getReason())
                || (ended.getExitCode() != null && !WITHOUT_ERROR.contains(ended.getExitCode()));
        return failed && endedSoon(ended);
    }

    /** Whether all containers were ready since this one was started. Then its start has not failed. */
    private static boolean wasReady(Pod pod, ContainerStateRunning container) {
        Optional<Instant> started = Timestamps.parse(container.getStartedAt());
        return conditions(pod).stream()
                .filter(c -> "ContainersReady".equals(c.getType()))
                .flatMap(c -> Timestamps.parse(c.getLastTransitionTime()).stream())
                .anyMatch(changed -> started.filter(at -> changed.isAfter(at.plus(QUICKEST_START)))
                        .isPresent());
    }

    private static boolean endedSoon(ContainerStateTerminated ended) {
        Optional<Instant> started = Timestamps.parse(ended.getStartedAt());
        Optional<Instant> finished = Timestamps.parse(ended.getFinishedAt());
        return started.isPresent()
                && finished.isPresent()
                && finished.get().isBefore(started.get().plus(START));
    }

    private static Optional<NodeCondition> unscheduled(Pod pod) {
        return conditions(pod).stream()
                .filter(c -> "PodScheduled".equals(c.getType()) && "False".equals(c.getStatus()))
                .findFirst()
                .map(c -> new NodeCondition(
                        State.Scheduling,
                        WaitingCause.ofScheduling(or(c.getMessage(), or(c.getReason(), "no message")))));
    }

    private static Optional<Message> failure(Pod pod) {
        return Stream.concat(statuses(pod, true).stream(), statuses(pod, false).stream())
                .flatMap(status -> failure(pod, status).stream())
                .findFirst();
    }

    public static Optional<Message> failure(Pod pod, ContainerStatus status) {
        ContainerState state = status.getState();
        if (state == null) {
            return Optional.empty();
        }
        Optional<ContainerStateTerminated> last =
                Optional.ofNullable(status.getLastState()).map(ContainerState::getTerminated);
        String waitsFor =
                state.getWaiting() == null ? "" : or(state.getWaiting().getReason(), "");
        if (STUCK.contains(waitsFor) && (last.isEmpty() || !AFTER_START.contains(waitsFor))) {
            return Optional.of(Message.of(WaitingCause.ofContainer(pod, status)));
        }
        Optional<ContainerStateTerminated> ended = STUCK.contains(waitsFor) || hasFailedToStart(pod, status)
                ? last
                : Optional.ofNullable(state.getTerminated())
                        .filter(end -> end.getExitCode() != null && end.getExitCode() != 0);
        return ended.map(end -> new ExitCause(pod, status.getName(), end).message());
    }

    private static boolean runs(Pod pod) {
        return elasticsearch(pod).map(ContainerState::getRunning).isPresent();
    }

    private static NodeCondition running(Pod pod, Optional<Message> failure) {
        if (isTrue("Ready", pod)) {
            return new NodeCondition(State.Member, "");
        }
        if (ReadinessProbe.neverSucceeds(pod)) {
            return new NodeCondition(
                    State.Unready,
                    "the pod cannot become ready, because this version opens its readiness port only inside the pod."
                            + " Change spec.update.restartTrigger, so that it gets another probe. If a podTemplate sets"
                            + " this probe, remove it");
        }
        // If all containers are ready, the Kubernetes node may be lost, and their statuses may be old.
        boolean besideAnother = !isTrue("ContainersReady", pod)
                && elasticsearchStatus(pod)
                        .filter(s -> Boolean.TRUE.equals(s.getReady()))
                        .isPresent();
        return new NodeCondition(besideAnother ? State.Unready : State.Joining, failure.orElse(Message.of("")));
    }

    private static boolean isTrue(String condition, Pod pod) {
        return conditions(pod).stream().anyMatch(c -> condition.equals(c.getType()) && "True".equals(c.getStatus()));
    }

    private static List<PodCondition> conditions(Pod pod) {
        List<PodCondition> conditions =
                pod.getStatus() == null ? null : pod.getStatus().getConditions();
        return conditions == null ? List.of() : conditions;
    }

    public static List<ContainerStatus> statuses(Pod pod, boolean init) {
        if (pod.getStatus() == null) {
            return List.of();
        }
        List<ContainerStatus> statuses = init
                ? pod.getStatus().getInitContainerStatuses()
                : pod.getStatus().getContainerStatuses();
        return statuses == null ? List.of() : statuses;
    }

    private static String or(String text, String otherwise) {
        return text == null || text.isBlank() ? otherwise : text.strip();
    }
}
