package dev.shardwright.preview.schema;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds unknown fields in the podTemplates of a resource. Its CRD allows any field there, but Kubernetes then refuses the
 * pods.
 */
public final class PodFields {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final JavaType TEMPLATE = JSON.constructType(PodTemplateSpec.class);
    private static final Map<JavaType, Map<String, JavaType>> FIELDS = new ConcurrentHashMap<>();

    private PodFields() {}

    public static List<Violation> unknown(JsonNode resource) {
        List<Violation> found = new ArrayList<>();
        find(resource.path("spec"), Kinds.schema(resource).at("/properties/spec"), "spec", found);
        return found;
    }

    private static void find(JsonNode value, JsonNode schema, String path, List<Violation> found) {
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            find(value.get(i), schema.path("items"), Schemas.pathOf(path, schema, value.get(i), i), found);
        }
        for (Map.Entry<String, JsonNode> field : schema.path("properties").properties()) {
            String name = field.getKey();
            if (name.equals("podTemplate")) {
                check(value.path(name), TEMPLATE, Schemas.pathOf(path, name), found);
            } else if (value.has(name)) {
                find(value.get(name), field.getValue(), Schemas.pathOf(path, name), found);
            }
        }
    }

    private static void check(JsonNode value, JavaType type, String path, List<Violation> found) {
        if (type.isCollectionLikeType()) {
            for (int i = 0; value.isArray() && i < value.size(); i++) {
                String entry = value.get(i).path("name").asText(String.valueOf(i));
                check(value.get(i), type.getContentType(), path + "[" + entry + "]", found);
            }
            return;
        }
        if (type.isMapLikeType() || type.hasRawClass(FieldsV1.class) || !value.isObject()) {
            return;
        }
        Map<String, JavaType> known = FIELDS.computeIfAbsent(type, PodFields::fields);
        for (Map.Entry<String, JsonNode> field : value.properties()) {
            String name = field.getKey();
            if (known.containsKey(name)) {
                check(field.getValue(), known.get(name), Schemas.pathOf(path, name), found);
            } else if (!field.getValue().isNull()) {
                String advice = Spelling.closest(name, known.keySet())
                        .map(similar -> "Did you mean " + similar + "?")
                        .orElse("Check its spelling and its indentation");
                found.add(new Violation(
                        Violation.Type.UnknownField, Schemas.pathOf(path, name), "unknown field of a pod. " + advice));
            }
        }
    }

    private static Map<String, JavaType> fields(JavaType type) {
        Map<String, JavaType> fields = new TreeMap<>();
        for (BeanPropertyDefinition field :
                JSON.getSerializationConfig().introspect(type).findProperties()) {
            fields.put(field.getName(), field.getPrimaryType());
        }
        return fields;
    }
}
