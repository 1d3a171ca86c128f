package dev.shardwright.base.certificates;

import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A user's certificate that nodes show to each other, as servers and as clients. They trust only its direct issuer.
 *
 * @param issuerPem the certificate that has signed it, which can be itself; empty if that is not in the texts
 * @param defect why nodes must not get it, whatever the time. It continues a message
 */
public record PeerCertificate(Optional<String> issuerPem, Optional<String> defect, boolean hasRsaKey) {
    /** Nodes refuse a certificate before it begins, but they need longer than this to get it. */
    private static final Duration EARLY = Duration.ofSeconds(10);

    /** Why nodes must not get these texts of tls.crt, tls.key and ca.crt now, and what to do. It continues a message. */
    public static Optional<String> refusal(
            Optional<String> chainPem,
            Optional<String> keyPem,
            Optional<String> authorityPem,
            CertificateChecks checks,
            Instant now) {
        SuppliedCertificate files = checks.supplied(chainPem, keyPem, authorityPem);
        if (files.problem(now).isPresent()) {
            return files.problem(now).map(defect -> defect.message() + ": provide a valid certificate there");
        }
        if (files.begins().isAfter(now.plus(EARLY))) {
            return Optional.of("tls.crt is not valid yet: wait until " + files.begins());
        }
        PeerCertificate peer = checks.peer(chainPem.orElseThrow(), authorityPem.orElse(""));
        return peer.defect.or(() -> checks.server(chainPem.orElseThrow(), peer.issuerPem.orElseThrow())
                .flaw(now)
                .filter(flaw -> !flaw.onlyLacksRoot())
                .map(ServerChain.Flaw::message));
    }

    /**
     * @param chainPem the certificate and its intermediate certificates. It must have a certificate
     * @param authorityPem further certificates of authorities
     */
    static PeerCertificate of(String chainPem, String authorityPem, List<X509Certificate> publicRoots) {
        List<X509Certificate> path = ServerChain.of(chainPem, authorityPem).path();
        X509Certificate own = path.getFirst();
        Optional<X509Certificate> issuer = ServerChain.isRoot(own)
                ? Optional.of(own)
                : path.stream().skip(1).findFirst();
        Optional<String> defect = issuer.isEmpty()
                ? Optional.of("the issuer " + ChainDefects.shown(own.getIssuerX500Principal())
                        + " is neither in tls.crt nor in ca.crt: add its certificate to ca.crt")
                : ChainDefects.ofPeer(own).or(() -> ifPublic(path.getLast(), publicRoots));
        return new PeerCertificate(issuer.map(Pem::of), defect, own.getPublicKey() instanceof RSAPublicKey);
    }

    private static Optional<String> ifPublic(X509Certificate last, List<X509Certificate> publicRoots) {
        return publicRoots.stream().anyMatch(root -> CertificateAuthority.signed(root, last))
                ? Optional.of("tls.crt is from a public authority, so each of its customers could join the cluster: use"
                        + " a private issuer")
                : Optional.empty();
    }
}
