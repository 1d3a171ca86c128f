package dev.shardwright.kibana.plan;

import dev.shardwright.api.HttpTls;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.certificates.LeafCheck;
import dev.shardwright.base.certificates.LeafRequest;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.kubernetes.ClusterDomain;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.cluster.security.tls.HttpCertificateCopy;
import dev.shardwright.cluster.security.tls.StoredCertificate;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The certificate of Kibana's HTTP port: issued by an authority of its own, or copied from the Secret of a user.
 *
 * @param secrets the Secrets in the order in which they must be written
 * @param certificate the current certificate; empty without TLS, or if there is no valid one
 * @param finding what is wrong with the user's certificate or with a name
 */
record HttpCertificate(List<Secret> secrets, Optional<String> certificate, Optional<ResourceFinding> finding) {
    private static final Duration LIFETIME_OF_AUTHORITY = Duration.ofDays(3650);
    private static final String CERTIFICATE = "ca.crt";
    private static final String KEY = "ca.key";

    static final HttpCertificate NONE = new HttpCertificate(List.of(), Optional.empty(), Optional.empty());

    /** The desired state of the HTTP certificate of a Kibana. */
    static HttpCertificate of(KibanaView view, CertificateChecks checks) {
        HttpTls tls = view.spec().http().tls();
        if (!tls.enabled()) {
            return NONE;
        }
        String name = KibanaNames.httpCertificates(view.name());
        StoredCertificate stored = StoredCertificate.of(name, view.own(Secret.class, name));
        return tls.secretName() == null ? issued(view, stored, checks) : copied(view, stored, checks);
    }

    private static HttpCertificate issued(KibanaView view, StoredCertificate stored, CertificateChecks checks) {
        Instant now = view.now();
        String service = KibanaNames.service(view.name());
        CertificateAuthority issuer = authority(view, checks)
                .filter(known -> !checks.expiresSoon(known, now))
                .orElseGet(() -> CertificateAuthority.create(service, now, LIFETIME_OF_AUTHORITY));
        StoredCertificate leaf = leaf(view.kibana(), ClusterDomain.current(), stored, issuer, checks, now);
        return new HttpCertificate(
                List.of(
                        SecretData.of(
                                view.kibana(),
                                KibanaNames.authority(view.name()),
                                Map.of(CERTIFICATE, issuer.certificatePem(), KEY, issuer.privateKeyPem())),
                        leaf.secret(view.kibana())),
                leaf.certificate(),
                names(view.kibana(), ClusterDomain.current()).stream()
                        .filter(name -> !LeafRequest.isName(name))
                        .findFirst()
                        .map(text -> new ResourceFinding(KibanaReason.InvalidSpec, LeafRequest.notAName(text))));
    }

    private static Optional<CertificateAuthority> authority(KibanaView view, CertificateChecks checks) {
        Optional<Secret> stored = view.own(Secret.class, KibanaNames.authority(view.name()));
        return SecretData.text(stored, CERTIFICATE)
                .flatMap(pem -> SecretData.text(stored, KEY).flatMap(key -> checks.authority(pem, key)));
    }

    /**
     * A new certificate restarts the pods, and an upgrade of the operator must not. So a certificate that lacks only the name in
     * the domain of the cluster is kept until it is replaced for another reason.
     */
    static StoredCertificate leaf(
            Kibana kibana,
            ClusterDomain domain,
            StoredCertificate stored,
            CertificateAuthority issuer,
            CertificateChecks checks,
            Instant now) {
        LeafRequest inDefaultDomain = request(kibana, ClusterDomain.DEFAULT);
        boolean keep = LeafCheck.check(stored.certificate(), stored.key(), issuer, inDefaultDomain, checks, now)
                .isEmpty();
        return stored.issuedBy(
                issuer, issuer.certificatePem(), keep ? inDefaultDomain : request(kibana, domain), checks, now);
    }

    private static LeafRequest request(Kibana kibana, ClusterDomain domain) {
        return LeafRequest.of(
                KibanaNames.service(kibana.getMetadata().getName()),
                names(kibana, domain).stream().filter(LeafRequest::isName).toList());
    }

    private static List<String> names(Kibana kibana, ClusterDomain domain) {
        String service = KibanaNames.service(kibana.getMetadata().getName());
        String qualified = service + "." + kibana.getMetadata().getNamespace();
        List<String> names = new ArrayList<>(List.of(service, qualified, qualified + ".svc", "localhost", "127.0.0.1"));
        names.addAll(domain.certificateNames(qualified + ".svc"));
        names.addAll(kibana.getSpec().http().tls().subjectAltNames());
        Optional.ofNullable(kibana.getSpec().publicBaseUrl())
                .flatMap(UrlText::host)
                .ifPresent(names::add);
        return names;
    }

    /** Pods keep the last valid copy. When that is the user's, an earlier authority loses its key. */
    private static HttpCertificate copied(KibanaView view, StoredCertificate stored, CertificateChecks checks) {
        String source = view.spec().http().tls().secretName();
        HttpCertificateCopy own =
                HttpCertificateCopy.ofKibana(source, view.secrets().get(source), stored, checks, view.now());
        Optional<Secret> retired = authority(view, checks)
                .filter(earlier -> stored.certificate()
                        .filter(pem -> !checks.hasIssued(earlier, pem))
                        .isPresent())
                .map(earlier -> SecretData.of(
                        view.kibana(),
                        KibanaNames.authority(view.name()),
                        Map.of(CERTIFICATE, earlier.certificatePem())));
        return new HttpCertificate(
                Stream.concat(own.copy().map(copy -> copy.secret(view.kibana())).stream(), retired.stream())
                        .toList(),
                own.copy().flatMap(StoredCertificate::certificate),
                own.message().map(message -> new ResourceFinding(KibanaReason.SecretMissing, message)));
    }

    /** Without the keys, because this text may be written to a log. */
    @Override
    public String toString() {
        return "HttpCertificate[" + finding + "]";
    }
}
