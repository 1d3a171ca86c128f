package dev.shardwright.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.certificates.CertificateBundle;
import dev.shardwright.base.certificates.CertificateInfo;
import dev.shardwright.base.elasticsearch.target.Trust;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Two nodes that read the Secrets of a cluster at different times, and real handshakes with them. */
public final class RunningNodes {
    private static final List<String> NAMES = List.of("es-0", "es-1");

    private final Store store;
    private final Map<String, Node> nodes = new HashMap<>();

    private record Node(TlsPeer transport, TlsPeer http, boolean requiresCertificate) {
        /** Elasticsearch reports the certificates in all of its files. */
        Set<String> serials() {
            String all = transport.own().orElseThrow().certificatePem()
                    + transport.trusted()
                    + http.own().orElseThrow().certificatePem()
                    + (requiresCertificate ? http.trusted() : "");
            return CertificateBundle.split(all).stream()
                    .map(pem -> CertificateInfo.parse(pem).orElseThrow().serial())
                    .collect(Collectors.toSet());
        }
    }

    /** Starts the nodes after a first reconcile. */
    public RunningNodes(Store store) {
        this.store = store;
        store.reconcile();
        NAMES.forEach(this::reads);
    }

    /** Reconciles until the authorities are replaced. After each step, the nodes read it one after the other. */
    public void followRotation() {
        for (int step = 0; step < 4; step++) {
            Credentials credentials = store.reconcile();
            for (String node : NAMES) {
                assertAllConnect(store.reconcile());
                reads(node);
            }
            if (!credentials.rotating()) {
                Map<String, Secret> before = new TreeMap<>(store.own);
                assertAllConnect(store.reconcile());
                assertThat(store.own).as("a reconcile without a change").isEqualTo(before);
                return;
            }
        }
        throw new AssertionError("the rotation does not end");
    }

    /** One node reads the Secrets as they are, and must then connect to the other one in both directions. */
    public void oneReads(int index) {
        reads(NAMES.get(index));
        TlsPeer first = nodes.get(NAMES.getFirst()).transport();
        TlsPeer last = nodes.get(NAMES.getLast()).transport();
        assertThat(first.connectsTo(last, true) && last.connectsTo(first, true)).isTrue();
    }

    private void reads(String name) {
        Optional<String> clients = store.text("es-client-certificate", "client-ca.crt");
        TlsPeer http = clients.map(trusted -> TlsPeer.of(store, "es-http-certs", trusted))
                .orElseGet(() -> TlsPeer.of(store, "es-http-certs"));
        nodes.put(name, new Node(TlsPeer.of(store, "es-transport-certs"), http, clients.isPresent()));
        Map<String, Set<String>> loaded = new HashMap<>();
        nodes.forEach((node, read) -> loaded.put(node, read.serials()));
        store.loaded = Optional.of(loaded);
    }

    private void assertAllConnect(Credentials credentials) {
        Trust.Given trust =
                (Trust.Given) credentials.target(store.cluster, List.of()).trust();
        TlsPeer operator = new TlsPeer(trust.client(), String.join("", trust.caPems()));
        nodes.forEach((name, node) -> {
            Node other = nodes.get(NAMES.get(1 - NAMES.indexOf(name)));
            assertThat(other.transport().connectsTo(node.transport(), true))
                    .as("node to " + name)
                    .isTrue();
            assertThat(operator.connectsTo(node.http(), node.requiresCertificate()))
                    .as("operator to " + name)
                    .isTrue();
        });
    }
}
