package dev.shardwright.e2e.harness;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.e2e.harness.clients.PodHttp;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One ElasticCluster in a namespace, as a user sees it. */
public final class Cluster {
    /** The timeout for a cluster to form. It is enough for five nodes on two cores. */
    public static final Duration FORMATION = Duration.ofMinutes(6);

    private final TestNamespace namespace;
    private final String name;

    Cluster(TestNamespace namespace, String name) {
        this.namespace = namespace;
        this.name = name;
    }

    public TestNamespace namespace() {
        return namespace;
    }

    public String name() {
        return name;
    }

    public Resource<ElasticCluster> resource() {
        return namespace
                .client()
                .resources(ElasticCluster.class)
                .inNamespace(namespace.name())
                .withName(name);
    }

    /** The status, if the operator has written one. */
    public Optional<ElasticClusterStatus> status() {
        return Optional.ofNullable(resource().get()).map(ElasticCluster::getStatus);
    }

    public Optional<Condition> condition(String type) {
        return status().stream()
                .flatMap(s -> s.conditions().stream())
                .filter(c -> c.getType().equals(type))
                .findFirst();
    }

    public boolean is(String type) {
        return condition(type).filter(c -> "True".equals(c.getStatus())).isPresent();
    }

    /** Waits until the operator has observed the latest spec and the condition has the wanted status. */
    public Condition await(String type, String wanted, Duration atMost) {
        AtomicReference<Condition> found = new AtomicReference<>();
        Waiting.until(type + "=" + wanted + " of " + name, atMost, this::progress, () -> {
            currentStatus()
                    .flatMap(s -> Conditions.find(s.conditions(), type))
                    .filter(c -> wanted.equals(c.getStatus()))
                    .ifPresent(found::set);
            return found.get() != null;
        });
        if (type.equals("Ready") || type.equals("Reconciling")) {
            checkClaims();
        }
        return found.get();
    }

    /** Waits until the message of Stalled contains the text. A wait that may end by itself has the status False. */
    public Condition awaitStalledMessage(String text, Duration atMost) {
        AtomicReference<Condition> found = new AtomicReference<>();
        Waiting.until("the status of " + name + " to say " + text, atMost, this::progress, () -> {
            condition("Stalled").filter(c -> c.getMessage().contains(text)).ifPresent(found::set);
            return found.get() != null;
        });
        return found.get();
    }

    /** Waits until the operator has observed the latest spec, and the cluster is Ready and green. */
    public Cluster awaitGreen() {
        Waiting.until(name + " green", FORMATION, this::progress, this::isGreen);
        return checkClaims();
    }

    /**
     * Waits until the operator has applied the latest spec: the cluster is green, is neither Reconciling nor Stalled,
     * and the plan keeps every node.
     */
    public Cluster awaitSettled(Duration atMost) {
        Waiting.until(name + " settled", atMost, this::progress, this::isSettled);
        return checkClaims();
    }

    /** Lets the witness check the status. Call it after a wait of your own for a green status. */
    public Cluster checkClaims() {
        TestPlugin.refuseBesideRealModules(namespace, this::pods);
        Claims.check(namespace, ElasticCluster.class, name);
        return this;
    }

    public boolean isSettled() {
        return currentStatus()
                .filter(s -> isGreen(s) && !isTrue(s, "Reconciling") && !isTrue(s, "Stalled"))
                .filter(s -> s.plan().stream().allMatch(p -> p.intent() == Intent.Keep && p.blockedBy() == null))
                .isPresent();
    }

    /** The plan for each node, from the status. */
    public List<NodePlanStatus> plan() {
        return status().map(ElasticClusterStatus::plan).orElse(List.of());
    }

    /** Waits until an entry of the plan matches, and returns that entry. */
    public NodePlanStatus awaitPlan(String what, Duration atMost, Predicate<NodePlanStatus> wanted) {
        AtomicReference<NodePlanStatus> found = new AtomicReference<>();
        Waiting.until(what, atMost, this::progress, () -> {
            plan().stream().filter(wanted).findFirst().ifPresent(found::set);
            return found.get() != null;
        });
        Console.print("  " + found.get());
        return found.get();
    }

    public boolean isGreen() {
        return currentStatus().filter(Cluster::isGreen).isPresent();
    }

    private static boolean isGreen(ElasticClusterStatus status) {
        return isTrue(status, "Ready") && "green".equals(status.health());
    }

    private static boolean isTrue(ElasticClusterStatus status, String type) {
        return Conditions.find(status.conditions(), type)
                .filter(c -> "True".equals(c.getStatus()))
                .isPresent();
    }

    /** The status, if it is that of the latest spec. A wait judges one answer: parts of several may never have held together. */
    private Optional<ElasticClusterStatus> currentStatus() {
        ElasticCluster now = resource().get();
        return Optional.ofNullable(now.getStatus())
                .filter(s -> now.getMetadata().getGeneration().equals(s.observedGeneration()));
    }

    /** The cluster UUID in the status. */
    public String uuid() {
        return status().map(ElasticClusterStatus::clusterUUID).orElseThrow();
    }

    public List<Pod> pods() {
        return podsOf(Labels.selector(name));
    }

    public List<Pod> pods(String pool) {
        return podsOf(Labels.selector(name, pool));
    }

    /** The pod with this name, if it exists. */
    public Optional<Pod> pod(String pod) {
        return namespace.pod(pod);
    }

    public List<StatefulSet> statefulSets() {
        return namespace
                .client()
                .apps()
                .statefulSets()
                .inNamespace(namespace.name())
                .withLabels(Labels.selector(name))
                .list()
                .getItems();
    }

    /** The volume claims, including those of deleted resources with the same name. */
    public List<PersistentVolumeClaim> claims() {
        return namespace
                .client()
                .persistentVolumeClaims()
                .inNamespace(namespace.name())
                .withLabels(Labels.selector(name))
                .list()
                .getItems();
    }

    /** The UID of each volume claim, by its name. */
    public Map<String, String> claimUids() {
        return claims().stream().collect(Collectors.toMap(c -> c.getMetadata().getName(), c -> c.getMetadata()
                .getUid()));
    }

    /** Waits until a claim of this name exists that does not have this UID. */
    public void awaitNewClaim(String claim, String oldUid, Duration atMost) {
        Waiting.until(
                "a new claim " + claim,
                atMost,
                this::progress,
                () -> !oldUid.equals(claimUids().getOrDefault(claim, oldUid)));
    }

    /** The full DNS name of its Service, with the domain that the kubelet has given to its pods. */
    public String serviceName() {
        String suffix = Stream.of(
                        file(Pods.name(pods().getFirst()), "/etc/resolv.conf").split("\\s+", -1))
                .filter(word -> word.startsWith(namespace.name() + ".svc."))
                .findFirst()
                .orElseThrow();
        return Names.httpService(name) + "." + suffix;
    }

    /** The names of the pods to which its Service sends new connections. */
    public List<String> endpoints() {
        return endpoints(Names.httpService(name));
    }

    /** The names of the pods to which a Service sends new connections. */
    public List<String> endpoints(String service) {
        return namespace
                .client()
                .discovery()
                .v1()
                .endpointSlices()
                .inNamespace(namespace.name())
                .withLabel("kubernetes.io/service-name", service)
                .list()
                .getItems()
                .stream()
                .filter(slice -> slice.getEndpoints() != null)
                .flatMap(slice -> slice.getEndpoints().stream())
                .filter(endpoint -> Boolean.TRUE.equals(endpoint.getConditions().getReady()))
                .map(endpoint -> endpoint.getTargetRef().getName())
                .toList();
    }

    /** The UID and restart count of each pod, by pod name. They change when a pod is restarted or replaced. */
    public Map<String, String> incarnations() {
        Map<String, String> result = new TreeMap<>();
        for (Pod pod : pods()) {
            result.put(pod.getMetadata().getName(), pod.getMetadata().getUid() + " restarts=" + Pods.restarts(pod));
        }
        return result;
    }

    /** Reads a file in the Elasticsearch container of a pod. */
    public String file(String pod, String path) {
        return Exec.shell(namespace.client(), namespace.name(), pod, "elasticsearch", "cat " + path);
    }

    public Elastic elastic() {
        return Elastic.of(this);
    }

    /** A client that keeps connections open. Use it in one thread, for many requests that the caller retries. */
    public Elastic keptOpen() {
        return Elastic.keptOpen(this);
    }

    /** Logs in as this user, and returns the type of the realm that knows the user. */
    public String logIn(String user, String password) {
        try (Elastic api = elasticAs(user, password)) {
            return api.get("/_security/_authenticate")
                    .at("/authentication_realm/type")
                    .asText();
        }
    }

    /** A client for another user than elastic with its generated password. */
    public Elastic elasticAs(String user, String password) {
        String authority = namespace.secret(Names.httpCertificates(name), "ca.crt");
        return Elastic.of(this::pods, () -> new PodHttp(namespace, user, password, authority));
    }

    public void deletePod(String pod) {
        namespace.client().pods().inNamespace(namespace.name()).withName(pod).delete();
    }

    /** Deletes a pod, and waits until Kubernetes has created the next one. */
    public void replacePod(String pod) {
        String old = Pods.uid(pod(pod).orElseThrow());
        deletePod(pod);
        Waiting.until("a new pod " + pod, Duration.ofMinutes(3), this::progress, () -> pod(pod).filter(
                        found -> !Pods.uid(found).equals(old))
                .isPresent());
    }

    /** Deletes the resource and waits until its pods are gone. */
    public void delete() {
        resource().delete();
        Waiting.until(
                "pods of " + name + " gone",
                Duration.ofMinutes(3),
                () -> pods().size() + " pods left",
                () -> pods().isEmpty());
    }

    /** A one-line summary of the status. */
    public String progress() {
        return status().map(s -> "nodes %s, health %s, waits for %s%s"
                        .formatted(
                                s.nodes(),
                                s.health(),
                                s.waitingFor(),
                                condition("Stalled")
                                        .filter(c -> "True".equals(c.getStatus()))
                                        .map(c -> ", stalled: " + c.getReason() + ": " + c.getMessage())
                                        .orElse("")))
                .orElse("no status yet, " + pods().size() + " pods");
    }

    private List<Pod> podsOf(Map<String, String> labels) {
        return namespace
                .client()
                .pods()
                .inNamespace(namespace.name())
                .withLabels(labels)
                .list()
                .getItems();
    }

    /** The trial pods that exist now. */
    public List<Pod> trialPods() {
        return namespace()
                .client()
                .pods()
                .inNamespace(namespace().name())
                .withLabel(Labels.TRIAL_OF, name())
                .list()
                .getItems();
    }

    /** The events of the resource, the oldest first, each as "Type Reason: message". */
    public List<String> events() {
        return namespace()
                .client()
                .v1()
                .events()
                .inNamespace(namespace().name())
                .withField("involvedObject.kind", "ElasticCluster")
                .withField("involvedObject.name", name())
                .list()
                .getItems()
                .stream()
                .sorted(Comparator.comparing(Event::getLastTimestamp))
                .map(event -> event.getType() + " " + event.getReason() + ": " + event.getMessage())
                .toList();
    }
}
