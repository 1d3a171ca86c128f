package dev.shardwright.kibana.plan;

import static dev.shardwright.cluster.Fixtures.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.certificates.CompanyAuthority;
import dev.shardwright.base.kubernetes.ClusterDomain;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.cluster.security.tls.StoredCertificate;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HttpCertificateTest {
    private static final ClusterDomain CORP = new ClusterDomain("corp", true);
    private static final String SERVICE = KibanaNames.service("kb") + ".ns.svc";
    private static final StoredCertificate NONE = StoredCertificate.of("certs", Optional.empty());

    private final CertificateChecks checks = new CertificateChecks();
    private final CertificateAuthority issuer = CertificateAuthority.create("ca", NOW, Duration.ofDays(3650));

    @Test
    void ownCertificateThatItsAuthorityDoesNotVerifyIsReportedAndStillMounted() {
        Instant now = Instant.parse("2026-03-01T12:00:00Z");
        Instant end = now.plus(Duration.ofDays(90));
        Map<String, String> files = CompanyAuthority.root("root", "EC", end)
                .issuesServer(List.of("kibana.example.org"), end, Map.of())
                .secret(CompanyAuthority.root("other", "EC", end));
        Kibana own = Serialization.unmarshal(
                "metadata: {name: kb, namespace: ns, uid: u}\n"
                        + "spec: {clusterRef: {name: es}, http: {tls: {secretName: mine}}}",
                Kibana.class);
        Map<String, Optional<Secret>> secrets = Map.of("mine", Optional.of(SecretData.of(own, "mine", files)));

        HttpCertificate result =
                HttpCertificate.of(KibanaView.of(own, now, secrets, List.of(), List.of()), new CertificateChecks());

        assertThat(result.finding().orElseThrow().message()).contains("Secret mine", "ca.crt does not verify tls.crt");
        assertThat(result.certificate()).contains(files.get("tls.crt"));
    }

    @Test
    void authorityLosesItsKeyWhenPodsHaveTheUsersCertificate() {
        Instant end = NOW.plus(Duration.ofDays(90));
        CompanyAuthority root = CompanyAuthority.root("root", "EC", end);
        Map<String, String> files =
                root.issuesServer(List.of("kibana"), end, Map.of()).secret(root);
        Map<String, Secret> stored = new HashMap<>();
        reconcile("{}", Map.of(), stored);

        reconcile("{secretName: mine}", Map.of(), stored);
        assertThat(stored.get("kb-kibana-ca").getData()).containsKey("ca.key");

        reconcile("{secretName: mine}", files, stored);
        reconcile("{secretName: mine}", files, stored);
        assertThat(stored.get("kb-kibana-ca").getData()).containsOnlyKeys("ca.crt");

        reconcile("{}", files, stored);
        assertThat(stored.get("kb-kibana-ca").getData()).containsKey("ca.key");
    }

    private void reconcile(String tls, Map<String, String> files, Map<String, Secret> stored) {
        Kibana kibana = Serialization.unmarshal(
                "metadata: {name: kb, namespace: ns, uid: u}\nspec: {clusterRef: {name: es}, http: {tls: " + tls + "}}",
                Kibana.class);
        Map<String, Optional<Secret>> secrets = Map.of("mine", Optional.of(SecretData.of(kibana, "mine", files)));
        HttpCertificate.of(KibanaView.of(kibana, NOW, secrets, List.copyOf(stored.values()), List.of()), checks)
                .secrets()
                .forEach(secret -> stored.put(secret.getMetadata().getName(), secret));
    }

    @Test
    void aNewCertificateHasBothDomainsAndIsKept() {
        StoredCertificate first = leaf("", CORP, NONE, 0);
        assertThat(names(first)).contains(SERVICE + ".corp", SERVICE + ".cluster.local");
        assertThat(leaf("", CORP, first, 1).certificate()).isEqualTo(first.certificate());
    }

    /** The certificate is part of the revision of the pods. */
    @Test
    void theCertificateOfAnEarlierOperatorIsKeptUntilItIsReplacedAnyway() {
        StoredCertificate earlier = leaf("", ClusterDomain.DEFAULT, NONE, 0);
        assertThat(leaf("", CORP, earlier, 1).certificate()).isEqualTo(earlier.certificate());
        assertThat(names(leaf("", CORP, earlier, 300))).contains(SERVICE + ".corp", SERVICE + ".cluster.local");
        assertThat(names(leaf(SERVICE + ".corp", CORP, earlier, 1))).contains(SERVICE + ".corp");
    }

    private StoredCertificate leaf(String more, ClusterDomain domain, StoredCertificate stored, int day) {
        Kibana kibana = Serialization.unmarshal(
                "metadata: {name: kb, namespace: ns}\nspec: {clusterRef: {name: es}, http: {tls: {subjectAltNames: ["
                        + more + "]}}}",
                Kibana.class);
        return HttpCertificate.leaf(kibana, domain, stored, issuer, checks, NOW.plus(Duration.ofDays(day)));
    }

    private List<String> names(StoredCertificate stored) {
        return stored.certificate().flatMap(checks::info).orElseThrow().dnsNames();
    }
}
