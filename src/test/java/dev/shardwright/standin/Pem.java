package dev.shardwright.standin;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/** TLS from PEM files. */
final class Pem {
    private static final char[] NO_PASSWORD = new char[0];
    private static final Pattern KEY = Pattern.compile("-----BEGIN (RSA )?PRIVATE KEY-----([^-]+)");

    private Pem() {}

    /** The context for a server with this certificate and its key. */
    static SSLContext server(Path certificate, Path key) throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys(certificate, key), null, null);
        return context;
    }

    static KeyManager[] keys(Path certificate, Path key) throws IOException, GeneralSecurityException {
        KeyStore store = emptyStore();
        List<Certificate> chain = certificates(certificate);
        store.setKeyEntry(
                "own",
                key(key, chain.getFirst().getPublicKey().getAlgorithm()),
                NO_PASSWORD,
                chain.toArray(Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, NO_PASSWORD);
        return keys.getKeyManagers();
    }

    /**
     * The context for a client that trusts these authorities. It checks the server's host name only with {@code full}.
     *
     * @param hostHeader Node.js checks this name in place of that of the address
     */
    static SSLContext client(
            List<String> authorities, String verificationMode, Optional<String> hostHeader, KeyManager... keys)
            throws IOException, GeneralSecurityException {
        KeyStore store = null;
        if (!authorities.isEmpty()) {
            store = emptyStore();
            for (String file : authorities) {
                for (Certificate certificate : certificates(Path.of(file))) {
                    store.setCertificateEntry("authority-" + store.size(), certificate);
                }
            }
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        TrustManager[] managers = trust.getTrustManagers();
        if (!verificationMode.equals("full")) {
            managers = new TrustManager[] {
                new AnyHost((X509TrustManager) managers[0], verificationMode.equals("certificate"), Optional.empty())
            };
        } else if (hostHeader.isPresent()) {
            managers = new TrustManager[] {new AnyHost((X509TrustManager) managers[0], true, hostHeader)};
        }
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, managers, null);
        return context;
    }

    private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static List<Certificate> certificates(Path file) throws IOException, CertificateException {
        return List.copyOf(CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(Files.readAllBytes(file))));
    }

    private static PrivateKey key(Path file, String algorithm) throws IOException, GeneralSecurityException {
        String text = Files.readString(file);
        Matcher block = KEY.matcher(text);
        if (!block.find()) {
            throw new Fatal(1, "the stand-in reads only keys in the formats PKCS #8 and PKCS #1: " + file);
        }
        byte[] encoded = Base64.getMimeDecoder().decode(block.group(2));
        return KeyFactory.getInstance(algorithm)
                .generatePrivate(new PKCS8EncodedKeySpec(block.group(1) == null ? encoded : asPkcs8(encoded)));
    }

    /** ECK and Helm write keys as PKCS #1, which Java cannot read. PKCS #8 only adds a header with the algorithm. */
    private static byte[] asPkcs8(byte[] rsa) {
        String header = "3082%04x020100300d06092a864886f70d01010105000482%04x".formatted(rsa.length + 22, rsa.length);
        return HexFormat.of().parseHex(header + HexFormat.of().formatHex(rsa));
    }

    /** Accepts a certificate for any host name, and any certificate if it does not verify. */
    private static final class AnyHost extends X509ExtendedTrustManager {
        private final X509TrustManager manager;
        private final boolean verifies;
        private final Optional<String> name;

        AnyHost(X509TrustManager manager, boolean verifies, Optional<String> name) {
            this.manager = manager;
            this.verifies = verifies;
            this.name = name;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            if (verifies) {
                manager.checkServerTrusted(chain, type);
            }
            if (name.isPresent() && !hasName(chain[0], name.get())) {
                throw new CertificateException("Host: " + name.get() + ". is not in the cert's altnames");
            }
        }

        private static boolean hasName(X509Certificate certificate, String name) throws CertificateException {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            if (names == null) {
                return certificate.getSubjectX500Principal().getName().contains("CN=" + name);
            }
            String wildcard = name.replaceFirst("^[^.]+[.]", "*.");
            return names.stream().anyMatch(entry -> name.equals(entry.get(1)) || wildcard.equals(entry.get(1)));
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            checkServerTrusted(chain, type);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            checkServerTrusted(chain, type);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            throw new CertificateException("this is a client");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return manager.getAcceptedIssuers();
        }
    }
}
