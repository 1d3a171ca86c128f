package dev.shardwright.bench.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.bench.FastWaiting;
import dev.shardwright.bench.Figure;
import dev.shardwright.bench.Pause;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Repeatedly;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Copies indices with copyFrom, on one node, while a client writes through the alias. */
record TimedChanges(TestNamespace namespace, LoadedServer server) {
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(50);
    /** In this time the node drops the temporary roles of a change, so that the next one has to wait for its own. */
    private static final Duration BETWEEN_CHANGES = Duration.ofSeconds(15);

    private static final String CONTENT = """
            clusterRef: {name: single}
            copyJob: {maxBytesPerSec: unlimited}
            indices:
              %1$s-2:
                copyFrom: %1$s-1
                settings: {number_of_replicas: 0, refresh_interval: 1s}
                mappings: %2$s
                aliases: {%1$s: {}}
            """;

    /**
     * One change, in seconds.
     *
     * @param whole from the edit until Ready
     * @param blocked for how long writes are refused
     */
    record Change(double whole, double blocked, String steps) {}

    /** Changes the type of one field, in a new index with so many documents of 1 kB. */
    Change ofDocuments(String alias, int count) {
        server.create(alias + "-1");
        server.write(alias + "-1", IntStream.range(0, count).toArray(), 0);
        return of(alias);
    }

    /** Changes the type of one field of the index with this name and the ending -1, which it deletes afterwards. */
    Change of(String alias) {
        String old = alias + "-1";
        long count = server.count(old);
        ObjectNode mappings = (ObjectNode)
                server.json("GET", "/" + old + "/_mapping", "").required(old).required("mappings");
        mappings.withObject("/properties/amount").put("type", "double");
        server.send("PUT", "/" + old + "/_alias/" + alias, "");
        server.awaitMerges(old);
        Pause.of("before the change of " + alias, BETWEEN_CHANGES);
        AtomicInteger written = new AtomicInteger();
        List<Instant> refused = new CopyOnWriteArrayList<>();
        Runnable write = () -> {
            String lines = "{\"index\": {\"_id\": \"new-" + written.get() + "\"}}\n{\"amount\": 1}\n";
            if (server.json("POST", "/" + alias + "/_bulk", lines)
                    .required("errors")
                    .asBoolean()) {
                refused.add(Instant.now());
            } else {
                written.incrementAndGet();
            }
        };
        Resources resources = new Resources(namespace);
        Change change;
        try (ChangeSteps steps = new ChangeSteps(namespace);
                Repeatedly writer = Repeatedly.every("writer", BETWEEN_WRITES, write)) {
            Instant edited = Instant.now();
            resources.apply("ClusterContent", alias, CONTENT.formatted(alias, mappings));
            resources.awaitByWatch(
                    ClusterContent.class,
                    alias,
                    content -> Conditions.isTrue(content, "Ready"),
                    Duration.ofMinutes(30));
            double whole = FastWaiting.seconds(edited, Instant.now());
            assertThat(writer.times()).isPositive();
            change = new Change(
                    whole,
                    FastWaiting.seconds(refused.getFirst(), refused.getLast().plus(BETWEEN_WRITES)),
                    steps.since(edited));
        }
        Console.print("  %s: %s, Ready %s".formatted(alias, change.steps(), Figure.text(change.whole())));
        assertThat(server.count(alias)).isEqualTo(count + written.get());
        server.delete(old);
        server.awaitMerges(alias + "-2");
        return change;
    }
}
