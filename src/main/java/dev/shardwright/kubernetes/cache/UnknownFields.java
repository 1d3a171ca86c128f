package dev.shardwright.kubernetes.cache;

import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.Quantity;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * The fields of Kubernetes objects that the client's model does not have. There are nearly never any, but each part of
 * each object has its own map for them: 250 maps for the objects of one cluster.
 */
final class UnknownFields {
    private static final String FIELD = "additionalProperties";

    /** The fields of a class that can contain such a map, or parts with such a map. */
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return fields(type);
        }
    };

    private UnknownFields() {}

    /** Lets an object and its parts share one empty map. Use it only for objects that do not change. */
    static void share(Object object) {
        for (Field field : FIELDS.get(object.getClass())) {
            try {
                Object value = field.get(object);
                if (!field.getName().equals(FIELD)) {
                    shareIn(value);
                } else if (value instanceof Map<?, ?> map && map.isEmpty()) {
                    field.set(object, Map.of());
                }
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static void shareIn(Object value) {
        switch (value) {
            case KubernetesResource part -> share(part);
            case Quantity part -> share(part);
            case Collection<?> parts -> parts.forEach(UnknownFields::shareIn);
            case Map<?, ?> parts -> parts.values().forEach(UnknownFields::shareIn);
            case null, default -> {}
        }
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
                || type == Object.class;
    }
}
