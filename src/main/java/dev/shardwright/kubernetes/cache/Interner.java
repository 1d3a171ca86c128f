package dev.shardwright.kubernetes.cache;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.WeakHashMap;

/** Stores equal values in memory only once, while they are used. This is for values that do not change. */
public final class Interner<T> {
    private final Map<T, WeakReference<T>> known = new WeakHashMap<>();

    /** The common instance of all equal values. */
    public synchronized T of(T value) {
        WeakReference<T> earlier = known.get(value);
        T shared = earlier == null ? null : earlier.get();
        if (shared != null) {
            return shared;
        }
        known.put(value, new WeakReference<>(value));
        return value;
    }
}
