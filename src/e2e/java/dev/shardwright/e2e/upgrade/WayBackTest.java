package dev.shardwright.e2e.upgrade;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.base.kubernetes.json.ClientJson;
import dev.shardwright.cli.convert.text.Documents;
import dev.shardwright.cli.kubeconfig.KubernetesAccess;
import dev.shardwright.cli.preview.Manifest;
import dev.shardwright.cli.preview.live.LiveCluster;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.KibanaResource;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.Repeatedly;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.e2e.harness.run.Figures;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows docs/upgrade-elasticsearch.md from the rehearsal to the second cluster. */
@EndToEnd
@Tag("full")
@Order(EndToEnd.LONGEST)
@DisplayName("The way back from an upgrade")
class WayBackTest {
    private static final Duration SOON = Duration.ofMinutes(6);
    private static final String EVICTED = "search-data-0";
    private static final String PASSWORD = "password-of-anna";
    private static final int PRODUCTS = 3_000;

    /** When each order was confirmed, by its id. */
    private final Map<String, Instant> confirmed = new ConcurrentHashMap<>();

    private TestNamespace namespace;
    private Resources resources;
    private UpgradePage page;
    private Cluster search;

    @Test
    @DisplayName(
            "8.19 -> 9 -> 8.19 with an eviction during the snapshot: 0 earlier documents lost, logins and backups work")
    void rehearseUpgradeAndGoBack(TestNamespaces namespaces, Operator operator, Figures figures) throws IOException {
        operator.awaitReady();
        KibanaResource.provideImages(AVAILABLE.major(8), AVAILABLE.major(9));
        namespace = namespaces.open("way-back");
        resources = new Resources(namespace);
        S3Server minio = S3Server.minio(namespace).bucket("my-backups");
        page = UpgradePage.read(namespace, minio);
        install(minio);
        KibanaResource kibana = applyContentAndKibana(search);
        String connector = kibana.createConnector();
        addUsers();

        rehearse();
        assertThat(previewOfUpgrade()).anyMatch(note -> note.contains("the upgrade waits for a Snapshot"));
        page.run("{\"name\": \"backups\"}");
        assertThat(previewOfUpgrade()).anyMatch(note -> note.contains("before a Snapshot of the whole cluster"));
        upgradeWithEviction();
        Waiting.until("the upgrade of Kibana", SOON, kibana::state, () -> kibana.version()
                .equals(Optional.of(AVAILABLE.major(9))));
        kibana.awaitReady();
        takeSnapshot("after-the-upgrade");
        List<String> files = minio.objects("my-backups", "search/ind");

        String[] snapshot = page.run(".status.upgradeSnapshot.snapshot").strip().split(" ", -1);
        assertThat(snapshot).endsWith("Taken", AVAILABLE.major(8));
        assertThatThrownBy(() -> namespace.apply(ClusterManifest.of(search).withVersion(AVAILABLE.major(8))))
                .hasMessageContaining("upgrade-elasticsearch.md");
        Cluster back = restore(snapshot[0]);
        page.run("delete escontent");
        assertThat(applyContentAndKibana(back).runsConnector(connector)).isTrue();
        page.run("patch esuser");

        assertOrders(back, Instant.parse(snapshot[1]), figures);
        assertThat(back.elastic().count("products")).isEqualTo(PRODUCTS);
        assertLogins(back);
        assertOwnBackups(back);
        assertThat(minio.objects("my-backups", "search/ind")).isEqualTo(files);
        assertThat(back.awaitSettled(SOON).status().orElseThrow().version()).isEqualTo(AVAILABLE.major(8));
    }

    private void install(S3Server minio) {
        namespace.apply(minio.keys().credentials("backup-keys"));
        resources.apply("SnapshotRepository", "backups", """
                clusterRef: {name: search}
                s3: {bucket: my-backups, basePath: search, %s, credentials: {type: Static, secretName: backup-keys}}
                settings: {max_snapshot_bytes_per_sec: 10kb}
                """.formatted(UpgradePage.location(minio)));
        search = namespace
                .apply(ClusterManifest.load("small")
                        .named("search")
                        .withVersion(AVAILABLE.major(8))
                        .putInPool("master", "roles", "[master, data, ingest]")
                        .putInPool("data", "replicas", "1"))
                .awaitGreen();
    }

    private KibanaResource applyContentAndKibana(Cluster cluster) {
        resources.apply("ClusterContent", "shop", """
                clusterRef: {name: %s}
                indices:
                  orders: {settings: {number_of_shards: 2, auto_expand_replicas: 0-1}}
                  products: {settings: {number_of_shards: 2, auto_expand_replicas: 0-1}}
                roles:
                  shop: {indices: [{names: [orders], privileges: [read, write]}]}
                """.formatted(cluster.name()));
        page.shell("kubectl wait escontent/shop --for=condition=Ready --timeout=5m");
        return new KibanaResource(cluster, "search").apply().awaitReady();
    }

    private void addUsers() {
        resources.apply("ElasticUser", "shop", "{clusterRef: {name: search}, roles: [shop]}");
        search.elastic()
                .send("PUT", "/_security/user/anna", "{\"password\": \"" + PASSWORD + "\", \"roles\": [\"shop\"]}");
    }

    private void rehearse() {
        order(search.elastic());
        takeSnapshot("last-night");
        namespace.apply(page.block("metadata: {name: rehearsal}"));
        page.run("patch esc rehearsal");
        Cluster copy = namespace.cluster("rehearsal").awaitSettled(SOON);
        assertThat(orders(copy)).isEqualTo(confirmed.keySet());
        page.run("delete esc/rehearsal");
        Waiting.until("no volumes of the copy", SOON, copy::progress, () -> copy.claims()
                .isEmpty());
    }

    private List<String> previewOfUpgrade() {
        String yaml = ClusterManifest.of(search).withVersion(AVAILABLE.major(9)).yaml();
        try (LiveCluster live = new LiveCluster(
                KubernetesAccess.of(
                        new KubernetesClientBuilder()
                                .withKubernetesSerialization(ClientJson.serialization())
                                .withConfig(namespace.client().getConfiguration())
                                .build(),
                        namespace.name()),
                namespace.name())) {
            return live.compare(Manifest.allIn(Documents.parse(yaml).list(), namespace.name()))
                    .getFirst()
                    .notes();
        }
    }

    private void upgradeWithEviction() {
        Elastic elastic = search.elastic();
        // No snapshot has these yet, so the next one is slow.
        elastic.index("products", PRODUCTS, number -> "{\"id\": \"" + UUID.randomUUID() + "\"}");
        Pod old = search.pod(EVICTED).orElseThrow();
        assertThat(page.run("condition=Upgradeable")).contains("condition met");
        String[] editAndWait = page.block("\"check\": null").split("\n", 2);
        try (Repeatedly writer = Repeatedly.every("orders", Duration.ofMillis(500), () -> order(search.elastic()))) {
            page.shell(editAndWait[0]);
            Waiting.until("the snapshot", SOON, search::progress, () -> !elastic.get("/_snapshot/backups/_current")
                    .path("snapshots")
                    .isEmpty());
            // The budget refuses a drain during a snapshot. An eviction for lack of memory does not ask it.
            namespace.client().pods().resource(old).withGracePeriod(1).delete();
            Waiting.until("a new pod " + EVICTED, SOON, search::progress, () -> search.pod(EVICTED)
                    .filter(pod -> !Pods.uid(pod).equals(Pods.uid(old)))
                    .isPresent());
            assertThat(image(search.pod(EVICTED).orElseThrow())).isEqualTo(image(old));
            page.shell(editAndWait[1]);
            assertThat(writer.times()).isPositive();
        }
        search.awaitSettled(SOON);
        page.shell("kubectl get essnap");
    }

    /** Without the name, the recovery must stop, and lead to the same snapshot as the status of the upgraded cluster. */
    private Cluster restore(String snapshot) {
        String manifests = page.block("<snapshot>");
        namespace.apply(manifests.replace("snapshot: <snapshot>", ""));
        Cluster back = namespace.cluster("search-8");
        String message = back.awaitStalledMessage("a later version", SOON).getMessage();
        Console.print("  " + message);
        assertThat(message).contains("spec.restoreFrom.snapshot: \"" + snapshot + '"');
        assertThat(back.endpoints()).isEmpty();

        namespace.apply(manifests.replace("<snapshot>", snapshot));
        page.run("wait esc/search-8");
        return back;
    }

    private void assertOrders(Cluster back, Instant snapshotStart, Figures figures) {
        List<String> earlier = confirmed.keySet().stream()
                .filter(id -> confirmed.get(id).isBefore(snapshotStart))
                .toList();
        Set<String> restored = orders(back);
        figures.record("way-back-confirmed", confirmed.size());
        figures.record("way-back-confirmed-before-snapshot", earlier.size());
        figures.record("way-back-restored", restored.size());
        assertThat(earlier).hasSizeGreaterThan(1);
        assertThat(restored).containsAll(earlier);
        assertThat(orders(search)).containsAll(confirmed.keySet());
    }

    private void assertLogins(Cluster back) {
        assertThat(back.logIn("anna", PASSWORD)).isEqualTo("native");
        assertThat(namespace.secret("shop", "url")).contains("search-8-http");
        assertThat(namespace.secret("shop", "ca.crt"))
                .contains(namespace.secret("search-8-http-certs", "ca.crt").strip());
        try (Elastic shop =
                back.elasticAs(namespace.secret("shop", "username"), namespace.secret("shop", "password"))) {
            order(shop);
        }
    }

    private void assertOwnBackups(Cluster back) {
        page.shell(
                "kubectl patch essched search-8-nightly --type merge -p '{\"spec\": {\"schedule\": \"* * * * *\"}}'");
        Waiting.until("a run of the schedule as the recovery point", SOON, back::progress, () -> back.status()
                .map(status -> status.recoveryPoint())
                .map(point -> point.snapshot())
                .orElse("")
                .startsWith("search-8-nightly"));
    }

    private void takeSnapshot(String name) {
        resources.apply("Snapshot", name, "repositoryRef: {name: backups}");
        resources.await(Snapshot.class, name, "Succeeded", "True", "Completed", SOON);
    }

    private void order(Elastic elastic) {
        String id = elastic.send("POST", "/orders/_doc?timeout=5s", "{}")
                .required("_id")
                .asText();
        confirmed.put(id, Instant.now());
    }

    private static Set<String> orders(Cluster cluster) {
        cluster.elastic().send("POST", "/orders/_refresh", null);
        return Set.copyOf(cluster.elastic()
                .get("/orders/_search?size=10000&filter_path=hits.hits._id")
                .findValuesAsText("_id"));
    }

    private static String image(Pod pod) {
        return pod.getSpec().getContainers().getFirst().getImage();
    }
}
