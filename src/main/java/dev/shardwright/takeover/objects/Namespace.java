package dev.shardwright.takeover.objects;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The objects of a namespace, and the volumes of its claims. */
public final class Namespace {
    private final String name;
    private final Map<Kind, Map<String, KubeObject>> objects = new HashMap<>();

    public Namespace(String name, Collection<KubeObject> all) {
        this.name = name;
        all.forEach(object ->
                objects.computeIfAbsent(object.kind(), kind -> new TreeMap<>()).put(object.name(), object));
    }

    public String name() {
        return name;
    }

    /** Sorted by name. */
    public List<KubeObject> all(Kind kind) {
        return List.copyOf(objects.getOrDefault(kind, Map.of()).values());
    }

    public Optional<KubeObject> get(Kind kind, String objectName) {
        return Optional.ofNullable(objects.getOrDefault(kind, Map.of()).get(objectName));
    }
}
