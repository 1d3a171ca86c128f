package dev.shardwright.operator.metrics;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files in deploy/monitoring. */
public final class Monitoring {
    private static final Path FOLDER = Path.of("deploy", "monitoring");
    private static final Pattern METRIC = Pattern.compile("\\b(?:elasticsearch|shardwright|operator_sdk)_\\w+");

    private Monitoring() {}

    /** The groups of alerts, in the format of Prometheus. */
    public static JsonNode alerts() throws IOException {
        return new YAMLMapper()
                .readTree(Files.readString(FOLDER.resolve("alerts.yaml")))
                .path("spec");
    }

    /** All alert rules. Several rules can have the same name. */
    public static List<JsonNode> rules() throws IOException {
        return alerts().path("groups")
                .valueStream()
                .flatMap(group -> group.path("rules").valueStream())
                .toList();
    }

    /** The names of our metrics in a query. */
    static Stream<String> metrics(String query) {
        return METRIC.matcher(query).results().map(MatchResult::group);
    }

    /** The metrics that the alerts use. */
    public static Set<String> metricsOfAlerts() throws IOException {
        return rules().stream()
                .flatMap(rule -> metrics(rule.path("expr").asText()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<Path> dashboards() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER.resolve("dashboards"))) {
            return files.sorted().toList();
        }
    }

    /** All queries of the dashboards, with their variables. */
    public static List<String> queries() throws IOException {
        Stream.Builder<String> queries = Stream.builder();
        for (Path dashboard : dashboards()) {
            JsonNode json = new ObjectMapper().readTree(Files.readString(dashboard));
            json.findValuesAsText("expr").forEach(queries);
        }
        return queries.build().toList();
    }
}
