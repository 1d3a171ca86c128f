package dev.shardwright.kibana.plan.rules;

import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.base.elasticsearch.answer.JavaError;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.cluster.observation.Advice;
import dev.shardwright.cluster.observation.ExitCause;
import dev.shardwright.cluster.observation.NodeCondition;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateRunning;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out why a pod of Kibana is not ready, and whether waiting helps. */
record PodProblem(Pod pod, Instant now) {
    /** An autoscaler adds a host within this time, and a registry recovers. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final Set<String> FAILED_PULL = Set.of("ErrImagePull", "ImagePullBackOff");

    /** Zero, and the codes after SIGKILL and SIGTERM: another process has ended it. */
    private static final Set<Integer> WITHOUT_ERROR = Set.of(0, 137, 143);

    /** The kubelet reports the end of the last container up to some seconds after the next start. */
    private static final Duration QUICKEST_START = Duration.ofSeconds(5);

    private static final int LONGEST = 500;

    /** Kibana ends with this text and the error. */
    private static final Pattern FATAL = Pattern.compile("(?s).*FATAL\\s+(?:Error: )?(.*)");

    private static final Pattern SETTING = Pattern.compile(
            "Unknown configuration key|config validation of|\\[config\\.|is not allowed to|elasticsearch.username");

    /** Why the pod does not start; empty while it starts as usual. */
    Optional<ResourceFinding> find() {
        return containers()
                .flatMap(container -> crash(container).stream())
                .findFirst()
                .or(this::pending)
                .or(this::refused);
    }

    /** A crash counts until the pod is ready, so that the reason is the same while the container starts again. */
    private Optional<ResourceFinding> crash(ContainerStatus container) {
        if (Boolean.TRUE.equals(container.getReady()) || wasReadySinceItsStart(container)) {
            return Optional.empty();
        }
        return Stream.of(container.getState(), container.getLastState())
                .filter(Objects::nonNull)
                .map(ContainerState::getTerminated)
                .filter(Objects::nonNull)
                .findFirst()
                .filter(ended -> isCrash(container, ended))
                .map(ended -> describe(container.getName(), ended));
    }

    /** The restart of a host also ends a container. That is a problem only if it happens again and again. */
    private static boolean isCrash(ContainerStatus container, ContainerStateTerminated ended) {
        int code = Objects.requireNonNullElse(ended.getExitCode(), 0);
        boolean isRepeated = Objects.requireNonNullElse(container.getRestartCount(), 0) > 1
                && (code != 0 || KibanaNames.CONTAINER.equals(container.getName()));
        return isRepeated
                || "OOMKilled".equals(ended.getReason())
                || !(WITHOUT_ERROR.contains(code) || "Unknown".equals(ended.getReason()));
    }

    private boolean wasReadySinceItsStart(ContainerStatus container) {
        return Optional.ofNullable(container.getState())
                .map(ContainerState::getRunning)
                .map(ContainerStateRunning::getStartedAt)
                .flatMap(Timestamps::parse)
                .flatMap(started -> condition("Ready")
                        .flatMap(ready -> Timestamps.parse(ready.getLastTransitionTime()))
                        .filter(changed -> changed.isAfter(started.plus(QUICKEST_START))))
                .isPresent();
    }

    private ResourceFinding describe(String container, ContainerStateTerminated ended) {
        if (container.equals(KibanaNames.CONTAINER) && "OOMKilled".equals(ended.getReason())) {
            return finding(
                    KibanaReason.OOMKilled,
                    "Kibana needed more memory than its limit (OOMKilled): increase resources.limits.memory");
        }
        String log = Objects.requireNonNullElse(ended.getMessage(), "");
        if (container.equals(KibanaNames.CONTAINER) && log.contains("JavaScript heap out of memory")) {
            return finding(
                    KibanaReason.PodsFailing,
                    "Kibana ran out of JavaScript heap. Increase resources.limits.memory, and --max-old-space-size if"
                            + " NODE_OPTIONS has it");
        }
        Matcher fatal = FATAL.matcher(log);
        String error = fatal.matches()
                ? fatal.group(1)
                        .lines()
                        .filter(line -> !JavaError.isFrame(line))
                        .collect(Collectors.joining(" "))
                : log.lines().filter(SETTING.asPredicate()).findFirst().orElse("");
        String cause = ShortText.of(error, LONGEST);
        if (SETTING.matcher(error).find()) {
            return new ResourceFinding(
                    KibanaReason.ConfigRefused,
                    Advice.join(
                            "Kibana does not start with this configuration: " + cause,
                            "Correct spec.config or secureSettings"));
        }
        ExitCause exit = new ExitCause(pod, container, ended);
        Message message = cause.isEmpty() ? exit.message() : exit.withLog(cause);
        return new ResourceFinding(
                KibanaReason.PodsFailing,
                message.withCause(why -> "pod " + pod.getMetadata().getName() + ": " + why));
    }

    /** The pod waits for a host or an image. */
    private Optional<ResourceFinding> pending() {
        boolean isLate = Timestamps.parse(pod.getMetadata().getCreationTimestamp())
                .filter(created -> !now.isBefore(created.plus(PATIENCE)))
                .isPresent();
        return condition("PodScheduled")
                .filter(scheduled -> "False".equals(scheduled.getStatus()))
                .map(scheduled -> "no Kubernetes node fits: "
                        + Objects.requireNonNullElse(scheduled.getMessage(), "no message.")
                        + (isLate ? " Add a node, or correct spec.resources or spec.podTemplate" : ""))
                .or(() -> waiting()
                        .filter(state -> FAILED_PULL.contains(state.getReason()))
                        .findFirst()
                        .map(state -> state.getReason() + ": " + state.getMessage()
                                + (isLate ? ". Correct the image, or the access to its registry" : "")))
                .map(why -> finding(isLate ? KibanaReason.PodsFailing : KibanaReason.Starting, why));
    }

    /** The kubelet cannot create a container, for example because a Secret is missing. */
    private Optional<ResourceFinding> refused() {
        boolean cannotCreate = waiting().anyMatch(state -> !state.getReason().equals("CrashLoopBackOff"));
        NodeCondition condition = NodeCondition.of(pod);
        return cannotCreate && condition.state() == NodeCondition.State.Failing
                ? Optional.of(finding(KibanaReason.PodsFailing, condition.message()))
                : Optional.empty();
    }

    private Stream<ContainerStateWaiting> waiting() {
        return containers()
                .map(ContainerStatus::getState)
                .filter(Objects::nonNull)
                .map(ContainerState::getWaiting)
                .filter(state -> state != null && state.getReason() != null);
    }

    private Stream<ContainerStatus> containers() {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> Stream.concat(
                        status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream()));
    }

    boolean isRunning() {
        return containers()
                .filter(container -> KibanaNames.CONTAINER.equals(container.getName()))
                .map(ContainerStatus::getState)
                .anyMatch(state -> state != null && state.getRunning() != null);
    }

    Optional<PodCondition> condition(String type) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> type.equals(condition.getType()))
                .findFirst();
    }

    /** What a pod without a problem is doing, and where to find out more. */
    Message activity() {
        String name = pod.getMetadata().getName();
        if (pod.getMetadata().getDeletionTimestamp() != null) {
            return Message.of("pod " + name + " is being deleted: check that its Kubernetes node can be reached");
        }
        return waiting()
                .findFirst()
                .map(state -> Message.of(
                        "pod " + name + " waits (" + state.getReason() + ")",
                        Remedies.kubectl(pod, "To see why", "describe", "pod", name)))
                .orElse(Message.of(
                        "pod " + name + " does not answer requests",
                        "Do not interrupt a migration of saved objects",
                        Remedies.kubectl(pod, "To see its log", "logs", name)));
    }

    private ResourceFinding finding(KibanaReason reason, String message) {
        return new ResourceFinding(reason, "pod " + pod.getMetadata().getName() + ": " + message);
    }
}
