package dev.shardwright.base.certificates;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/** Why a strict client refuses a certificate in the chain of a server, although all signatures are right. */
final class ChainDefects {
    private static final int DIGITAL_SIGNATURE = 0;
    private static final int KEY_ENCIPHERMENT = 2;
    private static final int KEY_AGREEMENT = 4;
    private static final int KEY_CERT_SIGN = 5;

    /** Security level 2 of OpenSSL, which current Linux distributions and Python use. */
    private static final int LEAST_RSA_BITS = 2048;

    private static final Pattern WEAK_SIGNATURE = Pattern.compile("(?i)(MD[25]|SHA1)with.*");
    private static final int LONGEST_NAME = 120;

    private ChainDefects() {}

    /** @param beginsWithServer false if the path has only authorities */
    static Optional<String> first(List<X509Certificate> path, boolean beginsWithServer) {
        for (int i = 0; i < path.size(); i++) {
            X509Certificate certificate = path.get(i);
            int authoritiesBelow = beginsWithServer ? i - 1 : i;
            Optional<String> defect =
                    authoritiesBelow < 0 ? ofServer(path) : ofAuthority(certificate, authoritiesBelow);
            if (defect.isEmpty()) {
                defect = ofAny(certificate);
            }
            if (defect.isPresent()) {
                return Optional.of(named(certificate) + " " + defect.get() + ": replace it");
            }
        }
        return Optional.empty();
    }

    /** Why a certificate is not valid now. */
    static Optional<String> ofTime(X509Certificate certificate, Instant now) {
        Instant end = certificate.getNotAfter().toInstant();
        if (!now.isBefore(end)) {
            return Optional.of(named(certificate) + " expired at " + end);
        }
        return certificate.getNotBefore().toInstant().isAfter(now.plus(CertificateBuilder.CLOCK_SKEW))
                ? Optional.of(named(certificate) + " is not valid yet")
                : Optional.empty();
    }

    /** Why a certificate cannot issue others. A root of X.509 version 1 has no extensions. */
    static Optional<String> ofAuthority(X509Certificate certificate, int authoritiesBelow) {
        if (certificate.getVersion() == 1 && ServerChain.isRoot(certificate)) {
            return Optional.empty();
        }
        if (certificate.getBasicConstraints() < 0) {
            return Optional.of("is not a certificate authority (it lacks CA:TRUE)");
        }
        if (!allows(certificate, KEY_CERT_SIGN)) {
            return Optional.of("lacks the key usage keyCertSign");
        }
        return certificate.getBasicConstraints() < authoritiesBelow
                ? Optional.of("has a path length that does not allow the authorities below it")
                : Optional.empty();
    }

    private static Optional<String> ofServer(List<X509Certificate> path) {
        X509Certificate server = path.getFirst();
        if (!allows(server, DIGITAL_SIGNATURE) && !allows(server, KEY_ENCIPHERMENT) && !allows(server, KEY_AGREEMENT)) {
            return Optional.of("lacks the key usage digitalSignature");
        }
        AuthorityChain issuers = new AuthorityChain(path.subList(1, path.size()));
        return CertificateInfo.of(server)
                .flatMap(info -> issuers.forbiddenHost(info.dnsNames(), info.ipAddresses()))
                .map(name -> "has an issuer whose name constraints do not allow " + name);
    }

    /** Why nodes must not show a certificate to each other, although it may be good for a server. */
    static Optional<String> ofPeer(X509Certificate certificate) {
        Optional<String> defect = Optional.empty();
        if (certificate.getBasicConstraints() >= 0) {
            defect = Optional.of("is a certificate authority (CA:TRUE), whose key must not be in the pods");
        } else if (!isFor(certificate, KeyPurposeId.id_kp_clientAuth)) {
            defect = Optional.of("lacks the extended key usage clientAuth, and each node is a client of the others");
        } else if (!allows(certificate, DIGITAL_SIGNATURE)) {
            defect = Optional.of("lacks the key usage digitalSignature");
        }
        return defect.map(text -> named(certificate) + " " + text + ": replace it");
    }

    private static Optional<String> ofAny(X509Certificate certificate) {
        if (!isFor(certificate, KeyPurposeId.id_kp_serverAuth)) {
            return Optional.of("lacks the extended key usage serverAuth");
        }
        if (certificate.hasUnsupportedCriticalExtension()) {
            return Optional.of("has a critical extension that clients do not know");
        }
        if (certificate.getPublicKey() instanceof RSAPublicKey key
                && key.getModulus().bitLength() < LEAST_RSA_BITS) {
            return Optional.of("has an RSA key of " + key.getModulus().bitLength() + " bits, and clients require "
                    + LEAST_RSA_BITS);
        }
        // Clients do not check the signature of a root.
        return WEAK_SIGNATURE.matcher(certificate.getSigAlgName()).matches() && !ServerChain.isRoot(certificate)
                ? Optional.of("is signed with " + certificate.getSigAlgName() + ", which clients refuse")
                : Optional.empty();
    }

    private static boolean allows(X509Certificate certificate, int usage) {
        boolean[] usages = certificate.getKeyUsage();
        return usages == null || usages[usage];
    }

    /** OpenSSL does not take anyExtendedKeyUsage for serverAuth. */
    private static boolean isFor(X509Certificate certificate, KeyPurposeId purpose) {
        try {
            List<String> purposes = certificate.getExtendedKeyUsage();
            return purposes == null || purposes.contains(purpose.getId());
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    static String named(X509Certificate certificate) {
        return ("the certificate " + shown(certificate.getSubjectX500Principal())).strip();
    }

    static String shown(X500Principal principal) {
        String name = principal.getName().replaceAll("\\p{Cntrl}", " ");
        return name.length() <= LONGEST_NAME ? name : name.substring(0, LONGEST_NAME) + "…";
    }
}
