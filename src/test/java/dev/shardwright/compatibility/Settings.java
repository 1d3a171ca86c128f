package dev.shardwright.compatibility;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The properties and environment variables that the operator reads, with their defaults. */
final class Settings {
    private static final Pattern FROM_VARIABLE = Pattern.compile("\\$\\{([A-Z_]+):(.*)}");

    private Settings() {}

    static void addTo(Inventory names, List<Set<String>> classes) throws IOException {
        Set<String> texts = classes.stream().flatMap(Set::stream).collect(Collectors.toSet());
        Properties properties = new Properties();
        try (Reader file = Files.newBufferedReader(Path.of("src/main/resources/application.properties"))) {
            properties.load(file);
        }
        for (String key : properties.stringPropertyNames()) {
            boolean readByOurCode = key.startsWith("shardwright.") && texts.contains(key);
            if (readByOurCode) {
                names.add("property " + key);
            }
            Matcher variable = FROM_VARIABLE.matcher(properties.getProperty(key));
            if (variable.matches() && (readByOurCode || key.startsWith("quarkus."))) {
                names.add("variable " + variable.group(1), "default=" + variable.group(2));
            }
        }
        classes.stream()
                .filter(one -> one.contains("getenv"))
                .flatMap(Set::stream)
                .filter(text -> text.matches("[A-Z]+(_[A-Z]+)+"))
                .filter(documentation()::contains)
                .forEach(variable -> names.add("variable " + variable));
        // Of the many settings of Quarkus, only those that the documentation offers.
        Stream.concat(properties.stringPropertyNames().stream(), texts.stream())
                .filter(key -> key.startsWith("quarkus."))
                .map(key -> key.replaceAll("\\W", "_").toUpperCase(Locale.ROOT))
                .filter(documentation()::contains)
                .forEach(variable -> names.add("variable " + variable));
        Pattern.compile("QUARKUS_\\w+")
                .matcher(Files.readString(Path.of("deploy/one-namespace/kustomization.yaml")))
                .results()
                .forEach(variable -> names.add("variable " + variable.group()));
    }

    private static Set<String> documentation() throws IOException {
        return Set.copyOf(List.of(Files.readString(Path.of("docs/operator.md")).split("`", -1)));
    }
}
