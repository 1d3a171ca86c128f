package dev.shardwright.e2e.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.clients.NodeClient;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** An index, alias or data stream whose policy has one action, and the moment at which that action is due. */
record ManagedSeries(Action action, Moment moment) {
    /** Each index, template and policy of a series has this in its name. */
    static final String PREFIX = "managed-";

    /** One such write stays below the condition of a rollover, and two reach it. */
    private static final int DOCUMENTS = 3;

    private static final String ROLLOVER = "\"rollover\": {\"max_docs\": 6}";
    private static final String SHRINK = "\"shrink\": {\"number_of_shards\": 1}";

    /** In relation to the snapshot that is restored. */
    enum Moment {
        BEFORE,
        DURING,
        /** The action begins before the snapshot, and ends during it. */
        ACROSS,
        /** ILM is stopped, and the index is moved into the action. */
        HELD,
        /** A block lets the step fail until the test lifts it after the recovery. */
        FAILING,
        AFTER
    }

    enum Shape {
        INDEX,
        WRITE_ALIAS,
        MOVING_ALIAS,
        STREAM,
        TIME_SERIES
    }

    enum Action {
        ROLLOVER_OF_WRITE_ALIAS(Shape.WRITE_ALIAS, ROLLOVER),
        ROLLOVER_OF_MOVING_ALIAS(Shape.MOVING_ALIAS, ROLLOVER),
        ROLLOVER_OF_STREAM(Shape.STREAM, ROLLOVER),
        SET_PRIORITY(Shape.INDEX, "\"set_priority\": {\"priority\": 42}"),
        ALLOCATE(Shape.INDEX, "\"allocate\": {\"exclude\": {\"_name\": \"gone\"}}"),
        READONLY(Shape.INDEX, "\"readonly\": {}"),
        FORCEMERGE(Shape.INDEX, "\"forcemerge\": {\"max_num_segments\": 1}"),
        SHRINK_OF_INDEX(Shape.INDEX, SHRINK),
        SHRINK_IN_STREAM(Shape.STREAM, SHRINK),
        DOWNSAMPLE(Shape.TIME_SERIES, "\"downsample\": {\"fixed_interval\": \"1h\"}"),
        DELETE(Shape.INDEX, "\"delete\": {}");

        private final Shape shape;
        private final String json;

        Action(Shape shape, String json) {
            this.shape = shape;
            this.json = json;
        }

        /** A moment that is listed twice is chosen twice as often. */
        List<Moment> moments() {
            return switch (this) {
                case ROLLOVER_OF_WRITE_ALIAS, ROLLOVER_OF_MOVING_ALIAS, ROLLOVER_OF_STREAM, DELETE ->
                    List.of(Moment.BEFORE, Moment.DURING, Moment.DURING);
                case SET_PRIORITY, ALLOCATE, READONLY, FORCEMERGE ->
                    List.of(Moment.BEFORE, Moment.DURING, Moment.HELD, Moment.FAILING);
                case SHRINK_OF_INDEX, SHRINK_IN_STREAM ->
                    List.of(Moment.BEFORE, Moment.DURING, Moment.DURING, Moment.HELD);
                case DOWNSAMPLE -> List.of(Moment.BEFORE, Moment.DURING, Moment.ACROSS);
            };
        }

        private String key() {
            return json.substring(1, json.indexOf('"', 1));
        }

        private String phase() {
            return switch (key()) {
                case "rollover" -> "hot";
                case "delete" -> "delete";
                default -> "warm";
            };
        }
    }

    /** The name by which an application reads and writes. No other series has it as a part of its name. */
    private String name() {
        return PREFIX + action.name().toLowerCase(Locale.ROOT);
    }

    private boolean rollsOver() {
        return action.json.equals(ROLLOVER);
    }

    private boolean shrinks() {
        return action.json.equals(SHRINK);
    }

    void create(NodeClient node) {
        node.require(
                "PUT /_ilm/policy/" + name(),
                "{\"policy\": {\"phases\": {\"%s\": {\"min_age\": \"%s\", \"actions\": {%s}}}}}"
                        .formatted(action.phase(), rollsOver() ? "0d" : "10d", action.json));
        String timeSeries = ", \"mode\": \"time_series\", \"routing_path\": [\"host\"]";
        switch (action.shape) {
            case INDEX -> {
                template(node, "");
                node.require("PUT /" + name());
            }
            case WRITE_ALIAS, MOVING_ALIAS -> {
                template(node, ", \"lifecycle.rollover_alias\": \"" + name() + "\"");
                node.require(
                        "PUT /" + name() + "-000001",
                        "{\"aliases\": {\"%s\": {%s}}}"
                                .formatted(
                                        name(), action.shape == Shape.WRITE_ALIAS ? "\"is_write_index\": true" : ""));
            }
            case STREAM -> template(node, "");
            // ILM downsamples an index only after the end of its time.
            case TIME_SERIES -> template(node, timeSeries + """
                    , "time_series": {"start_time": "2026-01-01T00:00:00Z", "end_time": "2026-01-02T00:00:00Z"}""");
        }
        write(node).ifPresent(refusal -> {
            throw new IllegalStateException(refusal);
        });
        if (action.shape == Shape.TIME_SERIES) {
            template(node, timeSeries);
        }
        if (isStream() && !rollsOver()) {
            node.require("POST /" + name() + "/_rollover");
        }
    }

    private boolean isStream() {
        return action.shape == Shape.STREAM || action.shape == Shape.TIME_SERIES;
    }

    private void template(NodeClient node, String settings) {
        node.require("PUT /_index_template/" + name(), """
                {"index_patterns": ["%1$s*"], %2$s "template": {
                  "settings": {"lifecycle.name": "%1$s", "number_of_replicas": 0, "number_of_shards": %3$d %4$s},
                  "mappings": {"properties": {"@timestamp": {"type": "date"},
                    "host": {"type": "keyword", "time_series_dimension": true},
                    "load": {"type": "long", "time_series_metric": "gauge"}}}}}
                """.formatted(
                        name(), isStream() ? "\"data_stream\": {}," : "", shrinks() ? 2 : 1, settings));
    }

    /** Returns the refusal, if there is one. */
    private Optional<String> write(NodeClient node) {
        String documents =
                IntStream.range(0, DOCUMENTS).mapToObj(i -> """
                        {"create": {}}
                        {"@timestamp": "2026-01-01T00:0%1$d:00Z", "host": "host-%1$d", "load": %1$d}
                        """.formatted(i)).collect(Collectors.joining());
        boolean isAlias = action.shape == Shape.WRITE_ALIAS || action.shape == Shape.MOVING_ALIAS;
        JsonNode answer = node.require("POST /" + name() + "/_bulk?refresh=true&require_alias=" + isAlias, documents);
        return Optional.ofNullable(answer.findValue("error")).map(error -> this + " refuses writes: " + error);
    }

    void makeDue(NodeClient node) {
        if (rollsOver()) {
            write(node).ifPresent(refusal -> {
                throw new IllegalStateException(refusal);
            });
        } else {
            node.require(
                    "PUT /" + first(node) + "/_settings",
                    "{\"index.lifecycle.origination_date\": 1%s}"
                            .formatted(moment == Moment.FAILING ? ", \"index.blocks.read_only\": true" : ""));
        }
    }

    /** Older versions run this step although ILM is stopped, and stay at the next one. Later ones stay at this step. */
    void hold(NodeClient node) {
        makeDue(node);
        JsonNode now = indices(node).get(first(node)).path("ilm");
        node.require("POST /_ilm/move/" + first(node), """
                {"current_step": {"phase": %s, "action": %s, "name": %s},
                 "next_step": {"phase": "warm", "action": "%s", "name": "%s"}}
                """.formatted(
                        now.get("phase"),
                        now.get("action"),
                        now.get("step"),
                        action.key(),
                        shrinks() ? "set-single-node-allocation" : action.key()));
    }

    private String first(NodeClient node) {
        return indices(node).keySet().stream()
                .filter(index -> !isStream() || index.matches("\\.ds-.*-000001"))
                .findFirst()
                .orElseThrow();
    }

    /** The metadata of its indices, also of copies and of those that have left their alias or stream. */
    Map<String, JsonNode> indices(NodeClient node) {
        return node.require("GET /_cluster/state/metadata/*" + name() + "*?expand_wildcards=all"
                        + "&filter_path=metadata.indices.*.ilm,metadata.indices.*.settings")
                .at("/metadata/indices")
                .propertyStream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    boolean hasFailed(NodeClient node) {
        return indices(node).get(first(node)).path("ilm").has("failed_step_retry_count");
    }

    /** A running snapshot prevents the deletion of an index, and in some versions the rollover of a data stream. */
    boolean waitsForSnapshot(NodeClient node) {
        return unfinished(node).isEmpty()
                || indices(node).values().stream().anyMatch(index -> Set.of("delete", "aliases", "ERROR")
                        .contains(index.at("/ilm/step").asText()));
    }

    /** Does what the application and the time do after the recovery. Returns a refusal. */
    Optional<String> goOn(NodeClient node) {
        if (rollsOver()) {
            return write(node).or(() -> write(node));
        }
        if (moment == Moment.FAILING) {
            node.require("PUT /" + name() + "/_settings", "{\"index.blocks.read_only\": false}");
        } else if (moment == Moment.AFTER) {
            makeDue(node);
        } else if (moment == Moment.DURING || moment == Moment.HELD) {
            // The snapshot can have ended before this change. ILM can also have replaced the index by now.
            indices(node).keySet().stream()
                    .filter(index -> index.equals(name()) || index.matches("\\.ds-.*-000001"))
                    .forEach(index ->
                            node.send("PUT /" + index + "/_settings", "{\"index.lifecycle.origination_date\": 1}"));
        }
        return Optional.empty();
    }

    /** What ILM must still do; empty if the action has had its effect, and no index is left over. */
    Optional<String> unfinished(NodeClient node) {
        Map<String, JsonNode> indices = indices(node);
        boolean isDone =
                switch (action) {
                    case ROLLOVER_OF_WRITE_ALIAS, ROLLOVER_OF_MOVING_ALIAS, ROLLOVER_OF_STREAM -> {
                        String last =
                                indices.keySet().stream().max(String::compareTo).orElse(name());
                        yield indices.size() > 1 && count(node, last) < 2 * DOCUMENTS;
                    }
                    case SET_PRIORITY -> has(indices, "/priority", "42");
                    case ALLOCATE -> has(indices, "/routing/allocation/exclude/_name", "gone");
                    case READONLY -> has(indices, "/blocks/write", "true");
                    case FORCEMERGE ->
                        indices.values().stream()
                                .anyMatch(index -> index.at("/ilm/phase")
                                                .asText()
                                                .equals("warm")
                                        && index.at("/ilm/step").asText().equals("complete"));
                    case SHRINK_OF_INDEX, SHRINK_IN_STREAM -> isReplaced(indices, "shrink-");
                    case DOWNSAMPLE -> isReplaced(indices, "downsample-");
                    case DELETE -> indices.isEmpty();
                };
        return isDone ? Optional.empty() : Optional.of(this + " has not ended, and has " + indices.keySet());
    }

    private static boolean has(Map<String, JsonNode> indices, String setting, String value) {
        return indices.values().stream()
                .anyMatch(
                        index -> index.at("/settings/index" + setting).asText().equals(value));
    }

    private boolean isReplaced(Map<String, JsonNode> indices, String prefix) {
        return indices.size() == (isStream() ? 2 : 1)
                && indices.keySet().stream().anyMatch(index -> index.startsWith(prefix));
    }

    /** Each host has one document, so downsampling keeps their number. A write during the snapshot may be in it. */
    Optional<String> loss(NodeClient node) {
        long found = count(node, action.shape == Shape.MOVING_ALIAS ? name() + "-*" : name());
        long least = action == Action.DELETE ? 0 : DOCUMENTS;
        if (rollsOver()) {
            least += (moment == Moment.BEFORE ? 3L : 2L) * DOCUMENTS;
        }
        long most = least + (rollsOver() && moment == Moment.DURING ? DOCUMENTS : 0);
        return least <= found && found <= most
                ? Optional.empty()
                : Optional.of("%s has %d documents, and should have %d".formatted(this, found, least));
    }

    private static long count(NodeClient node, String target) {
        return node.send("GET /" + target + "/_count", null)
                .json()
                .path("count")
                .asLong();
    }
}
