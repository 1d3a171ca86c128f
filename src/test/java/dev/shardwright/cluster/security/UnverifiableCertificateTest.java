package dev.shardwright.cluster.security;

import static dev.shardwright.cluster.Fixtures.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.certificates.CompanyAuthority;
import dev.shardwright.cluster.security.tls.HttpCertificateCopy;
import dev.shardwright.cluster.security.tls.StoredCertificate;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that are each valid, and that a strict client refuses together, never replace files that it accepts. */
class UnverifiableCertificateTest {
    private static final Instant END = NOW.plus(Duration.ofDays(900));
    private static final Instant PAST = NOW.minus(Duration.ofDays(1));
    private static final CompanyAuthority ROOT = CompanyAuthority.root("root", "EC", END);
    private static final CompanyAuthority OTHER = CompanyAuthority.root("other", "EC", END);
    private static final CompanyAuthority TEAM = ROOT.issues("team", "EC", END, Map.of());
    private static final CompanyAuthority SERVER = server(TEAM);
    private static final Map<String, String> VALID = secret(SERVER, TEAM.certificate(), ROOT.certificate());
    private static final String OWN_CERTIFICATE = "http: {tls: {secretName: mine}}";
    private static final String OWN_AUTHORITY = "certificates: {authoritySecretName: mine}";

    private final Store store = new Store();

    static Stream<Arguments> refused() {
        CompanyAuthority last =
                ROOT.issues("last", "EC", END, Map.of(Extension.basicConstraints, new BasicConstraints(0)));
        CompanyAuthority below = last.issues("below", "EC", END, Map.of());
        CompanyAuthority weak = ROOT.issues("weak", "RSA1024", END, Map.of());
        ExtendedKeyUsage forClients = new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth);
        GeneralSubtree[] elsewhere = {new GeneralSubtree(new GeneralName(GeneralName.dNSName, "example.com"))};
        return Stream.of(
                Arguments.of("add the intermediate certificate to tls.crt", secret(SERVER, "", ROOT.certificate())),
                Arguments.of("ca.crt does not verify tls.crt", secret(SERVER, TEAM.certificate(), OTHER.certificate())),
                Arguments.of(
                        "or correct ca.crt",
                        secret(SERVER, TEAM.certificate() + ROOT.certificate(), OTHER.certificate())),
                Arguments.of("add the root certificate", secret(SERVER, TEAM.certificate(), TEAM.certificate())),
                Arguments.of(
                        "CN=team,O=Example expired",
                        secret(SERVER, "", ROOT.renews(TEAM, PAST).certificate() + ROOT.certificate())),
                Arguments.of(
                        "CN=root,O=Example expired",
                        secret(
                                SERVER,
                                TEAM.certificate(),
                                ROOT.renews(ROOT, PAST).certificate())),
                Arguments.of(
                        "not a certificate authority", issuer(Extension.basicConstraints, new BasicConstraints(false))),
                Arguments.of("keyCertSign", issuer(Extension.keyUsage, new KeyUsage(KeyUsage.digitalSignature))),
                Arguments.of("serverAuth", issuer(Extension.extendedKeyUsage, forClients)),
                Arguments.of(
                        "do not allow search.example.org",
                        issuer(Extension.nameConstraints, new NameConstraints(elsewhere, null))),
                Arguments.of(
                        "path length",
                        secret(server(below), below.certificate() + last.certificate(), ROOT.certificate())),
                Arguments.of("1024 bits", secret(server(weak), weak.certificate(), ROOT.certificate())),
                Arguments.of("serverAuth", leaf(Extension.extendedKeyUsage, forClients)),
                Arguments.of("digitalSignature", leaf(Extension.keyUsage, new KeyUsage(KeyUsage.cRLSign))),
                Arguments.of("critical extension", leaf(new ASN1ObjectIdentifier("1.2.3.4"), DERNull.INSTANCE)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("refused")
    void lastValidCopyStays(String words, Map<String, String> secret) {
        supply(OWN_CERTIFICATE, VALID);
        Map<String, Secret> before = new TreeMap<>(store.own);

        assertWarns(supply(OWN_CERTIFICATE, secret), ConditionReason.HttpCertificateBroken, words);
        assertThat(store.own).isEqualTo(before);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("refused")
    void clusterWithoutABetterOneRunsWithIt(String words, Map<String, String> secret) {
        supply(OWN_CERTIFICATE, secret);

        assertWarns(store.reconcile(), ConditionReason.CertificateNotVerifiable, words);
        assertThat(store.text("es-http-certs", "tls.crt")).contains(secret.get("tls.crt"));
        assertThat(supply(OWN_CERTIFICATE, VALID).warnings()).isEmpty();
    }

    @Test
    void renewalWithTheSameFlawIsTaken() {
        supply(OWN_CERTIFICATE, secret(SERVER, "", ROOT.certificate()));
        CompanyAuthority renewed = server(TEAM);

        supply(OWN_CERTIFICATE, secret(renewed, "", ROOT.certificate()));

        assertThat(store.text("es-http-certs", "tls.crt")).contains(renewed.certificate());
    }

    @Test
    void certificateThatSomeClientsAcceptIsNotReplacedByOneThatAllRefuse() {
        supply(OWN_CERTIFICATE, secret(SERVER, "", TEAM.certificate()));

        Credentials now = supply(OWN_CERTIFICATE, secret(SERVER, "", OTHER.certificate()));

        assertWarns(now, ConditionReason.HttpCertificateBroken, "does not verify");
        assertThat(store.text("es-http-certs", "ca.crt")).contains(TEAM.certificate());
    }

    static Stream<Map<String, String>> accepted() {
        String expired = ROOT.renews(ROOT, PAST).certificate();
        return Stream.of(
                secret(SERVER, "", TEAM.certificate() + ROOT.certificate()),
                secret(SERVER, TEAM.certificate(), OTHER.certificate() + expired + ROOT.certificate()),
                secret(SERVER, TEAM.certificate() + ROOT.certificate(), ROOT.certificate()),
                secret(SERVER, TEAM.certificate() + OTHER.renews(ROOT, END).certificate(), ROOT.certificate()),
                Map.of("tls.crt", SERVER.certificate() + TEAM.certificate(), "tls.key", SERVER.pkcs8()));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("accepted")
    void otherValidFormsAreCopied(Map<String, String> secret) {
        store.reconcile();

        assertThat(supply(OWN_CERTIFICATE, secret).warnings()).isEmpty();
        assertThat(store.text("es-http-certs", "tls.crt")).contains(secret.get("tls.crt"));
    }

    @Test
    void rootThatOnlyTheChainHasIsPublishedToo() {
        Credentials now =
                supply(OWN_CERTIFICATE, secret(SERVER, TEAM.certificate() + ROOT.certificate(), TEAM.certificate()));

        assertThat(now.warnings()).isEmpty();
        assertThat(store.text("es-http-certs", "ca.crt").orElseThrow())
                .contains(TEAM.certificate(), ROOT.certificate());
    }

    @Test
    void publicCertificateNeedsItsIntermediateAndGetsItsRoot() {
        CertificateChecks checks = new CertificateChecks(ROOT.certificate());
        StoredCertificate stored = new StoredCertificate(
                "copy", Optional.of(VALID.get("tls.crt")), Optional.of(SERVER.pkcs8()), Optional.empty());
        Function<Map<String, String>, HttpCertificateCopy> offer = files -> {
            store.user("mine", files);
            return HttpCertificateCopy.of("mine", Optional.of(store.users.get("mine")), stored, checks, NOW);
        };

        HttpCertificateCopy alone = offer.apply(Map.of("tls.crt", SERVER.certificate(), "tls.key", SERVER.pkcs8()));
        assertThat(alone.copy()).contains(stored);
        assertThat(alone.message().orElseThrow()).contains("CN=team", "intermediate");

        HttpCertificateCopy withIssuer = offer.apply(secret(SERVER, "", TEAM.certificate()));
        assertThat(withIssuer.message()).isEmpty();
        assertThat(withIssuer.copy().orElseThrow().trust().orElseThrow()).endsWith(ROOT.certificate());
    }

    /**
     * Kibana and applications use OpenSSL, which accepts neither the certificate itself nor its issuer in place of the
     * root.
     */
    @Test
    void kibanaAndApplicationsGetThePublicRoot() {
        store.specify(OWN_CERTIFICATE);
        store.user("mine", Map.of("tls.crt", VALID.get("tls.crt"), "tls.key", SERVER.pkcs8()));

        CertificateManager.Result result = new CertificateManager(
                        store.cluster,
                        name -> Optional.empty(),
                        name -> Optional.ofNullable(store.users.get(name)),
                        name -> Optional.empty(),
                        true,
                        new CertificateChecks(ROOT.certificate()),
                        NOW)
                .reconcile(Optional.empty());

        assertThat(result.warnings()).isEmpty();
        assertThat(result.trusted()).contains(ROOT.certificate());
    }

    @Test
    void chainInTheWrongOrderSaysWhatComesFirst() {
        supply(OWN_CERTIFICATE, VALID);

        Credentials now = supply(
                OWN_CERTIFICATE,
                Map.of("tls.crt", TEAM.certificate() + SERVER.certificate(), "tls.key", SERVER.pkcs8()));

        assertWarns(now, ConditionReason.HttpCertificateBroken, "put the server certificate first");
    }

    @Test
    void authorityWithoutItsRootIssuesAndIsReported() {
        Credentials now = supply(OWN_AUTHORITY, Map.of("tls.crt", TEAM.certificate(), "tls.key", TEAM.pkcs8()));

        assertWarns(now, ConditionReason.CertificateNotVerifiable, "add the root certificate");
        assertThat(store.text("es-http-certs", "ca.crt")).contains(TEAM.certificate());
    }

    @Test
    void authorityWithAnotherRootReplacesNoWorkingOne() {
        supply(OWN_AUTHORITY, TEAM.secret(ROOT));
        Map<String, Secret> before = new TreeMap<>(store.own);

        Credentials now =
                supply(OWN_AUTHORITY, ROOT.issues("next", "EC", END, Map.of()).secret(OTHER));

        assertWarns(now, ConditionReason.SuppliedAuthorityUnusable, "ca.crt does not verify tls.crt");
        assertThat(store.own).isEqualTo(before);
    }

    @Test
    void clusterThatHasAnAuthorityWithAnotherRootKeepsRenewingIt() {
        assertWarns(
                supply(OWN_AUTHORITY, TEAM.secret(OTHER)), ConditionReason.CertificateNotVerifiable, "does not verify");

        assertThat(supply(
                                OWN_AUTHORITY,
                                ROOT.issues("next", "EC", END, Map.of()).secret(OTHER))
                        .rotating())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "transport: {trustedCAs: [{secretName: mine}]}",
                "http: {tls: {clientAuthentication: Optional, clientCAs: [{secretName: mine}]}}"
            })
    void trustedAuthorityThatVerifiesNothingIsReportedAndReplacesNone(String spec) {
        String expired = OTHER.renews(OTHER, PAST).certificate();
        assertWarns(supply(spec, Map.of("ca.crt", expired)), ConditionReason.TrustedAuthorityUnusable, "expired");
        assertThat(supply(spec, Map.of("ca.crt", expired + ROOT.certificate())).warnings())
                .isEmpty();
        Map<String, Secret> before = new TreeMap<>(store.own);

        assertWarns(
                supply(spec, Map.of("ca.crt", SERVER.certificate())),
                ConditionReason.TrustedAuthorityUnusable,
                "not a certificate authority");
        assertThat(store.own).isEqualTo(before);
    }

    private Credentials supply(String spec, Map<String, String> secret) {
        store.specify(spec);
        store.user("mine", secret);
        return store.reconcile();
    }

    private static void assertWarns(Credentials credentials, ConditionReason reason, String words) {
        assertThat(credentials.problems()).isEmpty();
        assertThat(credentials.warnings()).singleElement().satisfies(warning -> {
            assertThat(warning.reason()).isEqualTo(reason);
            assertThat(warning.message()).contains("Secret mine", words);
        });
    }

    private static CompanyAuthority server(CompanyAuthority issuer) {
        return issuer.issuesServer(List.of("search.example.org"), END, Map.of());
    }

    private static Map<String, String> leaf(ASN1ObjectIdentifier extension, ASN1Encodable value) {
        return ROOT.issuesServer(List.of("search.example.org"), END, Map.of(extension, value))
                .secret(ROOT);
    }

    private static Map<String, String> issuer(ASN1ObjectIdentifier extension, ASN1Encodable value) {
        CompanyAuthority issuer = ROOT.issues("team", "EC", END, Map.of(extension, value));
        return secret(server(issuer), issuer.certificate(), ROOT.certificate());
    }

    private static Map<String, String> secret(CompanyAuthority server, String issuers, String trusted) {
        return Map.of("tls.crt", server.certificate() + issuers, "tls.key", server.pkcs8(), "ca.crt", trusted);
    }
}
