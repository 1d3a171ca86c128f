package dev.shardwright.e2e.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.clients.NodeClient;
import dev.shardwright.e2e.harness.versions.ElasticsearchImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All that a client can read in a cluster. It uses no class of the operator. */
public final class Inventory {
    /** What the server chooses anew for each copy of an index. */
    private static final Pattern IDENTITY = Pattern.compile("/settings/index\\.(history\\.)?uuid|.*/index_uuid");

    private final Map<Subject, Map<String, String>> facts = new LinkedHashMap<>();
    private final Predicate<String> names;

    private Inventory(Predicate<String> names) {
        this.names = names;
    }

    /** Reads the subjects with such names, and changes nothing. */
    public static Inventory read(NodeClient node, Map<String, String> logins, Predicate<String> names) {
        Inventory inventory = new Inventory(names);
        inventory.readMetadata(node);
        inventory.readSecurity(node, logins);
        JsonNode settings = node.require("GET /_cluster/settings?flat_settings=true");
        inventory.defineAll(Subject.PERSISTENT, settings.path("persistent"));
        inventory.defineAll(Subject.TRANSIENT, settings.path("transient"));
        if (!ElasticsearchImage.hasRealModules()) {
            inventory.definePolicies(node.require("GET /_ilm/policy"));
        }
        inventory.withDocuments().forEach(subject -> inventory.readDocuments(node, subject, "search"));
        return inventory;
    }

    /** The cluster state also shows an index whose block refuses all other requests. */
    private void readMetadata(NodeClient node) {
        JsonNode metadata = node.require("GET /_cluster/state/metadata?flat_settings=true&expand_wildcards=all")
                .required("metadata");
        metadata.required("indices").forEachEntry((name, index) -> {
            if (!index.path("system").asBoolean() && names.test(name)) {
                readIndex(node, new Subject(Subject.INDEX, name), index);
            }
        });
        defineAll(Subject.STREAM, metadata.at("/data_stream/data_stream"));
        defineAll(Subject.ALIAS, metadata.at("/data_stream/data_stream_aliases"));
        defineAll("legacy template", metadata.path("templates"));
        defineAll("index template", metadata.at("/index_template/index_template"));
        defineAll(Subject.COMPONENT, metadata.at("/component_template/component_template"));
        // Elastic's ILM refuses to list its policies while the cluster is read-only.
        definePolicies(metadata.at("/index_lifecycle/policies"));
        metadata.at("/ingest/pipeline")
                .forEach(pipeline ->
                        define(new Subject(Subject.PIPELINE, pipeline.path("id").asText()), "", pipeline));
    }

    private void definePolicies(JsonNode byName) {
        byName.forEachEntry((name, policy) -> define(new Subject("policy", name), "", policy.path("policy")));
    }

    private void readIndex(NodeClient node, Subject subject, JsonNode index) {
        put(subject, "state", index.path("state").asText());
        List.of("/settings", "/mappings", "/rollover_info").forEach(part -> define(subject, part, index.at(part)));
        for (JsonNode name : index.path("aliases")) {
            Subject alias = new Subject(Subject.ALIAS, name.asText());
            NodeClient.Answer answer = node.send("GET /" + subject.name() + "/_alias/" + alias.name(), null);
            put(
                    alias,
                    "on " + subject.name(),
                    answer.isOk() ? answer.json().findPath(alias.name()).toString() : answer.outcome());
        }
    }

    private void readSecurity(NodeClient node, Map<String, String> logins) {
        for (String kind : List.of("user", "role", "role_mapping")) {
            defineAll(kind, node.require("GET /_security/" + kind));
        }
        node.require("GET /_security/api_key")
                .path("api_keys")
                .forEach(key -> define(new Subject("API key", key.path("name").asText()), "", key));
        logins.forEach((name, login) -> put(
                new Subject(Subject.LOGIN, name),
                "answer",
                node.sendAs(login, "GET /_cluster/health", null).outcome()));
    }

    /** {@link BulkWrites} checks its own index, which changes during a snapshot. */
    void readDocuments(NodeClient node, Subject subject, String aspect) {
        if (subject.name().equals(BulkWrites.INDEX)) {
            return;
        }
        if ("true".equals(about(subject).get("/system"))) {
            // Elasticsearch refuses to search a system data stream for a user.
            NodeClient.Answer count = node.send("GET /_test/system_stream/" + subject.name(), null);
            put(subject, aspect, count.isOk() ? count.json().toString() : count.outcome());
            return;
        }
        node.send("POST /" + subject.name() + "/_refresh", null);
        NodeClient.Answer answer = node.send(
                "GET /" + subject.name() + "/_search?size=1000&version=true&allow_partial_search_results=false", null);
        List<String> documents = answer.json()
                .at("/hits/hits")
                .valueStream()
                .map(JsonNode::toString)
                .sorted()
                .toList();
        put(
                subject,
                aspect,
                answer.isOk()
                        ? "%d documents (hash %08x)".formatted(documents.size(), documents.hashCode())
                        : answer.outcome());
    }

    private void defineAll(String kind, JsonNode byName) {
        byName.forEachEntry((name, definition) -> define(new Subject(kind, name), "", definition));
    }

    private void define(Subject subject, String path, JsonNode value) {
        if (value.isEmpty()) {
            put(subject, path.isEmpty() ? "value" : path, value.isValueNode() ? value.asText() : value.toString());
        } else if (value.isArray()) {
            IntStream.range(0, value.size()).forEach(i -> define(subject, path + "/" + i, value.get(i)));
        } else {
            value.forEachEntry((key, child) -> define(subject, path + "/" + key, child));
        }
    }

    void put(Subject subject, String aspect, String value) {
        if (names.test(subject.name()) && !IDENTITY.matcher(aspect).matches()) {
            facts.computeIfAbsent(subject, first -> new TreeMap<>()).put(aspect, value);
        }
    }

    void remove(Subject subject) {
        facts.remove(subject);
    }

    Map<String, String> about(Subject subject) {
        return facts.getOrDefault(subject, Map.of());
    }

    List<Subject> withDocuments() {
        return subjects(Subject::hasDocuments);
    }

    List<Subject> subjects(Predicate<Subject> wanted) {
        return facts.keySet().stream()
                .filter(wanted)
                .sorted(Comparator.comparing(Subject::name))
                .toList();
    }

    public int size() {
        return facts.size();
    }

    public List<Difference> differencesTo(Inventory later) {
        List<Difference> differences = new ArrayList<>();
        for (Subject subject : keys(facts, later.facts)) {
            Map<String, String> before = about(subject);
            Map<String, String> after = later.about(subject);
            if (before.isEmpty() || after.isEmpty()) {
                differences.add(new Difference(subject, "", before.isEmpty() ? null : "", after.isEmpty() ? null : ""));
                continue;
            }
            keys(before, after).stream()
                    .filter(aspect -> !Objects.equals(before.get(aspect), after.get(aspect)))
                    .forEach(aspect ->
                            differences.add(new Difference(subject, aspect, before.get(aspect), after.get(aspect))));
        }
        return differences;
    }

    private static <K> List<K> keys(Map<K, ?> one, Map<K, ?> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .distinct()
                .toList();
    }
}
