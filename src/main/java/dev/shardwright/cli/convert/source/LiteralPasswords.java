package dev.shardwright.cli.convert.source;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Recognizes passwords that are written into a manifest. The output can end up in Git or in a log, so it has none. */
public final class LiteralPasswords {
    private static final String WORD = "password|passwd|passphrase|pwd|secret|token|credentials?"
            + "|(api|access|secret|private|encryption|license)[_.-]?keys?";

    /** The name of a setting or variable whose value is secret: ELASTIC_PASSWORD or secret_key, but not password_file. */
    private static final Pattern SECRET_NAME = Pattern.compile(
            "(?i).*(" + WORD + "|(^|[_.-])(pass|pw)|_key|_auth|authorization)|.*password(?!.*(file|path|hashing)).*");

    /** A password within any value: https://app:s3cret@search, or -Dtoken=s3cret. */
    private static final Pattern IN_VALUE =
            Pattern.compile("(?i)://[^/@\\s:]*+:(?![$])[^/@\\s]++@|(" + WORD + ")\"?\\s*+[=:]\\s*+[\"']?+(?![$/])\\S");

    /** A value that is no password, whatever its name: nothing, true, ${ES_PASSWORD} or /etc/gcs/key.json. */
    private static final Pattern HARMLESS =
            Pattern.compile("(?i)|true|false|[$][({][\\w.]+[)}]|(?-i:/[\\w./-]+[.](json|pem|key))");

    /**
     * The first character of a literal value, such as s3cret. Not that of $PASSWORD, /run/password, `cat file`, or a
     * placeholder of another tool, such as {{ .password }}.
     */
    private static final String LITERAL = "[\"']?+(?!ENC\\[)[^\\s$/`%{(<\"'\\\\]";

    /**
     * The four forms that count in a script, whose messages can have the word password too: https://app:s3cret@search,
     * curl -u app:s3cret, password=s3cret, and echo s3cret | elasticsearch-keystore add.
     */
    private static final Pattern IN_SCRIPT = Pattern.compile("(?i)://[^/@\\s:]*+:(?=[^/@\\s]++@)" + LITERAL
            + "|\\s(-u|--user)[ =]*+[\"']?+(?!\\d)[\\w.-]++:" + LITERAL
            + "|(password|passwd|api[_.-]?key)(=|\"\\s*+:\\s*+(?=\"))" + LITERAL
            + "|\\becho (-n )?+" + LITERAL + "[^|;\\n]{0,500}+[|]\\s*+\\S{0,100}-keystore add");

    private LiteralPasswords() {}

    /** Whether a command line, a hook, a probe or an annotation has a password. */
    public static boolean inScript(String name, JsonNode value) {
        // example.com/password has one. vault.hashicorp.com/agent-inject-secret-password only says where one is.
        String prefix = name.matches("(.*[./])?password") ? "password=" : " ";
        return IN_SCRIPT.matcher(prefix + words(value)).find();
    }

    private static String words(JsonNode value) {
        return value.isContainerNode()
                ? value.valueStream().map(LiteralPasswords::words).collect(Collectors.joining(" "))
                : value.asText("");
    }

    /** Whether a setting or a variable has a password. */
    public static boolean inSetting(String name, JsonNode value) {
        if (value.isObject()) {
            return value.propertyStream().anyMatch(field -> inSetting(field.getKey(), field.getValue()));
        }
        if (value.isArray()) {
            return value.valueStream().anyMatch(item -> inSetting(name, item));
        }
        String text = value.asText("");
        return (SECRET_NAME.matcher(name).matches() && !HARMLESS.matcher(text).matches())
                || IN_VALUE.matcher(text).find();
    }
}
