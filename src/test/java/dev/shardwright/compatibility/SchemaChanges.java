package dev.shardwright.compatibility;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds what an earlier schema accepted, and a later one refuses, drops or understands in another way. */
final class SchemaChanges {
    private final Inventory earlier;
    private final Inventory later;
    private final List<String> found = new ArrayList<>();

    private SchemaChanges(Inventory earlier, Inventory later) {
        this.earlier = earlier;
        this.later = later;
    }

    /** Both are lists of {@link Schemas}. A result is a path that is gone, or a path and what has changed. */
    static List<String> between(Inventory earlier, Inventory later) {
        SchemaChanges changes = new SchemaChanges(earlier, later);
        earlier.names().forEach(changes::compare);
        later.names().stream().filter(changes::isNewlyRequired).forEach(path -> changes.report(path, "now required"));
        return changes.found;
    }

    private void compare(String path) {
        if (later.has(path)) {
            compareChoices(path, "type");
            compareChoices(path, "enum");
            later.words(path).stream()
                    .filter(word -> isTighter(path, word))
                    .forEach(word -> report(path, "now " + word));
            if (earlier.words(path).contains("open") && !later.words(path).contains("open")) {
                report(path, "open");
            }
        } else if (isReportedAsGone(path)) {
            found.add(path);
        }
    }

    /** Only the highest path that is gone is reported. An open object accepts the fields that it does not name. */
    private boolean isReportedAsGone(String path) {
        String parent = parent(path);
        return parent.isEmpty() || (later.has(parent) && !later.words(parent).contains("open"));
    }

    /** A field without such a list accepts everything. */
    private void compareChoices(String path, String keyword) {
        Set<String> before = values(earlier, path, keyword);
        Set<String> now = values(later, path, keyword);
        if (now.isEmpty()) {
            return;
        }
        if (before.isEmpty()) {
            report(path, "now " + keyword + "=" + String.join(",", now));
        }
        before.stream().filter(value -> !now.contains(value)).forEach(value -> report(path, keyword + "=" + value));
    }

    private boolean isTighter(String path, String word) {
        String[] parts = word.split("=", 2);
        if (parts.length == 1 || earlier.words(path).contains(word)) {
            return false;
        }
        Set<String> before = values(earlier, path, parts[0]);
        return switch (parts[0]) {
            case "type", "enum" -> false;
            case "maximum", "maxLength", "maxItems", "maxProperties" ->
                // The operator has never been able to read a larger number than an int holds.
                new BigDecimal(parts[1]).compareTo(number(before, Integer.MAX_VALUE)) < 0;
            case "minimum" -> new BigDecimal(parts[1]).compareTo(number(before, Integer.MIN_VALUE)) > 0;
            case "minLength", "minItems", "minProperties" -> new BigDecimal(parts[1]).compareTo(number(before, 0)) > 0;
            // A default can move between the schema and the code, which this comparison does not see.
            case "default" -> !before.isEmpty();
            case "list-type" -> !before.isEmpty() || !parts[1].equals("atomic");
            default -> true;
        };
    }

    /** A required field of a new object is no problem, and neither is one that gets a default. */
    private boolean isNewlyRequired(String path) {
        return later.words(path).contains("required")
                && !earlier.words(path).contains("required")
                && earlier.has(parent(path))
                && values(later, path, "default").isEmpty();
    }

    private void report(String path, String change) {
        found.add(path + ": " + change);
    }

    private static BigDecimal number(Set<String> values, int otherwise) {
        return values.stream().findFirst().map(BigDecimal::new).orElseGet(() -> BigDecimal.valueOf(otherwise));
    }

    private static Set<String> values(Inventory schema, String path, String keyword) {
        Set<String> values = new TreeSet<>();
        schema.words(path).stream()
                .filter(word -> word.startsWith(keyword + "="))
                .forEach(word -> values.add(word.substring(keyword.length() + 1)));
        return values;
    }

    private static String parent(String path) {
        return path.substring(0, path.endsWith("[]") ? path.length() - 2 : Math.max(0, path.lastIndexOf('.')));
    }
}
