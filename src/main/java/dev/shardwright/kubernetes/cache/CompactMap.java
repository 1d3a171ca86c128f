package dev.shardwright.kubernetes.cache;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A small map that cannot be changed, in one array. It needs a fifth of the memory of a LinkedHashMap. Unlike
 * {@link Map#copyOf}, it keeps the order of the keys, and accepts null.
 */
final class CompactMap extends AbstractMap<Object, Object> {
    /** A lookup reads all keys. */
    static final int LARGEST = 32;

    private final Object[] keysAndValues;

    /** @param stored replaces each value by an equal one */
    CompactMap(Map<?, ?> content, UnaryOperator<Object> stored) {
        keysAndValues = new Object[2 * content.size()];
        int next = 0;
        for (Map.Entry<?, ?> entry : content.entrySet()) {
            keysAndValues[next++] = entry.getKey();
            keysAndValues[next++] = stored.apply(entry.getValue());
        }
    }

    @Override
    public Object get(Object key) {
        for (int i = 0; i < keysAndValues.length; i += 2) {
            if (Objects.equals(key, keysAndValues[i])) {
                return keysAndValues[i + 1];
            }
        }
        return null;
    }

    @Override
    public Set<Map.Entry<Object, Object>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return keysAndValues.length / 2;
            }

            @Override
            public Iterator<Map.Entry<Object, Object>> iterator() {
                return new Entries();
            }
        };
    }

    private final class Entries implements Iterator<Map.Entry<Object, Object>> {
        private int next;

        @Override
        public boolean hasNext() {
            return next < keysAndValues.length;
        }

        @Override
        public Map.Entry<Object, Object> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            next += 2;
            return new SimpleImmutableEntry<>(keysAndValues[next - 2], keysAndValues[next - 1]);
        }
    }
}
