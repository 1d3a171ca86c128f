package dev.shardwright.cli.logs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.kubectl.KubectlJson;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A pod, with the runs of its containers. Init containers come first. */
record LoggingPod(String name, boolean isTrial, List<Part> containers) {
    /** A container. */
    record Part(String name, boolean isReady, ContainerRun current, ContainerRun last) {
        static Part of(JsonNode status) {
            return new Part(
                    status.path("name").asText("its container"),
                    status.path("ready").asBoolean(),
                    new ContainerRun(status.path("state")),
                    new ContainerRun(status.path("lastState")));
        }

        boolean hasLog() {
            return current.isRunning() || current.hasEnded() || last.hasEnded();
        }

        boolean isFailing() {
            return current.hasFailed() || (current.isWaiting() && last.hasEnded());
        }
    }

    static LoggingPod of(JsonNode pod) {
        return new LoggingPod(
                KubectlJson.name(pod),
                pod.at("/metadata/labels").has(Labels.TRIAL_OF),
                Stream.of("initContainerStatuses", "containerStatuses")
                        .flatMap(list -> pod.path("status").path(list).valueStream())
                        .map(Part::of)
                        .toList());
    }

    Optional<Part> container(String wanted) {
        return containers.stream().filter(part -> part.name().equals(wanted)).findFirst();
    }

    Part main() {
        return container(Names.CONTAINER)
                .or(() -> container(KibanaNames.CONTAINER))
                .orElse(Part.of(MissingNode.getInstance()));
    }

    /** A failing container, the main one before others. If the main one has not started, the last that has. */
    Part mostTelling() {
        List<Part> mainFirst =
                Stream.concat(Stream.of(main()), containers.stream()).toList();
        return mainFirst.stream()
                .filter(Part::isFailing)
                .findFirst()
                .or(() -> Stream.concat(Stream.of(main()), containers.reversed().stream())
                        .filter(Part::hasLog)
                        .findFirst())
                .orElse(main());
    }
}
