package dev.shardwright.cli.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cli.takeover.objects.CommandLines;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.ObjectJson;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("the waits of a takeover, and the commands that it prints")
class WaitsTest {
    private static final String NEW_POD = "shop-default-0";

    private final World world = new World(Fixture.ECK, false, 1);

    private String lastWords() {
        assertThat(world.forwards()).as(world::output).isEqualTo(ExitCode.STOPPED);
        return world.output().substring(world.output().indexOf("Stopped: "));
    }

    /** Keeps the first new pod in this status. */
    private void holdNewPod(String status) {
        world.nodes.newNodesJoin = false;
        world.api.beforeRead = () -> world.api
                .find(Kind.POD, NEW_POD)
                .ifPresent(pod -> world.api.put(pod.with(json -> json.withObject("/status")
                        .setAll(ObjectJson.readYaml(status).orElseThrow()))));
    }

    @Test
    @DisplayName("if a port-forward fails, another pod is asked")
    void oneUnreachablePod() {
        world.unreachable = NEW_POD::equals;
        assertThat(world.forwards()).as(world::output).isEqualTo(ExitCode.DONE);
        assertThat(world.keptPods).isNotEmpty().doesNotContain(NEW_POD);
    }

    @Test
    @DisplayName("if each port-forward fails, it shows the cause and changes nothing")
    void noReachablePod() {
        world.unreachable = pod -> true;
        assertThat(world.forwards()).as(world::output).isEqualTo(ExitCode.REFUSED);
        assertThat(world.output()).contains("no port-forward: the kubelet does not answer");
    }

    @Test
    @DisplayName("a pod that does not start shows its last warning")
    void volumeIsNotMounted() {
        holdNewPod("phase: Pending");
        world.api.warnings.put("Pod " + NEW_POD, "FailedAttachVolume, Multi-Attach error");
        assertThat(lastWords()).contains(NEW_POD + " to start: the last warning is: FailedAttachVolume");
    }

    @Test
    @DisplayName("the failed readiness probe of a pod that has not joined is not shown as an error")
    void probeOfStartingPod() {
        world.nodes.newNodesJoin = false;
        world.api.warnings.put("Pod " + NEW_POD, "Unhealthy, Readiness probe failed");
        assertThat(lastWords())
                .contains("to join the cluster: its log says why")
                .doesNotContain("Unhealthy");
    }

    @Test
    @DisplayName("a container that waits shows why")
    void containerWaits() {
        holdNewPod(
                "{phase: Pending, containerStatuses: [{name: c, state: {waiting: {reason: CreateContainerConfigError, message: no Secret}}}]}");
        assertThat(lastWords()).contains("CreateContainerConfigError, no Secret");
    }

    @Test
    @DisplayName("an error that changes all the time is no progress")
    void changingError() {
        holdNewPod("phase: Pending");
        Runnable hold = world.api.beforeRead;
        world.api.beforeRead = () -> {
            hold.run();
            assertThat(world.now()).isBefore(Fixture.START.plus(Duration.ofHours(2)));
            world.api.warnings.put("Pod " + NEW_POD, "FailedMount at " + world.now());
        };
        assertThat(lastWords()).contains("No progress for 1 minutes", "FailedMount at");
    }

    @Test
    @DisplayName("each command reaches the same cluster, whatever characters the options have")
    void commandsCanBePasted() {
        List<String> connection = List.of("--context", "ann's $(cluster) #1", "--kubeconfig", "~my files/*.yaml");
        world.commands = new CommandLines(List.of("java", "-jar", "a b.jar"), connection, List.of("--source", "shop"));
        StoredObject resource = world.api.require(Kind.ECK, "shop");
        world.api.put(resource.with(json -> json.withObject("/metadata").remove("annotations")));
        assertThat(world.forwards()).isEqualTo(ExitCode.REFUSED);
        world.api.put(resource);
        Runnable controllers = world.api.beforeRead;
        holdNewPod("{containerStatuses: [{name: c, restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}}]}");
        assertThat(lastWords()).contains("CrashLoopBackOff");
        world.api.beforeRead = controllers;
        assertThat(world.backwards()).as(world::output).isEqualTo(ExitCode.DONE);
        world.nodes.newNodesJoin = true;
        assertThat(world.forwards()).as(world::output).isEqualTo(ExitCode.DONE);

        assertThat(Pasted.commands(world.output())).hasSizeGreaterThanOrEqualTo(8);
        Pasted.assertAllWork(
                world.output(),
                Stream.concat(Stream.of("-n", Fixture.NAMESPACE), connection.stream())
                        .toList());
    }
}
