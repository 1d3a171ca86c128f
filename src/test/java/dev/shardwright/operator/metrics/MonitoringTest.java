package dev.shardwright.operator.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.operator.ProcessMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The alerts and dashboards in deploy/monitoring match the metrics that the operator exports. AlertsTest evaluates the
 * alerts.
 */
class MonitoringTest {
    private static final String RUNBOOKS = "https://github.com/shardwright/shardwright/blob/main/";

    @Test
    void everyMetricInAlertsAndDashboardsIsExported() throws IOException, InterruptedException {
        Set<String> exported;
        try (ServedMetrics served = new ServedMetrics()) {
            exported = (served.text() + ProcessMetrics.text())
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.replaceFirst("[{ ].*", ""))
                    .collect(Collectors.toSet());
        }
        Set<String> used = Stream.concat(
                        Monitoring.metricsOfAlerts().stream(),
                        Monitoring.queries().stream().flatMap(Monitoring::metrics))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(used).hasSizeGreaterThan(30);
        assertThat(exported).containsAll(used);
    }

    @Test
    void everyAlertHasASummaryAndARunbook() throws IOException {
        Set<String> runbooks = new TreeSet<>();
        for (JsonNode rule : Monitoring.rules()) {
            String name = rule.path("alert").asText();
            assertThat(rule.path("labels").path("severity").asText()).as(name).isIn("warning", "critical");
            assertThat(rule.path("annotations").path("summary").asText())
                    .as(name)
                    .endsWith(".");
            String address = rule.path("annotations").path("runbook_url").asText();
            assertThat(address).isEqualTo(RUNBOOKS + "docs/runbooks/" + name + ".md");
            assertThat(Files.readString(Path.of(address.substring(RUNBOOKS.length()))))
                    .startsWith("# " + name + "\n")
                    .contains("\n## What to look at\n", "\n## What to do\n");
            runbooks.add(name + ".md");
        }
        assertThat(runbooks).hasSize(21);
        try (Stream<Path> files = Files.list(Path.of("docs", "runbooks"))) {
            assertThat(files.map(file -> file.getFileName().toString())).containsExactlyInAnyOrderElementsOf(runbooks);
        }
    }
}
