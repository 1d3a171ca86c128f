package dev.shardwright.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What an application and its administrator do to three small indices while a Migration copies them. The seed decides
 * the changes and their moments. All names begin with {@link #prefix()}, so that many stories share one node.
 */
final class SourceStory {
    static final String REPOSITORY = "stories";
    static final int FIRST_INDICES = 3;

    /** The settings that a story changes, each with its values. */
    static final Map<String, List<String>> SETTINGS = new TreeMap<>(Map.of(
            "index.refresh_interval", List.of("\"-1\"", "\"30s\"", "null"),
            "index.max_terms_count", List.of("1000", "2000", "null"),
            "index.query.default_field", List.of("[\"name\"]", "[\"group\"]", "null")));

    private static final int DOCUMENTS = 60;
    /** A series of writes leaves the other documents alone, so that it repairs no earlier damage of the copy. */
    private static final int NEIGHBOURS = 12;

    private static final int MOST_CHANGES = 3;

    enum Moment {
        /** The target has the indices, and no pod has read a document. */
        BEFORE_FIRST_DOCUMENT,
        FIRST_COPY,
        WAITING,
        /** A round has begun, and the source still accepts writes. */
        CATCH_UP,
        BLOCKED
    }

    private enum Change {
        WRITES,
        DELETIONS,
        MAPPED_FIELD,
        UNMAPPED_FIELD,
        SUBFIELD,
        RUNTIME_FIELD,
        ANALYZER,
        DYNAMIC,
        SETTING,
        ALIAS,
        ROLLOVER,
        RESTORE
    }

    /** Each value is valid under the mapping, and under each one that the server can guess from another value. */
    private enum Kind {
        KEYWORD("{\"type\":\"keyword\"}", "\"Red 1\"", "\"Blue-2\"", "\"green\""),
        TEXT("{\"type\":\"text\"}", "\"Quick Foxes\"", "\"lazy-dog\"", "\"quick\""),
        WHOLE("{\"type\":\"long\"}", "1", "2", "9007199254740993"),
        FRACTION("{\"type\":\"double\"}", "1", "1.5", "2.25"),
        DAY("{\"type\":\"date\"}", "\"2026-01-01\"", "\"2026-02-03\""),
        FLAG("{\"type\":\"boolean\"}", "true", "false"),
        OBJECT("{\"properties\":{\"k\":{\"type\":\"keyword\"}}}", "{\"k\":\"Red 1\"}", "{\"k\":\"green\"}");

        private final String mapping;
        private final String values;

        Kind(String mapping, String... values) {
            this.mapping = mapping;
            this.values = String.join("\n", values);
        }
    }

    /** An index, or the series behind a rollover alias, with the fields that the application sends to it. */
    private static final class Part {
        private final String first;
        private final Map<String, Kind> fields = new LinkedHashMap<>();
        private String current;

        Part(String first) {
            this.first = first;
            this.current = first;
            fields.put("name", Kind.TEXT);
            fields.put("price", Kind.WHOLE);
        }
    }

    private record Step(Moment moment, Change change, int part) {}

    private final long seed;
    private final Search source;
    private final SplittableRandom random;
    /** The number of writes in the background depends on the time, and must not change the story. */
    private final SplittableRandom background;

    private final boolean isRouted;
    private final List<Part> parts;
    private final List<Step> steps = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private int names;

    SourceStory(long seed, Search source) {
        this.seed = seed;
        this.source = source;
        this.random = new SplittableRandom(seed);
        this.background = random.split();
        this.isRouted = random.nextBoolean();
        this.parts = List.of(new Part(prefix() + "open"), new Part(prefix() + "fixed"), new Part(series() + "-000001"));
        for (Moment moment : Moment.values()) {
            for (int left = 1 + random.nextInt(MOST_CHANGES); left > 0; left--) {
                steps.add(new Step(moment, pick(random, List.of(Change.values())), random.nextInt(parts.size())));
            }
        }
    }

    long seed() {
        return seed;
    }

    String prefix() {
        return "s" + seed + "-";
    }

    private String series() {
        return prefix() + "log";
    }

    /** What has happened so far, one line for each change. */
    synchronized List<String> told() {
        return List.copyOf(told);
    }

    /** Creates the indices, and a snapshot that lacks their last writes. */
    synchronized void begin() {
        source.send("PUT", "/" + parts.get(0).first, definition(true, "{}"));
        source.send("PUT", "/" + parts.get(1).first, definition(false, "{}"));
        source.send(
                "PUT",
                "/" + parts.get(2).first,
                definition(random.nextBoolean(), "{\"" + series() + "\":{\"is_write_index\":true}}"));
        for (Part part : parts) {
            StringBuilder lines = new StringBuilder();
            for (int id = 0; id < DOCUMENTS; id++) {
                lines.append(action("index", id))
                        .append(document(random, part, id))
                        .append('\n');
            }
            bulk(part.first, lines);
        }
        JsonNode snapshot = source.send(
                "PUT",
                snapshot() + "?wait_for_completion=true",
                "{\"indices\":\"" + prefix() + "*\",\"include_global_state\":false}");
        assertThat(snapshot.at("/snapshot/state").asText()).isEqualTo("SUCCESS");
        parts.forEach(part -> write(random, part, part.first, NEIGHBOURS));
    }

    private String definition(boolean dynamic, String aliases) {
        return """
                {"settings": {"number_of_shards": %d, "number_of_replicas": 0}, "aliases": %s,
                 "mappings": {"dynamic": %s, "properties": {
                   "group": {"type": "keyword"}, "name": {"type": "text"}, "price": {"type": "long"}}}}
                """.formatted(random.nextInt(4) == 0 ? 2 : 1, aliases, dynamic);
    }

    private String snapshot() {
        return "/_snapshot/" + REPOSITORY + "/" + prefix() + "backup";
    }

    /** Makes the changes of this moment. */
    synchronized void reach(Moment moment) {
        for (Step step : steps) {
            if (step.moment() == moment) {
                told.add(moment + ": " + step.change() + " did not end");
                told.set(told.size() - 1, moment + ": " + make(step.change(), parts.get(step.part())));
            }
        }
    }

    /** A write and a deletion, which can come at any time. Each busy index costs the copy further rounds, so it is one. */
    synchronized void work() {
        Part part = parts.get(Math.floorMod(seed, parts.size()));
        int id = DOCUMENTS + background.nextInt(NEIGHBOURS);
        bulk(
                part.current,
                action("index", id) + document(background, part, id) + "\n"
                        + action("delete", DOCUMENTS + background.nextInt(NEIGHBOURS)));
    }

    private String make(Change change, Part part) {
        return switch (change) {
            case WRITES -> write(random, part, part.current, 1 + random.nextInt(3 * NEIGHBOURS));
            case DELETIONS -> delete(part);
            case MAPPED_FIELD -> {
                Kind kind = pick(random, List.of(Kind.values()));
                yield map(part, "{\"properties\":{\"%s\":%s}}".formatted(newField(part, kind), kind.mapping));
            }
            case UNMAPPED_FIELD -> {
                Kind kind = pick(random, List.of(Kind.values()));
                yield "the new field " + newField(part, kind) + " (" + kind + "), in "
                        + write(random, part, part.current, NEIGHBOURS);
            }
            case SUBFIELD -> map(part, """
                    {"properties":{"name":{"type":"text","fields":{"%s":{"type":"keyword"}}}}}""".formatted(newName()));
            case RUNTIME_FIELD ->
                map(part, "{\"runtime\":{\"%s\":{\"type\":\"keyword\"}}}".formatted(newField(part, Kind.KEYWORD)));
            case ANALYZER -> addAnalyzer(part);
            case DYNAMIC -> map(part, "{\"dynamic\":" + random.nextBoolean() + "}");
            case SETTING -> {
                String name = pick(random, List.copyOf(SETTINGS.keySet()));
                yield put(part, "_settings", "{\"" + name + "\":" + pick(random, SETTINGS.get(name)) + "}");
            }
            case ALIAS -> changeAlias(part);
            case ROLLOVER -> rollOver(parts.getLast());
            case RESTORE -> restore(part);
        };
    }

    private String newName() {
        return "f" + ++names;
    }

    private String newField(Part part, Kind kind) {
        String name = newName();
        part.fields.put(name, kind);
        return name;
    }

    private String put(Part part, String what, String body) {
        source.send("PUT", "/" + part.current + "/" + what, body);
        return "PUT " + part.current + "/" + what + " " + body;
    }

    private String map(Part part, String mapping) {
        return put(part, "_mapping", mapping) + ", and " + write(random, part, part.current, NEIGHBOURS);
    }

    /** Only a closed index accepts an analyzer. */
    private String addAnalyzer(Part part) {
        String field = newField(part, Kind.TEXT);
        source.send("POST", "/" + part.current + "/_close", null);
        String analyzer = put(part, "_settings", """
                {"analysis":{"analyzer":{"%s":{"tokenizer":"standard"}}}}""".formatted(field));
        source.send("POST", "/" + part.current + "/_open?wait_for_active_shards=all", null);
        return "while it is closed, " + analyzer + ", then " + map(part, """
                {"properties":{"%1$s":{"type":"text","analyzer":"%1$s"}}}""".formatted(field));
    }

    /** An alias gets another filter, moves to this index, or is removed. */
    private String changeAlias(Part part) {
        String alias = prefix() + "view" + random.nextInt(2);
        String add = """
                {"add":{"index":"%s","alias":"%s","filter":{"term":{"group":"g%d"}}}}""".formatted(part.current, alias, random.nextInt(3));
        String remove = "{\"remove\":{\"index\":\"%s*\",\"alias\":\"%s\"}}".formatted(prefix(), alias);
        String actions = pick(random, List.of(add, remove + "," + add, remove));
        boolean exists =
                !source.get("/" + prefix() + "*/_alias").findValues(alias).isEmpty();
        String body = "{\"actions\":[" + (exists ? actions : add) + "]}";
        source.send("POST", "/_aliases", body);
        return "POST _aliases " + body;
    }

    private String rollOver(Part series) {
        series.current = source.send("POST", "/" + series() + "/_rollover", definition(random.nextBoolean(), "{}"))
                .required("new_index")
                .asText();
        return "a rollover, and " + write(random, series, series.current, NEIGHBOURS);
    }

    /** With many writes afterwards, the index passes the sequence numbers that it had before. */
    private String restore(Part part) {
        source.send("POST", "/" + part.first + "/_close", null);
        JsonNode restored = source.send(
                "POST",
                snapshot() + "/_restore?wait_for_completion=true",
                "{\"indices\":\"" + part.first + "\",\"include_aliases\":false}");
        assertThat(restored.at("/snapshot/shards/failed").asInt(-1)).isZero();
        return "a restore in place, and " + write(random, part, part.first, pick(random, List.of(1, 300, 300)));
    }

    private String write(SplittableRandom dice, Part part, String index, int count) {
        int from = dice.nextInt(DOCUMENTS - NEIGHBOURS);
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < count; i++) {
            int id = from + dice.nextInt(NEIGHBOURS);
            String document = document(dice, part, id);
            lines.append(
                    dice.nextBoolean()
                            ? action("index", id) + document + "\n"
                            : action("update", id) + "{\"doc\":" + document + ",\"doc_as_upsert\":true}\n");
        }
        return count + " writes to " + index + " from ID " + from + bulk(index, lines);
    }

    private String delete(Part part) {
        int from = random.nextInt(DOCUMENTS - NEIGHBOURS);
        String lines = random.ints(NEIGHBOURS / 2, from, from + NEIGHBOURS)
                .mapToObj(id -> action("delete", id))
                .collect(Collectors.joining());
        return "deletions in " + part.current + " from ID " + from + bulk(part.current, lines);
    }

    /** Only the block of the cutover may refuse a write. The result says so, or is empty. */
    private String bulk(String index, CharSequence lines) {
        List<JsonNode> errors = source.send(
                        "POST", "/" + index + "/_bulk?filter_path=errors,items.*.error", lines.toString())
                .findValues("error");
        assertThat(errors).allMatch(error -> error.path("type").asText().equals("cluster_block_exception"));
        return errors.isEmpty() ? "" : " (blocked)";
    }

    private String action(String action, int id) {
        return "{\"%s\":{\"_id\":\"%d\"%s}}\n"
                .formatted(action, id, isRouted ? ",\"routing\":\"r" + id % 5 + "\"" : "");
    }

    private static String document(SplittableRandom dice, Part part, int id) {
        StringBuilder document = new StringBuilder("{\"group\":\"g" + id % 3 + "\"");
        part.fields.forEach((name, kind) -> {
            if (dice.nextInt(4) > 0) {
                document.append(
                        ",\"" + name + "\":" + pick(dice, kind.values.lines().toList()));
            }
        });
        return document.append('}').toString();
    }

    private static <T> T pick(SplittableRandom dice, List<T> all) {
        return all.get(dice.nextInt(all.size()));
    }
}
