package dev.shardwright.base.certificates;

import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** A certificate authority that another tool has created. All of them have the serial number 1, as many real ones do. */
public record CompanyAuthority(String name, KeyPair keys, String certificate) {
    private static final Instant BEGIN = Instant.parse("2020-01-01T00:00:00Z");

    /** @param algorithm RSA, RSA1024 or EC */
    public static CompanyAuthority root(String name, String algorithm, Instant end) {
        return create(name, keys(algorithm), Optional.empty(), end, Map.of());
    }

    /** A certificate that is no authority, and that its own key has signed. */
    public static CompanyAuthority selfSignedServer(Instant end) {
        return create(
                "server",
                keys("EC"),
                Optional.empty(),
                end,
                Map.of(
                        Extension.basicConstraints,
                        new BasicConstraints(false),
                        Extension.keyUsage,
                        new KeyUsage(KeyUsage.digitalSignature)));
    }

    /** @param extensions replace those of a usual authority */
    public CompanyAuthority issues(
            String subject, String algorithm, Instant end, Map<ASN1ObjectIdentifier, ASN1Encodable> extensions) {
        return create(subject, keys(algorithm), Optional.of(this), end, extensions);
    }

    /**
     * A certificate for a server.
     *
     * @param extensions replace those of a usual server certificate
     */
    public CompanyAuthority issuesServer(
            List<String> hosts, Instant end, Map<ASN1ObjectIdentifier, ASN1Encodable> extensions) {
        return issuesServer("EC", hosts, end, extensions);
    }

    /** The same with a key of this algorithm. */
    public CompanyAuthority issuesServer(
            String algorithm, List<String> hosts, Instant end, Map<ASN1ObjectIdentifier, ASN1Encodable> extensions) {
        Map<ASN1ObjectIdentifier, ASN1Encodable> all = new HashMap<>(Map.of(
                Extension.basicConstraints,
                new BasicConstraints(false),
                Extension.keyUsage,
                new KeyUsage(KeyUsage.digitalSignature),
                Extension.subjectAlternativeName,
                new GeneralNames(hosts.stream()
                        .map(host -> new GeneralName(
                                IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                        .toArray(GeneralName[]::new))));
        all.putAll(extensions);
        return issues("server", algorithm, end, all);
    }

    /** Issues an authority again, with its name and key, but with another end. */
    public CompanyAuthority renews(CompanyAuthority issued, Instant end) {
        return create(issued.name, issued.keys, Optional.of(this), end, Map.of());
    }

    public String pkcs8() {
        return Pem.block("PRIVATE KEY", keys.getPrivate().getEncoded());
    }

    /** PKCS#1 for RSA, SEC1 for EC. */
    public String traditionalKey() throws IOException {
        PrivateKeyInfo info = PrivateKeyInfo.getInstance(keys.getPrivate().getEncoded());
        if (keys.getPrivate().getAlgorithm().equals("RSA")) {
            return Pem.block(
                    "RSA PRIVATE KEY", info.parsePrivateKey().toASN1Primitive().getEncoded());
        }
        BigInteger secret = ECPrivateKey.getInstance(info.parsePrivateKey()).getKey();
        return Pem.block(
                "EC PRIVATE KEY",
                new ECPrivateKey(384, secret, info.getPrivateKeyAlgorithm().getParameters()).getEncoded());
    }

    /** The content of the Secret that cert-manager writes for it. */
    public Map<String, String> secret(CompanyAuthority root) {
        return Map.of("tls.crt", certificate, "tls.key", pkcs8(), "ca.crt", root.certificate);
    }

    private static KeyPair keys(String algorithm) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm.equals("EC") ? "EC" : "RSA");
            generator.initialize(Map.of("EC", 384, "RSA", 2048, "RSA1024", 1024).get(algorithm));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static CompanyAuthority create(
            String name,
            KeyPair keys,
            Optional<CompanyAuthority> issuer,
            Instant end,
            Map<ASN1ObjectIdentifier, ASN1Encodable> changed) {
        KeyPair signer = issuer.map(CompanyAuthority::keys).orElse(keys);
        JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                new X500Name(
                        "O=Example,CN=" + issuer.map(CompanyAuthority::name).orElse(name)),
                BigInteger.ONE,
                Date.from(BEGIN),
                Date.from(end),
                new X500Name("O=Example,CN=" + name),
                keys.getPublic());
        Map<ASN1ObjectIdentifier, ASN1Encodable> extensions = new HashMap<>(Map.of(
                Extension.basicConstraints,
                new BasicConstraints(true),
                Extension.keyUsage,
                new KeyUsage(KeyUsage.keyCertSign)));
        extensions.putAll(changed);
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            for (Map.Entry<ASN1ObjectIdentifier, ASN1Encodable> extension : extensions.entrySet()) {
                builder.addExtension(extension.getKey(), true, extension.getValue());
            }
            // The identifier is not the usual SHA-1 of the key, because issued certificates must repeat the identifier
            // that the authority has.
            builder.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createTruncatedSubjectKeyIdentifier(keys.getPublic()));
            String signature = signer.getPrivate().getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA384withECDSA";
            writer.writeObject(builder.build(new JcaContentSignerBuilder(signature).build(signer.getPrivate())));
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException(e);
        }
        return new CompanyAuthority(name, keys, text.toString());
    }
}
