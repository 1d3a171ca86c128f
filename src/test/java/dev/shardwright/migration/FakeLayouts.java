package dev.shardwright.migration;

import static dev.shardwright.fakes.FakeElasticsearch.accepted;
import static dev.shardwright.fakes.FakeElasticsearch.refused;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.content.ContentApi;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.layout.IndexDefinition;
import dev.shardwright.base.elasticsearch.layout.LayoutApi;
import dev.shardwright.base.elasticsearch.layout.StreamPart;
import dev.shardwright.base.elasticsearch.layout.WriteState;
import dev.shardwright.base.util.Json;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedOperator;
import dev.shardwright.migration.access.SourceIndices;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The mappings of a fake cluster, and the documents of its control indices. */
final class FakeLayouts implements LayoutApi {
    /** The roles that the API lists. */
    final Map<String, JsonNode> roles = new HashMap<>();

    final Map<String, ObjectNode> mappings = new HashMap<>();
    final Map<String, JsonNode> documents = new HashMap<>();
    /** What the answer about a data stream has beside its name. */
    final Map<String, ObjectNode> streams = new HashMap<>();

    final Set<String> templates = new TreeSet<>();

    /** How many nested documents an index has. */
    final Map<String, Integer> nested = new HashMap<>();

    /** What the templates of the user give to each index. */
    ObjectNode ofTemplates = JsonNodeFactory.instance.objectNode();

    /** The indices for which a bulk request runs. */
    final Set<String> beingWritten = new TreeSet<>();

    long bytes = 1000;

    private final FakeElasticsearch cluster;

    FakeLayouts(FakeElasticsearch cluster) {
        this.cluster = cluster;
    }

    /** Adds these requests to a client. */
    DataApi addedTo(DataApi data, SimulatedOperator operator) {
        LayoutApi layouts = operator.clientFor(LayoutApi.class, this, cluster);
        ContentApi content = operator.clientFor(ContentApi.class, content(), cluster);
        return proxy(DataApi.class, (proxy, method, arguments) -> {
            try {
                if (method.getReturnType() == ContentApi.class) {
                    return content;
                }
                return method.getReturnType() == LayoutApi.class ? layouts : method.invoke(data, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    private ContentApi content() {
        return proxy(ContentApi.class, (proxy, method, arguments) -> {
            switch (method.getName()) {
                case "putObject" -> templates.add((String) arguments[1]);
                case "deleteObject" -> templates.remove((String) arguments[1]);
                case "objects" -> {
                    return accepted(Optional.of(Map.copyOf(roles)));
                }
                case "putIndexSettings" -> {
                    return putSettings(cluster.indices.get((String) arguments[0]), (Map<?, ?>) arguments[1]);
                }
                default -> throw new AssertionError(method.getName());
            }
            return accepted(new Done());
        });
    }

    private static Reply<Outcome<Done>> putSettings(FakeIndex index, Map<?, ?> settings) {
        if (index.open && settings.keySet().stream().anyMatch(key -> ((String) key).startsWith("index.analysis."))) {
            return refused(400, "illegal_argument_exception", "Can't update non dynamic settings for open indices");
        }
        settings.forEach(
                (key, value) -> index.settings.compute((String) key, (name, old) -> ((JsonNode) value).asText(null)));
        return accepted(new Done());
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private <T> Reply<Outcome<T>> of(String name, Function<FakeIndex, Reply<Outcome<T>>> request) {
        FakeIndex index = cluster.indices.get(name);
        return index == null
                ? refused(404, "index_not_found_exception", "no such index [" + name + "]")
                : request.apply(index);
    }

    @Override
    public Reply<Outcome<IndexDefinition>> layout(String name) {
        return of(name, index -> accepted(layoutOf(index)));
    }

    @Override
    public Reply<Outcome<List<IndexDefinition>>> layouts(List<String> names) {
        Optional<String> missing = names.stream()
                .filter(name -> !cluster.indices.containsKey(name))
                .findFirst();
        return missing.isPresent()
                ? refused(404, "index_not_found_exception", "no such index [" + missing.get() + "]")
                : accepted(names.stream()
                        .map(cluster.indices::get)
                        .map(this::layoutOf)
                        .toList());
    }

    IndexDefinition layoutOf(FakeIndex index) {
        ObjectNode aliases = JsonNodeFactory.instance.objectNode();
        index.aliases.forEach((alias, writes) -> {
            ObjectNode options = aliases.putObject(alias);
            if (writes) {
                options.put("is_write_index", true);
            }
        });
        return new IndexDefinition(
                index.name,
                index.uuid,
                index.shards.size(),
                mappingsOf(index).deepCopy(),
                (ObjectNode) Json.tree(index.settings),
                aliases);
    }

    ObjectNode mappingsOf(FakeIndex index) {
        return mappings.computeIfAbsent(index.uuid, first -> JsonNodeFactory.instance.objectNode());
    }

    @Override
    public Reply<Outcome<JsonNode>> tryIndex(ObjectNode body) {
        return body.toString().contains("knn_vector")
                ? refused(400, "mapper_parsing_exception", "No handler for type [knn_vector] declared on field [v]")
                : accepted(body.deepCopy());
    }

    @Override
    public Reply<Outcome<JsonNode>> fromTemplates(String name) {
        return accepted(templates.isEmpty() ? ofTemplates.deepCopy() : JsonNodeFactory.instance.objectNode());
    }

    @Override
    public Reply<Outcome<Long>> primaryBytes(String name) {
        return of(name, index -> accepted(bytes));
    }

    @Override
    public Reply<Outcome<Done>> createIndex(String name, ObjectNode body) {
        if (cluster.indices.containsKey(name)) {
            return refused(400, "resource_already_exists_exception", "index [" + name + "] already exists");
        }
        assertThat(templates).as("the template that keeps others from %s", name).isNotEmpty();
        FakeIndex index = cluster.add(new FakeIndex(name, cluster.newId(), 1, Map.of()));
        body.path("settings")
                .properties()
                .forEach(setting ->
                        index.settings.put(setting.getKey(), setting.getValue().asText()));
        index.hidden = "true".equals(index.settings.get("index.hidden"));
        mappings.put(index.uuid, (ObjectNode) body.get("mappings").deepCopy());
        return accepted(new Done());
    }

    /** A field can be added, and its type cannot change. What the request lacks stays, and null removes a runtime field. */
    @Override
    public Reply<Outcome<Done>> putMapping(String name, ObjectNode next) {
        return of(name, index -> {
            if (mappingsOf(index).path("properties").propertyStream().anyMatch(field -> !field.getValue()
                    .equals(next.path("properties").path(field.getKey())))) {
                return refused(400, "illegal_argument_exception", "mapper cannot be changed");
            }
            ObjectNode merged = mappingsOf(index);
            next.properties().forEach(part -> {
                if (part.getKey().equals("runtime")) {
                    merged.withObject("/runtime")
                            .setAll((ObjectNode) part.getValue().deepCopy());
                    merged.withObject("/runtime").properties().removeIf(field -> field.getValue()
                            .isNull());
                } else {
                    merged.set(part.getKey(), part.getValue().deepCopy());
                }
            });
            return accepted(new Done());
        });
    }

    @Override
    public Reply<Outcome<Done>> createDataStream(String name) {
        String first = ".ds-" + name + "-2027.01.01-000001";
        cluster.add(new FakeIndex(first, cluster.newId(), 1, Map.of()));
        cluster.streams.add(new DataStreamInfo(name, List.of(first)));
        return accepted(new Done());
    }

    @Override
    public Reply<Outcome<Done>> addBackingIndices(String name, List<String> indices) {
        cluster.streams.replaceAll(stream -> stream.name().equals(name)
                ? new DataStreamInfo(
                        name,
                        Stream.concat(indices.stream(), stream.indices().stream())
                                .distinct()
                                .toList(),
                        stream.failures(),
                        false,
                        false)
                : stream);
        return accepted(new Done());
    }

    @Override
    public Reply<Outcome<Done>> addFailureIndices(String name, List<String> indices) {
        cluster.streams.replaceAll(stream -> stream.name().equals(name)
                ? new DataStreamInfo(name, stream.indices(), indices, false, false)
                : stream);
        return accepted(new Done());
    }

    @Override
    public Reply<Outcome<ObjectNode>> dataStream(String name) {
        return accepted(stream(name).deepCopy().put("name", name));
    }

    @Override
    public Reply<Outcome<Done>> putStreamPart(String name, StreamPart part, ObjectNode body) {
        switch (part) {
            case OPTIONS -> stream(name).setAll(body);
            case SETTINGS -> stream(name).set("settings", body);
            case MAPPINGS -> stream(name).set("mappings", body);
        }
        return accepted(new Done());
    }

    private ObjectNode stream(String name) {
        return streams.computeIfAbsent(name, first -> JsonNodeFactory.instance.objectNode());
    }

    @Override
    public Reply<Outcome<Map<String, Long>>> documentsByType(String index) {
        return accepted(Map.of());
    }

    @Override
    public Reply<Outcome<List<String>>> beingWritten(List<String> indices) {
        return accepted(indices.stream().filter(beingWritten::contains).toList());
    }

    @Override
    public Reply<Outcome<Map<String, WriteState>>> writeStates(List<String> names) {
        Map<String, WriteState> states = new HashMap<>();
        for (String name : names) {
            FakeIndex index = cluster.indices.get(name);
            if (index != null && index.open && index.allShardsStarted()) {
                states.put(
                        name,
                        new WriteState(
                                index.uuid,
                                index.uuid + " " + index.operations,
                                Optional.of(historyOf(index)),
                                Optional.of((long) index.documents.size() + nested.getOrDefault(name, 0))));
            }
        }
        return accepted(states);
    }

    static String historyOf(FakeIndex index) {
        return index.uuid + index.settings.get(FakeIndex.HISTORY);
    }

    @Override
    public Reply<Outcome<Done>> blockWritesBySetting(List<String> names) {
        return cluster.putSettingsOfAll(
                names.stream().filter(cluster.indices::containsKey).toList(),
                Map.of(SourceIndices.BLOCK, Optional.of("true")));
    }

    /** A default search pipeline hides all documents. */
    @Override
    public Reply<Outcome<Long>> count(List<String> names, boolean hasSearchPipeline) {
        return accepted(names.stream()
                .map(cluster.indices::get)
                .filter(index -> hasSearchPipeline || !index.settings.containsKey("index.search.default_pipeline"))
                .mapToLong(index -> index.documents.size())
                .sum());
    }

    @Override
    public Reply<Outcome<Optional<JsonNode>>> document(String name, String id) {
        return of(name, index -> accepted(Optional.ofNullable(documents.get(index.uuid + id))));
    }

    @Override
    public Reply<Outcome<Done>> putDocument(String name, String id, JsonNode source) {
        return of(name, index -> {
            documents.put(index.uuid + id, source);
            return accepted(new Done());
        });
    }
}
