package dev.shardwright.e2e.samples;

import dev.shardwright.e2e.harness.Changes;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.LogSource;
import dev.shardwright.e2e.harness.external.LogStack;
import dev.shardwright.server.ElasticRequests;
import java.time.Duration;

/** Long faults of a log stack. Each method returns when the fault has ended. Lines can still arrive later. */
final class LogFaults {
    private static final Duration SOON = Duration.ofMinutes(3);
    /** These lines have more than the 10 MiB after which the kubelet begins a new file. */
    private static final int LINES_OF_A_FILE = 12_000;

    private final LogStack stack;
    private final Cluster elasticsearch;

    LogFaults(LogStack stack) {
        this.stack = stack;
        this.elasticsearch = stack.elasticsearch();
    }

    /** Stops all Elasticsearch nodes for this time. */
    void elasticsearchOutage(Duration time) {
        Console.print("  Elasticsearch stopped for " + time.toSeconds() + " s");
        stack.patchElasticsearch("{\"hibernate\": true}");
        Waiting.until("no node of Elasticsearch", SOON, elasticsearch::progress, () -> elasticsearch
                .pods()
                .isEmpty());
        pause(time);
        stack.patchElasticsearch("{\"hibernate\": false}");
        elasticsearch.awaitGreen();
    }

    /** Upgrades Elasticsearch with a rolling restart. */
    void upgrade(String version) {
        Console.print("  upgrade to " + version);
        stack.patchElasticsearch("{\"version\": \"" + version + "\"}");
        elasticsearch.awaitSettled(Changes.EVERY_NODE);
        Console.print("  upgraded to " + version);
    }

    /** Lowers the disk watermarks for this time, so that Elasticsearch blocks writes. */
    void disksFull(Duration time) {
        Console.print("  disks full for " + time.toSeconds() + " s");
        watermarks("1%");
        Waiting.until("writes blocked", SOON, elasticsearch::progress, this::isBlocked);
        pause(time);
        watermarks(null);
        Waiting.until("writes allowed", SOON, elasticsearch::progress, () -> !isBlocked());
    }

    private void watermarks(String value) {
        Elastic elastic = elasticsearch.elastic();
        Waiting.until("watermarks at " + value, SOON, elasticsearch::progress, () -> elastic.send(
                        "PUT", "/_cluster/settings", ElasticRequests.diskWatermarks(value, value, value))
                .path("acknowledged")
                .asBoolean());
    }

    private boolean isBlocked() {
        return !elasticsearch
                .elastic()
                .get("/logs-*/_settings/index.blocks.read_only_allow_delete")
                .isEmpty();
    }

    /** Kills all Kafka brokers at once, and keeps them stopped for this time. */
    void kafkaOutage(Duration time) {
        Console.print("  Kafka stopped for " + time.toSeconds() + " s");
        String brokers = stack.kubectl("get", "statefulset", "kafka", "-o", "jsonpath={.spec.replicas}");
        stack.pods("buffer").forEach(stack::kill);
        stack.kubectl("scale", "statefulset", "kafka", "--replicas=0");
        pause(time);
        stack.kubectl("scale", "statefulset", "kafka", "--replicas=" + brokers);
        stack.awaitRollout("statefulset/kafka");
    }

    /** Stops the programs that read log files while the kubelet rotates the log file. */
    void logRotatedUnread(LogSource source) {
        Console.print("  log files rotated while their readers are stopped");
        String selector = "{\"spec\": {\"template\": {\"spec\": {\"nodeSelector\": {\"away\": %s}}}}}";
        stack.kubectl("patch", "daemonset", "container-logs", "-p", selector.formatted("\"yes\""));
        Waiting.until("the log readers to stop", SOON, () -> "", () -> stack.pods("container-logs")
                .isEmpty());
        // Rotate twice, because the kubelet compresses a file when the next one is full.
        for (int i = 0; i < 2; i++) {
            int first = source.firstOfLogFile();
            source.burst(LINES_OF_A_FILE);
            Waiting.until(
                    "a new log file", SOON, () -> source.accepted() + " lines", () -> source.firstOfLogFile() > first);
        }
        stack.kubectl("patch", "daemonset", "container-logs", "-p", selector.formatted("null"));
        stack.awaitRollout("daemonset/container-logs");
    }

    /** Waits for a fixed time, for faults that have no end condition. */
    private static void pause(Duration time) {
        Waiting.during("a fault", time, () -> "", () -> true);
    }
}
