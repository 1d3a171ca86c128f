package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.PodRestart;
import dev.shardwright.cluster.resources.revision.PodInputs;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;

/** Pods as a kubelet reports them. Each method adds one thing to the status. */
public final class Pods {
    private final PodBuilder pod;
    private final PodStatusBuilder status = new PodStatusBuilder().withPhase("Pending");

    private Pods(PodBuilder pod) {
        this.pod = pod;
    }

    /** A pod of the current revision of a pool, without any status yet. */
    public static Pods of(ElasticCluster cluster, String pool, int ordinal) {
        return of(
                cluster,
                pool,
                ordinal,
                cluster.getSpec()
                        .pool(pool)
                        .map(p -> PodInputs.of(cluster, p, OptionalInt.empty()).revision())
                        .orElse("gone"));
    }

    /** A pod of some revision. */
    public static Pods of(ElasticCluster cluster, String pool, int ordinal, String revision) {
        String name = cluster.getMetadata().getName();
        Map<String, String> labels = new HashMap<>(Labels.of(name));
        labels.put(Labels.POOL, pool);
        cluster.getSpec()
                .pool(pool)
                .filter(NodePool::isMasterEligible)
                .ifPresent(p -> labels.put(Labels.MASTER_ELIGIBLE, "true"));
        cluster.getSpec()
                .pool(pool)
                .filter(NodePool::holdsShards)
                .ifPresent(p -> labels.put(Labels.HOLDS_SHARDS, "true"));
        String node = Names.node(name, pool, ordinal);
        return new Pods(new PodBuilder()
                .withNewMetadata()
                .withNamespace(cluster.getMetadata().getNamespace())
                .withName(node)
                .withUid("uid-" + node)
                .withResourceVersion("1")
                .withCreationTimestamp("2026-05-01T11:00:00Z")
                .withLabels(labels)
                .addToAnnotations(Labels.REVISION, revision)
                .addToAnnotations(Labels.VERSION, cluster.getSpec().version())
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName(Names.CONTAINER)
                .withImage(cluster.getSpec().image(ElasticClusterSpec.REGISTRY))
                .endContainer()
                .endSpec());
    }

    public Pods onHost(String host) {
        pod.editSpec().withNodeName(host).endSpec();
        return this;
    }

    public Pods ip(String address) {
        status.withPodIP(address);
        return this;
    }

    public Pods createdAt(String time) {
        pod.editMetadata().withCreationTimestamp(time).endMetadata();
        return this;
    }

    /** A user has requested the restart of this pod at this time. */
    public Pods restartRequestedAt(Instant time) {
        pod.editMetadata()
                .addToAnnotations(
                        Labels.RESTART, PodRestart.request(pod.buildMetadata().getUid(), time))
                .endMetadata();
        return this;
    }

    public Pods leaving() {
        return leavingAt("2026-05-01T12:00:00Z");
    }

    /** The pod is deleted, and its grace period ends at this time. */
    public Pods leavingAt(String time) {
        pod.editMetadata().withDeletionTimestamp(time).endMetadata();
        return this;
    }

    public Pods failed(String reason, String message) {
        status.withPhase("Failed").withReason(reason).withMessage(message);
        return this;
    }

    public Pods unschedulable(String message) {
        status.addToConditions(new PodConditionBuilder()
                .withType("PodScheduled")
                .withStatus("False")
                .withReason("Unschedulable")
                .withMessage(message)
                .build());
        return this;
    }

    public Pods condition(String type, String value) {
        return condition(type, value, null);
    }

    public Pods condition(String type, String value, String since) {
        status.addToConditions(new PodConditionBuilder()
                .withType(type)
                .withStatus(value)
                .withLastTransitionTime(since)
                .build());
        return this;
    }

    /** Its readiness probe is the readiness port. */
    public Pods probedByPort() {
        pod.editSpec()
                .editFirstContainer()
                .withNewReadinessProbe()
                .withNewTcpSocket()
                .withNewPort(Names.READINESS_PORT)
                .endTcpSocket()
                .endReadinessProbe()
                .endContainer()
                .endSpec();
        return this;
    }

    /** Elasticsearch runs. */
    public Pods running() {
        return runningSince("2026-05-01T11:00:10Z");
    }

    /** Elasticsearch has been running since the given time. */
    public Pods runningSince(String time) {
        status.withPhase("Running")
                .addToContainerStatuses(new ContainerStatusBuilder()
                        .withName(Names.CONTAINER)
                        .withRestartCount(0)
                        .withNewState()
                        .withNewRunning(time)
                        .endState()
                        .build());
        return this;
    }

    /** Elasticsearch runs and is ready. */
    public Pods ready() {
        return readySince("2026-05-01T11:00:10Z");
    }

    /** Elasticsearch has been running and ready since the given time. */
    public Pods readySince(String time) {
        status.addToConditions(new PodConditionBuilder()
                .withType("Ready")
                .withStatus("True")
                .withLastTransitionTime(time)
                .build());
        return runningSince(time);
    }

    /** Elasticsearch is ready, and the container "help" of the same pod cannot start. */
    public Pods readyBesideBrokenHelper() {
        status.addToContainerStatuses(new ContainerStatusBuilder()
                .withName(Names.CONTAINER)
                .withReady(true)
                .withRestartCount(0)
                .withNewState()
                .withNewRunning("2026-05-01T11:00:10Z")
                .endState()
                .build());
        return condition("Ready", "False").brokenHelper();
    }

    /** The container "help" of the pod cannot start. */
    public Pods brokenHelper() {
        status.addToContainerStatuses(waitingStatus("help", "ImagePullBackOff", "no such image", 0, null)
                .build());
        return this;
    }

    /** The container "help" of the pod runs. */
    public Pods helper() {
        status.addToContainerStatuses(new ContainerStatusBuilder()
                .withName("help")
                .withReady(true)
                .withRestartCount(0)
                .withNewState()
                .withNewRunning("2026-05-01T11:00:10Z")
                .endState()
                .build());
        return this;
    }

    /** The Elasticsearch container is in the state Waiting. */
    public Pods waiting(String reason, String message, int restarts, String terminationMessage) {
        status.addToContainerStatuses(waitingStatus(Names.CONTAINER, reason, message, restarts, terminationMessage)
                .build());
        return this;
    }

    /** An init container is in the state Waiting. */
    public Pods initWaiting(String container, String reason, String message, int restarts, String terminationMessage) {
        status.addToInitContainerStatuses(waitingStatus(container, reason, message, restarts, terminationMessage)
                .build());
        status.addToContainerStatuses(
                waitingStatus(Names.CONTAINER, "PodInitializing", null, 0, null).build());
        return this;
    }

    /** An init container runs, and Elasticsearch waits for it. */
    public Pods initRunningSince(String container, String time) {
        status.addToInitContainerStatuses(new ContainerStatusBuilder()
                .withName(container)
                .withRestartCount(0)
                .withNewState()
                .withNewRunning(time)
                .endState()
                .build());
        return waiting("PodInitializing", null, 0, null);
    }

    /** An init container that goes on running beside the others. */
    public Pods sidecar(String container, String since, boolean hasStarted) {
        pod.editSpec()
                .addNewInitContainer()
                .withName(container)
                .withRestartPolicy("Always")
                .endInitContainer()
                .endSpec();
        status.addToInitContainerStatuses(new ContainerStatusBuilder()
                .withName(container)
                .withRestartCount(0)
                .withStarted(hasStarted)
                .withNewState()
                .withNewRunning(since)
                .endState()
                .build());
        return this;
    }

    /** Elasticsearch ran until the Kubernetes node was restarted. Since then, an init container crashes. */
    public Pods initCrashingAfterReboot(String container) {
        status.addToInitContainerStatuses(
                waitingStatus(container, "CrashLoopBackOff", "back-off 5m0s", 6, "no such host")
                        .build());
        return ended(255, "Unknown", null);
    }

    /** The Elasticsearch container has just terminated. */
    public Pods ended(int exitCode, String reason, String message) {
        status.addToContainerStatuses(new ContainerStatusBuilder()
                .withName(Names.CONTAINER)
                .withRestartCount(0)
                .withNewState()
                .withNewTerminated()
                .withExitCode(exitCode)
                .withReason(reason)
                .withMessage(message)
                .endTerminated()
                .endState()
                .build());
        return this;
    }

    /** Sets the memory limit of the Elasticsearch container. */
    public Pods limitedTo(String memory) {
        pod.editSpec()
                .editFirstContainer()
                .withNewResources()
                .addToLimits("memory", new Quantity(memory))
                .endResources()
                .endContainer()
                .endSpec();
        return this;
    }

    /** The Elasticsearch container is in CrashLoopBackOff. */
    public Pods crashing(int exitCode, String reason, String message) {
        status.addToContainerStatuses(waitingStatus(Names.CONTAINER, "CrashLoopBackOff", "back-off 5m0s", 6, message)
                .editLastState()
                .editTerminated()
                .withExitCode(exitCode)
                .withReason(reason)
                .endTerminated()
                .endLastState()
                .build());
        return this;
    }

    /** The prepare container has terminated with this exit code and termination message. */
    public Pods prepared(int exitCode, String message) {
        status.addToInitContainerStatuses(new ContainerStatusBuilder()
                .withName(Names.PREPARE_CONTAINER)
                .withRestartCount(0)
                .withNewState()
                .withNewTerminated()
                .withExitCode(exitCode)
                .withMessage(message)
                .endTerminated()
                .endState()
                .build());
        return this;
    }

    /** The prepare container has succeeded and written this report. */
    public Pods reports(String data, String offer) {
        return prepared(0, "{\"data\":\"" + data + "\",\"offer\":\"" + offer + "\"}\n");
    }

    public Pod build() {
        return pod.withStatus(status.build()).build();
    }

    /** Without any status, as just created. */
    public Pod withoutStatus() {
        return pod.build();
    }

    private static ContainerStatusBuilder waitingStatus(
            String container, String reason, String message, int restarts, String terminationMessage) {
        ContainerStatusBuilder waiting = new ContainerStatusBuilder()
                .withName(container)
                .withRestartCount(restarts)
                .withNewState()
                .withNewWaiting(message, reason)
                .endState();
        return terminationMessage == null
                ? waiting
                : waiting.withNewLastState()
                        .withNewTerminated()
                        .withExitCode(1)
                        .withMessage(terminationMessage)
                        .endTerminated()
                        .endLastState();
    }
}
