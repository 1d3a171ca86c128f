package dev.shardwright.cluster.security.tls;

import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.cluster.security.tls.Signer.WithKey;
import dev.shardwright.cluster.security.tls.Signer.WithoutKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The certificate authorities of the two ports of a cluster.
 *
 * @param transport signs the certificate for the transport port. Without a key, it is the issuer of the user's certificate
 * @param http signs the certificate for the HTTP port; empty if the operator issues a certificate for neither port. The pair
 *     then has no key of an authority
 * @param client signs the certificate for clients; empty if nodes never asked for one. It is never the user's authority,
 *     whose certificates are valid on the transport port
 */
public record AuthorityPair(Signer transport, Optional<CertificateAuthority> http, Optional<Signer> client) {
    static final Duration LIFETIME = Duration.ofDays(3650);

    /**
     * Which parts of a pair the user's own certificates replace.
     *
     * @param issuer the issuer of the user's transport certificate
     */
    record Layout(Optional<String> issuer, boolean hasHttp) {}

    /** With the user's authority for the ports that need one, or else with new ones. */
    public static AuthorityPair create(String cluster, WantedSigners wanted, CertificateChecks checks, Instant now) {
        return new AuthorityPair(
                wanted.transport()
                        .map(Signer.class::cast)
                        .orElseGet(() -> new WithKey(authority(cluster + "-transport", wanted, checks, now))),
                wanted.needsHttp() ? Optional.of(authority(cluster + "-http", wanted, checks, now)) : Optional.empty(),
                Optional.empty());
    }

    private static CertificateAuthority authority(
            String name, WantedSigners wanted, CertificateChecks checks, Instant now) {
        return wanted.supplied().orElseGet(() -> checks.createAuthority(name, now, LIFETIME));
    }

    /** The wanted layout with the authorities that clients already trust, so that they notice no change of transport. */
    AuthorityPair inLayout(String cluster, WantedSigners wanted, CertificateChecks checks, Instant now) {
        AuthorityPair created = create(cluster, wanted, checks, now);
        return new AuthorityPair(created.transport, created.http.map(http::orElse), client);
    }

    Layout layout() {
        return new Layout(transport.withoutKey().map(Signer::certificatePem), http.isPresent());
    }

    /** With this certificate for the transport port, if it has the same issuer. */
    AuthorityPair renewed(WithoutKey offered) {
        return layout().issuer().equals(Optional.of(offered.certificatePem())) ? withTransport(offered) : this;
    }

    AuthorityPair withTransport(Signer signer) {
        return new AuthorityPair(signer, http, client);
    }

    AuthorityPair withHttp(CertificateAuthority authority) {
        return new AuthorityPair(transport, http.or(() -> Optional.of(authority)), client);
    }

    /** In a pair without keys, the authority for clients signs one certificate for its whole lifetime, and loses its key. */
    AuthorityPair withClient(String cluster, CertificateChecks checks, Instant now) {
        Signer signer = client.orElseGet(() -> new WithKey(checks.createAuthority(cluster + "-client", now, LIFETIME)));
        if (http.isEmpty() && signer instanceof WithKey(var authority)) {
            signer = new WithoutKey(
                    authority.certificatePem(),
                    checks.issue(authority, ClientCertificate.names(cluster), now, LIFETIME));
        }
        return withClient(Optional.of(signer));
    }

    AuthorityPair withClient(Optional<Signer> signer) {
        return new AuthorityPair(transport, http, signer);
    }

    /** The user's authority; empty if the operator created them, or needs none. */
    public Optional<CertificateAuthority> supplied() {
        return http.filter(CertificateAuthority::isSupplied);
    }

    /** Only the user can renew a supplied authority, or the issuer of a transport certificate. */
    boolean expiresSoon(CertificateChecks checks, Instant now) {
        Stream<CertificateAuthority> ofNodes = Stream.concat(
                transport instanceof WithKey(var authority) ? Stream.of(authority) : Stream.empty(), http.stream());
        return Stream.concat(
                        ofNodes.filter(authority -> !authority.isSupplied()).map(CertificateAuthority::certificatePem),
                        client.map(Signer::certificatePem).stream())
                .anyMatch(pem ->
                        checks.info(pem).map(info -> info.expiresSoon(now)).orElse(true));
    }
}
