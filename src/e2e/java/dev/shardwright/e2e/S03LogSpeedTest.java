package dev.shardwright.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Figures;
import dev.shardwright.e2e.harness.Hosts;
import dev.shardwright.e2e.harness.LogSource;
import dev.shardwright.e2e.harness.LogSource.Transport;
import dev.shardwright.e2e.harness.LogStack;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.StoredLines;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Measures the throughput of the log stack, its CPU usage, and the time to catch up after an Elasticsearch outage. */
@EndToEnd
@Tag(EndToEnd.MEASURES)
@Isolated("measures")
@DisplayName("S3 speed of the log stack")
@Tag("full")
class S03LogSpeedTest {
    private static final Duration MEASURED = Duration.ofSeconds(60);
    private static final Duration CATCHING_UP = Duration.ofMinutes(30);
    /** What Kubernetes and the tests add to the name of a program. */
    private static final String SUFFIX = "(-[0-9a-f]{8,10})?-([0-9]+|[0-9a-z]{5,6})$";

    /** For ten minutes: -De2e.outage=600. */
    private final Duration outage = Duration.ofSeconds(Long.getLong("e2e.outage", 60));

    @Test
    @DisplayName("S3 lines per second, processor time of each program, and the time to catch up")
    void speed(TestNamespaces namespaces, Hosts hosts, Operator operator, Figures figures) {
        operator.awaitReady();
        LogStack stack = LogStack.in(namespaces, hosts).apply();
        Cluster elasticsearch = stack.elasticsearch();
        List<LogSource> sources = List.of(
                LogSource.start(stack.namespace(), Transport.HTTP_WITHOUT_PAUSE, 2000),
                LogSource.start(stack.namespace(), Transport.HTTP_WITHOUT_PAUSE, 2000));
        LogFaults.pause(Duration.ofSeconds(20));

        Map<String, Double> before = processorSeconds(stack);
        long stored = elasticsearch.elastic().count(LogStack.INDICES);
        int accepted = accepted(sources);
        long began = System.nanoTime();
        LogFaults.pause(MEASURED);
        double seconds = (System.nanoTime() - began) / 1e9;
        figures.record("S3-accepted-per-second", (accepted(sources) - accepted) / seconds);
        figures.record("S3-stored-per-second", (elasticsearch.elastic().count(LogStack.INDICES) - stored) / seconds);
        processorSeconds(stack)
                .forEach((program, time) -> figures.record(
                        "S3-processors-" + program, (time - before.getOrDefault(program, 0.0)) / seconds));
        sources.forEach(LogSource::stop);

        LogSource steady = LogSource.start(stack.namespace(), Transport.HTTP, 300);
        new LogFaults(stack).elasticsearchOutage(outage);
        int missed = steady.accepted();
        long back = System.nanoTime();
        Waiting.until(
                "the lines of the outage",
                CATCHING_UP,
                elasticsearch::progress,
                () -> StoredLines.count(elasticsearch.elastic(), Set.of(steady.name())) >= missed);
        figures.record("S3-lines-of-the-outage", missed);
        figures.record("S3-seconds-to-catch-up", (System.nanoTime() - back) / 1e9);
        steady.stop();
    }

    private static int accepted(List<LogSource> sources) {
        return sources.stream().mapToInt(LogSource::accepted).sum();
    }

    /** The processor time of each component since its containers have started, as the kubelets measure it. */
    private static Map<String, Double> processorSeconds(LogStack stack) {
        Map<String, Double> seconds = new TreeMap<>();
        for (String node : stack.kubectl("get", "nodes", "-o", "name").lines().toList()) {
            JsonNode summary = Serialization.unmarshal(
                    stack.kubectl(
                            "get", "--raw", "/api/v1/" + node.replace("node/", "nodes/") + "/proxy/stats/summary"),
                    JsonNode.class);
            for (JsonNode pod : summary.path("pods")) {
                if (pod.at("/podRef/namespace")
                        .asText()
                        .equals(stack.namespace().name())) {
                    seconds.merge(
                            pod.at("/podRef/name").asText().replaceFirst(SUFFIX, ""),
                            pod.at("/cpu/usageCoreNanoSeconds").asDouble() / 1e9,
                            Double::sum);
                }
            }
        }
        return seconds;
    }
}
