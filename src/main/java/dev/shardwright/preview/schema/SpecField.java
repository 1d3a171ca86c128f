package dev.shardwright.preview.schema;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One field of a spec with two values. A list without keys, and an object with free content, are one field.
 *
 * @param name such as {@code nodePools.heap}
 * @param path such as {@code spec.nodePools[data].heap}
 */
public record SpecField(String kind, String name, String path, JsonNode before, JsonNode after) {
    /** The fields in which two specs differ. Each can be a missing node. */
    public static List<SpecField> changed(String kind, JsonNode before, JsonNode after) {
        List<SpecField> found = new ArrayList<>();
        new SpecField(kind, "", "spec", before, after)
                .collect(Kinds.schema(Kinds.type(kind).orElseThrow()).at("/properties/spec"), found);
        return found;
    }

    public FieldEffect effect() {
        return FieldEffect.of(kind, name).orElse(FieldEffect.DESTRUCTIVE);
    }

    /** The changed entries of an object with free content. */
    public List<SpecField> entries() {
        return Stream.of(before, after)
                .flatMap(JsonNode::propertyStream)
                .map(Map.Entry::getKey)
                .distinct()
                .map(key -> new SpecField(kind, name, path + "[" + key + "]", before.path(key), after.path(key)))
                .filter(SpecField::differs)
                .toList();
    }

    /** A number is read as int or as long, which are not equal as nodes. */
    private boolean differs() {
        return !before.equals((one, other) -> one.toString().compareTo(other.toString()), after);
    }

    private void collect(JsonNode schema, List<SpecField> into) {
        if (!differs()) {
            return;
        }
        if (schema.has(Schemas.KEYS)) {
            Map<String, JsonNode> entries = new LinkedHashMap<>();
            Stream.of(before, after)
                    .flatMap(JsonNode::valueStream)
                    .forEach(entry -> entries.put(Schemas.keyOf(schema, entry), entry));
            entries.forEach((key, entry) -> new SpecField(
                            kind,
                            name,
                            path + "[" + key + "]",
                            Schemas.earlier(schema, entry, before),
                            Schemas.earlier(schema, entry, after))
                    .collect(schema.get("items"), into));
        } else if (schema.has("properties")
                && !Schemas.keepsUnknownFields(schema)
                && !before.isTextual()
                && !after.isTextual()) {
            for (String field : Schemas.fieldNames(schema)) {
                new SpecField(
                                kind,
                                Schemas.pathOf(name, field),
                                path + "." + field,
                                before.path(field),
                                after.path(field))
                        .collect(Schemas.ofField(schema, field), into);
            }
        } else {
            into.add(this);
        }
    }
}
