package dev.shardwright.e2e.harness.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestPlugin;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.PodHttp;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A running cluster of another owner, on the newest version. Its {@link SourceOwner} creates the objects.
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
 *   <li>{@link #close} sets the volumes back to the reclaim policy Delete, so that they go with the namespace.
 * </ul>
 */
public final class SourceCluster implements AutoCloseable {
    /** The password of the user reporter in {@link Source#ECK}. No Secret contains it. */
    public static final String REPORTER_PASSWORD = "password-of-reporter";

    /** Elasticsearch copies a shard that has missed more than a tenth of its documents, so a few would not do. */
    public static final int DOCUMENTS = 10_000;

    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    private final TestNamespace namespace;
    private final KubernetesClient client;
    private final Source source;
    private final SourceOwner owner;
    private ElasticLogin login;
    private List<String> volumes = List.of();

    private record ElasticLogin(String password, String authority) {}

    private SourceCluster(TestNamespace namespace, Source source, int nodes) {
        this.namespace = namespace;
        this.client = namespace.client();
        this.source = source;
        this.owner = SourceOwner.of(source, namespace, SourceValues.of(source, namespace.name(), nodes));
    }

    /** Starts three nodes, and waits until they are ready and green. */
    public static SourceCluster start(TestNamespace namespace, Source source) {
        return start(namespace, source, 3);
    }

    /** For Bitnami, one of the nodes is the master, and the others are data nodes. */
    public static SourceCluster start(TestNamespace namespace, Source source, int nodes) {
        SourceCluster cluster = new SourceCluster(namespace, source, nodes);
        Console.print("  the old owner in " + namespace.name() + ": " + cluster.owner.description());
        cluster.owner.installCluster();
        cluster.login = cluster.currentLogin();
        cluster.awaitGreen(nodes);
        TestPlugin.refuseBesideRealModules(namespace, cluster::pods);
        cluster.volumes = cluster.claims().stream()
                .map(claim -> claim.getSpec().getVolumeName())
                .toList();
        cluster.owner.recordFormation(cluster);
        return cluster;
    }

    private ElasticLogin currentLogin() {
        return switch (source) {
            case ECK ->
                new ElasticLogin(
                        awaitSecret("shop-es-elastic-user", "elastic"),
                        awaitSecret("shop-es-http-certs-public", "ca.crt"));
            case ELASTIC_CHART ->
                new ElasticLogin(
                        awaitSecret("elasticsearch-master-credentials", "password"),
                        awaitSecret("elasticsearch-master-certs", "ca.crt"));
            case BITNAMI -> new ElasticLogin("", "");
        };
    }

    /** Asserts that a client which starts now finds the same password and authority in the old Secrets. */
    public void assertLoginStays() {
        ElasticLogin now = currentLogin();
        assertThat(now.password()).isEqualTo(login.password());
        assertThat(now.authority()).contains(login.authority().strip());
    }

    String awaitSecret(String secret, String key) {
        Waiting.until("the Secret " + secret, Duration.ofMinutes(2), () -> "", () -> !namespace
                .secret(secret, key)
                .isEmpty());
        return namespace.secret(secret, key);
    }

    public TestNamespace namespace() {
        return namespace;
    }

    public Source source() {
        return source;
    }

    SourceOwner owner() {
        return owner;
    }

    /** The password of the user elastic. It is empty without security. */
    public String password() {
        return login.password();
    }

    /** The authority of the certificate for HTTP. It is empty without security. */
    String authority() {
        return login.authority();
    }

    /** Upgrades the release of a chart with the same values. This restarts no pod. */
    public void upgradeRelease() {
        owner.installCluster();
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
        return elastic("elastic", password());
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
        return Elastic.of(this::pods, () -> http("elastic", password()));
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

    private PodHttp http(String user, String password) {
        return source.hasSecurity() ? new PodHttp(namespace, user, password, authority()) : PodHttp.plain(namespace);
    }

    List<PersistentVolumeClaim> claims() {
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
