package dev.shardwright.e2e.content;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.Repeatedly;
import dev.shardwright.e2e.harness.Waiting;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/**
 * An application that creates, updates, deletes and searches products through one name. It repeats a write as the manual
 * advises, and a search only if the name is that of an index, which the switch deletes.
 */
final class ProductsClient implements AutoCloseable {
    /** These products never change, so each search must find exactly them. */
    private static final int STABLE = 1500;

    private static final int CHANGING = 300;
    private static final int RETRIES = 8;
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Cluster cluster;
    private final String name;
    private final boolean usesIndexName;
    private final Map<String, Integer> confirmed = new TreeMap<>();
    private final List<String> failedWrites = new CopyOnWriteArrayList<>();
    private final List<String> wrongSearches = new CopyOnWriteArrayList<>();
    private final Random random = new Random(1);
    private final Elastic writes;
    private final Elastic searches;
    private final Repeatedly writer;
    private final Repeatedly searcher;
    private volatile Duration longestWrite = Duration.ZERO;

    ProductsClient(Cluster cluster, String name) {
        this.cluster = cluster;
        this.name = name;
        cluster.elastic().index(name, STABLE, id -> "{\"kind\": \"stable\", \"name\": \"Red Chair\", \"price\": %d}"
                .formatted(id));
        usesIndexName = cluster.elastic().get("/" + name + "/_alias").has(name);
        writes = cluster.keptOpen();
        searches = cluster.keptOpen();
        String pod = Pods.name(cluster.pods().getFirst());
        writer = Repeatedly.every("writer", PAUSE, () -> write(pod));
        searcher = Repeatedly.every("searcher", PAUSE, () -> search(pod));
    }

    private synchronized void write(String pod) {
        String id = "p" + random.nextInt(CHANGING);
        int price = random.nextInt(1000);
        if (!confirmed.containsKey(id)) {
            String product = "{\"kind\": \"changing\", \"name\": \"Blue Desk\", \"price\": %d}".formatted(price);
            send(pod, "PUT", "/_create/" + id, product, () -> confirmed.put(id, price));
        } else if (random.nextBoolean()) {
            send(
                    pod,
                    "POST",
                    "/_update/" + id,
                    "{\"doc\": {\"price\": %d}}".formatted(price),
                    () -> confirmed.put(id, price));
        } else {
            send(pod, "DELETE", "/_doc/" + id, null, () -> confirmed.remove(id));
        }
    }

    private void send(String pod, String method, String path, String body, Runnable confirm) {
        long start = System.nanoTime();
        for (int retries = 0; ; retries++) {
            try {
                writes.send(pod, method, "/" + name + path, body);
                confirm.run();
                longestWrite = Collections.max(List.of(longestWrite, Duration.ofNanos(System.nanoTime() - start)));
                return;
            } catch (RuntimeException e) {
                if (retries == RETRIES
                        || !String.valueOf(e.getMessage())
                                .matches("(?s).*(cluster_block|index_not_found)_exception.*")) {
                    failedWrites.add(e.toString());
                    return;
                }
                LockSupport.parkNanos(PAUSE.toNanos() << retries);
            }
        }
    }

    private void search(String pod) {
        for (int retries = 0; ; retries++) {
            try {
                JsonNode answer = searches.get(pod, "/" + name + "/_search?size=0&track_total_hits=true&q=kind:stable");
                if (answer.at("/hits/total/value").asInt() != STABLE
                        || answer.at("/_shards/failed").asInt() != 0) {
                    wrongSearches.add(answer.toString());
                }
                return;
            } catch (RuntimeException e) {
                if (retries == RETRIES
                        || !usesIndexName
                        || !String.valueOf(e.getMessage()).contains("search_phase_execution_exception")) {
                    wrongSearches.add(e.toString());
                    return;
                }
                LockSupport.parkNanos(PAUSE.toNanos() << retries);
            }
        }
    }

    /** Asserts that the name leads to exactly the confirmed writes, and that each search so far was right. */
    synchronized void assertNothingIsLost() {
        Elastic elastic = cluster.elastic();
        elastic.send("POST", "/" + name + "/_refresh", null);
        Map<String, Integer> found = new TreeMap<>();
        JsonNode hits = elastic.get("/" + name + "/_search?q=kind:changing&size=" + 2 * CHANGING)
                .at("/hits/hits");
        hits.forEach(hit ->
                found.put(hit.get("_id").asText(), hit.at("/_source/price").asInt()));
        assertThat(found).isEqualTo(confirmed).hasSize(hits.size());
        assertThat(wrongSearches).isEmpty();
        assertThat(failedWrites).allMatch(failure -> failure.contains("cluster_block_exception"));
        Console.print("  %s: %d writes, %d failed, the longest took %d ms; %d searches"
                .formatted(name, writer.times(), failedWrites.size(), longestWrite.toMillis(), searcher.times()));
    }

    void assertNoWriteHasFailed() {
        assertThat(failedWrites).isEmpty();
    }

    /** Waits until it has tried further writes. */
    void awaitWrites() {
        int before = writer.times();
        Waiting.until(
                "more writes",
                Duration.ofMinutes(2),
                () -> writer.times() + " writes",
                () -> writer.times() > before + 10);
    }

    @Override
    public void close() {
        writer.close();
        searcher.close();
        writes.close();
        searches.close();
    }
}
