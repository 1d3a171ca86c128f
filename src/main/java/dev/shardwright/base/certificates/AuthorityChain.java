package dev.shardwright.base.certificates;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.NameConstraintValidatorException;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.PKIXNameConstraintValidator;

/** The certificates of an authority and of its issuers. Each of them limits what the authority can issue. */
public record AuthorityChain(List<X509Certificate> certificates) {

    static AuthorityChain of(String pem) {
        return new AuthorityChain(Pem.certificates(pem));
    }

    /** When the first certificate of the chain expires. */
    public Instant ends() {
        return certificates.stream()
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Instant::compareTo)
                .orElse(Instant.MIN);
    }

    /** The certificate that expires first. */
    public Optional<CertificateInfo> firstToEnd() {
        return certificates.stream()
                .min(Comparator.comparing(X509Certificate::getNotAfter))
                .flatMap(CertificateInfo::of);
    }

    /** Whether all of them have begun to be valid. */
    public boolean hasBegun(Instant now) {
        Instant latest = now.plus(CertificateBuilder.CLOCK_SKEW);
        return certificates.stream().noneMatch(c -> c.getNotBefore().toInstant().isAfter(latest));
    }

    /** The first name of a certificate that name constraints do not allow. Clients would refuse this certificate. */
    public Optional<String> forbiddenName(LeafRequest request) {
        GeneralName subject = new GeneralName(CertificateBuilder.name(request.commonName()));
        return forbiddenHost(request.dnsNames(), request.ipAddresses())
                .or(() -> ifForbidden(subject, "CN=" + request.commonName()));
    }

    Optional<String> forbiddenHost(List<String> dnsNames, List<String> ipAddresses) {
        return Stream.concat(
                        dnsNames.stream().map(name -> ifForbidden(new GeneralName(GeneralName.dNSName, name), name)),
                        ipAddresses.stream().map(ip -> ifForbidden(new GeneralName(GeneralName.iPAddress, ip), ip)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<String> ifForbidden(GeneralName name, String shown) {
        return certificates.stream().allMatch(c -> allows(c, name)) ? Optional.empty() : Optional.of(shown);
    }

    private static boolean allows(X509Certificate authority, GeneralName name) {
        byte[] extension = authority.getExtensionValue(Extension.nameConstraints.getId());
        if (extension == null) {
            return true;
        }
        try {
            NameConstraints constraints = NameConstraints.getInstance(
                    ASN1OctetString.getInstance(extension).getOctets());
            PKIXNameConstraintValidator validator = new PKIXNameConstraintValidator();
            Optional.ofNullable(constraints.getPermittedSubtrees()).ifPresent(validator::intersectPermittedSubtree);
            Stream.ofNullable(constraints.getExcludedSubtrees())
                    .flatMap(Stream::of)
                    .forEach(validator::addExcludedSubtree);
            validator.checkPermitted(name);
            validator.checkExcluded(name);
            return true;
        } catch (NameConstraintValidatorException | RuntimeException e) {
            return false; // the parser throws runtime exceptions for invalid constraints
        }
    }
}
