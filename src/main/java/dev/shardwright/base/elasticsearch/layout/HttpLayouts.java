package dev.shardwright.base.elasticsearch.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.answer.Requests;
import dev.shardwright.base.elasticsearch.http.ExactNameClient;
import dev.shardwright.base.elasticsearch.http.Limits.Kind;
import dev.shardwright.base.elasticsearch.http.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Sends the requests of {@link LayoutApi}. Those for a source have only parameters that 5.5 knows.
 *
 * @param hasTypes asks whether the server is older than 7.0
 */
public record HttpLayouts(ExactNameClient client, Supplier<Reply<Boolean>> hasTypes) implements LayoutApi {
    private static final String TIMEOUTS = "?master_timeout=20s&timeout=20s";

    /**
     * An unusual priority for the simulated template. The server refuses a template if another one has the same
     * priority and matches the same name.
     */
    private static final long RARE_PRIORITY = 918_273_645;

    /**
     * How many indices are read with one request. The mappings of one index can have a megabyte, and an answer is held
     * in memory.
     */
    private static final int LAYOUTS_AT_ONCE = 25;

    @Override
    public Reply<Outcome<IndexDefinition>> layout(String index) {
        return Outcome.map(layouts(List.of(index)), List::getFirst);
    }

    @Override
    public Reply<Outcome<List<IndexDefinition>>> layouts(List<String> indices) {
        return Requests.untilRefusal(requests -> {
            List<IndexDefinition> layouts = new ArrayList<>();
            for (int from = 0; from < indices.size(); from += LAYOUTS_AT_ONCE) {
                layouts.addAll(requests.accepted(client.askInParts(
                        indices.subList(from, Math.min(indices.size(), from + LAYOUTS_AT_ONCE)), part -> Request.getMap(
                                        path(part) + "?flat_settings=true",
                                        LayoutJson.Index.class,
                                        all -> LayoutJson.layouts(part, all))
                                .as(Kind.TABLE))));
            }
            // Version 7 shows an index of 6 without its type.
            if (layouts.stream().anyMatch(layout -> layout.createdBefore(7)) && requests.answer(hasTypes.get())) {
                layouts.replaceAll(layout -> requests.accepted(withTypes(layout)));
            }
            return layouts;
        });
    }

    private Reply<Outcome<IndexDefinition>> withTypes(IndexDefinition layout) {
        return Requests.untilRefusal(requests -> {
            List<String> types = ModernMappings.typesOf(layout.mappings());
            if (types.size() > 1) {
                Map<String, Long> documents = requests.accepted(documentsByType(layout.name()));
                types = types.stream().filter(documents::containsKey).toList();
            }
            return new IndexDefinition(
                    layout.name(),
                    layout.uuid(),
                    layout.shards(),
                    layout.mappings(),
                    layout.settings(),
                    layout.aliases(),
                    Optional.of(types));
        });
    }

    @Override
    public Reply<Outcome<JsonNode>> tryIndex(ObjectNode body) {
        ObjectNode template = object().put("priority", RARE_PRIORITY);
        template.putArray("index_patterns").add("shardwright-simulated-index");
        ObjectNode simulated = body.deepCopy();
        // The server simulates one shard, which no index with this setting can have.
        simulated.withObjectProperty("settings").remove("index.routing_partition_size");
        template.set("template", simulated);
        return client.ask(Request.post(
                        "/_index_template/_simulate?master_timeout=20s&filter_path=template",
                        template.toString(),
                        LayoutJson.Simulated.class,
                        answer -> (JsonNode) answer.template())
                .as(Kind.SLOW)
                .refusable());
    }

    @Override
    public Reply<Outcome<JsonNode>> fromTemplates(String name) {
        return client.askRefusable(
                Kind.SLOW,
                Request.post(
                        "/_index_template/_simulate_index" + path(name) + "?master_timeout=20s&filter_path=template",
                        ObjectNode.class,
                        simulated -> simulated.path("template")),
                name);
    }

    @Override
    public Reply<Outcome<Long>> primaryBytes(String index) {
        return client.askRefusable(
                Kind.SLOW,
                Request.get(
                        path(index) + "/_stats/store?filter_path=_all.primaries.store.size_in_bytes",
                        ObjectNode.class,
                        sizes -> sizes.at("/_all/primaries/store/size_in_bytes").asLong()),
                index);
    }

    @Override
    public Reply<Outcome<Done>> createIndex(String name, ObjectNode body) {
        return client.askRefusable(
                Kind.SLOW, Request.put(path(name) + TIMEOUTS, body).forUser(), name);
    }

    @Override
    public Reply<Outcome<Done>> putMapping(String index, ObjectNode mappings) {
        return client.askRefusable(
                Kind.SLOW,
                Request.put(path(index) + "/_mapping" + TIMEOUTS, mappings).forUser(),
                index);
    }

    @Override
    public Reply<Outcome<Done>> createDataStream(String name) {
        return client.askRefusable(
                Kind.SLOW,
                Request.confirmed(Map.of(), es -> es.indices()
                        .createDataStream(create -> create.name(name))
                        .acknowledged()),
                name);
    }

    @Override
    public Reply<Outcome<ObjectNode>> dataStream(String name) {
        return client.askRefusable(
                Kind.SLOW,
                Request.get("/_data_stream" + path(name), LayoutJson.Streams.class, all -> all.only(name)),
                name);
    }

    @Override
    public Reply<Outcome<Done>> putStreamPart(String stream, StreamPart part, ObjectNode body) {
        String path = "/_data_stream" + path(stream) + "/_" + part.name().toLowerCase(Locale.ROOT) + TIMEOUTS;
        return client.askRefusable(
                Kind.SLOW,
                part == StreamPart.OPTIONS
                        ? Request.put(path, body)
                        : Request.put(path, body, LayoutJson.Streams.class, all -> all.applied(stream)),
                stream);
    }

    @Override
    public Reply<Outcome<Done>> addBackingIndices(String stream, List<String> indices) {
        return addMembers(stream, indices, object());
    }

    @Override
    public Reply<Outcome<Done>> addFailureIndices(String stream, List<String> indices) {
        return addMembers(stream, indices, object().put("failure_store", true));
    }

    /**
     * Adds indices to a data stream, oldest first. They are sent in reverse order, because the server puts each index
     * at the beginning.
     */
    private Reply<Outcome<Done>> addMembers(String stream, List<String> indices, ObjectNode options) {
        ObjectNode body = object();
        ArrayNode actions = body.putArray("actions");
        indices.reversed().forEach(index -> actions.addObject()
                .putObject("add_backing_index")
                .put("data_stream", stream)
                .put("index", index)
                .setAll(options));
        return client.askRefusable(
                Kind.SLOW,
                Request.post(
                        "/_data_stream/_modify", body.toString(), LayoutJson.Changed.class, LayoutJson.Changed::done),
                indices.toArray(String[]::new));
    }

    @Override
    public Reply<Outcome<Map<String, Long>>> documentsByType(String index) {
        String search = "{\"size\":0,\"aggs\":{\"types\":{\"terms\":{\"field\":\"_type\",\"size\":10000}}}}";
        return client.askRefusable(
                Kind.SLOW,
                Request.post(path(index) + "/_search", search, LayoutJson.Types.class, LayoutJson.Types::counts),
                index);
    }

    /**
     * Reads the statistics of the shards, and then the UUIDs from the settings, because the statistics of early
     * versions have none. The UUID is read last, so that a new index cannot pass for the old one.
     */
    @Override
    public Reply<Outcome<Map<String, WriteState>>> writeStates(List<String> indices) {
        String statistics =
                "/_stats/docs,indexing?level=shards&ignore_unavailable=true&filter_path=indices.*.shards.*.routing,"
                        + "indices.*.shards.*.seq_no.max_seq_no,indices.*.shards.*.indexing.*_total,"
                        + "indices.*.shards.*.commit.user_data.history_uuid,indices.*.shards.*.docs.count";
        String settings = "/_settings/index.uuid,index.number_of_shards?ignore_unavailable=true";
        return Requests.untilRefusal(requests -> {
            Map<String, WriteState> states = new TreeMap<>();
            for (List<String> part : ExactNameClient.parts(indices)) {
                String[] names = part.toArray(String[]::new);
                LayoutJson.Writes writes = requests.accepted(client.askRefusable(
                        Kind.SLOW, Request.get(path(part) + statistics, LayoutJson.Writes.class, all -> all), names));
                states.putAll(requests.accepted(client.askRefusable(
                        Kind.SLOW,
                        Request.getMap(path(part) + settings, LayoutJson.Settings.class, writes::states),
                        names)));
            }
            // The name of an alias gives other indices.
            states.keySet().retainAll(Set.copyOf(indices));
            return states;
        });
    }

    @Override
    public Reply<Outcome<List<String>>> beingWritten(List<String> indices) {
        return client.ask(Request.get(
                        "/_tasks?detailed=true&timeout=10s&actions=indices:data/write/bulk*",
                        LayoutJson.Tasks.class,
                        tasks -> tasks.naming(indices))
                .as(Kind.TABLE)
                .refusable());
    }

    @Override
    public Reply<Outcome<Done>> blockWritesBySetting(List<String> indices) {
        return Outcome.map(
                client.askInParts(indices, part -> Request.put(
                                path(part) + "/_settings?master_timeout=20s&ignore_unavailable=true",
                                object().put("index.blocks.write", true))
                        .withResult(List.<Done>of())
                        .as(Kind.SLOW)),
                parts -> new Done());
    }

    @Override
    public Reply<Outcome<Long>> count(List<String> indices, boolean hasSearchPipeline) {
        String search = "/_search?size=0&track_total_hits=true&search_pipeline=_none";
        return Outcome.map(
                client.askInParts(indices, part -> (hasSearchPipeline
                                ? Request.get(
                                        path(part) + search, LayoutJson.Searched.class, all -> List.of(all.total()))
                                : Request.get(
                                        path(part) + "/_count", LayoutJson.Counted.class, all -> List.of(all.total())))
                        .as(Kind.SLOW)),
                parts -> parts.stream().mapToLong(Long::longValue).sum());
    }

    @Override
    public Reply<Outcome<Optional<JsonNode>>> document(String index, String id) {
        Request<Optional<JsonNode>> request = Request.get(
                        path(index) + "/_doc" + path(id),
                        LayoutJson.Found.class,
                        found -> Optional.<JsonNode>of(found.source()))
                .accepting(error ->
                        error.status() == 404 && !error.body().path("found").asBoolean(true)
                                ? Optional.of(Optional.empty())
                                : Optional.empty());
        return client.askRefusable(Kind.SLOW, request, index);
    }

    @Override
    public Reply<Outcome<Done>> putDocument(String index, String id, JsonNode source) {
        return client.askRefusable(
                Kind.SLOW,
                Request.post(
                                path(index) + "/_doc" + path(id) + "?pipeline=_none&timeout=20s",
                                source.toString(),
                                LayoutJson.Written.class,
                                LayoutJson.Written::done)
                        .accepting(LayoutJson.Written::ofNewDocument),
                index);
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    private static String path(String name) {
        return "/" + ExactNameClient.encoded(name);
    }

    private static String path(List<String> names) {
        return "/" + ExactNameClient.encoded(names);
    }
}
