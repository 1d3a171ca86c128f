package dev.shardwright.base.certificates;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The result of the check whether Elasticsearch can use a certificate from a user.
 *
 * @param permanent the first defect that does not depend on the time; empty if there is none
 * @param onlyInElasticsearch a defect of the form, which other programs tolerate
 * @param begins when all certificates of the chain are valid
 * @param ends when the first of them expires
 */
public record SuppliedCertificate(
        Optional<Defect> permanent, Optional<Defect> onlyInElasticsearch, Instant begins, Instant ends) {
    /** The PEM block types that Elasticsearch accepts at the beginning of a key file. */
    private static final Set<String> KEY_FORMS = Set.of(
            "-----BEGIN PRIVATE KEY-----",
            "-----BEGIN RSA PRIVATE KEY-----",
            "-----BEGIN EC PRIVATE KEY-----",
            "-----BEGIN EC PARAMETERS-----");

    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/=]*");
    private static final Set<String> ALGORITHMS = Set.of("RSA", "EC");

    /** What is wrong with the certificate. The text continues a message. */
    public enum Defect {
        CERTIFICATE_MISSING("tls.crt is missing or empty"),
        KEY_MISSING("tls.key is missing or empty"),
        CERTIFICATE_UNREADABLE("tls.crt must hold certificates in PEM and nothing else"),
        CHAIN_BROKEN("tls.crt is not a chain: put the server certificate first, and after each certificate its issuer,"
                + " each only once"),
        KEY_UNREADABLE(
                "tls.key must be an RSA or EC key in PEM (PKCS#8 or PKCS#1), without a password, and with no other text in or"
                        + " between its blocks"),
        KEY_MISMATCH("tls.key is not the key of the first certificate in tls.crt"),
        AUTHORITY_UNREADABLE("ca.crt must hold certificates in PEM and nothing else"),
        NOT_YET_VALID("a certificate in tls.crt is not valid yet"),
        EXPIRED("a certificate in tls.crt has expired");

        private final String message;

        Defect(String message) {
            this.message = message;
        }

        public String message() {
            return message;
        }
    }

    /**
     * Checks a certificate.
     *
     * @param chainPem the certificate and its intermediate certificates
     * @param authorityPem the certificates of the authority, if the user provides them
     */
    public static SuppliedCertificate of(
            Optional<String> chainPem, Optional<String> keyPem, Optional<String> authorityPem) {
        if (chainPem.isEmpty()) {
            return invalid(Defect.CERTIFICATE_MISSING);
        }
        if (keyPem.isEmpty()) {
            return invalid(Defect.KEY_MISSING);
        }
        List<X509Certificate> chain = certificates(chainPem.get());
        if (chain.isEmpty()) {
            return invalid(Defect.CERTIFICATE_UNREADABLE);
        }
        if (!isChain(chain)) {
            return invalid(Defect.CHAIN_BROKEN);
        }
        Optional<PrivateKey> key = key(keyPem.get());
        if (key.isEmpty()) {
            return invalid(Defect.KEY_UNREADABLE);
        }
        if (!Keys.match(key.get(), chain.getFirst().getPublicKey())) {
            return invalid(Defect.KEY_MISMATCH);
        }
        if (authorityPem.filter(pem -> certificates(pem).isEmpty()).isPresent()) {
            return invalid(Defect.AUTHORITY_UNREADABLE);
        }
        return new SuppliedCertificate(
                Optional.empty(),
                defectOfForm(chain, keyPem.get()),
                Collections.max(
                        chain.stream().map(c -> c.getNotBefore().toInstant()).toList()),
                Collections.min(
                        chain.stream().map(c -> c.getNotAfter().toInstant()).toList()));
    }

    private static SuppliedCertificate invalid(Defect problem) {
        return new SuppliedCertificate(Optional.of(problem), Optional.empty(), Instant.MAX, Instant.MIN);
    }

    public SuppliedCertificate forKibana() {
        return new SuppliedCertificate(permanent, Optional.empty(), begins, ends);
    }

    /** The first defect, in the order of {@link Defect}; empty if there is none. */
    public Optional<Defect> problem(Instant now) {
        if (permanent.isPresent()) {
            return permanent;
        }
        if (onlyInElasticsearch.isPresent()) {
            return onlyInElasticsearch;
        }
        if (begins.isAfter(now.plus(CertificateBuilder.CLOCK_SKEW))) {
            return Optional.of(Defect.NOT_YET_VALID);
        }
        return now.isBefore(ends) ? Optional.empty() : Optional.of(Defect.EXPIRED);
    }

    /** Read by Java's own parser, as in Elasticsearch: it ignores an incomplete last block, but no other errors. */
    private static List<X509Certificate> certificates(String pem) {
        try {
            List<X509Certificate> read = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            return read.equals(Pem.certificates(pem)) ? read : List.of();
        } catch (CertificateException e) {
            return List.of();
        }
    }

    /** A node that cannot load such files only logs that, and still reports their certificate. It cannot start again. */
    private static Optional<Defect> defectOfForm(List<X509Certificate> chain, String keyPem) {
        if (Set.copyOf(chain).size() < chain.size()) {
            return Optional.of(Defect.CHAIN_BROKEN);
        }
        return hasPlainLines(keyPem) ? Optional.empty() : Optional.of(Defect.KEY_UNREADABLE);
    }

    /** Elasticsearch reads a key line by line: an EC key directly after its parameters, and headers only in older forms. */
    private static boolean hasPlainLines(String keyPem) {
        List<String> lines =
                keyPem.lines().dropWhile(line -> !line.startsWith("-----BEGIN")).toList();
        if (lines.getFirst().contains("EC PARAMETERS")) {
            lines = lines.stream()
                    .dropWhile(line -> !line.contains("-----END"))
                    .skip(1)
                    .toList();
            if (lines.indexOf("-----BEGIN EC PRIVATE KEY-----") != 0) {
                return false;
            }
        }
        boolean mayHaveHeaders = !lines.getFirst().contains("BEGIN PRIVATE KEY");
        return lines.stream()
                .skip(1)
                .map(String::strip)
                .takeWhile(line -> !line.startsWith("-----END"))
                .allMatch(line -> BASE64.matcher(line).matches() || (mayHaveHeaders && line.contains(":")));
    }

    private static boolean isChain(List<X509Certificate> chain) {
        for (int i = 1; i < chain.size(); i++) {
            if (!CertificateAuthority.signed(chain.get(i), chain.get(i - 1))) {
                return false;
            }
        }
        return true;
    }

    private static Optional<PrivateKey> key(String pem) {
        boolean taken = pem.lines()
                .filter(line -> line.startsWith("-----BEGIN"))
                .findFirst()
                .filter(line -> KEY_FORMS.contains(line.strip()))
                .isPresent();
        return taken ? Pem.privateKey(pem).filter(key -> ALGORITHMS.contains(key.getAlgorithm())) : Optional.empty();
    }
}
