package dev.shardwright.cluster.security.tls;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The Secret with the certificate of the HTTP port. Clients read its ca.crt at other times than nodes read its tls.crt.
 * So around a change from the user's certificate to the operator's, ca.crt has the authorities of both.
 *
 * @param own the certificate for the nodes, with only its own authorities
 * @param added the authorities of the other certificate, which is the next or the earlier one
 * @param earlier the user's certificate after it was replaced, while a node may still use it
 */
public record HttpSecret(StoredCertificate own, Optional<String> added, Optional<String> earlier) {
    /** The end of ca.crt once more, so that the rest is known to be the certificate's own. */
    private static final String ADDED = "added-ca.crt";

    private static final String EARLIER = "earlier.crt";

    public static HttpSecret read(String name, Optional<Secret> secret) {
        StoredCertificate stored = StoredCertificate.of(name, secret);
        Optional<String> added = SecretData.text(secret, ADDED);
        String end = added.orElse("");
        Optional<String> own =
                stored.trust().map(all -> all.endsWith(end) ? all.substring(0, all.length() - end.length()) : all);
        return new HttpSecret(stored.trusting(own), added.map(String::stripLeading), SecretData.text(secret, EARLIER));
    }

    /** The certificate whose names clients must use: during a change, the next one may not be loaded yet. */
    public static Optional<String> namesForClients(Optional<Secret> secret) {
        return SecretData.text(secret, EARLIER).or(() -> SecretData.text(secret, "tls.crt"));
    }

    public static HttpSecret of(StoredCertificate certificate) {
        return new HttpSecret(certificate, Optional.empty(), Optional.empty());
    }

    /** The user's certificate, whose clients also get the authorities that would issue the operator's. */
    public static HttpSecret announcing(StoredCertificate supplied, String authorities) {
        // Clients without ca.crt trust public authorities, and a file with only the operator's would end that.
        return supplied.trust().isEmpty()
                ? of(supplied)
                : new HttpSecret(supplied, Optional.of(authorities), Optional.empty());
    }

    /**
     * What follows this stored content if the operator issues the certificate.
     *
     * @param isLoaded whether every node is known to use the stored certificate
     */
    public HttpSecret followedBy(StoredCertificate issued, boolean isLoaded, CertificateChecks checks, Instant now) {
        if (earlier.isPresent()) {
            return isLoaded || !isValid(earlier, checks, now) ? of(issued) : new HttpSecret(issued, added, earlier);
        }
        if (issued.certificate().equals(own.certificate()) || !isValid(own.certificate(), checks, now)) {
            return of(issued);
        }
        String replaced = own.certificate().orElseThrow();
        return checks.server(replaced, issued.trust().orElse("")).isTrusted()
                ? of(issued)
                : new HttpSecret(issued, own.trust().or(own::certificate), own.certificate());
    }

    private static boolean isValid(Optional<String> certificate, CertificateChecks checks, Instant now) {
        return certificate
                .flatMap(checks::info)
                .filter(info -> now.isBefore(info.notAfter()))
                .isPresent();
    }

    /** Whether nodes have a certificate that they can keep for now. */
    public boolean isValid(CertificateChecks checks, Instant now) {
        return own.isUsable() && isValid(own.certificate(), checks, now);
    }

    /** The whole content of ca.crt. */
    public Optional<String> trust() {
        return own.trust().map(first -> first + endOfTrust());
    }

    public Secret secret(ElasticCluster cluster) {
        Map<String, String> texts = own.trusting(trust()).texts();
        String end = endOfTrust();
        if (!end.isEmpty()) {
            texts.put(ADDED, end);
        }
        earlier.ifPresent(pem -> texts.put(EARLIER, pem));
        return SecretData.of(cluster, own.name(), texts);
    }

    private String endOfTrust() {
        if (added.isEmpty() || own.trust().isEmpty() || added.equals(own.trust())) {
            return "";
        }
        return own.trust().get().endsWith("\n") ? added.get() : "\n" + added.get();
    }
}
