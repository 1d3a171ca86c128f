package dev.shardwright.e2e.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import dev.shardwright.base.certificates.CertificateInfo;
import dev.shardwright.base.certificates.CompanyAuthority;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.security.TlsPeer;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.WrittenIndex;
import dev.shardwright.e2e.harness.observe.ChangeMonitor;
import dev.shardwright.e2e.harness.run.Figures;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The steps of "Run without the key of an authority". */
@EndToEnd
@Tag("full")
@DisplayName("Your own certificate for the transport port")
class OwnTransportCertificateTest {
    /** Each of the two phases waits until the kubelets have updated the mounted Secret. */
    private static final Duration REPLACEMENT = Duration.ofMinutes(8);

    private final Instant end = Instant.now().plus(Duration.ofDays(365));
    private final CompanyAuthority root = CompanyAuthority.root("root", "EC", end.plus(Duration.ofDays(365)));

    private TestNamespace home;
    private Cluster cluster;

    @Test
    @DisplayName("set, renewed, from another issuer and removed under a writer: no node restarts or leaves")
    void thereAndBack(TestNamespaces namespaces, Operator operator, Figures figures) {
        operator.awaitReady();
        home = namespaces.open("leaves");
        List<String> hosts = List.of("localhost", "mixed-http", "mixed-http." + home.name() + ".svc");
        home.applySecret("web", root.issuesServer(hosts, end, Map.of()).secret(root));
        ClusterManifest issued = ClusterManifest.load("mixed").put("/http/tls", "{secretName: web}");
        cluster = home.apply(issued).awaitGreen();
        Map<String, String> pods = cluster.incarnations();
        CompanyAuthority first = root.issues("first", "EC", end, Map.of());

        try (ChangeMonitor monitor = ChangeMonitor.of(cluster, WrittenIndex.replicated("copied"))) {
            String leaf = supply(first, "EC", 1);
            home.apply(issued.put("/transport", "{tls: {secretName: nodes}}"));
            awaitNodes("the user's certificate", leaf::equals);
            assertThat(storedKeys()).containsExactly("transport-leaf.key");

            awaitNodes("the renewed certificate", supply(first, "EC", 2)::equals);

            String last = supply(root.issues("second", "EC", end, Map.of()), "RSA", 3);
            awaitNodes("the certificate of another issuer", last::equals);

            home.apply(issued);
            awaitNodes("the operator's certificate", pem -> !pem.equals(last));
            assertThat(storedKeys()).containsExactlyInAnyOrder("transport.key", "http.key");

            monitor.finishAndVerify(figures, "own-transport-certificate")
                    .neverRed()
                    .neverFewerMembers(3);
        }
        assertThat(cluster.awaitGreen().incarnations()).isEqualTo(pods);
    }

    /** Writes the Secret as cert-manager does, and returns its tls.crt. The certificates differ in their end. */
    private String supply(CompanyAuthority issuer, String algorithm, int daysEarlier) {
        CompanyAuthority leaf =
                issuer.issuesServer(algorithm, List.of("nodes"), end.minus(Duration.ofDays(daysEarlier)), Map.of());
        String chain = leaf.certificate() + issuer.certificate();
        home.applySecret("nodes", Map.of("tls.crt", chain, "tls.key", leaf.pkcs8(), "ca.crt", root.certificate()));
        return chain;
    }

    private void awaitNodes(String what, Predicate<String> isWanted) {
        Waiting.until(
                what + " on all nodes",
                REPLACEMENT,
                () -> cluster.status().orElseThrow().certificates().toString(),
                () -> isWanted.test(mounted("tls.crt"))
                        && cluster.status().orElseThrow().certificates().stream()
                                .allMatch(certificate -> certificate.rotation() == null)
                        && cluster.incarnations().keySet().stream().allMatch(this::acceptsAndPresentsMounted));
    }

    /** Open connections outlive a change, so the test opens a new one as a node would. TLS 1.2 shows a refusal at once. */
    private boolean acceptsAndPresentsMounted(String pod) {
        String chain = mounted("tls.crt");
        TlsPeer node = new TlsPeer(Optional.of(new IssuedCertificate(chain, mounted("tls.key"))), mounted("ca.crt"));
        try (LocalPortForward forward = home.client()
                        .pods()
                        .inNamespace(home.name())
                        .withName(pod)
                        .portForward(Names.TRANSPORT_PORT);
                SSLSocket socket = (SSLSocket)
                        node.context().getSocketFactory().createSocket("localhost", forward.getLocalPort())) {
            socket.setSoTimeout(20_000);
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.startHandshake();
            X509Certificate presented = (X509Certificate) socket.getSession().getPeerCertificates()[0];
            return presented
                    .getNotAfter()
                    .toInstant()
                    .equals(CertificateInfo.parse(chain).orElseThrow().notAfter());
        } catch (IOException notYet) {
            return false;
        }
    }

    private String mounted(String key) {
        return home.secret(Names.transportCertificates(cluster.name()), key);
    }

    private List<String> storedKeys() {
        return home
                .client()
                .secrets()
                .inNamespace(home.name())
                .withName(Names.authorities(cluster.name()))
                .require()
                .getData()
                .keySet()
                .stream()
                .filter(key -> key.endsWith(".key"))
                .toList();
    }
}
