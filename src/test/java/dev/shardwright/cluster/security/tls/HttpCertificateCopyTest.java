package dev.shardwright.cluster.security.tls;

import static dev.shardwright.cluster.Fixtures.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.CertificateStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.certificates.LeafRequest;
import dev.shardwright.cluster.security.Credentials;
import dev.shardwright.cluster.security.Store;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** If the user's certificate Secret is broken, the operator keeps the current certificate and reports a warning. */
class HttpCertificateCopyTest {
    private static final CertificateAuthority USERS = CertificateAuthority.create("users", NOW, Duration.ofDays(900));
    private static final LeafRequest NAMES = new LeafRequest("search", List.of("search.example"), List.of());
    private static final IssuedCertificate ONE = USERS.issue(NAMES, NOW, Duration.ofDays(90));
    private static final IssuedCertificate TWO = USERS.issue(NAMES, NOW, Duration.ofDays(180));

    private final Store store = new Store();

    @Test
    void validCertificateIsCopiedTrustedAndPinned() {
        supply(ONE);
        Credentials now = store.reconcile();
        assertThat(store.text("es-http-certs", "tls.crt")).contains(ONE.certificatePem());
        assertThat(store.text("es-http-certs", "tls.key")).contains(ONE.privateKeyPem());
        assertThat(store.text("es-http-certs", "ca.crt")).contains(USERS.certificatePem());
        assertThat(now.pinnedCertificate()).contains(ONE.certificatePem());
        assertThat(now.trustedCertificates()).first().isEqualTo(USERS.certificatePem());
        assertThat(now.problems()).isEmpty();
        assertThat(now.warnings()).isEmpty();
        assertThat(now.certificates())
                .contains(new CertificateStatus(
                        "http",
                        NOW.minusSeconds(300).toString(),
                        NOW.plus(Duration.ofDays(90)).toString(),
                        null));
        supply(TWO);
        store.reconcile();
        assertThat(store.text("es-http-certs", "tls.crt")).contains(TWO.certificatePem());
    }

    @Test
    void rootTwiceIsRefusedForNodesAndNotForKibana() {
        supply(ONE);
        store.reconcile();
        Map<String, Secret> before = new TreeMap<>(store.own);
        Map<String, String> texts = new TreeMap<>(texts(TWO));
        texts.put("tls.crt", TWO.certificatePem() + USERS.certificatePem().repeat(2));
        store.user("mine", texts);
        assertWarnsAndKeeps(before, ConditionReason.HttpCertificateBroken, "each only once");

        texts.replaceAll((key, text) -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
        Optional<Secret> secret =
                Optional.of(new SecretBuilder().withData(texts).build());
        StoredCertificate running = StoredCertificate.of("copy", secret);
        assertThat(HttpCertificateCopy.ofKibana("mine", secret, running, new CertificateChecks(), NOW))
                .isEqualTo(new HttpCertificateCopy(Optional.of(running), Optional.empty(), Optional.empty()));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "tls.crt, <html>, HttpCertificateBroken, tls.crt must hold certificates",
        "tls.key, <html>, HttpCertificateBroken, tls.key must be",
        "ca.crt, <html>, HttpCertificateBroken, ca.crt must hold certificates",
        "tls.crt, '', HttpCertificateMissing, tls.crt is missing",
        "tls.key, '', HttpCertificateMissing, tls.key is missing",
    })
    void brokenSecretKeepsTheOldCertificateAndWarns(String key, String value, ConditionReason reason, String words) {
        supply(ONE);
        store.reconcile();
        Map<String, Secret> before = new TreeMap<>(store.own);
        Map<String, String> texts = new TreeMap<>(texts(TWO));
        texts.put(key, value);
        store.user("mine", texts);
        assertWarnsAndKeeps(before, reason, words);
    }

    @Test
    void wrongKeyKeepsTheOldCertificateAndWarnsWithoutTheKey() {
        supply(ONE);
        store.reconcile();
        Map<String, Secret> before = new TreeMap<>(store.own);
        supply(new IssuedCertificate(TWO.certificatePem(), ONE.privateKeyPem()));
        assertWarnsAndKeeps(before, ConditionReason.HttpCertificateBroken, "tls.key is not the key");
    }

    @Test
    void deletedSecretKeepsTheOldCertificateAndWarns() {
        supply(ONE);
        store.reconcile();
        Map<String, Secret> before = new TreeMap<>(store.own);
        store.users.remove("mine");
        assertWarnsAndKeeps(before, ConditionReason.HttpCertificateMissing, "there is no Secret mine");
    }

    @Test
    void expiredCertificateIsKeptWithAWarningUntilItIsReplaced() {
        supply(ONE);
        store.reconcile();
        Map<String, Secret> before = new TreeMap<>(store.own);
        store.now = NOW.plus(Duration.ofDays(91));
        assertWarnsAndKeeps(before, ConditionReason.HttpCertificateExpired, "has expired");
        supply(TWO);
        assertThat(store.reconcile().warnings()).isEmpty();
        assertThat(store.text("es-http-certs", "tls.crt")).contains(TWO.certificatePem());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"tls.crt, SecretMissing", "tls.key, SecretMissing", "all, SecretMissing", "broken, InvalidSpec"})
    void firstUseRequiresAValidCertificate(String lacking, ConditionReason reason) {
        store.specify("http: {tls: {secretName: mine}}");
        Map<String, String> texts = new TreeMap<>(texts(ONE));
        texts.remove(lacking);
        if (lacking.equals("broken")) {
            texts.put("tls.key", "<html>");
        }
        if (!lacking.equals("all")) {
            store.user("mine", texts);
        }
        Credentials now = store.dryRun();
        assertThat(now.problems()).singleElement().satisfies(f -> {
            assertThat(f.reason()).isEqualTo(reason);
            assertThat(f.message()).contains("spec.http.tls.secretName", "mine").doesNotContain("PRIVATE");
        });
        assertThat(now.secrets()).noneMatch(s -> s.getMetadata().getName().equals("es-http-certs"));
    }

    /** The nodes continue to use the certificate that the operator issued. */
    @Test
    void brokenSecretInARunningClusterKeepsTheIssuedCertificate() {
        store.reconcile();
        Map<String, Secret> before = new TreeMap<>(store.own);
        supply(new IssuedCertificate(TWO.certificatePem(), "<html>"));
        assertWarnsAndKeeps(before, ConditionReason.HttpCertificateBroken, "tls.key must be");
    }

    @Test
    void damagedCopyIsNotUsedAsAFallback() {
        store.user("es-http-certs", Map.of("tls.crt", "<html>", "tls.key", "k"));
        store.own.put("es-http-certs", store.users.remove("es-http-certs"));
        store.specify("http: {tls: {secretName: mine}}");
        assertThat(store.dryRun().problems()).hasSize(1);
    }

    @Test
    void withoutTheFieldTheOperatorIssuesOneAgain() {
        supply(ONE);
        store.reconcile();
        store.specify("");
        store.reconcile();
        store.loaded = Optional.of(Map.of());
        store.reconcile();
        assertThat(store.text("es-http-certs", "ca.crt")).isEqualTo(store.text("es-ca", "http.crt"));
        assertThat(store.dryRun().pinnedCertificate()).isEmpty();
        store.specify("http: {tls: {disabled: true}}");
        assertThat(store.dryRun().trustedCertificates()).isEmpty();
    }

    private void assertWarnsAndKeeps(Map<String, Secret> before, ConditionReason reason, String words) {
        Credentials now = store.reconcile();
        assertThat(now.problems()).isEmpty();
        assertThat(now.warnings()).singleElement().satisfies(w -> {
            assertThat(w.reason()).isEqualTo(reason);
            assertThat(w.message())
                    .startsWith("spec.http.tls.secretName: ")
                    .contains("mine", words, "the current certificate stays in use")
                    .doesNotContain("PRIVATE");
        });
        assertThat(store.own.get("es-http-certs")).isEqualTo(before.get("es-http-certs"));
    }

    private void supply(IssuedCertificate certificate) {
        store.specify("http: {tls: {secretName: mine}}");
        store.user("mine", texts(certificate));
    }

    private static Map<String, String> texts(IssuedCertificate certificate) {
        return Map.of(
                "tls.crt", certificate.certificatePem(),
                "tls.key", certificate.privateKeyPem(),
                "ca.crt", USERS.certificatePem());
    }
}
