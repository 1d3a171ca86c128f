package dev.shardwright.e2e.certificates;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import dev.shardwright.base.certificates.CompanyAuthority;
import dev.shardwright.base.certificates.LeafRequest;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Exec;
import dev.shardwright.e2e.harness.KibanaResource;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Other clusters, the company's certificate authority, and client certificates. */
@EndToEnd
@DisplayName("Trust")
@Tag("full")
class TrustTest {
    private static final ClusterManifest SINGLE = ClusterManifest.load("single");
    /** Nodes load certificates when the kubelet has updated their files: up to two minutes for each step. */
    private static final Duration LOADED = Duration.ofMinutes(8);

    private static final String ISSUED = "/usr/share/elasticsearch/config/client-certificate";
    private static final String WITH_ISSUED = "--cert " + ISSUED + "/tls.crt --key " + ISSUED + "/tls.key";
    private static final String ACCEPTED = "200";
    private static final String NO_CONNECTION = "000";

    @Test
    @DisplayName("two clusters search each other; one changes to the company's authority without a restart")
    void crossClusterSearchAndCompanyAuthority(TestNamespaces namespaces, Operator operator) throws IOException {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("trust");
        ClusterManifest searched =
                SINGLE.named("archive").put("/transport", "{trustedCAs: [{secretName: central-transport-authority}]}");
        ClusterManifest searching =
                SINGLE.named("central").putInPool("node", "roles", "[master, data, ingest, remote_cluster_client]");
        Cluster archive = namespace.apply(searched);
        Cluster central = namespace.apply(searching);
        archive.awaitGreen();
        central.awaitGreen();
        List<Map<String, String>> pods = List.of(archive.incarnations(), central.incarnations());
        archive.elastic().send("PUT", "/logs-old", "{\"settings\": {\"number_of_replicas\": 0}}");
        archive.elastic().send("PUT", "/logs-old/_doc/1?refresh=true", "{\"n\": 1}");

        namespace.apply(searching.put("/transport", "{trustedCAs: [{secretName: archive-transport-authority}]}"));
        namespace.apply(policyOfThePage());
        awaitSearch(central, "archive");

        Instant end = Instant.now().plus(Duration.ofDays(90));
        CompanyAuthority root = CompanyAuthority.root("root", "RSA", end);
        CompanyAuthority team = root.issues("archive", "RSA", end, Map.of());
        namespace.apply(new SecretBuilder()
                .withNewMetadata()
                .withName("company")
                .endMetadata()
                .withStringData(team.secret(root))
                .build());
        namespace.apply(searched.put("/certificates", "{authoritySecretName: company}"));
        Waiting.until(
                "only the company's authority is trusted",
                LOADED,
                archive::progress,
                () -> namespace
                                .secret(Names.transportAuthority("archive"), "ca.crt")
                                .strip()
                                .equals(team.certificate().strip())
                        && archive.isSettled());
        archive.checkClaims();

        write(archive, "/tmp/root.crt", root.certificate());
        assertThat(status(archive, "--cacert /tmp/root.crt")).isEqualTo(ACCEPTED);
        // Another name opens new connections, with the new certificate.
        awaitSearch(central, "again");
        assertThat(List.of(archive.incarnations(), central.incarnations())).isEqualTo(pods);
    }

    @Test
    @DisplayName("Kibana checks a name of the cluster's own certificate, which lacks that of the Service")
    void kibanaChecksOwnCertificate(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        KibanaResource.provideImages(AVAILABLE.newest());
        TestNamespace namespace = namespaces.open("own-name");
        Duration validity = Duration.ofDays(90);
        CertificateAuthority company = CertificateAuthority.create("company", Instant.now(), validity);
        IssuedCertificate own =
                company.issue(LeafRequest.of("search", List.of("*.example.org")), Instant.now(), validity.dividedBy(2));
        namespace.apply(new SecretBuilder()
                .withNewMetadata()
                .withName("own")
                .endMetadata()
                .withStringData(Map.of(
                        "tls.crt",
                        own.certificatePem(),
                        "tls.key",
                        own.privateKeyPem(),
                        "ca.crt",
                        company.certificatePem()))
                .build());
        Cluster cluster =
                namespace.apply(SINGLE.put("/http/tls/secretName", "own")).awaitGreen();

        KibanaResource kibana = new KibanaResource(cluster, "logs").apply().awaitReady();

        assertThat(kibana.runsConnector(kibana.createConnector())).isTrue();
        String revision =
                kibana.pods().getFirst().getMetadata().getAnnotations().get(Labels.REVISION);
        assertThat(namespace.secret(KibanaNames.config("logs"), revision + "-kibana.yml"))
                .containsPattern("verificationMode\\W+full")
                .containsPattern("customHeaders.host\\W+\\S+-http.example.org");
    }

    @Test
    @DisplayName(
            "client certificates become required: the operator and Kibana connect, others need a trusted certificate")
    void required(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        KibanaResource.provideImages(AVAILABLE.newest());
        TestNamespace namespace = namespaces.open("required");
        Cluster cluster = namespace.apply(SINGLE).awaitGreen();
        KibanaResource kibana = new KibanaResource(cluster, "logs").apply().awaitReady();
        Map<String, String> node = cluster.incarnations();
        Map<String, Integer> withoutCertificate = kibana.incarnations();

        ClusterManifest required = SINGLE.put("/http/tls/clientAuthentication", "Required");
        namespace.apply(required);
        Waiting.until("the node restarts", LOADED, cluster::progress, () -> !cluster.incarnations()
                .equals(node));
        assertThat(kibana.incarnations()).as("Kibana has restarted first").isNotEqualTo(withoutCertificate);
        cluster.awaitSettled(Cluster.FORMATION);
        kibana.awaitReady();
        assertThat(kibana.runsConnector(kibana.createConnector())).isTrue();

        CertificateAuthority shop = CertificateAuthority.create("shop", Instant.now(), Duration.ofDays(1));
        IssuedCertificate client = shop.issue(LeafRequest.of("shop", List.of()), Instant.now(), Duration.ofDays(1));
        write(cluster, "/tmp/shop.crt", client.certificatePem());
        write(cluster, "/tmp/shop.key", client.privateKeyPem());
        String trust = "--cacert " + ISSUED + "/ca.crt ";
        String asShop = trust + "--cert /tmp/shop.crt --key /tmp/shop.key";
        assertThat(status(cluster, trust + WITH_ISSUED)).isEqualTo(ACCEPTED);
        assertThat(status(cluster, trust)).isEqualTo(NO_CONNECTION);
        assertThat(status(cluster, asShop)).isEqualTo(NO_CONNECTION);

        Map<String, String> restarted = cluster.incarnations();
        namespace.apply(new ConfigMapBuilder()
                .withNewMetadata()
                .withName("shop")
                .endMetadata()
                .addToData("ca.crt", shop.certificatePem())
                .build());
        namespace.apply(required.put("/http/tls/clientCAs", "[{configMapName: shop}]"));
        Waiting.until(
                "the certificate of the shop is accepted", LOADED, cluster::progress, () -> status(cluster, asShop)
                        .equals(ACCEPTED));
        assertThat(cluster.incarnations()).isEqualTo(restarted);
    }

    @Test
    @DisplayName("7.17 requires client certificates: its readiness probe has one")
    void probeScript(TestNamespaces namespaces, Operator operator) {
        ClusterManifest old = SINGLE.withVersion(AVAILABLE.major(7)).put("/http/tls/clientAuthentication", "Required");
        operator.awaitReady();
        Cluster cluster = namespaces.open("probe").apply(old).awaitGreen();
        Waiting.until("the pod is ready", Cluster.FORMATION, cluster::progress, () -> !cluster.endpoints()
                .isEmpty());
        assertThat(status(cluster, "--cacert " + ISSUED + "/ca.crt")).isEqualTo(NO_CONNECTION);
    }

    private static String policyOfThePage() throws IOException {
        String page = Files.readString(Path.of("docs", "cross-cluster-search.md"));
        int start = page.indexOf("apiVersion: networking.k8s.io/v1");
        return page.substring(start, page.indexOf("```", start));
    }

    private static void awaitSearch(Cluster central, String remote) {
        central.elastic()
                .send(
                        "PUT",
                        "/_cluster/settings",
                        "{\"persistent\": {\"cluster.remote.%s.seeds\": [\"archive-nodes:9300\"]}}".formatted(remote));
        Waiting.until(
                "the document is found in " + remote,
                LOADED,
                central::progress,
                () -> central.elastic()
                                .get("/" + remote + ":logs-*/_search")
                                .at("/hits/total/value")
                                .asInt()
                        == 1);
    }

    /** The HTTP status of a request from inside the pod, with these options of curl. */
    private static String status(Cluster cluster, String options) {
        String password = cluster.namespace().secret(Names.elasticUser(cluster.name()), "password");
        return shell(
                        cluster,
                        "curl -s --max-time 20 -o /dev/null -w '%%{http_code}' -u 'elastic:%s' %s https://127.0.0.1:9200 || true"
                                .formatted(password, options))
                .strip();
    }

    private static void write(Cluster cluster, String file, String text) {
        shell(cluster, "cat >" + file + " <<'END'\n" + text + "END\n");
    }

    private static String shell(Cluster cluster, String script) {
        String pod = cluster.pods().getFirst().getMetadata().getName();
        return Exec.shell(cluster.namespace().client(), cluster.namespace().name(), pod, Names.CONTAINER, script);
    }
}
