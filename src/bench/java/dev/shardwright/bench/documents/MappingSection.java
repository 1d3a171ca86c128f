package dev.shardwright.bench.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.bench.BenchSetting;
import dev.shardwright.bench.FastWaiting;
import dev.shardwright.bench.Goal;
import dev.shardwright.bench.Installation;
import dev.shardwright.bench.Line;
import dev.shardwright.bench.LiveCluster;
import dev.shardwright.bench.Section;
import dev.shardwright.bench.TenTimes;
import dev.shardwright.e2e.harness.Repeatedly;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Changes the type of a field with copyFrom, on one node, while a client writes through the alias. */
public final class MappingSection implements Section {
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(50);
    private static final int WARM_UP = 10_000;

    private static final String CONTENT = """
            clusterRef: {name: single}
            copyJob: {maxBytesPerSec: unlimited}
            indices:
              %1$s-2:
                copyFrom: %1$s-1
                settings: {number_of_replicas: 0}
                mappings:
                  properties: {time: {type: date}, customer: {type: keyword}, amount: {type: double}, text: {type: text}, payload: {type: binary}}
                aliases: {%1$s: {}}
            """;

    private final int documents = BenchSetting.DOCUMENTS.number();

    /** In seconds: from the edit until Ready, and for how long writes are refused. */
    private record Change(double whole, double blocked) {}

    @Override
    public String name() {
        return "mapping";
    }

    @Override
    public String title() {
        return String.format(
                Locale.ROOT, "A changed mapping for %,d documents of 1 kB: 1 shard, with a writer", documents);
    }

    @Override
    public List<Line> measure() {
        try (Installation installation = Installation.fresh();
                TestNamespace namespace = installation.namespace(name());
                LiveCluster live = new LiveCluster(namespace, DocumentsSection.manifest())) {
            Resources resources = new Resources(namespace);
            LoadedServer server = new LoadedServer(live.clients().getFirst());
            // The first change lets the server compile its code.
            change("first", WARM_UP, server, resources);
            Change tenth = change("tenth", documents / TenTimes.FACTOR, server, resources);
            Change all = change("all", documents, server, resources);
            double reading = FastWaiting.seconds(() -> server.read("all-2"));
            server.create("alone");
            double writing = FastWaiting.seconds(
                    () -> server.write("alone", IntStream.range(0, documents).toArray(), 0));
            return List.of(
                    Line.of("blocked", "writes are blocked", all.blocked(), "s"),
                    Line.of("blocked-tenth", "with a tenth of the documents", tenth.blocked(), "s"),
                    Line.of("blocked-ratio", "ratio", all.blocked() / tenth.blocked(), "", Goal.atMost(1.5)),
                    Line.of("whole", "from the edit until Ready, without a rate limit", all.whole(), "s"),
                    Line.of("whole-tenth", "with a tenth of the documents", tenth.whole(), "s"),
                    Line.of("reading", "reading alone", reading, "s"),
                    Line.of("writing", "writing alone", writing, "s"),
                    Line.of(
                            "to-servers",
                            "the whole change: ratio to the sum of both",
                            all.whole() / (reading + writing),
                            "",
                            Goal.atMost(1.75)));
        }
    }

    private static Change change(String alias, int count, LoadedServer server, Resources resources) {
        server.create(alias + "-1");
        server.write(alias + "-1", IntStream.range(0, count).toArray(), 0);
        server.send("PUT", "/" + alias + "-1/_alias/" + alias, "");
        server.awaitMerges(alias + "-1");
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
        double whole;
        try (Repeatedly writer = Repeatedly.every("writer", BETWEEN_WRITES, write)) {
            whole = FastWaiting.seconds(() -> {
                resources.apply("ClusterContent", alias, CONTENT.formatted(alias));
                resources.awaitByWatch(
                        ClusterContent.class,
                        alias,
                        content -> Conditions.isTrue(content, "Ready"),
                        Duration.ofMinutes(30));
            });
            assertThat(writer.times()).isPositive();
        }
        assertThat(server.count(alias)).isEqualTo(count + written.get());
        server.delete(alias + "-1");
        server.awaitMerges(alias + "-2");
        return new Change(
                whole, FastWaiting.seconds(refused.getFirst(), refused.getLast().plus(BETWEEN_WRITES)));
    }
}
