package dev.shardwright.takeover.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.takeover.objects.Json;
import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.plan.TakeoverRecord.Node;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Says why a node does not serve yet. */
final class PodWaits {
    private static final Set<String> PERMANENT = Set.of("InvalidImageName", "ImagePullBackOff", "ErrImageNeverPull");
    private static final int CRASHES = 3;

    private PodWaits() {}

    static Step of(Situation s, Side side, Node node) {
        String name = node.on(side).pod();
        Optional<KubeObject> found = s.pod(side, node).filter(pod -> !pod.isDeleting());
        if (found.isEmpty()) {
            return new Step.Wait(
                    "the pod " + name + " to be created" + (side == Side.NEW ? Preparation.stalled(s) : ""));
        }
        KubeObject pod = found.get();
        String kubectl = "kubectl -n " + s.namespace().name();
        for (String list : List.of("/status/initContainerStatuses", "/status/containerStatuses")) {
            for (JsonNode container : pod.at(list)) {
                String reason = container.at("/state/waiting/reason").asText();
                if (PERMANENT.contains(reason)
                        || (reason.equals("CrashLoopBackOff")
                                && container.path("restartCount").asInt() >= CRASHES)) {
                    return new Step.Blocked("The pod " + name + " does not start: " + reason
                            + ". See " + kubectl + " describe pod " + name + " and " + kubectl + " logs " + name
                            + " -c "
                            + container.path("name").asText() + ".");
                }
            }
        }
        if (pod.text("/status/phase").equals("Pending")) {
            String why = Json.entry(pod.at("/status/conditions"), "type", "PodScheduled")
                    .path("message")
                    .asText();
            return new Step.Wait("the pod " + name + " to start" + (why.isEmpty() ? "" : ": " + why));
        }
        if (s.facts().isEmpty()) {
            return s.waitForAnswer();
        }
        if (s.isMember(side, node)) {
            return new Step.Wait("the pod " + name + " to be ready");
        }
        return s.facts()
                .get()
                .member(name)
                .<Step>map(other -> new Step.Blocked(name + " has joined with the node ID " + other.id()
                        + " instead of " + node.id() + ", so it does not use the data on PersistentVolume "
                        + node.volume() + ". Check the mounts of this pod."))
                .orElse(new Step.Wait(name + " to join the cluster"));
    }
}
