package dev.shardwright.cluster.security.tls;

import static dev.shardwright.cluster.Fixtures.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.CertificateStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.certificates.CertificateBundle;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.certificates.CompanyAuthority;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.pods.TlsSpecCheck;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.resources.pod.PodFiles;
import dev.shardwright.cluster.security.Credentials;
import dev.shardwright.cluster.security.RunningNodes;
import dev.shardwright.cluster.security.Store;
import dev.shardwright.cluster.security.TlsPeer;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The nodes present the certificate of spec.transport.tls.secretName. All certificates here have the same serial number. */
class TransportCertificateTest {
    private static final Instant END = Instant.parse("2060-01-01T00:00:00Z");
    private static final CompanyAuthority ROOT = CompanyAuthority.root("root", "EC", END);
    private static final CompanyAuthority ISSUER = ROOT.issues("search", "EC", END, Map.of());
    private static final CompanyAuthority OTHER = ROOT.issues("other", "EC", END, Map.of());
    private static final Map<String, String> FIRST = leaf(ISSUER, Map.of());
    private static final Map<String, String> RENEWED = leaf(ISSUER, Map.of());
    private static final Map<String, String> OF_OTHER = leaf(OTHER, Map.of());
    private static final Map<String, String> WEB = leaf(ROOT, Map.of());

    private static final String TRANSPORT = "transport: {tls: {secretName: nodes}}\n";
    private static final String BOTH = TRANSPORT + "http: {tls: {secretName: web}}\n";
    private static final String BOTH_WITH_CLIENTS =
            TRANSPORT + "http: {tls: {secretName: web, clientAuthentication: Required}}\n";
    private static final String ONLY_EC =
            "\"xpack.security.transport.ssl.cipher_suites\": [\"TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384\"]";

    private final Store store = new Store();

    @BeforeEach
    void secrets() {
        store.user("nodes", FIRST);
        store.user("web", WEB);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                BOTH,
                BOTH_WITH_CLIENTS,
                TRANSPORT + "http: {tls: {disabled: true}}",
                TRANSPORT + "http: {tls: {secretName: web, trustSecrets: [clients]}}"
            })
    void newClusterStoresNoKeyOfAnAuthority(String fields) {
        store.specify(fields);
        assertThat(store.reconcile().problems()).isEmpty();
        assertThat(presented()).isEqualTo(FIRST.get("tls.crt"));
        assertThat(keysOfAuthorities()).isEmpty();
        assertUnchangedByReconcile();
    }

    @Test
    void onlyCertificatesOfItsIssuerCanJoin() {
        store.specify(BOTH);
        store.reconcile();
        TlsPeer node = TlsPeer.of(store, "es-transport-certs");
        assertThat(node.trusted()).isEqualTo(ISSUER.certificate());
        assertThat(TlsPeer.of(store, "es-http-certs").connectsTo(node, true)).isFalse();
        assertThat(node.connectsTo(node, true)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "clientAuthentication: Required"})
    void runningClusterChangesRenewsChangesItsIssuerAndGoesBack(String clients) {
        String issued = "http: {tls: {" + clients + "}}";
        store.specify(issued);
        RunningNodes nodes = new RunningNodes(store);

        store.specify(clients.isEmpty() ? BOTH : BOTH_WITH_CLIENTS);
        nodes.followRotation();
        assertThat(presented()).isEqualTo(FIRST.get("tls.crt"));
        assertThat(keysOfAuthorities()).isEmpty();
        Credentials before = store.reconcile();
        Secret ofClients = store.own.get("es-client-certificate");

        store.user("nodes", RENEWED);
        assertThat(store.reconcile().rotating()).isFalse();
        assertThat(presented()).isEqualTo(RENEWED.get("tls.crt"));

        store.user("nodes", OF_OTHER);
        assertThat(store.reconcile().trustedCertificates())
                .as("what Kibana restarts for")
                .isEqualTo(before.trustedCertificates());
        assertThat(store.own.get("es-client-certificate")).isEqualTo(ofClients);
        nodes.followRotation();
        assertThat(store.text("es-transport-certs", "ca.crt")).contains(OTHER.certificate());
        assertThat(keysOfAuthorities()).isEmpty();

        store.specify(issued);
        Credentials announced = store.reconcile();
        assertThat(store.text("es-http-certs", "tls.crt")).contains(WEB.get("tls.crt"));
        assertThat(announced.pinnedCertificate()).contains(WEB.get("tls.crt"));
        TlsPeer client = TlsPeer.anonymous(store.text("es-http-certs", "ca.crt").orElseThrow());
        nodes.followRotation();
        assertThat(store.text("es-http-certs", "tls.crt")).isNotEqualTo(Optional.of(WEB.get("tls.crt")));
        assertThat(client.connectsTo(TlsPeer.of(store, "es-http-certs"), false)).isTrue();
        assertThat(store.text("es-transport-certs", "ca.crt")).isEqualTo(store.text("es-ca", "transport.crt"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "certificates: {authoritySecretName: company}"})
    void clientsKeepTheirAuthorityIfOnlyTheTransportPortChanges(String authority) {
        store.user("company", ROOT.issues("company", "EC", END, Map.of()).secret(ROOT));
        store.specify(authority);
        RunningNodes nodes = new RunningNodes(store);
        List<String> trusted = store.reconcile().trustedCertificates();
        for (String fields : List.of(TRANSPORT + authority, authority)) {
            store.specify(fields);
            assertThat(store.reconcile().trustedCertificates()).isEqualTo(trusted);
            nodes.followRotation();
            assertThat(store.reconcile().trustedCertificates()).isEqualTo(trusted);
            assertThat(presented().equals(FIRST.get("tls.crt"))).isEqualTo(fields.startsWith(TRANSPORT));
        }
    }

    @Test
    void httpAuthorityStaysWhileItsCertificateIsInUse() {
        store.specify(TRANSPORT);
        RunningNodes nodes = new RunningNodes(store);
        store.users.remove("web");
        store.specify(BOTH);
        nodes.followRotation();
        assertThat(keysOfAuthorities()).containsExactly("es-ca http.key");
        store.user("web", WEB);
        nodes.followRotation();
        assertThat(keysOfAuthorities()).isEmpty();
    }

    @Test
    void preparedChangeOfTheHttpCertificateAnnouncesAnAuthority() {
        store.specify(BOTH);
        RunningNodes nodes = new RunningNodes(store);
        store.specify(TRANSPORT + "http: {tls: {secretName: web, trustSecrets: [a], subjectAltNames: [search]}}");
        nodes.followRotation();
        assertThat(store.text("es-http-certs", "ca.crt").orElseThrow())
                .contains(ROOT.certificate(), store.text("es-ca", "http.crt").orElseThrow());
    }

    @Test
    void httpPortWithoutACertificateGetsOneAtOnce() {
        store.specify(TRANSPORT + "http: {tls: {disabled: true}}");
        store.reconcile();
        store.specify(TRANSPORT);
        assertThat(store.reconcile().rotating()).isFalse();
        assertThat(store.text("es-http-certs", "tls.crt")).isPresent();
    }

    @Test
    void withdrawnIssuerIsNeverPresented() {
        store.specify(BOTH);
        RunningNodes nodes = new RunningNodes(store);
        store.user("nodes", OF_OTHER);
        store.reconcile();
        store.user("nodes", FIRST);
        assertThat(store.reconcile().rotating()).isFalse();
        assertThat(store.text("es-transport-certs", "ca.crt")).contains(ISSUER.certificate());
        nodes.followRotation();
    }

    @Test
    void triggerOutlivesAWithdrawnIssuer() {
        store.specify(TRANSPORT);
        RunningNodes nodes = new RunningNodes(store);
        Optional<String> stolen = store.text("es-ca", "http.key");
        store.specify(TRANSPORT + "certificates: {rotationTrigger: a}");
        store.user("nodes", OF_OTHER);
        store.reconcile();
        store.user("nodes", FIRST);
        store.reconcile();
        nodes.followRotation();
        assertThat(store.text("es-ca", "http.key")).isPresent().isNotEqualTo(stolen);
    }

    /** Users edit at any moment, reconciles stop after any write, and nodes read when they like. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void nodesConnectAtEveryMoment(int seed) {
        Random random = new Random(seed);
        RunningNodes nodes = new RunningNodes(store);
        List<Map<String, String>> contents = List.of(FIRST, RENEWED, OF_OTHER, Map.of());
        for (int i = 0; i < 120; i++) {
            switch (random.nextInt(12)) {
                case 0 -> store.specify(List.of("", TRANSPORT, BOTH).get(random.nextInt(3)));
                case 1 -> store.user("nodes", contents.get(random.nextInt(contents.size())));
                case 2, 3, 4, 5, 6 -> nodes.oneReads(random.nextInt(2));
                default -> {
                    List<Secret> secrets = store.dryRun().secrets();
                    store.write(secrets.subList(0, random.nextInt(secrets.size() + 1)));
                }
            }
        }
    }

    static Stream<Arguments> refused() {
        CompanyAuthority ended = ROOT.issues("ended", "EC", NOW.minusSeconds(1), Map.of());
        return Stream.of(
                Arguments.of(Map.of(), "tls.crt is missing"),
                Arguments.of(with(FIRST, "tls.key", RENEWED.get("tls.key")), "tls.key is not the key"),
                Arguments.of(leaf(OTHER, usage(KeyPurposeId.id_kp_serverAuth)), "clientAuth"),
                Arguments.of(leaf(OTHER, usage(KeyPurposeId.id_kp_clientAuth)), "serverAuth"),
                Arguments.of(
                        leaf(OTHER, Map.of(Extension.keyUsage, new KeyUsage(KeyUsage.keyEncipherment))),
                        "digitalSignature"),
                Arguments.of(leaf(OTHER, Map.of(Extension.basicConstraints, new BasicConstraints(true))), "CA:TRUE"),
                Arguments.of(server(OTHER, "EC", NOW.minusSeconds(1)).secret(OTHER), "expired"),
                Arguments.of(server(ended, "EC", END).secret(ended), "expired"),
                Arguments.of(server(OTHER, "EC", END).secret(ROOT), "CN=other,O=Example is neither in tls.crt nor"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("refused")
    void certificateThatWouldBreakTheClusterReachesNoNode(Map<String, String> files, String cause) {
        store.specify(TRANSPORT);
        store.user("nodes", files);
        assertThat(store.reconcile().problems()).singleElement().satisfies(problem -> assertThat(problem.message())
                .contains("spec.transport.tls.secretName", cause));
        assertThat(store.own).doesNotContainKeys("es-ca", "es-transport-certs");

        store.user("nodes", FIRST);
        store.reconcile();
        store.user("nodes", files);
        assertRefused(cause);
    }

    @Test
    void clusterKeepsTheOperatorsCertificateWhileTheSecretIsMissing() {
        store.reconcile();
        store.users.remove("nodes");
        store.specify(TRANSPORT);
        assertRefused("there is no Secret nodes");
    }

    @Test
    void certificateIsNotPresentedBeforeItBegins() {
        store.now = Instant.parse("2019-12-31T23:57:00Z");
        store.reconcile();
        store.specify(TRANSPORT);
        assertRefused("not valid yet");
    }

    @Test
    void publicIssuerIsRefused() {
        assertThat(TransportCertificate.of(
                                "nodes",
                                Optional.of(store.users.get("nodes")),
                                true,
                                new CertificateChecks(ROOT.certificate()),
                                NOW)
                        .problem())
                .hasValueSatisfying(problem -> assertThat(problem.message()).contains("public authority"));
    }

    @Test
    void rsaKeyWaitsUntilAllNodesHaveACipherForIt() {
        store.specify(TRANSPORT);
        RunningNodes nodes = new RunningNodes(store);
        Map<String, String> rsa = server(ISSUER, "RSA", END).secret(ISSUER);
        store.user("nodes", rsa);
        store.specify(TRANSPORT + "config: {" + ONLY_EC + "}");
        assertRefused("RSA key");
        assertThat(TlsSpecCheck.problems(store.cluster.getSpec()))
                .singleElement()
                .asString()
                .contains("Add TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");
        store.specify("config: {" + ONLY_EC + "}");
        assertThat(TlsSpecCheck.problems(store.cluster.getSpec())).isEmpty();

        store.specify(TRANSPORT);
        store.manager.follow(List.of(new PodBuilder()
                .withNewMetadata()
                .withName("es-0")
                .addToAnnotations(Labels.FILE + PodFiles.SETTINGS, ONLY_EC)
                .endMetadata()
                .build()));
        assertRefused("RSA key");

        store.manager.follow(List.of());
        nodes.followRotation();
        assertThat(presented()).isEqualTo(rsa.get("tls.crt"));
    }

    @Test
    void selfSignedCertificateIsItsOwnIssuer() {
        RunningNodes nodes = new RunningNodes(store);
        store.specify(TRANSPORT);
        for (int renewal = 0; renewal < 2; renewal++) {
            CompanyAuthority own = CompanyAuthority.selfSignedServer(END);
            store.user("nodes", own.secret(own));
            nodes.followRotation();
            assertThat(store.text("es-transport-certs", "ca.crt")).contains(own.certificate());
        }
    }

    @Test
    void statusHasTheLifetimeAndWarnsInItsLastTenth() {
        Instant begin = Instant.parse("2020-01-01T00:00:00Z");
        Instant end = begin.plus(Duration.ofDays(30));
        store.user("nodes", server(ISSUER, "EC", end).secret(ISSUER));
        store.specify(TRANSPORT);
        store.now = end.minus(Duration.ofDays(4));
        Credentials early = store.reconcile();
        assertThat(early.warnings()).isEmpty();
        assertThat(early.certificates())
                .contains(
                        new CertificateStatus("transport", begin.toString(), end.toString(), null),
                        new CertificateStatus("transport-ca", begin.toString(), END.toString(), null));
        store.now = end.minus(Duration.ofDays(2));
        assertThat(store.reconcile().warnings())
                .extracting(Problem::reason)
                .containsExactly(ConditionReason.TransportCertificateEnds);
    }

    @Test
    void onlyTheEndOfTheCertificateItselfIsAnOutage() {
        Instant end = NOW.plus(Duration.ofDays(2));
        CompanyAuthority brief = ROOT.issues("brief", "EC", end, Map.of());
        store.specify(TRANSPORT);
        store.user("nodes", server(brief, "EC", END).secret(brief));
        assertThat(store.reconcile().warnings().getFirst().message())
                .contains("Renew the issuer, and then the certificate")
                .doesNotContain("cannot connect");

        store.user("nodes", server(brief, "EC", end).secret(brief));
        assertThat(store.reconcile().warnings().getFirst().message()).contains("cannot connect");
    }

    @Test
    void clientCertificateWithoutAnAuthorityIsReplacedBeforeItEnds() {
        store.specify(BOTH_WITH_CLIENTS);
        store.reconcile();
        store.loaded = Optional.of(Map.of());
        Optional<String> first = store.text("es-client-certificate", "tls.crt");
        store.now = NOW.plus(Duration.ofDays(2400));
        assertUnchangedByReconcile();
        store.now = NOW.plus(Duration.ofDays(2440));
        store.reconcile();
        store.reconcile();
        assertThat(store.reconcile().rotating()).isFalse();
        assertThat(store.text("es-client-certificate", "tls.crt")).isPresent().isNotEqualTo(first);
        assertThat(keysOfAuthorities()).isEmpty();
    }

    private void assertRefused(String cause) {
        Credentials credentials = assertUnchangedByReconcile();
        assertThat(credentials.problems()).isEmpty();
        assertThat(credentials.warnings()).singleElement().satisfies(warning -> {
            assertThat(warning.reason()).isEqualTo(ConditionReason.TransportCertificateUnusable);
            assertThat(warning.message()).contains(cause);
        });
    }

    private Credentials assertUnchangedByReconcile() {
        Map<String, Secret> before = new TreeMap<>(store.own);
        Credentials credentials = store.reconcile();
        assertThat(store.own).isEqualTo(before);
        return credentials;
    }

    private String presented() {
        return store.text("es-transport-certs", "tls.crt").orElseThrow();
    }

    /** Each stored key that belongs to any stored certificate of an authority, as Secret and key. */
    private List<String> keysOfAuthorities() {
        Map<String, String> texts = new TreeMap<>();
        store.own.forEach((name, secret) -> secret.getData()
                .forEach((key, value) ->
                        texts.put(name + " " + key, SecretData.decode(value).orElseThrow())));
        List<String> certificates = texts.values().stream()
                .flatMap(text -> CertificateBundle.split(text).stream())
                .distinct()
                .toList();
        CertificateChecks checks = new CertificateChecks();
        return texts.keySet().stream()
                .filter(key -> texts.get(key).contains("PRIVATE KEY"))
                .filter(key -> certificates.stream()
                        .anyMatch(pem -> checks.authority(pem, texts.get(key)).isPresent()))
                .toList();
    }

    /** As cert-manager writes it: the issuer follows the certificate, and the root is in ca.crt. */
    private static Map<String, String> leaf(
            CompanyAuthority issuer, Map<ASN1ObjectIdentifier, ASN1Encodable> extensions) {
        CompanyAuthority leaf = issuer.issuesServer(List.of("search"), END, extensions);
        return with(
                leaf.secret(ROOT), "tls.crt", leaf.certificate() + (issuer.equals(ROOT) ? "" : issuer.certificate()));
    }

    private static CompanyAuthority server(CompanyAuthority issuer, String algorithm, Instant end) {
        return issuer.issuesServer(algorithm, List.of("search"), end, Map.of());
    }

    private static Map<ASN1ObjectIdentifier, ASN1Encodable> usage(KeyPurposeId purpose) {
        return Map.of(Extension.extendedKeyUsage, new ExtendedKeyUsage(purpose));
    }

    private static Map<String, String> with(Map<String, String> files, String key, String text) {
        Map<String, String> changed = new HashMap<>(files);
        changed.put(key, text);
        return changed;
    }
}
