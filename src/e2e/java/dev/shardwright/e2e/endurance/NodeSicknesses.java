package dev.shardwright.e2e.endurance;

import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.PodProcesses;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/** Faults of a node that last until the test runs the command in the status. Each method returns what it has done. */
record NodeSicknesses(Installation shop, Cleanup cleanup) {

    /** How often a node tries to write a file. The default of two minutes would only make rounds longer. */
    static final Duration VOLUME_CHECK = Duration.ofSeconds(15);

    /** A node that hangs uses all of its grace period. */
    private static final Duration STOP = Duration.ofMinutes(4);

    String hang(PodProcesses node) {
        node.freeze();
        return cure(node, "a node that hangs", "hangs", Duration.ZERO);
    }

    String makeVolumeReadOnly(PodProcesses node) {
        node.makeVolumeReadOnly();
        return cure(node, "a read-only volume", "cannot write to its volume", VOLUME_CHECK);
    }

    private String cure(PodProcesses node, String fault, String cause, Duration unnoticed) {
        Pattern advice =
                Pattern.compile("^NodeUnhealthy %1$s: .*%3$s.*?(kubectl delete pod %1$s( --[a-z0-9=-]+)* -n %2$s)"
                        .formatted(node.pod(), shop.api().namespace(), cause));
        AtomicReference<Optional<String>> command = new AtomicReference<>();
        cleanup.after(
                () -> {
                    command.set(new Diagnosis(shop, fault, unnoticed, advice)
                            .awaitInCluster(() -> isStopped(node))
                            .map(match -> match.group(1)));
                    command.get().ifPresent(printed -> Command.run(printed.split(" ", -1)));
                    Waiting.until("the end of " + node.pod(), STOP, () -> "", () -> node.jvms()
                            .isEmpty());
                },
                node::kill);
        return node.pod() + ", ended by " + command.get().orElse("another restart");
    }

    private boolean isStopped(PodProcesses node) {
        return node.jvms().isEmpty()
                || shop.observer().nodes().stream()
                        .anyMatch(pod -> Pods.name(pod).equals(node.pod()) && pod.isMarkedForDeletion());
    }
}
