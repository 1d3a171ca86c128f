package dev.shardwright.cluster.security.tls;

import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import dev.shardwright.base.certificates.CertificateChecks;
import java.util.Optional;

/** A certificate authority that nodes trust, and the source of the certificate that it vouches for. */
public sealed interface Signer {

    /** The certificate of the authority in PEM format. */
    String certificatePem();

    /** Whether this certificate is the one to use, or at least from this authority. */
    boolean hasSigned(String leafPem, CertificateChecks checks);

    /** The operator has the key of the authority, and issues certificates when they are needed. */
    record WithKey(CertificateAuthority authority) implements Signer {
        @Override
        public String certificatePem() {
            return authority.certificatePem();
        }

        @Override
        public boolean hasSigned(String leafPem, CertificateChecks checks) {
            return checks.hasIssued(authority, leafPem);
        }
    }

    /** The operator has only one certificate from the authority. */
    record WithoutKey(String certificatePem, IssuedCertificate leaf) implements Signer {
        @Override
        public boolean hasSigned(String leafPem, CertificateChecks checks) {
            return leaf.certificatePem().equals(leafPem);
        }
    }

    default Optional<WithoutKey> withoutKey() {
        return this instanceof WithoutKey keyless ? Optional.of(keyless) : Optional.empty();
    }
}
