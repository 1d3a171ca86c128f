package dev.shardwright.certificates;

import static java.util.stream.Collectors.joining;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.regex.Pattern;

/** Takes the certificates out of a text that a user wrote. */
public final class CertificateBundle {
    private static final Pattern BEGIN = Pattern.compile("BEGIN (X509 |TRUSTED )?CERTIFICATE-");

    private CertificateBundle() {}

    /**
     * Each certificate in PEM format, encoded again, so that nothing else of the text is passed on, such as a private
     * key. Empty if one of them cannot be read.
     */
    public static List<String> split(String text) {
        return read(text).stream().map(Pem::of).toList();
    }

    static List<X509Certificate> read(String text) {
        String lines = text.replace("\uFEFF", "").lines().map(String::strip).collect(joining("\n"));
        List<X509Certificate> found = Pem.certificates(lines);
        // The parser skips a block whose first line it does not recognize.
        return found.size() == BEGIN.matcher(lines).results().count() ? found : List.of();
    }
}
