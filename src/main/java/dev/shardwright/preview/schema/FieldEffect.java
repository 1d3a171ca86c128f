package dev.shardwright.preview.schema;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.stream.Stream;

/** The worst that a change of a field can do. */
public enum FieldEffect {
    HARMLESS,
    RESTARTING,
    DESTRUCTIVE;
    private static final JsonNode TABLE = Kinds.document("/dev/shardwright/field-effects.yaml");

    /** The class of a field such as {@code nodePools.heap}; empty if the table lacks it. */
    public static Optional<FieldEffect> of(String kind, String field) {
        return Stream.of(values())
                .filter(effect -> TABLE.path(kind)
                        .path(effect.name())
                        .valueStream()
                        .anyMatch(name -> name.asText().equals(field)))
                .findFirst();
    }
}
