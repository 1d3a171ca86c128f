package dev.shardwright.e2e.harness;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.stream.Stream;

/** Reads properties of a pod. */
public final class Pods {
    private Pods() {}

    /** The total restart count of its containers, including init containers. */
    public static int restarts(Pod pod) {
        return Stream.concat(
                        pod.getStatus().getContainerStatuses().stream(),
                        pod.getStatus().getInitContainerStatuses().stream())
                .mapToInt(ContainerStatus::getRestartCount)
                .sum();
    }

    /** Whether the container runs now. */
    public static boolean runs(Pod pod, String container) {
        return pod.getStatus().getContainerStatuses().stream()
                .anyMatch(c -> c.getName().equals(container)
                        && c.getState() != null
                        && c.getState().getRunning() != null);
    }

    /** Whether all of its containers have ended for ever. */
    public static boolean hasEnded(Pod pod) {
        return Stream.of("Failed", "Succeeded")
                .anyMatch(phase -> phase.equals(pod.getStatus().getPhase()));
    }

    public static String name(Pod pod) {
        return pod.getMetadata().getName();
    }

    /** The name of its Kubernetes node, or null if it is not scheduled. */
    public static String host(Pod pod) {
        return pod.getSpec().getNodeName();
    }

    public static String uid(Pod pod) {
        return pod.getMetadata().getUid();
    }
}
