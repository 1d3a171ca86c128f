package dev.shardwright.cluster.observation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Pods;
import dev.shardwright.cluster.observation.NodeCondition.State;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** #780, ECK #3231, #8049: the status shows why a node does not start. */
class NodeConditionTest {
    private static final String PULL = ". Correct the podTemplate, or the access to the registry";
    private static final String LOG =
            ". The container ended with exit code 1. To see its log: kubectl logs es-data-0 -c elasticsearch --previous -n ns";
    private static final String RAISE =
            ". Raise it on the host, or set spec.kernel.maxMapCount.mode to InitContainer or DisableMmap";

    @Test
    void readyPodIsAMember() {
        assertCondition(pod().ready().build(), State.Member, "");
    }

    @Test
    void runningPodThatIsNotReadyJoins() {
        assertCondition(pod().running().build(), State.Joining, "");
    }

    /** opensearch-k8s-operator #405. */
    @Test
    void otherContainerDoesNotHideARunningElasticsearch() {
        assertCondition(
                pod().readyBesideBrokenHelper().build(),
                State.Unready,
                "the image of container help cannot be pulled: no such image" + PULL);
        assertCondition(
                pod().running().brokenHelper().build(),
                State.Joining,
                "the image of container help cannot be pulled: no such image" + PULL);
        Pod neverRan = pod().waiting("CreateContainerConfigError", "no key", 0, null)
                .helper()
                .build();
        assertCondition(neverRan, State.Failing, "no key");
        assertThat(NodeCondition.everRan(neverRan)).isFalse();
    }

    /** The container statuses on a lost Kubernetes node are no longer updated, so they stay ready. */
    @Test
    void podOfALostKubernetesNodeIsNotReady() {
        Pod pod = pod().condition("ContainersReady", "True")
                .condition("Ready", "False")
                .running()
                .build();
        pod.getStatus().getContainerStatuses().getFirst().setReady(true);
        assertCondition(pod, State.Joining, "");
    }

    @Test
    void newPodIsScheduledThenStarts() {
        assertCondition(pod().withoutStatus(), State.Scheduling, "");
        assertCondition(
                pod().initWaiting("prepare", "PodInitializing", null, 0, null).build(), State.Starting, "");
    }

    @Test
    void unschedulablePodReportsTheSchedulerMessage() {
        Pod pod = pod().unschedulable("0/3 nodes are available: 3 node(s) didn't match pod anti-affinity rules.")
                .build();
        assertCondition(
                pod,
                State.Scheduling,
                "no Kubernetes node fits: 0/3 nodes are available: 3 node(s) didn't match pod anti-affinity rules."
                        + " Add a host, or change spec.placement or the podTemplate");
        assertThat(NodeCondition.everRan(pod)).isFalse();
    }

    @Test
    void missingImageFails() {
        Pod pod = pod().waiting("ImagePullBackOff", "Back-off pulling image \"elastic:nope\"", 0, null)
                .build();
        assertCondition(
                pod, State.Failing, "the image of container elasticsearch cannot be pulled: ImagePullBackOff" + PULL);
        assertThat(NodeCondition.everRan(pod)).isFalse();
    }

    @Test
    void crashLoopReportsTheTerminationMessage() {
        Pod pod = pod().waiting(
                        "CrashLoopBackOff",
                        "back-off 5m0s restarting failed container",
                        6,
                        "x".repeat(3000) + "\nbootstrap check failure [1] of [1]: max virtual memory areas"
                                + " vm.max_map_count [65530] is too low, increase to at least [262144]\n")
                .build();
        NodeCondition condition = NodeCondition.of(pod);
        assertThat(condition.state()).isEqualTo(State.Failing);
        assertThat(condition.message())
                .startsWith("a bootstrap check failed: max virtual memory areas")
                .endsWith("vm.max_map_count [65530] is too low, increase to at least [262144]" + RAISE)
                .doesNotContain("\n", "back-off 5m0s")
                .hasSizeLessThanOrEqualTo(612);
        assertThat(NodeCondition.everRan(pod)).isTrue();
    }

    /** The message is what Elasticsearch 9.5.3 writes to the termination log. */
    @Test
    void nodeThatCannotStartReportsItsError() {
        String error = "The index [ancient/x] created in version [7.17.29] must be marked as read-only";
        assertCondition(
                pod().ended(1, "Error", "fatal exception while booting Elasticsearch: " + error + "\n")
                        .build(),
                State.Failing,
                error + LOG);
        assertCondition(
                pod().ended(78, "Error", "node validation exception\nbootstrap check failure [1] of [1]: too low: \n")
                        .build(),
                State.Failing,
                "a bootstrap check failed: too low" + LOG.replace("code 1", "code 78"));
    }

    /** The container runs between two crashes. The cause is still reported during that time. */
    @Test
    void nodeThatRestartsAfterACrashReportsTheCause() {
        Pod pod = pod().running().build();
        ContainerStatus status = pod.getStatus().getContainerStatuses().getFirst();
        status.setRestartCount(1);
        status.setLastState(new ContainerStateBuilder()
                .withNewTerminated()
                .withExitCode(1)
                .withStartedAt("2026-05-01T11:00:00Z")
                .withFinishedAt("2026-05-01T11:00:20Z")
                .withMessage("the index [ancient] is too old")
                .endTerminated()
                .build());
        assertCondition(pod, State.Joining, "the index [ancient] is too old" + LOG);
        assertThat(NodeCondition.hasFailingContainer(pod)).isTrue();

        PodCondition ready = new PodConditionBuilder()
                .withType("ContainersReady")
                .withStatus("False")
                .withLastTransitionTime("2026-05-01T11:00:12Z")
                .build();
        pod.getStatus().setConditions(List.of(ready));
        assertThat(NodeCondition.hasFailingContainer(pod)).isTrue();
        ready.setLastTransitionTime("2026-05-03T07:00:00Z");
        assertCondition(pod, State.Joining, "");
        pod.getStatus().setConditions(List.of());

        status.getLastState().getTerminated().setFinishedAt("2026-05-01T13:00:20Z");
        assertCondition(pod, State.Joining, "");
        status.getLastState().getTerminated().setFinishedAt("2026-05-01T11:00:20Z");
        status.getLastState().getTerminated().setExitCode(137);
        assertCondition(pod, State.Joining, "");
    }

    /** Otherwise Stalled would end with each new attempt. */
    @Test
    void nodeThatStartsAgainAfterOomKilledStillFails() {
        Pod pod = pod().running().build();
        pod.getStatus()
                .getContainerStatuses()
                .getFirst()
                .setLastState(new ContainerStateBuilder()
                        .withNewTerminated()
                        .withExitCode(137)
                        .withReason("OOMKilled")
                        .withStartedAt("2026-05-01T11:00:00Z")
                        .withFinishedAt("2026-05-01T11:00:20Z")
                        .endTerminated()
                        .build());
        assertThat(NodeCondition.hasFailingContainer(pod)).isTrue();
    }

    @Test
    void imageOfAnInitContainerOfTheOperatorIsThatOfTheSpec() {
        Pod pod = pod().initWaiting("max-map-count", "ErrImagePull", "not found", 0, null)
                .build();
        pod.getSpec().getContainers().getFirst().setImage("es:1");
        pod.getStatus().getInitContainerStatuses().getFirst().setImage("es:1");
        assertCondition(
                pod,
                State.Failing,
                "the image es:1 cannot be pulled: not found. Correct spec.version or spec.image, or the access to the registry");
    }

    @Test
    void pullErrorIsTheSameDuringItsBackOff() {
        String error =
                "failed to pull and unpack image \"es:1\": failed to resolve reference \"es:1\": es:1: not found";
        String message = "the image of container elasticsearch cannot be pulled: es:1: not found" + PULL;
        assertCondition(
                pod().waiting("ErrImagePull", "rpc error: code = NotFound desc = " + error, 0, null)
                        .build(),
                State.Failing,
                message);
        assertCondition(
                pod().waiting("ImagePullBackOff", "Back-off pulling image \"es:1\": ErrImagePull: " + error, 0, null)
                        .build(),
                State.Failing,
                message);
    }

    @Test
    void crashLoopWithoutATerminationMessageReportsTheBackOff() {
        assertCondition(
                pod().waiting("CrashLoopBackOff", "back-off 10s", 1, null).build(), State.Failing, "back-off 10s");
        assertCondition(
                pod().waiting("CreateContainerConfigError", null, 0, null).build(),
                State.Failing,
                "CreateContainerConfigError");
    }

    @Test
    void prepareThatFailsIsNamed() {
        Pod pod = pod().initWaiting(
                        "prepare",
                        "CrashLoopBackOff",
                        "back-off 20s",
                        2,
                        "vm.max_map_count on Kubernetes node n1 is 65530")
                .build();
        assertCondition(
                pod,
                State.Failing,
                "container prepare: vm.max_map_count on Kubernetes node n1 is 65530"
                        + LOG.replace("elasticsearch", "prepare"));
        assertThat(NodeCondition.everRan(pod)).as("Elasticsearch itself").isFalse();
        assertCondition(
                pod().prepared(1, "the volume is not writable").build(),
                State.Failing,
                "container prepare: the volume is not writable" + LOG.replace("elasticsearch", "prepare"));
    }

    @Test
    void longMessageOfAnEndedContainerKeepsItsEnd() {
        Pod pod =
                pod().ended(1, "Error", "java stack ".repeat(200) + "the cause").build();
        assertThat(NodeCondition.of(pod).message())
                .startsWith("java stack")
                .endsWith("the cause" + LOG)
                .hasSizeLessThanOrEqualTo(612);
    }

    @Test
    void missingMessageIsNeverReportedAsNull() {
        assertCondition(
                pod().ended(2, "Error", null).build(),
                State.Failing,
                "Elasticsearch ended with exit code 2, and the end of its log does not say why. To see its log: kubectl logs es-data-0 -c elasticsearch --previous -n ns");
        assertThat(NodeCondition.of(pod().ended(137, null, null).build()).message())
                .doesNotContain("null");
        assertThat(NodeCondition.of(pod().failed(null, null).build()).message()).doesNotContain("null");
    }

    @Test
    void oomKilledContainerReportsItsLimit() {
        String why =
                "Elasticsearch needed more memory than its limit of 700Mi (OOMKilled). Increase the limit in nodePools[].resources, or reduce nodePools[].heap";
        String log = "ERROR: Elasticsearch died while starting up, with exit code 137";
        assertCondition(pod().limitedTo("700Mi").ended(137, "OOMKilled", log).build(), State.Failing, why);
        assertCondition(pod().limitedTo("700Mi").crashing(137, "OOMKilled", log).build(), State.Failing, why);
    }

    private static String event(String level, String message, String more) {
        return "{\"@timestamp\":\"2026-05-01T12:00:00.000Z\", \"log.level\": \"" + level + "\", \"message\":\""
                + message + "\", \"ecs.version\": \"1.2.0\",\"service.name\":\"ES_ECS\",\"log.logger\":\"x\"" + more
                + "}\n";
    }

    private static final String SHUTDOWN = event("INFO", "stopping ...", "") + event("INFO", "closed", "")
            + "\nERROR: Elasticsearch died while starting up, with exit code 78\n";
    private static final String CHECK =
            "max virtual memory areas vm.max_map_count [65530] is too low, increase to at" + " least [262144]";

    @Test
    void failedBootstrapCheckIsNamed() {
        String log = event(
                        "ERROR",
                        "node validation exception\\n[1] bootstrap checks failed. You must address the points described in"
                                + " the following [1] lines before starting Elasticsearch. For more information see [x]"
                                + "\\nbootstrap check failure [1] of [1]: " + CHECK + "; for more information see [y]",
                        "")
                + SHUTDOWN;
        assertCondition(
                pod().crashing(78, "Error", log).build(), State.Failing, "a bootstrap check failed: " + CHECK + RAISE);
    }

    /** Kubernetes has only the last 2,048 bytes. */
    @Test
    void failedBootstrapCheckIsNamedAsFarAsItIsKnown() {
        String cut = CHECK.substring(20) + "\", \"ecs.version\": \"1.2.0\",\"service.name\":\"ES_ECS\"}\n" + SHUTDOWN;
        assertThat(NodeCondition.of(pod().ended(78, "Error", cut).build()).message())
                .isEqualTo("a bootstrap check failed: …" + CHECK.substring(20) + RAISE);
        Pod silent = pod().ended(78, "Error", SHUTDOWN).build();
        assertThat(NodeCondition.of(silent).message())
                .isEqualTo("a bootstrap check failed" + LOG.replace("code 1", "code 78"));
    }

    @Test
    void exceptionOfTheLogIsTheCause() {
        String log = event("WARN", "a warning", "")
                + event(
                        "ERROR",
                        "fatal exception while booting Elasticsearch",
                        ",\"error.type\":\"java.lang.IllegalArgumentException\",\"error.message\":\"unknown setting [x]\"")
                + event("ERROR", "another one", "")
                + SHUTDOWN;
        assertCondition(
                pod().ended(1, "Error", log).build(),
                State.Failing,
                "unknown setting [x]. Correct or remove it in spec.config or nodePools[].config. If it belongs to a plugin, add the plugin to spec.plugins");
        assertCondition(
                pod().ended(1, "Error", SHUTDOWN).build(),
                State.Failing,
                "Elasticsearch ended with exit code 1, and the end of its log does not say why. To see its log: kubectl logs es-data-0 -c elasticsearch --previous -n ns");
    }

    @Test
    void exitCodeZeroIsNotAFailure() {
        assertThat(NodeCondition.of(pod().ended(0, "Completed", null).build()).state())
                .isEqualTo(State.Starting);
    }

    @Test
    void evictedPodFails() {
        assertCondition(
                pod().failed("Evicted", "The node was low on resource: memory.").build(),
                State.Failing,
                "pod failed: The node was low on resource: memory.");
    }

    @Test
    void terminatingPodIsAlwaysLeaving() {
        assertCondition(pod().ready().leaving().build(), State.Leaving, "");
        assertCondition(pod().waiting("CrashLoopBackOff", "x", 3, "y").leaving().build(), State.Leaving, "");
    }

    private static void assertCondition(Pod pod, State state, String message) {
        assertThat(NodeCondition.of(pod))
                .extracting(NodeCondition::state, NodeCondition::message)
                .containsExactly(state, message);
    }

    private static Pods pod() {
        return Pods.of(Fixtures.cluster(), "data", 0);
    }
}
