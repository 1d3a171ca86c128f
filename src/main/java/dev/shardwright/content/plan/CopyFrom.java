package dev.shardwright.content.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.layout.IndexEntries;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The field copyFrom of a declared index. */
public final class CopyFrom {
    public static final String KEY = "copyFrom";

    private CopyFrom() {}

    public static Optional<String> of(JsonNode body) {
        return Optional.ofNullable(body.path(KEY).textValue());
    }

    /** The names that the field has in any of these bodies. */
    public static Set<String> sources(Map<String, JsonNode> declared) {
        return declared.values().stream().flatMap(body -> of(body).stream()).collect(Collectors.toSet());
    }

    /** A copy of the body without copyFrom and drop, as Elasticsearch gets it. */
    static ObjectNode removedFrom(JsonNode body) {
        return body.<ObjectNode>deepCopy().without(List.of(KEY, IndexEntries.DROP));
    }

    /**
     * The index that a body names, the one that this names, and so on, each once.
     *
     * @param declared gives the body of an index; null if it is not declared
     */
    static List<String> chain(JsonNode body, Function<String, JsonNode> declared) {
        Set<String> sources = new LinkedHashSet<>();
        Optional<String> next = of(body);
        while (next.isPresent() && sources.add(next.get())) {
            next = next.map(declared).flatMap(CopyFrom::of);
        }
        return List.copyOf(sources);
    }
}
