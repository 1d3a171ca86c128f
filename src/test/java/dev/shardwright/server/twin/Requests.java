package dev.shardwright.server.twin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.util.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates the requests of the application. */
final class Requests {
    private static final int DOCUMENTS = 48;
    /** The documents from this number on have one of the first few as their routing, and can be its children. */
    private static final int ROUTED = 24;

    private static final int NEW_FIELDS = 40;
    /** The first value of a new field decides its type. */
    private static final List<List<Object>> NEW_VALUES =
            List.of(List.of(2, 1.5, "7"), List.of("2024-01-02", "some day"), List.of(true, "false"));

    private static final String ALL =
            "{\"size\": 100, \"sort\": \"number\", \"version\": true, \"fields\": [\"extra.*\"]}";

    private final RandomGenerator random;
    private final List<Part> parts;
    private final boolean routesAll;
    private final List<Supplier<Request>> writes = new ArrayList<>();
    private final List<Request> feed = new ArrayList<>();
    private int newFields;

    /** One step of the application, which can have several HTTP requests. It is repeated as a whole. */
    record Request(String text, Function<Client, JsonNode> send) {}

    /** @param parts those that the index has; the list can change */
    Requests(RandomGenerator random, List<Part> parts, Predicate<String> hasModule) {
        this.random = random;
        this.parts = parts;
        routesAll = parts.stream().anyMatch(part -> "mappings._routing".equals(part.entry()));
        writes.addAll(List.of(
                () -> put(anyNumber(), ""),
                () -> put(anyNumber(), "&op_type=create"),
                () -> write("DELETE", path("_doc", anyNumber()), null),
                this::update,
                this::bulk,
                this::fromFeed,
                this::fromFeed,
                this::replay,
                this::readAndReplace,
                this::deleteAndCreate));
        if (hasModule.test("reindex")) {
            writes.add(() -> byQuery("_delete_by_query", ""));
            writes.add(() -> byQuery(
                    "_update_by_query",
                    hasModule.test("lang-painless") ? ", \"script\": \"ctx._source.price = 12\"" : ""));
        }
    }

    // ---- writes

    /** All documents, with each value of each part. A feed has written half of them, and its versions begin with 0. */
    Request fill() {
        StringBuilder lines = new StringBuilder();
        for (int number = 0; number < DOCUMENTS; number++) {
            ObjectNode action = address(number);
            if (number % 4 < 2) {
                action.put("version_type", "external").put("version", number % 4 * 1000);
            }
            ObjectNode document = object().put("number", number);
            for (Part part : parts) {
                if (!part.values().isEmpty()) {
                    add(document, part.values().get(number % part.values().size()));
                }
            }
            lines.append(object().set("index", action) + "\n" + document + "\n");
        }
        return write("POST", "/$/_bulk", lines);
    }

    Request anyWrite() {
        return any(writes).get();
    }

    /** A document with a field that no other has. Their number is limited, so that the mappings come to rest. */
    Request newField() {
        newFields = Math.min(newFields + 1, NEW_FIELDS);
        int number = anyNumber();
        return write("PUT", path("_doc", number), withNewField(document(number), newFields));
    }

    /** A write that is answered only when the index refreshes itself. */
    Request awaitedWrite() {
        return put(anyNumber(), "&refresh=wait_for");
    }

    /** Only single writes have new fields: the shards of a bulk request would race for the type. */
    private Request put(int number, String options) {
        ObjectNode document = withNewField(document(number), random.nextInt(newFields + 1));
        return write("PUT", path("_doc", number) + options, document);
    }

    private Request update() {
        int number = anyNumber();
        ObjectNode body = object().put("doc_as_upsert", random.nextBoolean()).set("doc", document(number));
        return write("POST", path("_update", number), body);
    }

    private Request bulk() {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < 6; i++) {
            int number = anyNumber();
            String action = any(List.of("index", "index", "create", "update", "delete"));
            lines.append(object().set(action, address(number)) + "\n");
            if (!action.equals("delete")) {
                lines.append(
                        (action.equals("update") ? object().set("doc", document(number)) : document(number)) + "\n");
            }
        }
        return write("POST", "/$/_bulk", lines);
    }

    /** A write or a deletion with an external version, which can be late. */
    private Request fromFeed() {
        int number = anyNumber();
        String version = "&version_type=%s&version=%d"
                .formatted(
                        any(List.of("external", "external_gte")),
                        any(List.of(0L, 1000L, 1L << 60)) + random.nextInt(4));
        feed.add(random.nextInt(4) == 0 ? write("DELETE", path("_doc", number) + version, null) : put(number, version));
        return feed.getLast();
    }

    private Request replay() {
        return feed.isEmpty() ? fromFeed() : any(feed);
    }

    private Request deleteAndCreate() {
        int number = anyNumber();
        Request create = put(number, "");
        return new Request("delete, and " + create.text(), client -> {
            client.write("DELETE", path("_doc", number), null);
            return create.send().apply(client);
        });
    }

    /** Writes to the index that the answer names, if nobody has written since. The second such write must fail. */
    private Request readAndReplace() {
        int number = anyNumber();
        ObjectNode document = document(number);
        return new Request("read, and replace twice with if_seq_no: " + document, client -> {
            JsonNode found = client.send("GET", path("_doc", number), null);
            if (!found.path("found").asBoolean()) {
                return found;
            }
            String path = "%s&if_seq_no=%s&if_primary_term=%s"
                    .formatted(
                            path("_doc", number)
                                    .replace("$", found.get("_index").asText()),
                            found.get("_seq_no"),
                            found.get("_primary_term"));
            return Json.tree(List.of(found, client.write("PUT", path, document), client.write("PUT", path, document)));
        });
    }

    private Request byQuery(String operation, String script) {
        int first = anyNumber();
        String body = "{\"query\": {\"range\": {\"number\": {\"gte\": %d, \"lt\": %d}}}%s}"
                .formatted(first, first + 3, script);
        return new Request(operation + " " + body, client -> client.byQuery("/$/" + operation, body));
    }

    private static Request write(String method, String path, Object body) {
        return new Request(
                method + " " + path + (body == null ? "" : " " + body), client -> client.write(method, path, body));
    }

    // ---- reads

    static Request allDocuments() {
        return new Request("search for all documents", client -> client.search("/$/_search", ALL));
    }

    /** @param names an alias or a pattern */
    static Request count(String names) {
        return new Request("count " + names, client -> client.search("/" + names + "/_count", null));
    }

    /** All searches of a part, in one request. */
    static Request searchesOf(Part part) {
        String lines = part.searches().stream()
                .map(search -> object().put("size", 100)
                        .put("sort", "number")
                        .put("_source", false)
                        .setAll(search))
                .map(search -> "{}\n" + search + "\n")
                .collect(Collectors.joining());
        return new Request("search for " + part.name(), client -> client.search("/$/_msearch", lines));
    }

    Stream<Request> otherReads() {
        JsonNode addresses = Json.tree(Map.of(
                "docs", IntStream.range(0, DOCUMENTS).mapToObj(this::address).toList()));
        return Stream.of(
                new Request("get each document", client -> client.send("POST", "/$/_mget", addresses)),
                new Request(
                        "the types of new fields",
                        client -> client.send("GET", "/$/_field_caps?fields=extra.*,tags.*", null)),
                new Request("export with a point in time", Requests::export));
    }

    private static JsonNode export(Client client) {
        JsonNode id = client.search("/$/_pit?keep_alive=10m", null).path("id");
        ObjectNode search = object().put("size", 20).put("sort", "number").set("pit", object().set("id", id));
        ArrayNode pages = JsonNodeFactory.instance.arrayNode();
        for (JsonNode hits = null; hits == null || !hits.isEmpty(); ) {
            JsonNode page = client.send("POST", "/_search", search);
            pages.add(page);
            hits = page.at("/hits/hits");
            // The last value of the sort is a position in a shard.
            hits.forEach(hit -> search.set("search_after", ((ObjectNode) hit).remove("sort")));
        }
        client.send("DELETE", "/_pit", object().set("id", id));
        return pages;
    }

    // ---- documents

    private ObjectNode document(int number) {
        ObjectNode document = object().put("number", number);
        for (Part part : parts) {
            if (!part.values().isEmpty() && random.nextBoolean()) {
                add(document, any(part.values()));
            }
            if (!part.refused().isEmpty() && random.nextInt(60) == 0) {
                add(document, any(part.refused()));
            }
        }
        return document;
    }

    private void add(ObjectNode document, ObjectNode value) {
        int number = document.get("number").asInt();
        String text = value.toString();
        if (number >= ROUTED || !text.contains("$routing")) {
            document.setAll((ObjectNode)
                    Json.parse(text.replace("$routing", routing(number))).orElseThrow());
        }
    }

    private ObjectNode withNewField(ObjectNode document, int field) {
        document.putObject("extra").set("f" + field, Json.tree(any(NEW_VALUES.get(field % NEW_VALUES.size()))));
        return document;
    }

    /** A document always has the same routing. With another one, the number of shards would decide whether it is found. */
    private String routing(int number) {
        return number >= ROUTED ? Integer.toString(number % 5) : routesAll ? Integer.toString(number) : "";
    }

    private ObjectNode address(int number) {
        ObjectNode address = object().put("_id", Integer.toString(number));
        return routing(number).isEmpty() ? address : address.put("routing", routing(number));
    }

    private String path(String operation, int number) {
        return "/$/%s/%d?%s"
                .formatted(operation, number, routing(number).isEmpty() ? "" : "routing=" + routing(number));
    }

    private int anyNumber() {
        return random.nextInt(DOCUMENTS);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
