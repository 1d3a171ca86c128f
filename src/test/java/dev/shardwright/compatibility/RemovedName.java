package dev.shardwright.compatibility;

import dev.shardwright.cli.preview.schema.Kinds;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A row of the table "Removed names" in the upgrade notes.
 *
 * @param place its second cell, which names the kind if the name belongs to one
 */
record RemovedName(String name, String place) {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([^`]+)` \\|([^|]*)\\|");

    static List<RemovedName> in(String page) {
        String section = page.split("\n## Removed names\n", 2)[1].split("\n## ", 2)[0];
        return ROW.matcher(section)
                .results()
                .map(row -> new RemovedName(row.group(1), row.group(2)))
                .toList();
    }

    /** @param lost as {@link Offer#lostIn} reports it */
    boolean covers(String lost) {
        return lost.matches("(.*[ .=])?" + Pattern.quote(name))
                && Kinds.names().stream().filter(kind -> has(lost, kind)).allMatch(kind -> has(place, kind));
    }

    private static boolean has(String text, String word) {
        return List.of(text.split("\\W+", -1)).contains(word);
    }
}
