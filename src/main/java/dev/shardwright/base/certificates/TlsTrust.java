package dev.shardwright.base.certificates;

import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.hc.client5.http.ssl.DefaultHostnameVerifier;

/**
 * The servers that a TLS client trusts: those whose certificate was issued by one of the given authorities and has the
 * host name, and the one with the pinned certificate, whatever its names and dates are.
 *
 * @param context verifies the certificate chain
 * @param verifier verifies the host name
 */
public record TlsTrust(SSLContext context, HostnameVerifier verifier) {
    private static final String SUBJECT_ALTERNATIVE_NAMES = "2.5.29.17";

    /**
     * Creates the trust settings.
     *
     * @param authorityPems certificates of authorities, one or more in each text
     * @param pinnedLeafPem a server certificate; the first one if it is a chain
     * @param client the certificate for servers that ask for one
     * @throws UnreadableCertificateException if a text is not valid or contains no certificate, or if no server would
     *     be trusted
     */
    public static TlsTrust of(
            List<String> authorityPems, Optional<String> pinnedLeafPem, Optional<IssuedCertificate> client)
            throws UnreadableCertificateException {
        Optional<X509Certificate> pinned = Optional.empty();
        if (pinnedLeafPem.isPresent()) {
            pinned = pinnedLeafPem.flatMap(Pem::certificate);
            if (pinned.isEmpty()) {
                throw new UnreadableCertificateException("the pinned certificate cannot be read");
            }
        }
        if (authorityPems.isEmpty() && pinned.isEmpty()) {
            throw new UnreadableCertificateException("there is no authority to trust");
        }
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (String pem : authorityPems) {
                List<X509Certificate> certificates = Pem.certificates(pem);
                if (certificates.isEmpty()) {
                    throw new UnreadableCertificateException("the certificate of an authority cannot be read");
                }
                for (X509Certificate certificate : certificates) {
                    store.setCertificateEntry("ca" + store.size(), certificate);
                }
            }
            if (store.size() == 0) {
                // The check of the chain needs at least one entry. The pinned certificate is compared before that
                // check.
                store.setCertificateEntry("pinned", pinned.orElseThrow());
            }
            return accepting(store, pinned, client.isPresent() ? keyManagers(client.get()) : null);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this Java has no TLS", e);
        }
    }

    /** The last of these certificates that belongs to a server: it is no authority, or has host names. */
    public static Optional<String> serverAmong(String pems) {
        return Pem.certificates(pems).reversed().stream()
                .filter(certificate -> certificate.getBasicConstraints() < 0
                        || certificate.getExtensionValue(SUBJECT_ALTERNATIVE_NAMES) != null)
                .findFirst()
                .map(Pem::of);
    }

    /** Trust in the server behind a port that kubectl forwards, whose certificate is not valid for localhost. */
    public static SSLContext forForwardedPort(Optional<IssuedCertificate> client)
            throws UnreadableCertificateException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    client.isPresent() ? keyManagers(client.get()) : null,
                    new TrustManager[] {new ForwardedPortTrustManager()},
                    Keys.RANDOM);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this Java has no TLS", e);
        }
    }

    /** Trust in the public certificate authorities of the Java runtime. */
    public static TlsTrust ofPublicAuthorities() {
        try {
            return accepting(null, Optional.empty(), null); // without a store, the one of the Java runtime is used
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no TLS", e);
        }
    }

    private static KeyManager[] keyManagers(IssuedCertificate client)
            throws GeneralSecurityException, IOException, UnreadableCertificateException {
        List<X509Certificate> chain = Pem.certificates(client.certificatePem());
        Optional<PrivateKey> key = Pem.privateKey(client.privateKeyPem());
        if (chain.isEmpty() || key.isEmpty()) {
            throw new UnreadableCertificateException("the client certificate cannot be read");
        }
        // The store exists only in memory. PKCS#12 would derive a key from the password, which is slow on purpose.
        char[] password = "unused".toCharArray();
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("client", key.get(), password, chain.toArray(Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, password);
        return factory.getKeyManagers();
    }

    private static TlsTrust accepting(KeyStore store, Optional<X509Certificate> pinned, KeyManager[] client)
            throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(client, new TrustManager[] {trustManager(store, pinned)}, Keys.RANDOM);
        return new TlsTrust(context, verifier(pinned));
    }

    private static TrustManager trustManager(KeyStore store, Optional<X509Certificate> pinned)
            throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        for (TrustManager manager : factory.getTrustManagers()) {
            if (manager instanceof X509ExtendedTrustManager chain) {
                return pinned.<TrustManager>map(leaf -> new PinningTrustManager(leaf, chain))
                        .orElse(chain);
            }
        }
        throw new IllegalStateException("this Java has no X.509 trust manager");
    }

    private static HostnameVerifier verifier(Optional<X509Certificate> pinned) {
        HostnameVerifier names = new DefaultHostnameVerifier();
        return (host, session) -> isPinned(session, pinned) || names.verify(host, session);
    }

    private static boolean isPinned(SSLSession session, Optional<X509Certificate> pinned) {
        try {
            Certificate[] presented = session.getPeerCertificates();
            return presented.length > 0 && pinned.filter(presented[0]::equals).isPresent();
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    /** A text that should contain certificates contains none, or one that is not valid. */
    public static final class UnreadableCertificateException extends Exception {
        UnreadableCertificateException(String message) {
            super(message);
        }
    }
}
