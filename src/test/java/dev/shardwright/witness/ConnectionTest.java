package dev.shardwright.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import javax.net.ssl.SSLParameters;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The client of the witness refuses the servers that OpenSSL refuses. */
class ConnectionTest {
    private static final String HOST = "search.example.org";

    private static Issued root;
    private static Issued intermediate;
    private static Issued leaf;

    private record Issued(X500Name name, KeyPair keys, String pem, String key) {}

    @BeforeAll
    static void issueChain() throws Exception {
        root = issue("root", null, Duration.ofDays(1));
        intermediate = issue("intermediate", root, Duration.ofDays(1));
        leaf = issue(HOST, intermediate, Duration.ofDays(1));
    }

    @Test
    void acceptsChainThatEndsInTheRoot() throws IOException {
        assertThat(status(leaf.pem() + intermediate.pem(), login(HOST, root.pem())))
                .isEqualTo(200);
    }

    @Test
    void takesIntermediateFromTheTrustedFile() throws IOException {
        assertThat(status(leaf.pem(), login(HOST, intermediate.pem() + root.pem())))
                .isEqualTo(200);
    }

    @Test
    void refusesAnotherName() {
        assertThatThrownBy(() -> status(leaf.pem() + intermediate.pem(), login("search-http.shop.svc", root.pem())))
                .isInstanceOf(Objection.class)
                .hasMessageContaining("No subject alternative DNS name matching search-http.shop.svc");
    }

    @Test
    void refusesMissingIntermediate() {
        assertThatThrownBy(() -> status(leaf.pem(), login(HOST, root.pem()))).hasMessageContaining("PKIX path");
    }

    @Test
    void refusesPartialChain() throws Exception {
        String chain = leaf.pem() + intermediate.pem();
        String other = issue("other", null, Duration.ofDays(1)).pem();

        assertThatThrownBy(() -> status(chain, login(HOST, chain + other))).hasMessageContaining("PKIX path");
    }

    @Test
    void refusesExpiredRoot() throws Exception {
        String expired = issue("root", null, Duration.ofMinutes(-1)).pem();

        assertThatThrownBy(() -> login(HOST, expired)).hasMessage("ca.crt has no valid, self-signed root");
    }

    @Test
    void showsClientCertificateOnlyIfItHasOne() throws IOException {
        String chain = leaf.pem() + intermediate.pem();
        ClientLogin with =
                new ClientLogin(URI.create("https://" + HOST), "", StrictTls.context(root.pem(), chain, leaf.key()));

        assertThat(status(chain, with, true)).isEqualTo(200);
        assertThatThrownBy(() -> status(chain, login(HOST, root.pem()), true)).isInstanceOf(Objection.class);
    }

    private static ClientLogin login(String host, String authorities) {
        return new ClientLogin(URI.create("https://" + host), "", StrictTls.context(authorities, "", ""));
    }

    private static int status(String served, ClientLogin login) throws IOException {
        return status(served, login, false);
    }

    private static int status(String served, ClientLogin login, boolean needsCertificate) throws IOException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(StrictTls.context(root.pem(), served, leaf.key())) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters tls = getSSLContext().getDefaultSSLParameters();
                tls.setNeedClientAuth(needsCertificate);
                parameters.setSSLParameters(tls);
            }
        });
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        try (Connection connection = new Connection(login, server.getAddress().getPort())) {
            return connection.send("GET", "/", "").status();
        } finally {
            server.stop(0);
        }
    }

    /** Without an issuer, it is self-signed. */
    private static Issued issue(String name, Issued issuer, Duration validity) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair keys = generator.generateKeyPair();
        X500Name subject = new X500Name("CN=" + name);
        Instant now = Instant.now();
        var certificate = new JcaX509v3CertificateBuilder(
                        issuer == null ? subject : issuer.name(),
                        BigInteger.ONE,
                        Date.from(now.minus(Duration.ofDays(1))),
                        Date.from(now.plus(validity)),
                        subject,
                        keys.getPublic())
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(!name.equals(HOST)))
                .addExtension(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(new GeneralName(GeneralName.dNSName, name)))
                .build(new JcaContentSignerBuilder("SHA256withECDSA")
                        .build((issuer == null ? keys : issuer.keys()).getPrivate()));
        return new Issued(subject, keys, pem(certificate), pem(new JcaPKCS8Generator(keys.getPrivate(), null)));
    }

    private static String pem(Object object) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(object);
        }
        return text.toString();
    }
}
