package dev.shardwright.e2e.pods;

import static dev.shardwright.e2e.harness.ClusterChart.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.base.certificates.CompanyAuthority;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterChart;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Helm;
import dev.shardwright.e2e.harness.LocalKubernetes;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.IdlePod;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.e2e.harness.manual.ManualPage;
import dev.shardwright.e2e.harness.run.Disturbance;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The chart for clusters under Pod Security restricted, where all traffic is denied, and with only leaf certificates. */
@EndToEnd
@Isolated
@Disturbs(Disturbance.HOSTS)
@Tag("full")
@DisplayName("The chart in a locked-down namespace")
class LockedDownChartTest {
    private static final Duration SOON = Duration.ofMinutes(8);
    private static final int ORDERS = 100;

    private static final String COMPANY = """
            cluster:
              http: {tls: {secretName: http}}
              transport: {tls: {secretName: transport}}
              networkPolicy: {httpFrom: [{podSelector: {matchLabels: {app: application}}}]}
            """;

    /** The clients may send anything, so only the operator's policy decides which of them reaches a node. */
    private static final String POLICIES = """
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: deny-all}
            spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
            ---
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: clients}
            spec:
              podSelector: {matchExpressions: [{key: app, operator: In, values: [application, other]}]}
              policyTypes: [Egress]
              egress: [{}]
            """;

    private static final String INDEX = """
            content:
              indices:
                orders-%d:
                  settings: {number_of_replicas: 0}
                  mappings: {properties: {price: {type: %s}}}
                  aliases: {orders: {}}
                  %s
            """;

    private final Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final CompanyAuthority issuer = CompanyAuthority.root("company", "RSA", start.plus(Duration.ofDays(900)));

    private TestNamespace namespace;
    private ManualPage page;
    private S3Server storage;
    private Resources resources;
    private Cluster cluster;

    @Test
    @DisplayName("a backup, a changed mapping, a renewal and a recovery work, and another pod cannot reach the port")
    void everythingWorks(TestNamespaces namespaces, Operator operator, LocalKubernetes local) throws IOException {
        operator.awaitReady();
        TestNamespace bucket = namespaces.open("bucket");
        // The DNS server of dev/cluster is no pod.
        page = ManualPage.read("docs/pods.md")
                .with("{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}", "")
                .with(
                        "ipBlock: {cidr: 203.0.113.0/24}",
                        "namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: " + bucket.name() + "}}")
                .with("port: 443", "port: 8080");
        local.enforcingPolicies(() -> {
            storage = S3Server.deploy(bucket).bucket("backups");
            namespace = namespaces.open("locked");
            resources = new Resources(namespace);
            cluster = namespace.cluster(NAME);
            lockDown();
            install(INDEX.formatted(1, "keyword", ""));
            cluster.elastic().index("orders", ORDERS, number -> "{\"price\": " + number + "}");
            onlyTheApplicationConnects();

            String changed = INDEX.formatted(2, "long", "copyFrom: orders-1");
            install(changed);
            assertChangedOrders();
            renew();
            ClusterChart.backUp(namespace);

            String lost = cluster.uuid();
            namespace.recreate();
            lockDown();
            install(changed + "startEmptyUntil: 2026-01-01");
            assertThat(cluster.uuid()).isNotEqualTo(lost);
            assertChangedOrders();
        });
    }

    private void lockDown() {
        namespace.enforce("restricted").apply(POLICIES);
        namespace.apply(page.block("name: search-egress"));
        namespace.apply(storage.keys().credentials("keys"));
        issue("http", 100);
        issue("transport", 101);
    }

    /** Writes the Secret of a port as cert-manager does, and returns the end of the certificate. */
    private Instant issue(String port, int days) {
        String service = NAME + "-http." + namespace.name() + ".svc";
        Instant end = start.plus(Duration.ofDays(days));
        namespace.applySecret(
                port,
                issuer.issuesServer(List.of(service, service + ".cluster.local", "localhost"), end, Map.of())
                        .secret(issuer));
        return end;
    }

    private void install(String values) {
        Helm.install(namespace, "team", ClusterChart.FOLDER, ClusterChart.values(storage), COMPANY, values);
        cluster.await("Ready", "True", SOON);
        resources.await(SnapshotRepository.class, NAME, "Ready", "True", "Verified", SOON);
        resources.await(ClusterContent.class, NAME, "Ready", "True", "Applied", SOON);
        resources.await(ElasticUser.class, NAME + "-app", "Ready", "True", "Available", SOON);
    }

    private void onlyTheApplicationConnects() {
        IdlePod.start(namespace, "application");
        IdlePod.start(namespace, "other");
        Pod node = cluster.pods().getFirst();

        assertThat(IdlePod.connects(namespace, "application", node, 9200)).isTrue();
        assertThat(IdlePod.connects(namespace, "application", node, 9300)).isFalse();
        assertThat(IdlePod.connects(namespace, "other", node, 9200)).isFalse();
    }

    private void assertChangedOrders() {
        assertThat(cluster.elastic()
                        .get("/orders/_mapping")
                        .at("/orders-2/mappings/properties/price/type")
                        .asText())
                .isEqualTo("long");
        assertThat(cluster.elastic().count("orders")).isEqualTo(ORDERS);
    }

    private void renew() {
        Map<String, String> pods = cluster.incarnations();
        List<Instant> ends = List.of(issue("http", 200), issue("transport", 201));

        Waiting.until(
                "the renewed certificates",
                SOON,
                cluster::progress,
                () -> cluster.elastic().get("/_ssl/certificates").findValuesAsText("expiry").stream()
                        .map(Instant::parse)
                        .toList()
                        .containsAll(ends));

        assertThat(cluster.incarnations()).isEqualTo(pods);
        assertThat(namespace.client().secrets().inNamespace(namespace.name()).list().getItems().stream()
                        .flatMap(secret -> secret.getData().keySet().stream())
                        .filter(key -> key.endsWith(".key")))
                .as("private keys")
                .contains("tls.key")
                .doesNotContain("transport.key", "http.key", "ca.key");
    }
}
