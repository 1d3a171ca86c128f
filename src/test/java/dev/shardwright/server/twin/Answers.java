package dev.shardwright.server.twin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says whether the application has got the same answer from both indices. */
final class Answers {
    /** What can differ after a copy, and what names an index or a time. */
    private static final Set<String> FREE = Set.of(
            "_index",
            "indices",
            "_seq_no",
            "_primary_term",
            "_score",
            "max_score",
            "_shards",
            "pit_id",
            "took",
            "ingest_took");

    /** Elasticsearch rebuilds the vectors that it does not store, with the precision of a float. */
    private static final double ROUNDING = 1e-6;

    private Answers() {}

    /** The first difference, with its path. Of an error, only the type counts. */
    static Optional<String> difference(String path, JsonNode twin, JsonNode copied) {
        if (path.endsWith("/error")) {
            return difference(path + "/type", twin.path("type"), copied.path("type"));
        }
        Stream<Optional<String>> inner;
        if (twin.isObject() && copied.isObject()) {
            inner = Stream.concat(twin.propertyStream(), copied.propertyStream())
                    .map(field -> field.getKey())
                    .distinct()
                    .filter(key -> !FREE.contains(key))
                    .map(key -> difference(path + "/" + key, twin.path(key), copied.path(key)));
        } else if (twin.isArray() && copied.isArray()) {
            inner = IntStream.range(0, Math.max(twin.size(), copied.size()))
                    .mapToObj(i -> difference(path + "/" + label(twin.path(i), i), twin.path(i), copied.path(i)));
        } else {
            return Objects.equals(twin, copied) || isRounded(twin, copied)
                    ? Optional.empty()
                    : Optional.of(
                            "%s is <%s> for the twin, and <%s> for the copied index".formatted(path, twin, copied));
        }
        return inner.flatMap(Optional::stream).findFirst();
    }

    private static String label(JsonNode element, int position) {
        return element.has("_id") ? "_id=" + element.get("_id").asText() : Integer.toString(position);
    }

    private static boolean isRounded(JsonNode twin, JsonNode copied) {
        return twin.isFloatingPointNumber()
                && copied.isFloatingPointNumber()
                && Math.abs(twin.asDouble() - copied.asDouble()) <= ROUNDING * Math.abs(twin.asDouble());
    }
}
