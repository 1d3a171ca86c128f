package dev.shardwright.witness;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/**
 * Trusts what OpenSSL trusts by default, as in Python and Node.js: a chain must end in a valid, self-signed root. Java
 * and curl also accept a chain that ends at any other certificate of the file.
 */
final class StrictTls {
    private StrictTls() {}

    /** All arguments are PEM, and can be empty. Without authorities, the public ones are trusted. */
    static SSLContext context(String authorities, String certificate, String key) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    certificate.isEmpty() ? null : identity(certificate, key),
                    authorities.isEmpty() ? null : trust(certificates(authorities)),
                    null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw Objection.forNow("a client cannot load the certificates: " + e);
        }
    }

    /** The DNS names of the first certificate. */
    static List<String> names(String pem) {
        try {
            var names = certificates(pem).getFirst().getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream()
                            .filter(name -> name.getFirst().equals(2))
                            .map(name -> name.get(1).toString())
                            .toList();
        } catch (CertificateException e) {
            throw Objection.forNow("a client cannot load the certificate: " + e);
        }
    }

    private static TrustManager[] trust(List<X509Certificate> file) throws GeneralSecurityException {
        Set<TrustAnchor> roots = file.stream()
                .filter(StrictTls::isValidRoot)
                .map(root -> new TrustAnchor(root, null))
                .collect(Collectors.toSet());
        if (roots.isEmpty()) {
            throw Objection.forNow("ca.crt has no valid, self-signed root");
        }
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(roots, null);
        parameters.setRevocationEnabled(false);
        parameters.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(file)));
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(new CertPathTrustManagerParameters(parameters));
        return factory.getTrustManagers();
    }

    private static boolean isValidRoot(X509Certificate certificate) {
        try {
            certificate.checkValidity();
            certificate.verify(certificate.getPublicKey());
            return certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
        } catch (GeneralSecurityException notARoot) {
            return false;
        }
    }

    private static KeyManager[] identity(String certificate, String key) throws GeneralSecurityException, IOException {
        try (PEMParser parser = new PEMParser(new StringReader(key))) {
            Object read = parser.readObject();
            PrivateKeyInfo info = read instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : (PrivateKeyInfo) read;
            char[] password = {};
            // PKCS12 would spend time on deriving a key from the password.
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry(
                    "client",
                    new JcaPEMKeyConverter().getPrivateKey(info),
                    password,
                    certificates(certificate).toArray(X509Certificate[]::new));
            KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
            factory.init(store, password);
            return factory.getKeyManagers();
        }
    }

    private static List<X509Certificate> certificates(String pem) throws CertificateException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(UTF_8)))
                .stream()
                .map(X509Certificate.class::cast)
                .toList();
    }
}
