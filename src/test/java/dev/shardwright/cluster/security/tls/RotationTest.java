package dev.shardwright.cluster.security.tls;

import static dev.shardwright.cluster.Fixtures.NODES;
import static dev.shardwright.cluster.Fixtures.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.CertificateStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.certificates.CertificateInfo;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.security.Credentials;
import dev.shardwright.cluster.security.SignedBy;
import dev.shardwright.cluster.security.Store;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** All nodes trust a new authority before it signs, and trust the old one until it is no longer used. */
class RotationTest {
    private final Store store = new Store();

    @BeforeEach
    void running() {
        store.reconcile();
        everyNodeReads();
    }

    @Test
    void oneStepAfterTheOther() {
        String before = store.text("es-ca", "transport.crt").orElseThrow();
        String leaf = store.text("es-transport-certs", "tls.crt").orElseThrow();
        store.specify("certificates: {rotationTrigger: a}");

        assertThat(store.reconcile().rotating()).isTrue();
        String next = store.text("es-ca", "next-transport.crt").orElseThrow();
        assertThat(store.text("es-transport-certs", "ca.crt")).contains(before + next);
        assertThat(store.text("es-transport-certs", "tls.crt")).contains(leaf);
        assertUnchangedByReconcile();

        everyNodeReads();
        store.reconcile();
        assertThat(store.text("es-ca", "transport.crt")).contains(next);
        assertThat(store.text("es-transport-certs", "ca.crt")).contains(next + before);
        assertThat(store.text("es-transport-certs", "tls.crt")).isNotEqualTo(Optional.of(leaf));
        assertThat(store.own.get("es-ca").getData())
                .containsOnlyKeys(
                        "transport.crt",
                        "transport.key",
                        "http.crt",
                        "http.key",
                        "previous-transport.crt",
                        "previous-http.crt");
        assertUnchangedByReconcile();

        everyNodeReads();
        assertThat(store.reconcile().rotating()).isFalse();
        assertThat(store.text("es-transport-certs", "ca.crt")).contains(next);
        assertThat(store.own.get("es-ca").getData())
                .containsOnlyKeys("transport.crt", "transport.key", "http.crt", "http.key");
        everyNodeReads();
        assertUnchangedByReconcile();
    }

    /** Clients of the HTTP port and the operator itself trust both while nodes change over. */
    @Test
    void httpAuthorityOverlapsToo() {
        String before = store.text("es-ca", "http.crt").orElseThrow();
        store.specify("certificates: {rotationTrigger: a}");
        Credentials spreading = store.reconcile();
        String next = store.text("es-ca", "next-http.crt").orElseThrow();
        assertThat(store.text("es-http-certs", "ca.crt")).contains(before + next);
        assertThat(spreading.trustedCertificates()).containsExactly(before + next);
        everyNodeReads();
        assertThat(store.reconcile().trustedCertificates()).containsExactly(next + before);
        everyNodeReads();
        assertThat(store.reconcile().trustedCertificates()).containsExactly(next);
    }

    /** The rotation continues correctly if the operator crashes between any two writes. */
    @ParameterizedTest(name = "crash in step {0} after {1} writes")
    @CsvSource({"1,0", "1,1", "1,2", "1,3", "2,0", "2,1", "2,2", "2,3", "3,0", "3,1", "3,2", "3,3"})
    void crashAfterAnyWriteIsSafe(int step, int writes) {
        store.specify("certificates: {rotationTrigger: a}");
        for (int i = 1; i <= 3; i++) {
            if (i == step) {
                store.write(store.dryRun().secrets().subList(0, writes));
                // Some nodes read the current Secrets, and others do not. Then the operator restarts.
                assertNodesTrustEachOther();
                reads(NODES.get(0));
                assertNodesTrustEachOther();
                store.reconcile();
                reads(NODES.get(1));
                assertNodesTrustEachOther();
            } else {
                store.reconcile();
            }
            everyNodeReads();
        }
        assertRotationCompletes();
    }

    /** One write fails, and the following writes succeed. */
    @ParameterizedTest(name = "step {0} without write {1}")
    @CsvSource({"1,0", "1,1", "1,2", "2,0", "2,1", "2,2", "3,0", "3,1", "3,2"})
    void everyWriteMayFail(int step, int failing) {
        store.specify("certificates: {rotationTrigger: a}");
        for (int i = 1; i <= 3; i++) {
            List<Secret> secrets = store.dryRun().secrets();
            for (int s = 0; s < secrets.size(); s++) {
                if (i != step || s != failing) {
                    store.write(List.of(secrets.get(s)));
                }
            }
            reads(NODES.get(i));
            assertNodesTrustEachOther();
            store.reconcile();
            reads(NODES.get(0));
            assertNodesTrustEachOther();
            everyNodeReads();
        }
        assertRotationCompletes();
    }

    /** Nodes read at random times, reconciles stop after any write, and the reports of nodes are old or missing. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    @Tag("simulation")
    void nodesTrustEachOtherAtEveryMoment(int seed) {
        Random random = new Random(seed);
        store.specify("certificates: {rotationTrigger: a}");
        for (int i = 0; i < 60; i++) {
            switch (random.nextInt(4)) {
                case 0 -> reads(NODES.get(random.nextInt(NODES.size())));
                case 1 -> store.loaded = Optional.empty();
                case 2 -> reportLoaded();
                default -> {
                    List<Secret> secrets = store.dryRun().secrets();
                    store.write(secrets.subList(0, random.nextInt(secrets.size() + 1)));
                }
            }
            assertNodesTrustEachOther();
        }
        assertRotationCompletes();
    }

    @Test
    void nodeThatHasNotConfirmedBlocksTheRotation() {
        store.specify("certificates: {rotationTrigger: a}");
        store.reconcile();
        everyNodeReads();
        Map<String, Set<String>> without = new HashMap<>(store.loaded.orElseThrow());
        without.put("es-data-1", Set.of());
        store.loaded = Optional.of(without);
        assertThat(rotation(store.reconcile()))
                .contains("it waits for es-data-1 to trust it", "since " + NOW)
                .doesNotContain("es-data-0");
        assertThat(phase()).isEqualTo(Authorities.Phase.Spreading);
        everyNodeReads();
        store.reconcile();
        everyNodeReads();
        without = new HashMap<>(store.loaded.orElseThrow());
        without.put(
                "es-master-2",
                Set.of(serial(store.text("es-ca", "transport.crt").orElseThrow())));
        store.loaded = Optional.of(without);
        assertThat(rotation(store.reconcile())).contains("it waits for es-master-2 to use the new certificates");
        assertThat(phase()).isEqualTo(Authorities.Phase.Switched);
    }

    @Test
    void unknownCertificatesBlockTheRotationWithoutTimeout() {
        store.specify("certificates: {rotationTrigger: a}");
        store.loaded = Optional.empty();
        store.reconcile();
        store.now = NOW.plus(Duration.ofDays(100));
        assertThat(rotation(store.reconcile())).contains("it waits for every node");
        assertThat(phase()).isEqualTo(Authorities.Phase.Spreading);
    }

    /** A hibernated cluster: its nodes read the Secrets when they start. */
    @Test
    void withoutAnyNodeNothingHasToBeWaitedFor() {
        store.specify("certificates: {rotationTrigger: a}");
        store.loaded = Optional.of(Map.of());
        store.reconcile();
        store.reconcile();
        assertThat(phase()).isEqualTo(Authorities.Phase.Switched);
        store.reconcile();
        assertThat(phase()).isEqualTo(Authorities.Phase.Stable);
    }

    @Test
    void oldAuthorityStaysUntilNodesUseTheNewHttpCertificate() {
        store.specify("certificates: {rotationTrigger: a}");
        store.reconcile();
        everyNodeReads();
        store.reconcile();
        Set<String> transportOnly =
                Set.of(serial(store.text("es-transport-certs", "tls.crt").orElseThrow()));
        store.loaded = Optional.of(Map.of("es-data-0", transportOnly));
        store.reconcile();
        assertThat(phase()).isEqualTo(Authorities.Phase.Switched);
        store.specify("certificates: {rotationTrigger: a}\nhttp: {tls: {disabled: true}}");
        store.reconcile();
        assertThat(phase()).as("no HTTP certificate, nothing to wait for").isEqualTo(Authorities.Phase.Stable);
    }

    @Test
    void secondTriggerWaitsForTheFirstToEnd() {
        store.specify("certificates: {rotationTrigger: a}");
        store.reconcile();
        String first = store.text("es-ca", "next-transport.crt").orElseThrow();
        store.specify("certificates: {rotationTrigger: b}");
        store.reconcile();
        assertThat(store.text("es-ca", "next-transport.crt")).contains(first);
        everyNodeReads();
        store.reconcile();
        everyNodeReads();
        store.reconcile();
        assertThat(phase()).isEqualTo(Authorities.Phase.Stable);
        assertThat(store.text("es-ca", "transport.crt")).contains(first);
        store.reconcile();
        assertThat(phase()).isEqualTo(Authorities.Phase.Spreading);
        assertThat(store.own.get("es-ca").getMetadata().getAnnotations()).containsEntry(Labels.ROTATION_TRIGGER, "b");
        everyNodeReads();
        assertRotationCompletes();
    }

    @Test
    void initialOrRemovedTriggerStartsNoRotation() {
        Store fresh = new Store();
        fresh.specify("certificates: {rotationTrigger: a}");
        fresh.reconcile();
        assertThat(fresh.reconcile().rotating()).isFalse();
        fresh.specify("");
        assertThat(fresh.reconcile().rotating()).isFalse();
        fresh.specify("certificates: {rotationTrigger: a}");
        assertThat(fresh.reconcile().rotating()).isFalse();
        fresh.specify("certificates: {rotationTrigger: b}");
        assertThat(fresh.reconcile().rotating()).isTrue();
    }

    @Test
    void authorityIsReplacedInTheLastThirdOfItsValidity() {
        store.now = NOW.plus(Duration.ofDays(2400));
        assertThat(store.reconcile().rotating()).isFalse();
        store.now = NOW.plus(Duration.ofDays(2440));
        assertThat(store.reconcile().rotating()).isTrue();
        everyNodeReads();
        store.reconcile();
        everyNodeReads();
        assertThat(store.reconcile().rotating()).isFalse();
        assertThat(store.reconcile().rotating())
                .as("the new authority is not due for replacement")
                .isFalse();
    }

    /** The nodes have not confirmed a rotation for years. The operator keeps the certificates and reports a warning. */
    @Test
    void expiredAuthorityIsReportedAndCertificatesAreKept() {
        store.loaded = Optional.empty();
        store.now = NOW.plus(Duration.ofDays(3700));
        String leaf = store.text("es-transport-certs", "tls.crt").orElseThrow();
        assertThat(store.reconcile().warnings()).extracting(Problem::reason).contains(ConditionReason.AuthorityExpired);
        assertThat(store.text("es-transport-certs", "tls.crt")).contains(leaf);
    }

    @ParameterizedTest
    @ValueSource(strings = {"next-transport.key", "next-http.crt", "transport.key"})
    void authoritiesDamagedWhileSpreadingAreLeftAlone(String key) {
        store.specify("certificates: {rotationTrigger: a}");
        store.reconcile();
        everyNodeReads();
        Map<String, String> data = new HashMap<>(store.own.get("es-ca").getData());
        data.remove(key);
        store.own.put(
                "es-ca",
                new SecretBuilder(store.own.get("es-ca")).withData(data).build());
        Map<String, Secret> before = new TreeMap<>(store.own);
        assertThat(store.reconcile().warnings()).extracting(Problem::reason).contains(ConditionReason.AuthorityLost);
        assertThat(store.own).isEqualTo(before);
    }

    @Test
    void statusListsCertificatesAndAuthoritiesWithTheirExpiry() {
        assertThat(store.reconcile().certificates())
                .extracting(CertificateStatus::name)
                .containsExactly("transport", "transport-ca", "http", "http-ca");
        assertThat(store.reconcile().certificates().getFirst())
                .isEqualTo(new CertificateStatus(
                        "transport",
                        NOW.minusSeconds(300).toString(),
                        NOW.plus(Duration.ofDays(365)).toString(),
                        null));
    }

    /** What a node has loaded: its transport certificate, its trusted authorities, and all serial numbers. */
    private record Read(String leaf, String trust, Set<String> serials) {}

    private final Map<String, Read> nodes = new LinkedHashMap<>();

    private void everyNodeReads() {
        NODES.forEach(this::reads);
        reportLoaded();
        assertNodesTrustEachOther();
    }

    private void reads(String node) {
        String leaf = store.text("es-transport-certs", "tls.crt").orElseThrow();
        String trust = store.text("es-transport-certs", "ca.crt").orElseThrow();
        String all = leaf + trust + store.text("es-http-certs", "tls.crt").orElse("");
        nodes.put(
                node,
                new Read(
                        leaf,
                        trust,
                        pems(all).stream().map(RotationTest::serial).collect(Collectors.toSet())));
    }

    private void reportLoaded() {
        store.loaded = Optional.of(nodes.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, e -> e.getValue().serials())));
    }

    private void assertNodesTrustEachOther() {
        nodes.forEach((one, a) -> nodes.forEach((other, b) -> assertThat(pems(b.trust()))
                .as(other + " trusts " + one)
                .anyMatch(ca -> SignedBy.signed(ca, a.leaf()))));
    }

    private void assertUnchangedByReconcile() {
        Map<String, Secret> before = new TreeMap<>(store.own);
        store.reconcile();
        assertThat(store.own).isEqualTo(before);
    }

    private void assertRotationCompletes() {
        for (int i = 0; i < 4; i++) {
            store.reconcile();
            everyNodeReads();
        }
        assertThat(phase()).isEqualTo(Authorities.Phase.Stable);
        assertThat(store.text("es-transport-certs", "ca.crt")).isEqualTo(store.text("es-ca", "transport.crt"));
        assertThat(store.own.get("es-ca").getMetadata().getAnnotations()).containsKey(Labels.ROTATION_TRIGGER);
        assertUnchangedByReconcile();
    }

    private Authorities.Phase phase() {
        return AuthoritiesSecret.read(store.own.get("es-ca"), new CertificateChecks())
                .orElseThrow()
                .phase();
    }

    private static String rotation(Credentials credentials) {
        return credentials.certificates().stream()
                .filter(c -> c.name().equals("transport-ca"))
                .map(CertificateStatus::rotation)
                .findFirst()
                .orElseThrow();
    }

    private static List<String> pems(String text) {
        return List.of(text.split("(?<=-----END CERTIFICATE-----\n)"));
    }

    private static String serial(String pem) {
        return CertificateInfo.parse(pem).orElseThrow().serial();
    }
}
