package dev.shardwright.cli.preview.verdict;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.selection.Expressions;
import dev.shardwright.base.kubernetes.Quantities;
import dev.shardwright.base.util.Json;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares two values of a field. Of values that have no order, neither is more than the other. */
final class Order {
    private static final Pattern AGE = Pattern.compile("([0-9]{1,9})(m|h|d|w|mo|y)");
    private static final int DAY = 24 * 60;
    private static final Map<String, Integer> MINUTES =
            Map.of("m", 1, "h", 60, "d", DAY, "w", 7 * DAY, "mo", 28 * DAY, "y", 365 * DAY);
    private static final Map<String, Integer> MOST_MINUTES = Map.of("mo", 31 * DAY, "y", 366 * DAY);

    private Order() {}

    /** For flags, numbers, sizes and ages. An age must be at least the other on every date. */
    static boolean isAtLeast(String value, String other) {
        Matcher age = AGE.matcher(value);
        Matcher least = AGE.matcher(other);
        if (age.matches() && least.matches()) {
            String unit = least.group(2);
            boolean varies = MOST_MINUTES.containsKey(unit) && !unit.equals(age.group(2));
            return minutes(value) >= Long.parseLong(least.group(1)) * (varies ? MOST_MINUTES : MINUTES).get(unit);
        }
        return (value.equals("true") && other.equals("false")) || Quantities.isAtLeast(value, other);
    }

    /** No age means for ever. */
    static long minutes(String text) {
        Matcher age = AGE.matcher(text);
        return age.matches() ? Long.parseLong(age.group(1)) * MINUTES.get(age.group(2)) : Long.MAX_VALUE;
    }

    static boolean isLess(String value, String other) {
        return isAtLeast(other, value) && !isAtLeast(value, other);
    }

    /** Whether a list has all that another has. An entry of a role may have more names and privileges. */
    static boolean covers(String field, JsonNode wide, JsonNode narrow) {
        if (!wide.isArray() || !narrow.isArray()) {
            return false;
        }
        if (field.matches(".*indices|names") && wide.path(0).isTextual()) {
            return selectsAll(Json.texts(wide), Json.texts(narrow));
        }
        return narrow.valueStream().allMatch(entry -> wide.valueStream().anyMatch(other -> includes(other, entry)));
    }

    private static boolean includes(JsonNode wide, JsonNode narrow) {
        boolean isAlike = wide.isObject() && wide.size() == narrow.size();
        for (Map.Entry<String, JsonNode> part : narrow.properties()) {
            JsonNode other = wide.path(part.getKey());
            isAlike &= other.equals(part.getValue()) || covers(part.getKey(), other, part.getValue());
        }
        return isAlike || wide.equals(narrow);
    }

    /** An exclusion applies only to the entries before it, so only those at the end are certain. */
    private static boolean selectsAll(List<String> wide, List<String> narrow) {
        List<String> excluded =
                narrow.reversed().stream().takeWhile(Order::excludes).toList();
        return wide.stream().filter(Order::excludes).allMatch(excluded::contains)
                && narrow.stream()
                        .allMatch(name -> excludes(name) || new Expressions(wide).selects(name, name.startsWith(".")));
    }

    private static boolean excludes(String name) {
        return name.startsWith("-");
    }
}
