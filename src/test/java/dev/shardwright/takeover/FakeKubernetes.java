package dev.shardwright.takeover;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.takeover.access.Kubernetes;
import dev.shardwright.takeover.access.KubernetesFailure;
import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.KubeObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** An API server that stores objects, with versions, generations and preconditions. */
final class FakeKubernetes implements Kubernetes {
    private final Map<Kind, Map<String, KubeObject>> objects = new HashMap<>();
    private int version;

    final Set<String> forbidden = new HashSet<>();
    boolean operatorRuns = true;
    Runnable beforeRead = () -> {};
    Consumer<KubeObject> beforeDelete = object -> {};
    Runnable afterWrite = () -> {};

    private Map<String, KubeObject> of(Kind kind) {
        return objects.computeIfAbsent(kind, any -> new TreeMap<>());
    }

    List<KubeObject> all(Kind kind) {
        return List.copyOf(of(kind).values());
    }

    Optional<KubeObject> find(Kind kind, String name) {
        return Optional.ofNullable(of(kind).get(name));
    }

    KubeObject require(Kind kind, String name) {
        return find(kind, name).orElseThrow(() -> new AssertionError("there is no " + kind + " " + name));
    }

    /** A write of a controller or of the test. */
    KubeObject put(KubeObject object) {
        Optional<KubeObject> old = find(object.kind(), object.name());
        if (old.equals(Optional.of(object))) {
            return object;
        }
        long generation = old.map(known -> known.at("/metadata/generation").asLong()
                        + (known.at("/spec").equals(object.at("/spec")) ? 0 : 1))
                .orElse(1L);
        version++;
        KubeObject stored = object.with(json -> json.withObject("/metadata")
                .put("resourceVersion", String.valueOf(version))
                .put("uid", old.map(KubeObject::uid).orElse("uid-" + version))
                .put("generation", generation));
        of(object.kind()).put(object.name(), stored);
        return stored;
    }

    void edit(Kind kind, String name, Consumer<ObjectNode> change) {
        put(require(kind, name).with(change));
    }

    void remove(KubeObject object) {
        of(object.kind()).remove(object.name());
    }

    @Override
    public String namespace() {
        return Fixture.NAMESPACE;
    }

    @Override
    public List<KubeObject> list(Kind kind) {
        beforeRead.run();
        return all(kind);
    }

    @Override
    public Optional<KubeObject> get(Kind kind, String name) {
        beforeRead.run();
        return find(kind, name);
    }

    @Override
    public void write(KubeObject object) {
        requireVersion(object);
        put(object);
        afterWrite.run();
    }

    @Override
    public void tryCreate(KubeObject object) {
        requireVersion(object);
    }

    @Override
    public void delete(KubeObject object) {
        requireVersion(object);
        beforeDelete.accept(object);
        remove(object);
        afterWrite.run();
    }

    private void requireVersion(KubeObject object) {
        String stored = find(object.kind(), object.name())
                .map(known -> known.text("/metadata/resourceVersion"))
                .orElse("");
        if (!stored.equals(object.text("/metadata/resourceVersion"))) {
            throw new KubernetesFailure(stored.isEmpty() ? 404 : 409, object + " has changed");
        }
    }

    @Override
    public boolean may(String verb, Kind kind, String resource) {
        return !forbidden.contains(verb + " " + resource);
    }

    @Override
    public Optional<Boolean> hasOperator() {
        return Optional.of(operatorRuns);
    }
}
