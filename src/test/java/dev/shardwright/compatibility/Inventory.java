package dev.shardwright.compatibility;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What a version offers: names, each with a set of words. As text, it has one line for each name: {@code name: word word}. */
final class Inventory {
    private final Map<String, Set<String>> entries = new TreeMap<>();

    static Inventory parse(String text) {
        Inventory inventory = new Inventory();
        text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).forEach(line -> {
            String[] parts = line.split(":", 2);
            inventory.add(parts[0], parts.length == 1 ? new String[0] : parts[1].split(" ", -1));
        });
        return inventory;
    }

    Inventory add(String name, String... words) {
        return add(name, List.of(words));
    }

    /** Spaces in a word become underscores. */
    Inventory add(String name, Collection<String> words) {
        Set<String> known = entries.computeIfAbsent(name, absent -> new TreeSet<>());
        words.stream().filter(word -> !word.isEmpty()).forEach(word -> known.add(word.replace(' ', '_')));
        return this;
    }

    Set<String> names() {
        return entries.keySet();
    }

    boolean has(String name) {
        return entries.containsKey(name);
    }

    Set<String> words(String name) {
        return entries.getOrDefault(name, Set.of());
    }

    /** The names, and the words of the other names, that a later version lacks. */
    List<String> missingIn(Inventory later) {
        List<String> missing = new ArrayList<>();
        entries.forEach((name, words) -> {
            if (later.has(name)) {
                words.stream()
                        .filter(word -> !later.words(name).contains(word))
                        .forEach(word -> missing.add(name + ": " + word));
            } else {
                missing.add(name);
            }
        });
        return missing;
    }

    String text() {
        StringBuilder text = new StringBuilder();
        entries.forEach((name, words) -> text.append(name)
                .append(words.isEmpty() ? "" : ": " + String.join(" ", words))
                .append('\n'));
        return text.toString();
    }
}
