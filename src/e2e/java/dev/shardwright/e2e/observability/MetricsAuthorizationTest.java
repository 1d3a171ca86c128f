package dev.shardwright.e2e.observability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import dev.shardwright.base.certificates.LeafRequest;
import dev.shardwright.cluster.security.TlsPeer;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.LocalKubernetes;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.OwnOperator;
import dev.shardwright.e2e.harness.Permissions;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.run.Disturbance;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator with the settings and the permission of deploy/secure-metrics. */
@EndToEnd
@OwnOperator
@Disturbs(Disturbance.OPERATOR)
@Tag("full")
@DisplayName("Metrics with TLS and authorization")
class MetricsAuthorizationTest {
    /** The kubelet updates the mounted Secret within 90 seconds, and the operator reads it each minute. */
    private static final Duration RENEWAL = Duration.ofMinutes(5);

    private Operator operator;
    private TestNamespace home;
    private CertificateAuthority authority;

    @Test
    @DisplayName("only a user with the right gets them, the probes work, and a renewal needs no restart")
    void scrape(TestNamespaces namespaces, Operator own) throws IOException, InterruptedException {
        LocalKubernetes.requireBecauseIt("gives the operator a ClusterRole");
        operator = own;
        TestNamespace namespace = namespaces.open("metrics");
        home = new TestNamespace(namespace.client(), operator.namespace());
        new Permissions(operator, namespace).grantEverywhere("secure-metrics");
        String reader = token(namespace, "reader");
        String other = token(namespace, "other");
        new Permissions(operator, namespace).grantTo("reader", "secure-metrics/monitoring/reader.yaml");
        issueFromNewAuthority();
        home.apply(Files.readString(Path.of("deploy/secure-metrics/settings.yaml"))
                .replace("shardwright-system", home.name()));
        operator.restarted();
        String pod = pod();

        assertThat(get("https", "/metrics", reader).statusCode()).isEqualTo(200);
        assertThat(get("https", "/q/metrics", reader).body()).contains("shardwright_build_info");
        for (String path : List.of("/metrics", "/q/metrics")) {
            assertThat(get("https", path, other).statusCode()).as(path).isEqualTo(403);
            assertThat(get("https", path, "none").statusCode()).as(path).isEqualTo(401);
            assertThat(get("http", path, reader).statusCode()).as(path).isEqualTo(403);
        }

        issueFromNewAuthority();
        Waiting.until("the renewed certificate", RENEWAL, () -> "not loaded yet", () -> {
            try {
                return get("https", "/q/metrics", reader).statusCode() == 200;
            } catch (SSLException earlierCertificate) {
                return false;
            }
        });
        assertThat(pod()).isEqualTo(pod);
        assertThat(operator.awaitReady().pods().getFirst().getStatus().getContainerStatuses())
                .allMatch(container -> container.getRestartCount() == 0);
    }

    private void issueFromNewAuthority() {
        Duration day = Duration.ofDays(1);
        authority = CertificateAuthority.create("metrics", Instant.now(), day);
        IssuedCertificate leaf = authority.issue(LeafRequest.of("metrics", List.of("localhost")), Instant.now(), day);
        home.applySecret(
                "shardwright-metrics-tls", Map.of("tls.crt", leaf.certificatePem(), "tls.key", leaf.privateKeyPem()));
    }

    private static String token(TestNamespace namespace, String account) {
        namespace.apply("apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: " + account + "}");
        return namespace
                .client()
                .serviceAccounts()
                .inNamespace(namespace.name())
                .withName(account)
                .tokenRequest()
                .getStatus()
                .getToken();
    }

    private String pod() {
        return Pods.name(operator.pods().getFirst());
    }

    private HttpResponse<String> get(String scheme, String path, String token)
            throws IOException, InterruptedException {
        try (LocalPortForward forward = home.client()
                        .pods()
                        .inNamespace(home.name())
                        .withName(pod())
                        .portForward(scheme.equals("https") ? 8443 : 8080);
                HttpClient http = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .sslContext(
                                TlsPeer.anonymous(authority.certificatePem()).context())
                        .build()) {
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create(scheme + "://localhost:" + forward.getLocalPort() + path))
                    .header("Authorization", "Bearer " + token)
                    .timeout(Duration.ofSeconds(30))
                    .build();
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        }
    }
}
