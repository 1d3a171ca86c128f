package dev.shardwright.convert;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.regex.Pattern;

/** Recognizes passwords that are written into a manifest. The output can end up in Git or in a log, so it has none. */
final class Passwords {
    private static final String WORD = "password|passwd|passphrase|pwd|secret|token|credentials?"
            + "|(api|access|secret|private|encryption|license)[_.-]?keys?";
    private static final Pattern NAME = Pattern.compile(
            "(?i).*(" + WORD + "|(^|[_.-])(pass|pw)|_key|_auth|authorization)|.*password(?!.*(file|path|hashing)).*");
    private static final Pattern INSIDE =
            Pattern.compile("(?i)://[^/@\\s:]*+:(?![$])[^/@\\s]++@|(" + WORD + ")\"?\\s*+[=:]\\s*+[\"']?+(?![$/])\\S");
    private static final Pattern REFERENCE = Pattern.compile("(?i)|true|false|[$][({][\\w.]+[)}]");
    private static final Pattern FILE = Pattern.compile("/[\\w./-]+[.](json|pem|key)");

    private Passwords() {}

    static boolean in(String name, JsonNode value) {
        if (value.isObject()) {
            return value.propertyStream().anyMatch(field -> in(field.getKey(), field.getValue()));
        }
        if (value.isArray()) {
            return value.valueStream().anyMatch(item -> in(name, item));
        }
        String text = value.asText("");
        return (NAME.matcher(name).matches()
                        && !REFERENCE.matcher(text).matches()
                        && !FILE.matcher(text).matches())
                || INSIDE.matcher(text).find();
    }
}
