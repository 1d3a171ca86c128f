package dev.shardwright.takeover.plan;

import dev.shardwright.takeover.objects.Pods;
import dev.shardwright.takeover.plan.TakeoverRecord.Node;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.util.Optional;
import java.util.Set;

/** Says why a node does not serve yet. */
final class PodWaits {
    private static final Set<String> PERMANENT = Set.of("InvalidImageName", "ImagePullBackOff", "ErrImageNeverPull");
    private static final int CRASHES = 3;

    private PodWaits() {}

    static Step of(TakeoverState state, Side side, Node node) {
        String name = node.on(side).pod();
        Optional<Pod> found = state.pod(side, node).filter(pod -> !pod.isMarkedForDeletion());
        if (found.isEmpty()) {
            return new Step.Wait(
                    "the pod " + name + " to be created" + (side == Side.NEW ? Preparation.stalled(state) : ""));
        }
        Pod pod = found.get();
        for (ContainerStatus container : Pods.containers(pod)) {
            String reason = waiting(container).map(ContainerStateWaiting::getReason).orElse("");
            if (PERMANENT.contains(reason)
                    || (reason.equals("CrashLoopBackOff") && container.getRestartCount() >= CRASHES)) {
                return new Step.Blocked("The pod " + name + " does not start: " + reason + ". See:\n  "
                        + state.commands().kubectl("describe", "pod", name) + "\n  "
                        + state.commands().kubectl("logs", name, "-c", container.getName()));
            }
        }
        if (Pods.phase(pod).equals("Pending")) {
            String why = Pods.condition(pod, "PodScheduled").map(PodCondition::getMessage).orElse("");
            return new Step.Wait("the pod " + name + " to start" + (why.isEmpty() ? "" : ": " + why));
        }
        if (state.facts().isEmpty()) {
            return state.waitForAnswer();
        }
        if (state.isMember(side, node)) {
            return new Step.Wait("the pod " + name + " to be ready");
        }
        return state.facts()
                .get()
                .member(name)
                .<Step>map(other -> new Step.Blocked(name + " has joined with the node ID " + other.id()
                        + " instead of " + node.id() + ", so it does not use the data on PersistentVolume "
                        + node.volume() + ". Check the mounts of this pod."))
                .orElse(new Step.Wait(name + " to join the cluster"));
    }

    private static Optional<ContainerStateWaiting> waiting(ContainerStatus container) {
        return Optional.ofNullable(container.getState()).map(ContainerState::getWaiting);
    }
}
