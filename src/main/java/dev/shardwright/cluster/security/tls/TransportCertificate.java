package dev.shardwright.cluster.security.tls;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.certificates.PeerCertificate;
import dev.shardwright.cluster.plan.problems.Problem;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.Optional;

/**
 * The certificate in the Secret of spec.transport.tls.secretName. Nodes load whatever their Secret has, and a defect would
 * show only when they next connect to each other. So they get no certificate that fails a check.
 *
 * @param usable the certificate with its issuer; empty if it is refused
 * @param warning for a cluster that has certificates: why it is refused, or that it expires soon
 * @param problem for a cluster that has none yet: why it is refused
 */
public record TransportCertificate(
        Optional<Signer.WithoutKey> usable, Optional<Problem> warning, Optional<Problem> problem) {
    private static final String FIELD = "spec.transport.tls.secretName: ";

    public static final TransportCertificate NONE =
            new TransportCertificate(Optional.empty(), Optional.empty(), Optional.empty());

    /** @param allowsRsa whether all nodes can connect to each other with an RSA key */
    public static TransportCertificate of(
            String name, Optional<Secret> secret, boolean allowsRsa, CertificateChecks checks, Instant now) {
        if (secret.isEmpty()) {
            return refused(name, true, "there is no Secret " + name + " in this namespace: create it");
        }
        String source = "Secret " + name + ": ";
        StoredCertificate files = StoredCertificate.of(name, secret);
        Optional<String> refusal =
                PeerCertificate.refusal(files.certificate(), files.key(), files.trust(), checks, now);
        if (refusal.isPresent()) {
            return refused(name, !files.isUsable(), source + refusal.get() + HttpCertificateCopy.encoding(files));
        }
        String chain = files.certificate().orElseThrow();
        PeerCertificate peer = checks.peer(chain, files.trust().orElse(""));
        if (peer.hasRsaKey() && !allowsRsa) {
            return refused(
                    name,
                    false,
                    source
                            + "tls.key is an RSA key, and some nodes share no cipher for it: use an EC key, or allow TLSv1.3"
                            + " with its ciphers on the transport port and wait until all nodes have restarted");
        }
        String issuer = peer.issuerPem().orElseThrow();
        // Java does not check the dates of an issuer that it trusts, and cert-manager lets a certificate outlive it.
        boolean endsItself = checks.info(chain)
                .orElseThrow()
                .notAfter()
                .equals(checks.server(chain, issuer).ends());
        String consequence = endsItself
                ? ", and nodes then cannot connect to each other. Renew it there"
                : ", and the operator then refuses this Secret. Renew the issuer, and then the certificate";
        Optional<Problem> ends = HttpCertificateCopy.nearEnd(chain, issuer, checks, now)
                .map(end -> new Problem(
                        ConditionReason.TransportCertificateEnds,
                        FIELD + source + end + consequence + ", or remove the field"));
        IssuedCertificate leaf = new IssuedCertificate(chain, files.key().orElseThrow());
        return new TransportCertificate(Optional.of(new Signer.WithoutKey(issuer, leaf)), ends, Optional.empty());
    }

    private static TransportCertificate refused(String name, boolean missing, String why) {
        String message = FIELD + why + ", or remove the field";
        return new TransportCertificate(
                Optional.empty(),
                Optional.of(new Problem(
                        ConditionReason.TransportCertificateUnusable,
                        message + ". Until then, nodes keep their current certificate")),
                Optional.of(Problem.ofSecret(name, missing, message)));
    }
}
