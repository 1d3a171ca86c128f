package dev.shardwright.e2e.migration;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Repeatedly;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.PodHttp;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.e2e.harness.manual.ManualPage;
import dev.shardwright.e2e.harness.observe.NodeMemory;
import dev.shardwright.e2e.harness.takeover.Source;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.parallel.Isolated;

/** The manifests and commands of docs/leave-for-eck.md, with one small node in each cluster. */
@EndToEnd
@Tag("full")
@Isolated("ECK manages only one namespace")
@EnabledIfEnvironmentVariable(
        named = "E2E_ECK_NAMESPACE",
        matches = ".+",
        disabledReason = "needs the real ECK: set E2E_ECK_NAMESPACE")
@DisplayName("Leave for ECK")
class LeaveForEckTest {
    private static final Duration SOON = Duration.ofMinutes(6);
    private static final int ORDERS = 1000;

    @Test
    @DisplayName("the page leads to the real ECK under a writer, with no lost write and no restart")
    void noWriteIsLost(TestNamespaces namespaces) throws IOException {
        TestNamespace namespace = namespaces.openFor(Source.ECK, "to-eck");
        S3Server storage = S3Server.deploy(namespace).bucket("my-backups");
        String place = "endpoint: '" + storage.endpoint() + "', region: us-east-1, pathStyleAccess: true";
        ManualPage page = page(namespace, place);
        Resources resources = new Resources(namespace);
        namespace.apply(storage.keys().credentials("backup-keys"));
        resources.apply("SnapshotRepository", "backups", """
                clusterRef: {name: search}
                s3: {bucket: my-backups, %s, basePath: search, credentials: {type: Static, secretName: backup-keys}}
                """.formatted(place));
        Cluster old = namespace.apply(ClusterManifest.load("single").named("search"));
        namespace.apply(page.block("kind: Elasticsearch"));
        old.awaitGreen();
        resources.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified", SOON);
        old.elastic().send("PUT", "/shop-orders", "{\"settings\": {\"number_of_replicas\": 0}}");
        old.elastic().index("shop-orders", ORDERS);
        Map<String, String> pods = old.awaitSettled(SOON).incarnations();
        Elastic eck = eck(namespace).awaitGreen(1, SOON);
        page.run("generic eck-login", namespace);

        Set<String> confirmed = ConcurrentHashMap.newKeySet();
        AtomicReference<Elastic> address = new AtomicReference<>(old.elastic());
        try (Repeatedly writer = Repeatedly.every(
                "orders",
                Duration.ofMillis(300),
                () -> confirmed.add(address.get()
                        .send("POST", "/shop-orders/_doc", "{}")
                        .required("_id")
                        .asText()))) {
            namespace.apply(page.block("kind: Migration"));
            resources.await(Migration.class, "to-eck", "Copied", "True", "Verified", SOON);
            page.run("condition=Copied", namespace);
            page.run("Proceed", namespace);
            int switched = writer.times();
            assertThat(switched).as("writes to the old cluster").isPositive();
            address.set(eck(namespace));
            Waiting.until("writes to ECK", SOON, () -> "", () -> writer.times() > switched + 5);
        }
        page.run("delete esmig", namespace);
        eck.send("DELETE", page.block("DELETE /").strip().substring("DELETE ".length()), null);

        assertThat(eck.count("shop-orders")).isGreaterThanOrEqualTo(ORDERS + confirmed.size());
        assertThat(eck.get("/shop-orders/_search?size=10000&filter_path=hits.hits._id")
                        .findValuesAsText("_id"))
                .containsAll(confirmed);
        assertThat(eck.get("/_component_template").toString()).doesNotContain("shardwright");
        assertThat(eck.get("/_snapshot").has("to-eck")).isFalse();
        assertThat(old.awaitSettled(SOON).incarnations()).isEqualTo(pods);
    }

    private static ManualPage page(TestNamespace namespace, String place) throws IOException {
        return ManualPage.read("docs/leave-for-eck.md")
                .withVersion(AVAILABLE.newest())
                .with("count: 3", "count: 1")
                .with(
                        "resources: {limits: {memory: 8Gi}}",
                        "resources: " + NodeMemory.SMALL + ", env: [{name: AWS_EC2_METADATA_DISABLED, value: 'true'}]")
                .with("100Gi", "1Gi")
                .with("region: eu-central-1", place)
                .with("--timeout=1h", "--timeout=6m")
                .with(".shop.svc", "." + namespace.name() + ".svc");
    }

    private static Elastic eck(TestNamespace namespace) {
        return Elastic.of(
                () -> namespace.pod("search-eck-es-node-0").stream().toList(),
                () -> new PodHttp(
                        namespace,
                        "elastic",
                        namespace.secret("search-eck-es-elastic-user", "elastic"),
                        namespace.secret("search-eck-es-http-certs-public", "ca.crt")));
    }
}
