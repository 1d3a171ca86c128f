package dev.shardwright.simulation.kubernetes;

import dev.shardwright.simulation.VirtualClock;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** All objects of one namespace, with their versions. Objects in it are never changed in place. */
public final class ObjectStore {
    private final VirtualClock clock;
    private final Map<Class<?>, Map<String, HasMetadata>> objects = new LinkedHashMap<>();
    private final List<Watcher> watchers = new ArrayList<>();
    private long version;

    public ObjectStore(VirtualClock clock) {
        this.clock = clock;
    }

    /** Receives every change immediately. */
    public interface Watcher {
        /** An object was created, updated or removed. */
        void changed(Class<? extends HasMetadata> kind, HasMetadata object, boolean gone);
    }

    /** Registers a watcher for all later changes. */
    public void watch(Watcher watcher) {
        watchers.add(watcher);
    }

    public <T extends HasMetadata> Optional<T> get(Class<T> kind, String name) {
        return Optional.ofNullable(kind.cast(of(kind).get(name)));
    }

    /** All objects of a kind, in the order of their creation. */
    public <T extends HasMetadata> List<T> list(Class<T> kind) {
        return of(kind).values().stream().map(kind::cast).toList();
    }

    /** Stores a new object and gives it a UID. */
    public <T extends HasMetadata> T create(T wanted) {
        T object = ShallowCopy.copy(wanted);
        version++;
        object.getMetadata().setUid("uid-" + version);
        object.getMetadata().setGeneration(1L);
        object.getMetadata().setCreationTimestamp(clock.instant().toString());
        return keep(object);
    }

    /** Stores an object as backup tools do: with a new UID, and without owners. */
    public void createFromBackup(HasMetadata exported) {
        HasMetadata object = ShallowCopy.copy(exported);
        object.getMetadata().setOwnerReferences(List.of());
        if (object instanceof StatefulSet set) {
            set.setStatus(null);
        }
        create(object);
    }

    /** Changes a copy of an object and stores the copy. */
    public <T extends HasMetadata> T update(T object, Consumer<T> change) {
        T copy = ShallowCopy.copy(object);
        change.accept(copy);
        version++;
        return keep(copy);
    }

    public void remove(HasMetadata object) {
        if (of(object.getClass()).remove(object.getMetadata().getName()) != null) {
            version++;
            notifyWatchers(object, true);
        }
    }

    /** The current version of an object. Empty if it was removed, or replaced by an object with another UID. */
    @SuppressWarnings("unchecked") // Objects are stored by class.
    public <T extends HasMetadata> Optional<T> current(T object) {
        return Optional.ofNullable(
                        (T) of(object.getClass()).get(object.getMetadata().getName()))
                .filter(o ->
                        o.getMetadata().getUid().equals(object.getMetadata().getUid()));
    }

    private <T extends HasMetadata> T keep(T object) {
        object.getMetadata().setResourceVersion(Long.toString(version));
        of(object.getClass()).put(object.getMetadata().getName(), object);
        notifyWatchers(object, false);
        return object;
    }

    private void notifyWatchers(HasMetadata object, boolean gone) {
        watchers.forEach(w -> w.changed(object.getClass(), object, gone));
    }

    private Map<String, HasMetadata> of(Class<?> kind) {
        return objects.computeIfAbsent(kind, k -> new LinkedHashMap<>());
    }
}
