package dev.shardwright.kubernetes.cache;

import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.Quantity;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives a Kubernetes object a smaller form with the same content. As the client reads it, each part has its own empty lists
 * and maps, and its own copies of texts such as "TCP".
 */
final class Compaction {
    private static final int LONGEST_SHARED_TEXT = 64;
    /** Texts that were seen last, by their hash. Threads may overwrite each other's entries, which only shares less. */
    private static final String[] RECENT_TEXTS = new String[1 << 13];

    /** The fields of a class that can contain texts, collections or parts. */
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return fields(type);
        }
    };

    private Compaction() {}

    /** Afterwards, the maps and lists of the object and of its parts cannot be changed. */
    static void apply(Object object) {
        for (Field field : FIELDS.get(object.getClass())) {
            try {
                Object value = field.get(object);
                Object smaller = compact(value);
                if (smaller != value
                        && field.getType().isInstance(smaller)
                        && !Modifier.isFinal(field.getModifiers())) {
                    field.set(object, smaller);
                }
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static Object compact(Object value) {
        switch (value) {
            case String text -> {
                return shared(text);
            }
            case HashMap<?, ?> map
            when map.size() <= CompactMap.LARGEST -> {
                return map.isEmpty() ? Collections.emptyMap() : new CompactMap(map, Compaction::compact);
            }
            case ArrayList<?> list
            when list.isEmpty() -> {
                return Collections.emptyList();
            }
            case ArrayList<?> list -> {
                return Stream.of(list.toArray()).map(Compaction::compact).toList();
            }
            case Collection<?> parts -> parts.forEach(Compaction::compact);
            case KubernetesResource part -> apply(part);
            case Quantity part -> apply(part);
            case null, default -> {}
        }
        return value;
    }

    private static String shared(String text) {
        if (text.length() > LONGEST_SHARED_TEXT) {
            return text;
        }
        int place = text.hashCode() & (RECENT_TEXTS.length - 1);
        String recent = RECENT_TEXTS[place];
        if (text.equals(recent)) {
            return recent;
        }
        RECENT_TEXTS[place] = text;
        return text;
    }

    private static List<Field> fields(Class<?> type) {
        List<Field> found = new ArrayList<>();
        for (Class<?> c = type; c != Object.class; c = c.getSuperclass()) {
            for (Field field : c.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && mayHoldParts(field.getType())) {
                    found.add(field);
                }
            }
        }
        AccessibleObject.setAccessible(found.toArray(AccessibleObject[]::new), true);
        return List.copyOf(found);
    }

    private static boolean mayHoldParts(Class<?> type) {
        return KubernetesResource.class.isAssignableFrom(type)
                || Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)
                || type == String.class
                || type == Object.class;
    }
}
