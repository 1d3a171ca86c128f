package dev.shardwright.takeover.objects;

import java.util.Optional;

/** A key of a Secret or a ConfigMap. */
public record DataKey(Kind kind, String name, String key) {
    public Optional<String> text(Namespace namespace) {
        return namespace.get(kind, name).flatMap(object -> object.data(key));
    }

    public DataKey sibling(String otherKey) {
        return new DataKey(kind, name, otherKey);
    }

    @Override
    public String toString() {
        return kind + " " + name + ", key " + key;
    }
}
