package dev.shardwright.standin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

/**
 * The settings of one start, by their full names. Environment variables override kibana.yml. There is no keystore: the
 * operator writes secure settings to kibana.yml.
 */
record Settings(Map<String, JsonNode> values) {
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");
    private static final int SHORTEST_KEY = 32;
    private static final String OBJECTS = "xpack.encryptedSavedObjects";
    private static final String OLD_KEYS = "keyRotation.decryptionOnlyKeys";

    Settings {
        values = Map.copyOf(values);
    }

    /** Reads the settings. Throws {@link Fatal} if Kibana would not start with them. */
    static Settings read(Path file, Map<String, String> environment, Version version) throws IOException {
        Map<String, JsonNode> values = new TreeMap<>();
        flatten("", new YAMLMapper().readTree(Files.readString(file)), environment, values);
        KnownSettings known = new KnownSettings(version);
        known.variables().forEach((variable, key) -> {
            if (environment.containsKey(variable)) {
                values.put(key, json(environment.get(variable)));
            }
        });
        Settings settings = new Settings(values);
        settings.validate(version);
        known.check(values.keySet());
        return settings;
    }

    private static void flatten(
            String prefix, JsonNode node, Map<String, String> environment, Map<String, JsonNode> values) {
        if (node.isObject() && !node.isEmpty()) {
            node.properties()
                    .forEach(field -> flatten(
                            prefix.isEmpty() ? field.getKey() : prefix + "." + field.getKey(),
                            field.getValue(),
                            environment,
                            values));
        } else if (!prefix.isEmpty()) {
            values.put(prefix, node.isTextual() ? TextNode.valueOf(replaced(node.asText(), environment)) : node);
        }
    }

    /** Kibana parses the value of a variable as JSON if possible. */
    private static JsonNode json(String value) {
        try {
            JsonNode parsed = JSON.readTree(value);
            return parsed.isMissingNode() ? TextNode.valueOf(value) : parsed;
        } catch (JsonProcessingException e) {
            return TextNode.valueOf(value);
        }
    }

    private static String replaced(String text, Map<String, String> environment) {
        return VARIABLE.matcher(text).replaceAll(match -> {
            String value = environment.get(match.group(1));
            if (value == null) {
                throw new Fatal(1, "Unknown environment variable referenced in config : " + match.group(1));
            }
            return Matcher.quoteReplacement(value);
        });
    }

    private void validate(Version version) {
        for (String secret : List.of("elasticsearch.username", "elasticsearch.password", OBJECTS + ".encryptionKey")) {
            if (values.containsKey(secret) && values.get(secret).isNumber()) {
                int cut = secret.lastIndexOf('.');
                throw Fatal.invalid(
                        secret.substring(0, cut),
                        secret.substring(cut + 1),
                        "expected value of type [string] but got [number]");
            }
        }
        if (version.isAtLeast(8, 0) && text("elasticsearch.username").equals(Optional.of("elastic"))) {
            throw Fatal.invalid(
                    "elasticsearch",
                    "username",
                    "value of \"elastic\" is forbidden. This is a superuser account that cannot write to system indices"
                            + " that Kibana needs to function. Use a service account token instead.");
        }
        for (String plugin : List.of(OBJECTS, "xpack.security")) {
            text(plugin + ".encryptionKey")
                    .map(String::length)
                    .filter(n -> n < SHORTEST_KEY)
                    .ifPresent(n -> {
                        throw Fatal.invalid(
                                plugin,
                                "encryptionKey",
                                "value has length [" + n + "] but it must have a minimum length of [" + SHORTEST_KEY
                                        + "].");
                    });
        }
        if (encryptionKey().filter(oldEncryptionKeys()::contains).isPresent()) {
            throw Fatal.invalid(
                    OBJECTS, OLD_KEYS, "`keyRotation.decryptionOnlyKeys` cannot contain primary encryption key");
        }
        if (flag("server.ssl.enabled")
                && (text("server.ssl.certificate").isEmpty()
                        || text("server.ssl.key").isEmpty())) {
            throw Fatal.invalid(
                    "server",
                    "ssl",
                    "must specify [certificate] and [key] -- or [keystore.path] -- when ssl is enabled");
        }
    }

    Optional<String> text(String key) {
        return Optional.ofNullable(values.get(key))
                .filter(value -> !value.isNull())
                .map(JsonNode::asText);
    }

    boolean flag(String key) {
        return text(key).filter("true"::equals).isPresent();
    }

    int number(String key, int otherwise) {
        return text(key).map(Integer::parseInt).orElse(otherwise);
    }

    /** Milliseconds, or a number of seconds such as {@code 5s}. */
    Duration duration(String key, Duration otherwise) {
        return text(key)
                .map(text -> text.matches("\\d+s")
                        ? Duration.ofSeconds(Long.parseLong(text.replace("s", "")))
                        : Duration.ofMillis(Long.parseLong(text.replace("ms", ""))))
                .orElse(otherwise);
    }

    /** One value, or several in a list. */
    List<String> list(String key) {
        JsonNode value = values.get(key);
        if (value == null || value.isNull()) {
            return List.of();
        }
        return value.isArray()
                ? StreamSupport.stream(value.spliterator(), false)
                        .map(JsonNode::asText)
                        .toList()
                : List.of(value.asText());
    }

    Optional<String> encryptionKey() {
        return text(OBJECTS + ".encryptionKey");
    }

    /** Earlier keys, which are used only to decrypt. */
    List<String> oldEncryptionKeys() {
        return list(OBJECTS + "." + OLD_KEYS);
    }
}
