package dev.shardwright.bench.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.bench.BenchSetting;
import dev.shardwright.bench.FastWaiting;
import dev.shardwright.bench.Goal;
import dev.shardwright.bench.Installation;
import dev.shardwright.bench.Line;
import dev.shardwright.bench.LiveCluster;
import dev.shardwright.bench.Section;
import dev.shardwright.bench.TenTimes;
import dev.shardwright.bench.documents.TimedChanges.Change;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.TestNamespace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Measures changed mappings: the fixed cost with a small index, and the rate with large ones. */
public final class MappingSection implements Section {
    private static final int SMALL = 1_000;
    private static final int SMALL_RUNS = 3;
    private static final int WARM_UP = 10_000;
    /** The index with vectors has this fraction of the documents, because each takes much longer to index. */
    private static final int PER_VECTOR = 50;

    private final int documents = BenchSetting.DOCUMENTS.number();
    /** An image of the operator from before its fixed cost was lowered, which the nodes have. */
    private final Optional<String> earlierImage = Optional.ofNullable(System.getProperty("bench.earlier-image"));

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
                TestNamespace namespace = installation.namespace(name())) {
            String image = installation.operator().image();
            earlierImage.ifPresent(installation.operator()::use);
            try (LiveCluster live = new LiveCluster(namespace, DocumentsSection.manifest())) {
                TimedChanges changes = new TimedChanges(
                        namespace, new LoadedServer(live.clients().getFirst()));
                Optional<Change> earlier = earlierImage.map(before -> small("earlier", changes));
                earlierImage.ifPresent(before -> installation.operator().use(image));
                List<Line> lines = new ArrayList<>(fixedCost(small("small", changes), earlier));
                try {
                    if (documents > 0) {
                        lines.addAll(large(changes));
                        lines.addAll(vectors(changes));
                    }
                } catch (RuntimeException | AssertionError e) {
                    throw new IncompleteException(lines, e);
                }
                return lines;
            }
        }
    }

    /** The median of some changes of a small index. One change before them lets both programs compile their code. */
    private static Change small(String name, TimedChanges changes) {
        changes.ofDocuments(name + "-first", WARM_UP);
        return IntStream.range(0, SMALL_RUNS)
                .mapToObj(run -> changes.ofDocuments(name + run, SMALL))
                .sorted(Comparator.comparingDouble(Change::whole))
                .toList()
                .get(SMALL_RUNS / 2);
    }

    private static List<Line> fixedCost(Change small, Optional<Change> earlier) {
        List<Line> lines = new ArrayList<>();
        lines.add(Line.of("small", "1,000 documents: from the edit until Ready, median", small.whole(), "s")
                .detail(small.steps()));
        earlier.ifPresent(before -> {
            lines.add(Line.of("small-earlier", "with the earlier operator", before.whole(), "s")
                    .detail(before.steps()));
            lines.add(Line.of("to-earlier", "ratio", small.whole() / before.whole(), "", Goal.atMost(1.0 / 3)));
        });
        return lines;
    }

    private List<Line> large(TimedChanges changes) {
        LoadedServer server = changes.server();
        Change tenth = changes.ofDocuments("tenth", documents / TenTimes.FACTOR);
        Change all = changes.ofDocuments("all", documents);
        double reading = FastWaiting.seconds(() -> server.read("all-2"));
        server.create("alone");
        double writing = FastWaiting.seconds(
                () -> server.write("alone", IntStream.range(0, documents).toArray(), 0));
        server.delete("alone");
        List<Line> lines = new ArrayList<>(List.of(
                Line.of("blocked", "writes are blocked", all.blocked(), "s"),
                Line.of("blocked-tenth", "with a tenth of the documents", tenth.blocked(), "s"),
                Line.of("blocked-ratio", "ratio", all.blocked() / tenth.blocked(), "", Goal.atMost(1.5)),
                Line.of("whole", "from the edit until Ready, without a rate limit", all.whole(), "s")
                        .detail(all.steps()),
                Line.of("whole-tenth", "with a tenth of the documents", tenth.whole(), "s"),
                Line.of("reading", "reading alone", reading, "s"),
                Line.of("writing", "writing alone", writing, "s"),
                Line.of(
                        "to-servers",
                        "the whole change: ratio to three reads and one write",
                        all.whole() / (3 * reading + writing),
                        "",
                        Goal.atMost(1.25))));
        if (server.hasModule("reindex")) {
            server.create("reindexed");
            double seconds = FastWaiting.seconds(() -> server.reindex("all-2", "reindexed"));
            assertThat(server.count("reindexed")).isEqualTo(server.count("all-2"));
            server.delete("reindexed");
            lines.add(Line.of("reindex", "`_reindex`, which compares nothing and misses later writes", seconds, "s"));
        } else {
            Console.print("  _reindex is not measured: the server lacks the module reindex");
        }
        return lines;
    }

    private List<Line> vectors(TimedChanges changes) {
        int count = documents / PER_VECTOR;
        double writing = FastWaiting.seconds(() -> changes.server().createWithVectors("vectors-1", count));
        Change change = changes.of("vectors");
        String what = String.format(
                Locale.ROOT, "%,d vectors of %d dimensions: from the edit until Ready", count, LoadedServer.DIMENSIONS);
        return List.of(
                Line.of("vectors", what, change.whole(), "s").detail(change.steps()),
                Line.of("vectors-writing", "writing them alone", writing, "s"),
                Line.of("vectors-blocked", "writes are blocked", change.blocked(), "s"));
    }
}
