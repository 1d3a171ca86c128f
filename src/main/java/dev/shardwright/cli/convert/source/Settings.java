package dev.shardwright.cli.convert.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.cluster.resources.pod.ForeignParts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The settings of a pool or of Kibana by their flat names, from all places. A later place overrides an earlier one. */
public final class Settings {
    /** @param value missing if only the pod knows it */
    public record Setting(String name, JsonNode value, Field field) {
        public String text() {
            return value.asText();
        }

        public boolean is(String text) {
            return text().equalsIgnoreCase(text);
        }

        public void refuse(String wayOut) {
            field.refuse(field.path().contains(name) ? wayOut : name + ": " + wayOut);
        }
    }

    private final Map<String, Setting> all = new LinkedHashMap<>();

    /** Adds all settings of a configuration, which can be flat or nested. */
    public void addAll(Field config) {
        addAll("", config);
        config.skip();
    }

    private void addAll(String prefix, Field config) {
        for (Field entry : config.entries()) {
            if (entry.peek().isObject() && !entry.peek().isEmpty()) {
                addAll(prefix + entry.key() + ".", entry);
            } else {
                add(prefix + entry.key(), entry.take(), entry);
            }
        }
    }

    public void add(String name, JsonNode value, Field field) {
        field.skip();
        all.put(name, new Setting(name, value, field));
    }

    public Optional<Setting> peek(String name) {
        return Optional.ofNullable(all.get(name));
    }

    public Optional<Setting> take(String name) {
        return Optional.ofNullable(all.remove(name));
    }

    /** Takes a setting if it has one of these values, with which the operator does the same. */
    public void skipIf(String name, String... values) {
        peek(name).filter(setting -> Stream.of(values).anyMatch(setting::is)).ifPresent(setting -> take(name));
    }

    public List<Setting> takeAll(String prefix) {
        List<Setting> found = all.values().stream()
                .filter(setting -> setting.name().startsWith(prefix))
                .toList();
        found.forEach(setting -> all.remove(setting.name()));
        return found;
    }

    public List<Setting> list() {
        return List.copyOf(all.values());
    }

    /**
     * The remaining settings as config.
     *
     * @param refusal why the operator refuses a setting
     */
    public ObjectNode config(Function<Setting, Optional<String>> refusal) {
        ObjectNode config = JsonNodeFactory.instance.objectNode();
        for (Setting setting : all.values()) {
            refusal.apply(setting)
                    .or(() -> problem(setting))
                    .ifPresentOrElse(setting::refuse, () -> config.set(setting.name(), setting.value()));
        }
        return config;
    }

    private static Optional<String> problem(Setting setting) {
        if (LiteralPasswords.inSetting(setting.name(), setting.value())) {
            return Optional.of("it has a password or a key, which is not printed. Put the setting into a Secret of"
                    + " secureSettings");
        }
        return ValueList.of(setting.value()).stream().anyMatch(ForeignParts::isPath)
                ? Optional.of(
                        "this path exists only in the old pods. Mount the file in podTemplate, and set its new path")
                : Optional.empty();
    }
}
