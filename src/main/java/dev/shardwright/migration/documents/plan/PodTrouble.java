package dev.shardwright.migration.documents.plan;

import dev.shardwright.api.Remedy;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.Plural;
import dev.shardwright.migration.documents.resources.CopyJob;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Says why the pods of a Job do not run. */
public final class PodTrouble {
    private static final Set<String> STARTING = Set.of("ContainerCreating", "PodInitializing");
    private static final Set<String> NO_IMAGE = Set.of("ErrImagePull", "ImagePullBackOff");

    /**
     * How long a container must run until its earlier crashes no longer count. Kubernetes also forgets them after this
     * time.
     */
    private static final Duration STABLE = Duration.ofMinutes(10);

    private PodTrouble() {}

    /** Why a pod of the Job does not run; empty if all of them run. */
    public static Optional<Message> of(Job job, List<Pod> pods, Instant now) {

        List<Pod> current = current(pods);
        if (lacksPods(job, pods)) {
            return Optional.of(Message.of(
                    Names.withKind(job) + " has " + current.size() + " of "
                            + Plural.of(job.getSpec().getParallelism(), "pod"),
                    Remedies.kubectl(
                            job,
                            "If this lasts, for example because of a quota",
                            "describe",
                            "job",
                            job.getMetadata().getName())));
        }
        return current.stream()
                .flatMap(pod -> trouble(pod).or(() -> crashes(pod, now)).stream())
                .findFirst();
    }

    /**
     * The message for a pod that has stopped several times, and runs only for a short time yet. A pod that keeps
     * stopping runs for moments in between. Those must not end the wait, or it never becomes Stalled.
     */
    private static Optional<Message> crashes(Pod pod, Instant now) {
        return pod.getStatus().getContainerStatuses().stream()
                .filter(container -> CopyJob.CONTAINER.equals(container.getName())
                        && container.getRestartCount() > 1
                        && Timestamps.parse(container.getState().getRunning().getStartedAt())
                                .filter(now.minus(STABLE)::isBefore)
                                .isPresent())
                .findFirst()
                .map(container -> stopped(pod, container));
    }

    private static Message stopped(Pod pod, ContainerStatus container) {
        String name = pod.getMetadata().getName();
        return Message.of(
                "pod " + name + " has stopped, and is started again",
                Remedies.kubectl(pod, "To see why", "logs", "--previous", name, "-c", container.getName()));
    }

    private static Remedy describe(Pod pod, String description) {
        return Remedies.kubectl(
                pod, description, "describe", "pod", pod.getMetadata().getName());
    }

    public static boolean lacksPods(Job job, List<Pod> pods) {
        return current(pods).size() < job.getSpec().getParallelism();
    }

    private static List<Pod> current(List<Pod> pods) {
        return pods.stream()
                .filter(pod -> !pod.isMarkedForDeletion()
                        && !"Failed".equals(pod.getStatus().getPhase()))
                .toList();
    }

    /**
     * Why the container of the copy does not run in this pod; empty if it runs. A sidecar that runs says nothing about
     * the copy, and one that fails matters only while the copy does not run.
     */
    private static Optional<Message> trouble(Pod pod) {
        String name = pod.getMetadata().getName();
        PodStatus status = pod.getStatus();
        if (status.getContainerStatuses().stream()
                .anyMatch(container -> CopyJob.CONTAINER.equals(container.getName()) && runs(container))) {
            return Optional.empty();
        }
        Optional<Message> unscheduled = status.getConditions().stream()
                .filter(condition -> "Unschedulable".equals(condition.getReason()))
                .findFirst()
                .map(condition -> Message.of(
                        "pod " + name + " fits on no host: " + condition.getMessage(),
                        "Add a host, or set tolerations, nodeSelector or resources in spec.podTemplate"));
        return unscheduled
                .or(() -> Stream.concat(
                                status.getInitContainerStatuses().stream().filter(init -> !hasSucceeded(init)),
                                status.getContainerStatuses().stream())
                        .flatMap(container -> trouble(container, pod).stream())
                        .findFirst())
                .or(() -> Optional.of(
                        Message.of("pod " + name + " has not started yet", describe(pod, "If this lasts"))));
    }

    private static Optional<Message> trouble(ContainerStatus container, Pod pod) {
        if (runs(container)) {
            return Optional.empty();
        }
        ContainerStateWaiting waiting = container.getState().getWaiting();
        if (waiting == null || container.getRestartCount() > 0) {
            return Optional.of(stopped(pod, container));
        }
        if (STARTING.contains(waiting.getReason())) {
            return Optional.empty();
        }
        return Optional.of(Message.of(
                "pod " + pod.getMetadata().getName() + " does not start (" + waiting.getReason() + ")",
                NO_IMAGE.contains(waiting.getReason())
                        ? "If the image needs a login, set spec.podTemplate.spec.imagePullSecrets"
                        : "",
                describe(pod, "To see why")));
    }

    private static boolean runs(ContainerStatus container) {
        return container.getState().getRunning() != null;
    }

    private static boolean hasSucceeded(ContainerStatus container) {
        ContainerStateTerminated end = container.getState().getTerminated();
        return end != null && end.getExitCode() == 0;
    }
}
