package dev.shardwright.cluster.observation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.util.Json;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;

/**
 * The report of the prepare container about the volume of a node.
 *
 * @param dataEmpty whether the volume had no node state
 * @param offer whether the pod had a bootstrap offer
 */
public record PrepareResult(boolean dataEmpty, Offer offer) {
    /** What the node did with the bootstrap offer. */
    public enum Offer {
        /** There was no offer. */
        NONE,
        /** There was an offer, but the volume already held node state. */
        IGNORED,
        /** The node started with cluster.initial_master_nodes. */
        TAKEN
    }

    /** The report of a pod; empty if there is none yet or it is not valid. */
    public static Optional<PrepareResult> of(Pod pod) {
        return report(pod).flatMap(PrepareResult::read);
    }

    /** Whether a pod has turned off memory mapping, because vm.max_map_count of its host is too low. */
    public static boolean lacksMemoryMapping(Pod pod) {
        return report(pod).filter(json -> !json.path("mmap").asBoolean(true)).isPresent();
    }

    private static Optional<JsonNode> report(Pod pod) {
        if (pod.getStatus() == null || pod.getStatus().getInitContainerStatuses() == null) {
            return Optional.empty();
        }
        return pod.getStatus().getInitContainerStatuses().stream()
                .filter(s -> Names.PREPARE_CONTAINER.equals(s.getName()))
                .filter(s -> s.getState() != null && s.getState().getTerminated() != null)
                .map(s -> s.getState().getTerminated())
                .filter(t -> t.getExitCode() != null && t.getExitCode() == 0)
                .findFirst()
                .map(ContainerStateTerminated::getMessage)
                .flatMap(Json::parse);
    }

    private static Optional<PrepareResult> read(JsonNode json) {
        Offer offer =
                switch (json.path("offer").asText()) {
                    case "none" -> Offer.NONE;
                    case "ignored" -> Offer.IGNORED;
                    case "taken" -> Offer.TAKEN;
                    default -> null;
                };
        String data = json.path("data").asText();
        if (offer == null || !(data.equals("empty") || data.equals("present"))) {
            return Optional.empty();
        }
        return Optional.of(new PrepareResult(data.equals("empty"), offer));
    }
}
