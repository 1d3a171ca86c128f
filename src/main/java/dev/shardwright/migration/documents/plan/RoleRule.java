package dev.shardwright.migration.documents.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.Wildcards;
import dev.shardwright.base.util.Json;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.migration.documents.resources.CopyLogins;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the roles that allow something on the old index of a copy, and not the same on the new one. An alias does not
 * make up for that: Elasticsearch checks a search with a point in time, a request by query, and a write to the _index
 * of a hit against the index itself.
 */
public record RoleRule(String old, NewIndexBody next) {
    private static final String ALL = "all";
    private static final String READ = "read";

    /** The privileges that lose nothing when the name that they are granted for becomes an alias. */
    private static final Set<String> SAME_FOR_ALIAS =
            Set.of("create_doc", "create_index", "auto_configure", "view_index_metadata", "monitor");

    /** The other privileges that include a privilege, besides all. */
    private static final Map<String, List<String>> INCLUDED_IN = Map.of(
            "create_doc", List.of("create", "index", "write"),
            "create", List.of("index", "write"),
            "index", List.of("write"),
            "delete", List.of("write"),
            "view_index_metadata", List.of("manage"),
            "monitor", List.of("manage"),
            "maintenance", List.of("manage"),
            "create_index", List.of("manage"),
            "delete_index", List.of("manage"),
            "auto_configure", List.of("manage"));

    /**
     * The obstacle if a role of the user would get other answers after the switch.
     *
     * @param roles the definitions by name. A name can occur several times
     */
    public Optional<String> obstacle(List<Map.Entry<String, JsonNode>> roles) {
        List<String> names = roles.stream()
                .filter(role -> isOfUser(role.getKey(), role.getValue()) && !isDropped(role.getKey()))
                .filter(role -> changes(role.getValue()))
                .map(Map.Entry::getKey)
                .distinct()
                .sorted()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        ("These roles do not allow the same on %1$s as on %2$s: %3$s. In each, add %1$s, or a pattern"
                                        + " for it, to the names that match %2$s. To switch without that, add roles.%4$s to drop"
                                        + " beside copyFrom, which begins the copy again.")
                                .formatted(
                                        next.name(),
                                        old,
                                        ShortList.of(names),
                                        names.size() == 1 ? names.getFirst() : "*"));
    }

    private static boolean isOfUser(String name, JsonNode role) {
        return !name.startsWith("shardwright_")
                && !CopyLogins.isRole(name)
                && !role.at("/metadata/_reserved").booleanValue();
    }

    private boolean isDropped(String role) {
        return next.dropped().stream().anyMatch(path -> path.equals("roles") || Wildcards.match(path, "roles." + role));
    }

    private boolean changes(JsonNode role) {
        // A pattern that cannot be read counts against the switch.
        List<JsonNode> before = entriesFor(role, old, true);
        List<JsonNode> after = entriesFor(role, next.name(), false);
        boolean losesPrivilege = before.stream()
                .flatMap(RoleRule::privileges)
                .filter(privilege -> !(next.takesNameOf(old) && SAME_FOR_ALIAS.contains(privilege)))
                .anyMatch(privilege -> granting(after, privilege).isEmpty());
        List<JsonNode> readsBefore = granting(before, READ);
        List<JsonNode> readsAfter = granting(after, READ);
        return losesPrivilege
                || (!readsBefore.isEmpty()
                        && !(limits(readsBefore, RoleRule::query).equals(limits(readsAfter, RoleRule::query))
                                && limits(readsBefore, RoleRule::fields).equals(limits(readsAfter, RoleRule::fields))));
    }

    private static List<JsonNode> entriesFor(JsonNode role, String index, boolean ifUnknown) {
        return Stream.of("indices", "index")
                .flatMap(key -> role.path(key).valueStream())
                .filter(entry -> Json.texts(entry.path("names")).stream()
                        .anyMatch(pattern -> RolePattern.matches(pattern, index).orElse(ifUnknown)))
                .toList();
    }

    private static List<JsonNode> granting(List<JsonNode> entries, String wanted) {
        return entries.stream()
                .filter(entry -> privileges(entry)
                        .anyMatch(held -> held.equals(wanted)
                                || held.equals(ALL)
                                || INCLUDED_IN.getOrDefault(wanted, List.of()).contains(held)))
                .toList();
    }

    private static Stream<String> privileges(JsonNode entry) {
        return Json.texts(entry.path("privileges")).stream()
                .map(privilege -> privilege.toLowerCase(Locale.ROOT))
                .filter(privilege -> !privilege.equals("none"));
    }

    /** A reader sees what any of the entries shows, so one without a limit lifts all limits of its kind. */
    private static <T> Set<T> limits(List<JsonNode> entries, Function<JsonNode, Optional<T>> limit) {
        List<Optional<T>> all = entries.stream().map(limit).toList();
        return all.contains(Optional.<T>empty())
                ? Set.of()
                : all.stream().map(Optional::orElseThrow).collect(Collectors.toSet());
    }

    /** A query is an object, or a text with its JSON. */
    private static Optional<JsonNode> query(JsonNode entry) {
        JsonNode query = entry.path("query");
        return entry.hasNonNull("query")
                ? Optional.of(query.isTextual() ? Json.parse(query.asText()).orElse(query) : query)
                : Optional.empty();
    }

    /** The granted and the excepted fields. */
    private static Optional<List<Set<String>>> fields(JsonNode entry) {
        JsonNode security = entry.path("field_security");
        Set<String> granted = Set.copyOf(Json.texts(security.path("grant")));
        Set<String> excepted = Set.copyOf(Json.texts(security.path("except")));
        return !security.hasNonNull("grant") || (granted.contains("*") && excepted.isEmpty())
                ? Optional.empty()
                : Optional.of(List.of(granted, excepted));
    }
}
