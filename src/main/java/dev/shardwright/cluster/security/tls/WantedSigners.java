package dev.shardwright.cluster.security.tls;

import dev.shardwright.base.certificates.CertificateAuthority;
import java.util.Optional;

/**
 * Who is to sign the certificates of a cluster. Where a Secret of the user is not valid, this is who signs now.
 *
 * @param supplied the user's authority; empty if the operator is to create those that are needed
 * @param transport the user's transport certificate; empty if the operator is to issue one
 * @param needsHttp whether there must be an authority for the HTTP port. Always true without {@code transport}
 */
public record WantedSigners(
        Optional<CertificateAuthority> supplied, Optional<Signer.WithoutKey> transport, boolean needsHttp) {

    AuthorityPair.Layout layout() {
        return new AuthorityPair.Layout(transport.map(Signer::certificatePem), needsHttp);
    }
}
