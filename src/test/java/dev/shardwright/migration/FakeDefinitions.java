package dev.shardwright.migration;

import static dev.shardwright.fakes.FakeElasticsearch.accepted;
import static dev.shardwright.fakes.FakeElasticsearch.refused;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.Wildcards;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.definition.Definition;
import dev.shardwright.base.elasticsearch.definition.Definition.Kind;
import dev.shardwright.base.elasticsearch.definition.DefinitionApi;
import dev.shardwright.base.elasticsearch.inventory.InventoryApi;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.SimulatedOperator;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The pipelines, templates, policies, users and privileges of a fake cluster. */
public final class FakeDefinitions implements DefinitionApi, InventoryApi {
    private static final Map<String, JsonNode> PARSED = new ConcurrentHashMap<>();

    final Map<Definition, JsonNode> stored = new HashMap<>();
    /** What the operator has created, in this order. */
    final List<String> created = new ArrayList<>();

    final Set<Kind> unsupported = EnumSet.noneOf(Kind.class);
    final Set<Kind> forbidden = EnumSet.noneOf(Kind.class);
    /** The definitions that the server does not accept, for example because it lacks a processor. */
    final Set<String> invalid = new HashSet<>();

    boolean hasIngestNode = true;

    /** A kind that is missing cannot be read. */
    final Map<Stored, Set<String>> names = new EnumMap<>(Stored.class);
    /** The actions that the user may not run; empty if the server does not say this. */
    Optional<Set<String>> deniedActions = Optional.of(Set.of());

    /** Empty for an API key with its own privileges. */
    List<Grant> grants = List.of(new Grant(List.of("*"), List.of("all"), false, false));

    FakeDefinitions() {
        Stream.of(Stored.values()).forEach(kind -> names.put(kind, Set.of()));
    }

    public static JsonNode json(String yaml) {
        return PARSED.computeIfAbsent(yaml, text -> Serialization.unmarshal("x: " + text, JsonNode.class)
                        .path("x"))
                .deepCopy();
    }

    /** Stores a definition as a user does. */
    FakeDefinitions put(String name, String yaml) {
        stored.put(Definition.parse(name).orElseThrow(), json(yaml));
        return this;
    }

    JsonNode get(String name) {
        return stored.get(Definition.parse(name).orElseThrow());
    }

    void delete(String name) {
        stored.remove(Definition.parse(name).orElseThrow());
    }

    Map<String, JsonNode> all(Kind kind) {
        Map<String, JsonNode> all = new TreeMap<>();
        stored.forEach((definition, content) -> {
            if (definition.kind() == kind) {
                all.put(definition.name(), content.deepCopy());
            }
        });
        return all;
    }

    /** A client for the cluster and these definitions, on the simulated network. */
    DataApi clientFor(FakeElasticsearch cluster, SimulatedOperator operator) {
        DataApi data = operator.clientFor(cluster);
        DefinitionApi definitions = operator.clientFor(DefinitionApi.class, this, cluster);
        InventoryApi inventory = operator.clientFor(InventoryApi.class, this, cluster);
        Class<?>[] type = {DataApi.class};
        return (DataApi) Proxy.newProxyInstance(DataApi.class.getClassLoader(), type, (proxy, method, arguments) -> {
            try {
                if (method.getReturnType() == InventoryApi.class) {
                    return inventory;
                }
                return method.getReturnType() == DefinitionApi.class ? definitions : method.invoke(data, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    @Override
    public Reply<Outcome<Optional<Map<String, JsonNode>>>> definitions(Kind kind) {
        return forbidden.contains(kind)
                ? Reply.failure(FailureKind.FORBIDDEN, "status 403")
                : accepted(unsupported.contains(kind) ? Optional.empty() : Optional.of(all(kind)));
    }

    @Override
    public Reply<Outcome<Optional<JsonNode>>> definition(Definition definition) {
        return accepted(Optional.ofNullable(stored.get(definition)));
    }

    @Override
    public Reply<Outcome<Done>> createDefinition(Definition definition, JsonNode content) {
        if (stored.containsKey(definition)) {
            return refused(400, "illegal_argument_exception", "[" + definition.name() + "] already exists");
        }
        if (invalid.contains(definition.toString())) {
            return refused(400, "parse_exception", "No processor type exists with name [geoip]");
        }
        if (content.toString().contains("index.opendistro.")) {
            return refused(400, "illegal_argument_exception", "unknown setting");
        }
        if (definition.kind() == Kind.LegacyTemplate && overlapsIndexTemplate(content)) {
            return refused(400, "illegal_argument_exception", "its patterns match those of a composable template");
        }
        boolean lacksComponent = content.path("composed_of")
                .valueStream()
                .filter(name -> content.path("ignore_missing_component_templates")
                        .valueStream()
                        .noneMatch(name::equals))
                .anyMatch(name -> !stored.containsKey(Kind.ComponentTemplate.named(name.asText())));
        if (lacksComponent) {
            return refused(400, "invalid_index_template_exception", "component templates do not exist");
        }
        created.add(definition.toString());
        stored.put(definition, content.deepCopy());
        return accepted(new Done());
    }

    /** Like MetadataIndexTemplateService, which accepts only the pattern * in this case. */
    private boolean overlapsIndexTemplate(JsonNode legacy) {
        List<String> own = legacy.path("index_patterns")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
        return !own.contains("*")
                && all(Kind.IndexTemplate).values().stream()
                        .flatMap(template -> template.path("index_patterns").valueStream())
                        .anyMatch(
                                other -> own.stream().anyMatch(pattern -> Wildcards.inBoth(pattern, other.asText(), "x")
                                        .isPresent()));
    }

    @Override
    public Reply<Boolean> hasIngestNode() {
        return Reply.answer(hasIngestNode);
    }

    @Override
    public Reply<Outcome<Optional<Set<String>>>> names(Stored kind) {
        return names.containsKey(kind)
                ? accepted(Optional.of(names.get(kind)))
                : Reply.failure(FailureKind.FORBIDDEN, "status 403");
    }

    @Override
    public Reply<Outcome<Denied>> denied(List<String> ofCluster, List<String> indices, List<String> ofIndices) {
        if (deniedActions.isEmpty()) {
            return refused(400, "invalid_index_name_exception", "Invalid index name [_security]");
        }
        return accepted(new Denied(
                ofCluster.stream().filter(deniedActions.get()::contains).collect(Collectors.toSet()),
                ofIndices.stream()
                        .filter(deniedActions.get()::contains)
                        .collect(Collectors.toMap(action -> action, action -> Set.copyOf(indices)))));
    }

    @Override
    public Reply<Outcome<List<Grant>>> grants() {
        return grants.isEmpty()
                ? refused(
                        400,
                        "illegal_argument_exception",
                        "Cannot retrieve privileges for API keys with assigned role descriptors")
                : accepted(grants);
    }
}
