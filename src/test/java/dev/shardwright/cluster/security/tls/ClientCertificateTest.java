package dev.shardwright.cluster.security.tls;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.shardwright.api.CertificateStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import dev.shardwright.base.certificates.LeafRequest;
import dev.shardwright.base.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.security.RunningNodes;
import dev.shardwright.cluster.security.Store;
import dev.shardwright.cluster.security.TlsPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.Principal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who can connect to nodes that require a client certificate. */
class ClientCertificateTest {
    private static final String SECRET = "es-client-certificate";
    private static final String REQUIRED = "http: {tls: {clientAuthentication: Required}}";
    private static final String WITH_SHOP =
            "http: {tls: {clientAuthentication: Required, clientCAs: [{configMapName: shop}]}}";

    private final Store store = new Store();
    private IssuedCertificate shop;

    @BeforeEach
    void running() {
        store.now = Instant.now();
        CertificateAuthority authority = CertificateAuthority.create("shop", store.now, Duration.ofDays(1));
        shop = authority.issue(LeafRequest.of("shop", List.of()), store.now, Duration.ofDays(1));
        store.configMap("shop", Map.of("ca.crt", authority.certificatePem()));
        store.reconcile();
    }

    @Test
    void clusterThatNeverAskedHasNone() {
        store.specify("http: {tls: {clientAuthentication: None, clientCAs: [{configMapName: shop}]}}");
        store.reconcile();
        assertThat(store.own).doesNotContainKey(SECRET);
        assertThat(ofOperator()).isEmpty();
    }

    @Test
    void nodesAcceptTheIssuedCertificateAndThoseOfClientCAs() {
        Optional<String> http = store.text("es-http-certs", "tls.crt");
        store.specify(REQUIRED);
        assertThat(store.reconcile().certificates())
                .extracting(CertificateStatus::name)
                .endsWith("client", "client-ca");
        assertThat(store.text("es-http-certs", "tls.crt")).isEqualTo(http);
        assertThat(TlsPeer.of(store, SECRET).connectsTo(node(), true)).isTrue();
        assertThat(accepts(Optional.empty())).isFalse();
        assertThat(accepts(Optional.of(shop))).isFalse();

        store.specify(WITH_SHOP);
        store.reconcile();
        assertThat(accepts(Optional.of(shop))).isTrue();
        assertThat(accepts(ofOperator())).isTrue();

        store.specify(REQUIRED);
        store.reconcile();
        assertThat(accepts(Optional.of(shop))).isFalse();
    }

    @Test
    void clientOfTheOperatorShowsTheCertificate() throws IOException {
        store.specify(REQUIRED);
        store.reconcile();
        // The number of requests can vary: while an answer is slow, the client asks whether the node still answers.
        Set<Principal> clients = ConcurrentHashMap.newKeySet();
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(node().context()) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters required = getSSLContext().getDefaultSSLParameters();
                required.setNeedClientAuth(true);
                parameters.setSSLParameters(required);
            }
        });
        server.createContext("/", exchange -> {
            try (exchange) {
                clients.add(((HttpsExchange) exchange).getSSLSession().getPeerPrincipal());
                exchange.sendResponseHeaders(200, -1);
            }
        });
        server.start();
        Target target = store.dryRun()
                .target(
                        store.cluster,
                        List.of(new Endpoint(
                                "localhost", "127.0.0.1", server.getAddress().getPort())));
        try (HttpElasticsearch client = new HttpElasticsearch(target.presenting(Optional.empty()))) {
            client.health();
            assertThat(clients).isEmpty();
            client.retarget(target);
            client.health();
            assertThat(clients).hasSize(1);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void nodesThatHaveNotRestartedAcceptTheirClientsAfterTheFieldsAreRemoved() {
        store.specify(WITH_SHOP);
        store.reconcile();
        store.specify("");
        store.reconcile();
        assertThat(accepts(ofOperator())).isTrue();
        assertThat(accepts(Optional.of(shop))).isTrue();
    }

    @Test
    void rotationReplacesItWithoutAFailedConnection() {
        store.specify(WITH_SHOP);
        RunningNodes nodes = new RunningNodes(store);
        Optional<IssuedCertificate> before = ofOperator();
        store.specify(WITH_SHOP + "\ncertificates: {rotationTrigger: a}");
        nodes.followRotation();
        assertThat(accepts(before)).isFalse();
        assertThat(accepts(Optional.of(shop))).isTrue();
    }

    @Test
    void renewedCertificateIsUsedOnlyWhenItIsStored() {
        store.specify(REQUIRED);
        store.reconcile();
        Optional<IssuedCertificate> before = ofOperator();
        store.now = store.now.plus(Duration.ofDays(250));
        assertThat(ofOperator()).isEqualTo(before);
        store.reconcile();
        assertThat(ofOperator()).isPresent().isNotEqualTo(before);
    }

    @Test
    void lostAuthoritiesKeepTheCertificateAndPreventAFirstOne() {
        store.specify(REQUIRED);
        store.reconcile();
        store.own.remove("es-ca");
        assertThat(store.reconcile().problems()).isEmpty();
        assertThat(accepts(ofOperator())).isTrue();

        store.own.remove(SECRET);
        assertThat(store.reconcile().problems())
                .extracting(Problem::reason)
                .containsExactly(ConditionReason.SecretMissing);
    }

    private Optional<IssuedCertificate> ofOperator() {
        return store.dryRun().target(store.cluster, List.of()).clientCertificate();
    }

    private boolean accepts(Optional<IssuedCertificate> client) {
        return new TlsPeer(client, store.text("es-http-certs", "ca.crt").orElseThrow()).connectsTo(node(), true);
    }

    private TlsPeer node() {
        return TlsPeer.of(
                store, "es-http-certs", store.text(SECRET, "client-ca.crt").orElseThrow());
    }
}
