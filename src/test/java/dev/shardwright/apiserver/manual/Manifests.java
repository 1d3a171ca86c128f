package dev.shardwright.apiserver.manual;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Sends manifests to the API server as dry runs. A part of a manifest is first put into an example of its kind. */
final class Manifests {
    private static final YAMLMapper YAML = YAMLMapper.builder()
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .build();

    /** A block that begins with one of these keys is for Prometheus, for Kustomize, or has the prices for plan. */
    private static final Set<String> NOT_FOR_KUBERNETES = Set.of("scrape_configs", "images", "currency");

    static final Path EXAMPLES = Path.of("src/test/resources/manual/examples.yaml");

    private final ServedKinds kinds;
    private final Requests requests;
    private final List<JsonNode> examples;

    Manifests(ServedKinds kinds, Requests requests) throws IOException {
        this.kinds = kinds;
        this.requests = requests;
        examples = documents(Files.readString(EXAMPLES));
    }

    static List<JsonNode> documents(String yaml) {
        try (JsonParser parser = YAML.createParser(yaml)) {
            return YAML.readValues(parser, JsonNode.class).readAll();
        } catch (IOException e) {
            throw new Mistake("this is neither YAML nor JSON: " + e.getMessage());
        }
    }

    void check(String yaml) {
        for (JsonNode document : documents(yaml)) {
            if (document.has("kind") && document.has("apiVersion")) {
                Optional<ServedKind> kind = kinds.of(document);
                if (kind.isPresent()) {
                    requests.tryToCreate(kind.get(), document);
                }
            } else if (!NOT_FOR_KUBERNETES.contains(keysOf(document).getFirst())) {
                checkPart(document.isArray() ? document.get(0) : document);
            }
        }
    }

    Optional<JsonNode> exampleOf(ServedKind kind) {
        return examples.stream()
                .filter(example -> example.get("kind").asText().equals(kind.name()))
                .findFirst();
    }

    /** A page does not say in a fixed form where a part belongs. So one of the places that have its keys must accept it. */
    private void checkPart(JsonNode part) {
        List<Candidate> candidates = new ArrayList<>();
        for (JsonNode example : examples) {
            ServedKind kind = kinds.of(example).orElseThrow();
            if (!part.has("kind") || part.get("kind").equals(example.get("kind"))) {
                for (JsonNode patch : placed(part, kind.schema(), kind)) {
                    candidates.add(new Candidate(kind, example, patch));
                }
            }
        }
        // The nearest place is the most likely one, so its refusal is reported.
        candidates.sort(
                Comparator.comparing(candidate -> candidate.patch().toString().length()));
        List<Mistake> refusals = new ArrayList<>();
        for (Candidate candidate : candidates) {
            for (JsonNode manifest : candidate.manifests()) {
                try {
                    requests.tryToCreate(candidate.kind(), manifest);
                    return;
                } catch (Mistake refusal) {
                    refusals.add(refusal);
                }
            }
        }
        throw refusals.isEmpty() ? new Mistake("no kind has the fields " + keysOf(part)) : refusals.getFirst();
    }

    /** The part with the fields above it, for each place in the schema that has all its keys. */
    private static List<JsonNode> placed(JsonNode part, JsonNode reference, ServedKind kind) {
        JsonNode schema = kind.resolved(reference);
        List<JsonNode> patches = new ArrayList<>();
        if (keysOf(part).stream().allMatch(schema.path("properties")::has)) {
            patches.add(part);
        }
        if (schema.has("items")) {
            placed(part, schema.get("items"), kind)
                    .forEach(item -> patches.add(YAML.createArrayNode().add(item)));
        }
        for (Map.Entry<String, JsonNode> field : schema.path("properties").properties()) {
            placed(part, field.getValue(), kind)
                    .forEach(value -> patches.add(YAML.createObjectNode().set(field.getKey(), value)));
        }
        return patches;
    }

    private static List<String> keysOf(JsonNode node) {
        List<String> keys = (node.isArray() ? node.path(0) : node)
                .propertyStream()
                .map(Map.Entry::getKey)
                .toList();
        if (keys.isEmpty()) {
            throw new Mistake("this YAML has no fields: " + node);
        }
        return keys;
    }

    /** An item of a list changes the item with its name. An item with a new name takes missing fields from the last one. */
    private static JsonNode merged(JsonNode base, JsonNode patch) {
        if (base.isObject() && patch.isObject()) {
            ObjectNode result = base.deepCopy();
            patch.forEachEntry((key, value) -> result.set(key, merged(base.path(key), value)));
            return result;
        }
        if (!base.path(0).has("name") || !patch.isArray()) {
            return patch;
        }
        ArrayNode result = YAML.createArrayNode();
        JsonNode last = base.get(base.size() - 1);
        List<JsonNode> unchanged = new ArrayList<>(base.valueStream().toList());
        for (JsonNode item : patch) {
            JsonNode name = item.has("name") ? item.get("name") : last.get("name");
            JsonNode same = base.valueStream()
                    .filter(each -> each.get("name").equals(name))
                    .findFirst()
                    .orElse(last);
            unchanged.removeIf(each -> each.get("name").equals(name));
            result.add(merged(same, item));
        }
        return result.addAll(unchanged);
    }

    private record Candidate(ServedKind kind, JsonNode example, JsonNode patch) {
        /** The part may be an alternative to a field of the example, as azure is to s3. So each field is left out once. */
        List<JsonNode> manifests() {
            List<JsonNode> manifests = new ArrayList<>(List.of(merged(example, patch)));
            for (Map.Entry<String, JsonNode> field : example.path("spec").properties()) {
                ObjectNode smaller = example.deepCopy();
                smaller.withObjectProperty("spec").remove(field.getKey());
                manifests.add(merged(smaller, patch));
            }
            return manifests;
        }
    }
}
