package dev.shardwright.witness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a user has written about the nodes of a pool: in the spec, in the pool, and in its podTemplate. */
record WrittenNode(JsonNode spec, JsonNode pool) {
    private static final long LARGEST_DEFAULT_HEAP = 31L << 30;
    private static final Pattern AS_IN_XMX = Pattern.compile("(\\d+)([kmg])");
    private static final Pattern SETTING_VARIABLE = Pattern.compile("[a-z0-9_]+[.][a-z0-9_.]+");
    private static final Pattern SETTING_ARGUMENT = Pattern.compile("-E([^=]+)=(.*)");
    private static final String SETTING_PREFIX = "ES_SETTING_";

    /** The settings with flat keys. A later place overrides an earlier one. */
    Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        flatten("", spec.path("config"), settings);
        flatten("", pool.path("config"), settings);
        variables().forEach((name, value) -> {
            if (name.startsWith(SETTING_PREFIX)) {
                String key = name.substring(SETTING_PREFIX.length()).toLowerCase(Locale.ROOT);
                settings.put(key.replace('_', '.').replace("..", "_"), value);
            } else if (SETTING_VARIABLE.matcher(name).matches()) {
                settings.put(name, value);
            }
        });
        Stream.of("command", "args")
                .flatMap(field -> Json.texts(container().path(field)).stream())
                .map(SETTING_ARGUMENT::matcher)
                .filter(Matcher::matches)
                .forEach(argument -> settings.put(argument.group(1), argument.group(2)));
        return settings;
    }

    List<String> javaOptions() {
        return Stream.of(variables().getOrDefault("ES_JAVA_OPTS", "").split("\\s+", -1))
                .filter(option -> option.startsWith("-"))
                .toList();
    }

    /** The heap in bytes; empty if the user has written neither a heap nor a memory limit. */
    OptionalLong heap() {
        String heap = pool.path("heap").asText("");
        Matcher xmx = AS_IN_XMX.matcher(heap);
        if (xmx.matches()) {
            return OptionalLong.of(bytes(xmx.group(1) + xmx.group(2).toUpperCase(Locale.ROOT) + "i"));
        }
        if (!heap.isEmpty()) {
            return OptionalLong.of(bytes(heap));
        }
        String limit = pool.at("/resources/limits/memory")
                .asText(container().at("/resources/limits/memory").asText(""));
        return limit.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(Math.min(bytes(limit) / 2, LARGEST_DEFAULT_HEAP));
    }

    /** The value of a setting as one text. Elasticsearch reads a list and its values with commas in the same way. */
    static String text(JsonNode value) {
        return value.isArray() ? String.join(",", Json.texts(value)) : value.asText();
    }

    /** The variables with literal values. The source of valueFrom can change while the node runs. */
    private Map<String, String> variables() {
        Map<String, String> variables = new TreeMap<>();
        for (JsonNode variable : container().path("env")) {
            if (!variable.path("value").asText("").isEmpty()) {
                variables.put(
                        variable.path("name").asText(), variable.path("value").asText());
            }
        }
        return variables;
    }

    private JsonNode container() {
        return pool.at("/podTemplate/spec/containers")
                .valueStream()
                .filter(container -> container.path("name").asText().equals("elasticsearch"))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private static void flatten(String key, JsonNode value, Map<String, String> settings) {
        if (value.isObject()) {
            value.forEachEntry((name, inner) -> flatten(key.isEmpty() ? name : key + "." + name, inner, settings));
        } else if (value.isNull()) {
            settings.remove(key);
        } else if (!value.isMissingNode()) {
            settings.put(key, text(value));
        }
    }

    private static long bytes(String quantity) {
        return new Quantity(quantity).getNumericalAmount().longValue();
    }
}
