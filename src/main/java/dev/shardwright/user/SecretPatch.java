package dev.shardwright.user;

import dev.shardwright.api.Copies;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The difference between a stored and a desired Secret. Labels and annotations of others stay. */
final class SecretPatch {
    private SecretPatch() {}

    static boolean isNeeded(Secret desired, Optional<Secret> stored) {
        return stored.isEmpty()
                || !changes(desired.getData(), stored.get().getData(), true).isEmpty()
                || !metadata(desired, stored.get()).isEmpty();
    }

    /** A JSON merge patch, which the API server refuses for another version of the Secret. */
    static Map<String, Object> of(Secret desired, Secret stored) {
        Map<String, Object> metadata = metadata(desired, stored);
        metadata.put("resourceVersion", stored.getMetadata().getResourceVersion());
        return Map.of("metadata", metadata, "data", changes(desired.getData(), stored.getData(), true));
    }

    private static Map<String, Object> metadata(Secret desired, Secret stored) {
        ObjectMeta wanted = desired.getMetadata();
        ObjectMeta now = stored.getMetadata();
        Map<String, Map<String, String>> maps = new HashMap<>(Map.of(
                "labels", changes(wanted.getLabels(), now.getLabels(), false),
                "annotations", changes(wanted.getAnnotations(), now.getAnnotations(), false)));
        maps.values().removeIf(Map::isEmpty);
        Map<String, Object> changes = new HashMap<>(maps);
        if (now.getOwnerReferences().isEmpty()) {
            changes.put("ownerReferences", wanted.getOwnerReferences());
        }
        return changes;
    }

    private static Map<String, String> changes(
            Map<String, String> desired, Map<String, String> stored, boolean removes) {
        Map<String, String> before = Copies.of(stored);
        Map<String, String> changes = new HashMap<>(Copies.of(desired));
        changes.entrySet().removeAll(before.entrySet());
        if (removes) {
            before.keySet().stream().filter(key -> !desired.containsKey(key)).forEach(key -> changes.put(key, null));
        }
        return changes;
    }
}
