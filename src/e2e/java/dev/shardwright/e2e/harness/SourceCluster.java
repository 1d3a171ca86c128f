package dev.shardwright.e2e.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A running cluster of another owner, on the newest version. Neither ECK nor Helm runs: only their objects exist.
 *
 * <pre>{@code
 * try (SourceCluster old = SourceCluster.start(namespace, Source.ECK)) {
 *     old.elastic().index("orders", 100);
 * }
 * }</pre>
 *
 * <ul>
 *   <li>{@link #elastic} asks the pods that the clients' Service selects at that moment, with the old password and the
 *       old CA. {@link #nodes} asks the old owner's pods.
 *   <li>As with a stopped ECK, the seed hosts of ECK's nodes are the addresses that the pods had at the start.
 *   <li>{@link #close} sets the volumes back to the reclaim policy Delete, so that they go with the namespace.
 * </ul>
 */
public final class SourceCluster implements AutoCloseable {
    /** Of the user elastic, in the sources with security. */
    public static final String PASSWORD = "password-of-elastic";

    /** Of the user reporter in {@link Source#ECK}. No Secret contains it. */
    public static final String REPORTER_PASSWORD = "password-of-reporter";

    /** Elasticsearch copies a shard that has missed more than a tenth of its documents, so a few would not do. */
    public static final int DOCUMENTS = 10_000;

    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    private final TestNamespace namespace;
    private final KubernetesClient client;
    private final Source source;
    private final Map<String, String> values;
    private List<String> volumes = List.of();

    private SourceCluster(TestNamespace namespace, Source source, int nodes) {
        this.namespace = namespace;
        this.client = namespace.client();
        this.source = source;
        this.values = SourceValues.of(source, namespace.name(), nodes);
    }

    /** Starts three nodes, and waits until they are ready and green. */
    public static SourceCluster start(TestNamespace namespace, Source source) {
        return start(namespace, source, 3);
    }

    /** For Bitnami, one of the nodes is the master, and the others are data nodes. */
    public static SourceCluster start(TestNamespace namespace, Source source, int nodes) {
        if (source == Source.ECK) {
            LocalKubernetes.requireBecauseIt("replaces a CRD of ECK");
        }
        SourceCluster cluster = new SourceCluster(namespace, source, nodes);
        cluster.apply();
        cluster.awaitGreen(nodes);
        TestPlugin.refuseInOfficialRun(namespace, cluster::pods);
        cluster.volumes = cluster.claims().stream()
                .map(claim -> claim.getSpec().getVolumeName())
                .toList();
        if (source == Source.ECK) {
            cluster.recordFormation();
        }
        return cluster;
    }

    /** All its objects, as YAML. */
    public String manifests() {
        return Template.fill(source.file(), values);
    }

    public String uuid() {
        try (Elastic api = nodes()) {
            return api.get("/").path("cluster_uuid").asText();
        }
    }

    /** The pods of the old owner. */
    public List<Pod> pods() {
        return podsOf(source.podLabels());
    }

    /** The names of the PersistentVolumes that it had at its start. */
    public List<String> volumes() {
        return volumes;
    }

    /** A client for the user elastic, as an application has it: for the pods that the Service selects now. */
    public Elastic elastic() {
        return elastic("elastic", PASSWORD);
    }

    public Elastic elastic(String user, String password) {
        return Elastic.of(this::podsOfService, () -> http(user, password));
    }

    /** For a source without security, after a takeover: the old Service and http, but with a password. */
    public Elastic elasticWithoutTls(String password) {
        return Elastic.of(this::podsOfService, () -> PodHttp.plain(namespace, "elastic", password));
    }

    /** A client for the user elastic on the pods of the old owner. */
    public Elastic nodes() {
        return Elastic.of(this::pods, () -> http("elastic", PASSWORD));
    }

    /** Waits until all pods of the old owner are ready, and the cluster is green with this number of nodes. */
    public void awaitGreen(int nodes) {
        try (Elastic api = nodes()) {
            api.awaitGreen(nodes, Cluster.FORMATION);
        }
        Waiting.until("ready pods of " + source, Cluster.FORMATION, () -> "", () -> pods().stream()
                .allMatch(Readiness::isPodReady));
    }

    /**
     * Creates an index with two shards, a replica and {@link #DOCUMENTS} documents. The primaries note only twice a minute
     * what each copy has. A copy that stops before that seems to have missed all documents, so this waits for it.
     */
    public void fill(String index) {
        try (Elastic api = nodes()) {
            api.send("PUT", "/" + index, """
                    {"settings": {"number_of_shards": 2, "number_of_replicas": 1}}""");
            api.index(index, DOCUMENTS);
            Waiting.until("current retention leases of " + index, Duration.ofMinutes(3), () -> "", () -> {
                JsonNode shards = api.get("/" + index + "/_stats/docs?level=shards")
                        .path("indices")
                        .path(index)
                        .path("shards");
                return shards.findValues("retaining_seq_no").size() == 8
                        && shards.valueStream()
                                .flatMap(JsonNode::valueStream)
                                .allMatch(SourceCluster::hasCurrentLeases);
            });
        }
    }

    private static boolean hasCurrentLeases(JsonNode copy) {
        long last = copy.at("/seq_no/max_seq_no").asLong();
        return copy.findValues("retaining_seq_no").stream().allMatch(number -> number.asLong() > last);
    }

    @Override
    public void close() {
        for (String volume : volumes) {
            if (client.persistentVolumes().withName(volume).get() != null) {
                client.persistentVolumes().withName(volume).patch(MERGE, """
                        {"spec": {"persistentVolumeReclaimPolicy": "Delete"}}""");
            }
        }
    }

    private void apply() {
        if (source == Source.ECK) {
            applyOwned();
        } else {
            namespace.apply(manifests());
        }
    }

    /** ECK owns its objects, except those with a label for the owner. */
    private OwnerReference applyOwned() {
        client.resource(Template.fill("sources/eck-crd.yaml", Map.of()))
                .forceConflicts()
                .serverSideApply();
        List<HasMetadata> objects = client.load(
                        new ByteArrayInputStream(manifests().getBytes(UTF_8)))
                .items();
        HasMetadata resource = objects.getFirst();
        Waiting.until(
                "the kind Elasticsearch", Duration.ofMinutes(1), () -> "", () -> namespace.apply(resource) != null);
        OwnerReference owner = new OwnerReferenceBuilder()
                .withApiVersion(resource.getApiVersion())
                .withKind(resource.getKind())
                .withName(resource.getMetadata().getName())
                .withUid(namespace.apply(resource).getMetadata().getUid())
                .build();
        for (HasMetadata object : objects.subList(1, objects.size())) {
            Map<String, String> labels = object.getMetadata().getLabels();
            if (labels.containsKey("common.k8s.elastic.co/type")
                    && !labels.containsKey("eck.k8s.elastic.co/owner-name")) {
                object.getMetadata()
                        .setOwnerReferences(List.of(owner.edit()
                                .withController(true)
                                .withBlockOwnerDeletion(true)
                                .build()));
            }
            namespace.apply(object);
        }
        return owner;
    }

    /** Does what ECK does when its cluster has formed. */
    private void recordFormation() {
        values.put("CLUSTER_UUID", uuid());
        values.put("INITIAL_MASTERS", "");
        values.put(
                "SEED_HOSTS",
                pods().stream().map(p -> p.getStatus().getPodIP() + ":9300").collect(joining("\\n")));
        String owned = Serialization.asJson(Map.of("metadata", Map.of("ownerReferences", List.of(applyOwned()))));
        claims().forEach(claim -> client.resource(claim).patch(MERGE, owned));
    }

    private PodHttp http(String user, String password) {
        return source.hasSecurity()
                ? new PodHttp(namespace, user, password, values.get("HTTP_CA").replace("\\n", "\n"))
                : PodHttp.plain(namespace);
    }

    private List<PersistentVolumeClaim> claims() {
        return client.persistentVolumeClaims()
                .inNamespace(namespace.name())
                .withLabels(source.podLabels())
                .list()
                .getItems();
    }

    private List<Pod> podsOfService() {
        return podsOf(client.services()
                .inNamespace(namespace.name())
                .withName(source.service())
                .require()
                .getSpec()
                .getSelector());
    }

    private List<Pod> podsOf(Map<String, String> labels) {
        return client.pods()
                .inNamespace(namespace.name())
                .withLabels(labels)
                .list()
                .getItems();
    }
}
