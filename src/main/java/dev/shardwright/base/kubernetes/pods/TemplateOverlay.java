package dev.shardwright.base.kubernetes.pods;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.kubernetes.Quantities;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Merges a user's podTemplate into the operator's pod template. Objects are merged. Lists whose entries have a name or
 * a mount path are merged by it. Variables and volumes are replaced as a whole, because only one of their fields can be
 * set. Affinity rules, tolerations and similar lists are appended. All other values are replaced.
 */
public final class TemplateOverlay {
    private static final ObjectMapper JSON = new ObjectMapper();

    static {
        // A key without a value in YAML, such as "initContainers:", is an empty list.
        JSON.configOverride(List.class).setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY));
    }
    /** The first of these fields that an entry has identifies it, because a volume can be mounted at several paths. */
    private static final List<String> KEYS = List.of("mountPath", "devicePath", "containerPort", "name");

    /** In these lists, Kubernetes refuses two entries that agree in the given fields. */
    private static final Map<String, List<String>> UNIQUE_BY = Map.of(
            "topologySpreadConstraints", List.of("topologyKey", "whenUnsatisfiable"),
            "resizePolicy", List.of("resourceName"));

    /** Lists whose entries are replaced and not merged. */
    private static final Set<String> REPLACED = Set.of("env", "volumes", "topologySpreadConstraints");

    /** Lists that are replaced as a whole. A second term for nodes would allow more hosts, and not fewer. */
    private static final Set<String> NOT_APPENDED = Set.of("command", "args", "nodeSelectorTerms");

    /** A probe can have only one of these fields. */
    private static final Set<String> HANDLERS = Set.of("exec", "httpGet", "tcpSocket", "grpc");

    private TemplateOverlay() {}

    /** The podTemplate is not a valid pod template; the message says where. */
    public static final class MalformedOverlay extends RuntimeException {
        private static final long serialVersionUID = 1L;

        MalformedOverlay(String message) {
            super(message);
        }
    }

    /**
     * The merged template.
     *
     * @throws MalformedOverlay if the overlay does not have the structure of a pod template
     */
    public static PodTemplateSpec merge(PodTemplateSpec base, Map<String, Object> overlay) {
        if (overlay.isEmpty()) {
            return base;
        }
        ObjectNode changes = JSON.valueToTree(overlay);
        dropNulls(changes);
        changes.properties().removeIf(field -> field.getValue().isNull());
        JsonNode merged = merge("", JSON.valueToTree(base), changes);
        try {
            return JSON.treeToValue(merged, PodTemplateSpec.class);
        } catch (JsonProcessingException e) {
            throw new MalformedOverlay(firstLine(e.getOriginalMessage()) + at(e));
        }
    }

    /** Combines two overlays into one with the same effect as both, one after the other. */
    public static Map<String, Object> compose(Map<String, Object> first, Map<String, Object> second) {
        JsonNode both = merge("", JSON.<JsonNode>valueToTree(first), JSON.<JsonNode>valueToTree(second));
        return JSON.convertValue(both, new TypeReference<>() {});
    }

    /** Why an overlay is not a valid pod template; empty if it is. */
    public static Optional<String> problem(Map<String, Object> overlay) {
        try {
            PodTemplateSpec template = merge(new PodTemplateSpec(), overlay);
            return Stream.ofNullable(template.getSpec())
                    .flatMap(pod -> Stream.concat(pod.getContainers().stream(), pod.getInitContainers().stream()))
                    .flatMap(TemplateOverlay::badQuantities)
                    .findFirst();
        } catch (MalformedOverlay e) {
            return Optional.of(e.getMessage());
        }
    }

    /** The API server also refuses them, but its message contains neither the field nor the value. */
    private static Stream<String> badQuantities(Container container) {
        ResourceRequirements resources = container.getResources();
        if (resources == null) {
            return Stream.empty();
        }
        return Stream.of(resources.getLimits(), resources.getRequests())
                .flatMap(amounts -> Stream.ofNullable(amounts).flatMap(a -> a.entrySet().stream()))
                .filter(e -> Quantities.bytes(String.valueOf(e.getValue())).isEmpty())
                .map(e -> "container " + container.getName() + ", resources: " + e.getKey() + ": " + e.getValue()
                        + " is not a quantity such as 500m or 2Gi");
    }

    /** Removes empty entries of lists, which templates of manifests may create. */
    private static void dropNulls(JsonNode node) {
        if (node instanceof ArrayNode list) {
            for (Iterator<JsonNode> entries = list.elements(); entries.hasNext(); ) {
                if (entries.next().isNull()) {
                    entries.remove();
                }
            }
        }
        node.forEach(TemplateOverlay::dropNulls);
    }

    /** @param name the name of the field that is merged */
    private static JsonNode merge(String name, JsonNode base, JsonNode overlay) {
        if (overlay.isNull() && base instanceof ArrayNode) {
            // A key without a value in YAML: there is nothing to add.
            return base;
        }
        if (base instanceof ObjectNode object && overlay instanceof ObjectNode changes) {
            ObjectNode result = object.deepCopy();
            if (HANDLERS.stream().anyMatch(changes::has)) {
                // The command of a user replaces ours. A merge would append it.
                result.remove(HANDLERS.stream()
                        .filter(h -> h.equals("exec") || !changes.has(h))
                        .toList());
            }
            changes.properties()
                    .forEach(field -> result.set(
                            field.getKey(),
                            result.has(field.getKey())
                                    ? merge(field.getKey(), result.get(field.getKey()), field.getValue())
                                    : field.getValue()));
            return result;
        }
        if (base instanceof ArrayNode list && overlay instanceof ArrayNode changes) {
            return NOT_APPENDED.contains(name) && !changes.isEmpty() ? changes : mergeLists(name, list, changes);
        }
        return overlay;
    }

    private static JsonNode mergeLists(String name, ArrayNode base, ArrayNode overlay) {
        ArrayNode result = base.deepCopy();
        for (JsonNode entry : overlay) {
            int same = indexOf(name, result, entry);
            if (same >= 0) {
                result.set(same, REPLACED.contains(name) ? entry : merge("", result.get(same), entry));
            } else if (!(entry.isObject() && contains(result, entry))) {
                result.add(entry);
            }
        }
        return result;
    }

    private static boolean contains(ArrayNode list, JsonNode entry) {
        return StreamSupport.stream(list.spliterator(), false).anyMatch(entry::equals);
    }

    /** The field that identifies an entry of a list; empty if it has none. */
    public static Optional<String> keyOf(JsonNode entry) {
        return KEYS.stream().filter(entry::has).findFirst();
    }

    private static int indexOf(String name, ArrayNode list, JsonNode entry) {
        List<String> keys = UNIQUE_BY.getOrDefault(name, keyOf(entry).stream().toList());
        for (int i = 0; !keys.isEmpty() && i < list.size(); i++) {
            JsonNode other = list.get(i);
            if (keys.stream().allMatch(key -> entry.has(key) && entry.get(key).equals(other.get(key)))) {
                return i;
            }
        }
        return -1;
    }

    private static String at(JsonProcessingException e) {
        if (e instanceof com.fasterxml.jackson.databind.JsonMappingException mapping
                && !mapping.getPath().isEmpty()) {
            StringBuilder path = new StringBuilder();
            mapping.getPath().forEach(step -> path.append('.')
                    .append(step.getFieldName() == null ? step.getIndex() : step.getFieldName()));
            return " at podTemplate" + path;
        }
        return "";
    }

    private static String firstLine(String message) {
        int end = message.indexOf('\n');
        return end < 0 ? message : message.substring(0, end);
    }
}
