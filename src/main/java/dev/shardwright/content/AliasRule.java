package dev.shardwright.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Never moves an alias back that a rollover or a person has moved to another index. */
record AliasRule(Declared declared, Observed.Indices indices) {
    private static final String WRITE_INDEX = "is_write_index";

    /** A rollover adds one to the number at the end of the name. */
    private static final Pattern NUMBERED = Pattern.compile("(.*-)([0-9]+)");

    /** A later index of the same series that has the alias, and gets it not from the spec. */
    Optional<String> successor(String index, String alias) {
        return others(index, alias).filter(other -> follows(other, index)).findFirst();
    }

    /**
     * The index to which an alias has moved; empty if there is none.
     *
     * @param hadIt whether the index has had the alias
     */
    Optional<String> movedTo(String index, String alias, boolean hadIt) {
        return hadIt ? others(index, alias).findFirst() : successor(index, alias);
    }

    Optional<JsonNode> stored(String index, String alias) {
        return Optional.ofNullable(
                indices.aliases().getOrDefault(index, Map.of()).get(alias));
    }

    /** The definition that the index must have; empty if it has it, or must not get it. */
    Optional<ObjectNode> change(String index, String alias, JsonNode body, boolean hasMoved) {
        Optional<JsonNode> stored = stored(index, alias);
        ObjectNode wanted = body.deepCopy();
        if (stored.isEmpty()) {
            return hasMoved ? Optional.empty() : Optional.of(wanted);
        }
        if (!wanted.has(WRITE_INDEX) || (hasMoved && wanted.get(WRITE_INDEX).asBoolean())) {
            wanted.remove(WRITE_INDEX);
            Optional.ofNullable(stored.get().get(WRITE_INDEX)).ifPresent(flag -> wanted.set(WRITE_INDEX, flag));
        }
        return has(stored.get(), wanted) ? Optional.empty() : Optional.of(wanted);
    }

    /** Elasticsearch stores routing as index_routing and search_routing. */
    private static boolean has(JsonNode stored, ObjectNode wanted) {
        JsonNode routing = wanted.path("routing");
        return (!wanted.has("filter") || Bodies.isSame(wanted.get("filter"), stored.path("filter")))
                && Stream.of(WRITE_INDEX, "is_hidden", "index_routing", "search_routing")
                        .allMatch(field -> {
                            JsonNode value =
                                    !wanted.has(field) && field.endsWith("_routing") ? routing : wanted.path(field);
                            return value.isMissingNode()
                                    || Bodies.asStored(value).equals(Bodies.asStored(stored.path(field)));
                        });
    }

    /** The last name first. */
    private Stream<String> others(String index, String alias) {
        return indices.aliasNames().entrySet().stream()
                .filter(other -> other.getValue().contains(alias))
                .map(Map.Entry::getKey)
                .filter(other -> !other.equals(index) && !isDeclared(other, alias))
                .sorted(Comparator.reverseOrder());
    }

    private boolean isDeclared(String index, String alias) {
        JsonNode body = declared.bodies().get(Section.Indices.named(index));
        return body != null && body.path("aliases").has(alias);
    }

    private static boolean follows(String later, String index) {
        Matcher one = NUMBERED.matcher(index);
        Matcher other = NUMBERED.matcher(later);
        return one.matches()
                && other.matches()
                && other.group(1).endsWith(one.group(1)) // ILM adds a prefix to an index that it shrinks
                && new BigInteger(other.group(2)).compareTo(new BigInteger(one.group(2))) > 0;
    }
}
