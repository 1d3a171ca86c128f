package dev.shardwright.e2e.harness;

import dev.shardwright.e2e.harness.run.Disturbance;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.RollableScalableResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The Deployment of the operator. Tests that run at the same time restart it one after the other. All tests must
 * tolerate a restart of a few seconds, or have their {@link OwnOperator}.
 */
public final class Operator {
    /** dev/e2e-existing sets the variable to the namespace of an operator that was already installed. */
    public static final String NAMESPACE =
            Objects.requireNonNullElse(System.getenv("E2E_OPERATOR_NAMESPACE"), "shardwright-system");

    public static final String CONTAINER = "operator";
    static final String NAME = "shardwright-operator";
    private static final Duration START = Duration.ofMinutes(3);

    private final KubernetesClient client;
    private final Hosts hosts;
    private final String namespace;

    Operator(KubernetesClient client, Hosts hosts, String namespace) {
        this.client = client;
        this.hosts = hosts;
        this.namespace = namespace;
    }

    public String namespace() {
        return namespace;
    }

    /** The operator's user name in the audit log of the API server. */
    public String user() {
        return "system:serviceaccount:" + namespace + ":" + NAME;
    }

    /** The operator's pods, except those that are terminating. */
    public List<Pod> pods() {
        return allPods().stream()
                .filter(p -> p.getMetadata().getDeletionTimestamp() == null)
                .toList();
    }

    private List<Pod> allPods() {
        Deployment deployment = deployment().require();
        return client.pods()
                .inNamespace(namespace)
                .withLabels(deployment.getSpec().getSelector().getMatchLabels())
                .list()
                .getItems();
    }

    /** The leader: the pod that holds the lease, or the only pod. */
    public Optional<Pod> leader() {
        List<Pod> pods = pods();
        Optional<Pod> holder = leaseHolder(pods);
        return holder.isPresent() || pods.size() != 1 ? holder : pods.stream().findFirst();
    }

    public Operator awaitReady() {
        Waiting.until("the operator ready", START, () -> pods().size() + " pods", () -> {
            int wanted = deployment().require().getSpec().getReplicas();
            List<Pod> pods = allPods();
            return pods.size() == wanted && pods.stream().allMatch(Readiness::isPodReady);
        });
        return this;
    }

    /**
     * Kills the leader's process as the kernel's out-of-memory killer would. Sends SIGKILL from the host, because the
     * first process of a container ignores signals from inside it. The kubelet restarts the container in the same pod.
     */
    public void crash() {
        podToKill().ifPresent(this::crash);
    }

    /** Like {@link #crash()}, but also force-deletes the pod, so that the next operator runs in a new pod. */
    public void kill() {
        Pod pod = podToKill().orElse(null);
        if (pod == null) {
            return;
        }
        crash(pod);
        try {
            client.pods()
                    .inNamespace(namespace)
                    .withName(Pods.name(pod))
                    .withGracePeriod(0)
                    .delete();
        } catch (KubernetesClientException gone) {
            Console.print("  its pod was already deleted: " + gone.getMessage());
        }
    }

    /** Kills the leader and waits for the next one. Deletes the lease, so that the next one can take it at once. */
    public synchronized void killAndAwaitNext() {
        awaitLeader();
        kill();
        lease().delete();
        awaitLeader();
    }

    /** No other test restarts the operator while this runs. */
    public synchronized void exclusively(Runnable body) {
        awaitLeader();
        body.run();
    }

    /** Waits until a pod is ready and holds the lease. */
    public void awaitLeader() {
        awaitReady();
        Waiting.until("a leader", START, () -> "", () -> leaseHolder(pods()).isPresent());
    }

    private Optional<Pod> leaseHolder(List<Pod> pods) {
        return leaderIdentity().flatMap(holder -> pods.stream()
                .filter(pod -> holder.startsWith(Pods.name(pod)))
                .findFirst());
    }

    /** Whether a replica has renewed the lease in time. Only then can it write. */
    public boolean holdsLease() {
        return Optional.ofNullable(lease().get())
                .map(Lease::getSpec)
                .filter(spec -> spec.getRenewTime() != null)
                .map(spec -> spec.getRenewTime().toInstant().plusSeconds(spec.getLeaseDurationSeconds()))
                .filter(end -> end.isAfter(Instant.now()))
                .isPresent();
    }

    /** The name under which the leader holds the lease. */
    Optional<String> leaderIdentity() {
        return Optional.ofNullable(lease().get()).map(lease -> lease.getSpec().getHolderIdentity());
    }

    private Resource<Lease> lease() {
        return client.leases().inNamespace(namespace).withName(NAME);
    }

    private Optional<Pod> podToKill() {
        Disturbance.OPERATOR.begin();
        return leader().or(() -> pods().stream().findFirst());
    }

    private void crash(Pod pod) {
        try {
            List<String> processes = hosts.processes(pod, CONTAINER);
            if (!processes.isEmpty()) {
                hosts.run(pod.getSpec().getNodeName(), "kill -9 " + String.join(" ", processes) + " || true");
            }
        } catch (IllegalStateException notStarted) {
            Console.print("  killed before its container ran: " + notStarted.getMessage());
        }
    }

    /** Sets the number of replicas and waits until they are ready. */
    public Operator scale(int replicas) {
        scaleWithoutWaiting(replicas);
        return awaitReady();
    }

    public void scaleWithoutWaiting(int replicas) {
        patch(Map.of("replicas", replicas));
    }

    public String image() {
        return deployment()
                .require()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getImage();
    }

    /** Changes the image, as an upgrade does, and waits until all pods run the new image. */
    public Operator use(String image) {
        patchContainer("image", image);
        Waiting.until("the operator from " + image, START, () -> allPods().size() + " pods", () -> allPods().stream()
                .allMatch(p ->
                        image.equals(p.getSpec().getContainers().getFirst().getImage()) && Readiness.isPodReady(p)));
        return awaitReady();
    }

    /** Sets an environment variable, or removes it if {@code value} is null, and waits until the operator is ready. */
    public synchronized Operator with(String variable, String value) {
        patchContainer(
                "env",
                List.of(
                        value == null
                                ? Map.of("name", variable, "$patch", "delete")
                                : Map.of("name", variable, "value", value)));
        Waiting.until("the operator with " + variable, START, () -> allPods().size() + " pods", () -> allPods().stream()
                .allMatch(p -> Readiness.isPodReady(p) && value(p, variable).equals(Optional.ofNullable(value))));
        return awaitReady();
    }

    /** Replaces the pods as {@code kubectl rollout restart} does, and waits until those from before are gone. */
    public synchronized Operator restarted() {
        Disturbance.OPERATOR.begin();
        List<String> before = allPods().stream().map(Pods::name).toList();
        patch(Map.of("template", Map.of("metadata", Map.of("annotations", Map.of("replaces", before.toString())))));
        Waiting.until("the restarted operator", START, () -> allPods().size() + " pods", () -> allPods().stream()
                .noneMatch(pod -> before.contains(Pods.name(pod))));
        return awaitReady();
    }

    private void patchContainer(String field, Object value) {
        patch(Map.of(
                "template", Map.of("spec", Map.of("containers", List.of(Map.of("name", CONTAINER, field, value))))));
    }

    /** Without a resourceVersion, because Kubernetes can write the status of the Deployment at any time. */
    private void patch(Map<String, ?> spec) {
        Disturbance.OPERATOR.begin();
        deployment().patch(PatchContext.of(PatchType.STRATEGIC_MERGE), Serialization.asJson(Map.of("spec", spec)));
    }

    private static Optional<String> value(Pod pod, String variable) {
        return pod.getSpec().getContainers().getFirst().getEnv().stream()
                .filter(e -> variable.equals(e.getName()))
                .map(EnvVar::getValue)
                .findFirst();
    }

    /** The pods of the operator, for a test that evicts or deletes them. */
    public List<Pod> podsToRemove() {
        Disturbance.OPERATOR.begin();
        return pods();
    }

    /** The last lines of the log of each pod. */
    public String log(int lines) {
        StringBuilder result = new StringBuilder();
        for (Pod pod : pods()) {
            result.append("--- ").append(Pods.name(pod)).append('\n');
            result.append(client.pods()
                    .inNamespace(namespace)
                    .withName(Pods.name(pod))
                    .tailingLines(lines)
                    .getLog());
        }
        return result.toString();
    }

    private RollableScalableResource<Deployment> deployment() {
        return client.apps().deployments().inNamespace(namespace).withName(NAME);
    }
}
