package dev.shardwright.cluster.security;

import dev.shardwright.certificates.CertificateAuthority;
import dev.shardwright.certificates.CertificateChecks;
import java.time.Duration;
import java.time.Instant;

/**
 * The two certificate authorities of a cluster, which are created and replaced together.
 *
 * @param transport signs the certificate for the transport port
 * @param http signs the certificate for the HTTP port
 */
record AuthorityPair(CertificateAuthority transport, CertificateAuthority http) {
    private static final Duration LIFETIME = Duration.ofDays(3650);

    static AuthorityPair create(String cluster, CertificateChecks checks, Instant now) {
        return new AuthorityPair(
                checks.createAuthority(cluster + "-transport", now, LIFETIME),
                checks.createAuthority(cluster + "-http", now, LIFETIME));
    }

    boolean expiresSoon(CertificateChecks checks, Instant now) {
        return checks.expiresSoon(transport, now) || checks.expiresSoon(http, now);
    }
}
