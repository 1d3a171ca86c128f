package dev.shardwright.bench;

import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Figures;
import dev.shardwright.e2e.harness.Repeatedly;
import dev.shardwright.e2e.harness.Requests;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;

/** Makes one random spec edit per second, and measures whether the memory of the operator grows. */
final class RandomEdits {
    private static final String KEYS = "keys";
    private static final long SEED = 7;
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(5);
    /** Fractions of the total time. Early is the third and fourth tenth, and late is the last three tenths. */
    private static final double EARLY_FROM = 0.2;

    private static final double EARLY_TO = 0.4;
    private static final double LATE_FROM = 0.7;
    private static final double MAX_GROWTH = 1.05;

    private final Fleet fleet;
    private final List<ClusterManifest> manifests;
    private final Random random = new Random(SEED);

    private RandomEdits(Fleet fleet) {
        this.fleet = fleet;
        this.manifests = new ArrayList<>(fleet.manifests());
    }

    private record MemorySample(Instant at, double memory, OptionalDouble heap) {}

    static List<Line> measure(Installation installation, Fleet fleet) {
        fleet.namespace()
                .apply(new SecretBuilder()
                        .withNewMetadata()
                        .withName(KEYS)
                        .endMetadata()
                        .addToStringData(Map.of("bench.key", "value"))
                        .build());
        RandomEdits edits = new RandomEdits(fleet);
        OperatorProcess process = installation.process();
        OperatorEndpoint endpoint = installation.endpoint();
        List<MemorySample> samples = new CopyOnWriteArrayList<>();
        Instant began = Instant.now();
        double before = process.cpu();
        int made;
        try (Repeatedly editing = Repeatedly.every("edit", Duration.ofSeconds(1), edits::editOneSpec);
                Repeatedly sampling = Repeatedly.every(
                        "memory",
                        SAMPLE_INTERVAL,
                        () -> samples.add(new MemorySample(Instant.now(), process.memory(), endpoint.liveHeap())))) {
            Pause.of("an edit each second", BenchSetting.EDITS.seconds());
            made = editing.times();
            Console.print("  %d edits, %d memory samples".formatted(made, sampling.times()));
        }
        Instant ended = Instant.now();
        Requests requests = installation.requests(began, ended);
        double early = memory(samples, began, EARLY_FROM, EARLY_TO);
        double late = memory(samples, began, LATE_FROM, 1);
        List<Line> lines = new ArrayList<>(List.of(
                Line.of("edits", "random edits of specs, one a second", made, "")
                        .detail("writes: " + requests.writes()),
                Line.of(
                        "edits-cpu",
                        "CPU for a minute of them",
                        (process.cpu() - before) * 60 / BenchSetting.EDITS.number(),
                        "s"),
                Line.of("edits-memory", "resident memory in their last three tenths, median", late, "MB"),
                Line.of(
                        "edits-growth",
                        "against that of their third and fourth tenth",
                        late / early,
                        "",
                        Goal.atMost(MAX_GROWTH))));
        heap(samples)
                .ifPresent(mega -> lines.add(Line.of("edits-heap", "heap after the last full collection", mega, "MB")));
        return lines;
    }

    private static double memory(List<MemorySample> samples, Instant began, double from, double to) {
        Instant first = began.plusMillis(Math.round(BenchSetting.EDITS.number() * 1000 * from));
        Instant last = began.plusMillis(Math.round(BenchSetting.EDITS.number() * 1000 * to));
        return Figures.median(samples.stream()
                .filter(sample -> !sample.at().isBefore(first) && !sample.at().isAfter(last))
                .map(MemorySample::memory)
                .toList());
    }

    private static OptionalDouble heap(List<MemorySample> samples) {
        OptionalDouble last = samples.getLast().heap();
        return last.isPresent() ? OptionalDouble.of(last.getAsDouble() / 1e6) : last;
    }

    /** Changes the spec of a random cluster. Each kind of change causes a write by the operator. */
    private void editOneSpec() {
        int cluster = random.nextInt(manifests.size());
        ClusterManifest before = manifests.get(cluster);
        ClusterManifest after =
                switch (random.nextInt(4)) {
                    case 0 ->
                        before.put("/http", "{service: {annotations: {edit: \"%d\"}}}".formatted(random.nextInt()));
                    case 1 -> before.put("/placement", "{spread: %s}".formatted(other(before, "Preferred", "None")));
                    case 2 ->
                        before.put(
                                "/secureSettings",
                                before.spec().path("secureSettings").isEmpty() ? "[{secretName: " + KEYS + "}]" : "[]");
                    default -> before.putInPool("data", "replicas", dataNodes(before));
                };
        fleet.namespace().apply(after);
        manifests.set(cluster, after);
    }

    private static String other(ClusterManifest manifest, String one, String another) {
        return one.equals(manifest.spec().path("placement").path("spread").asText(one)) ? another : one;
    }

    private static String dataNodes(ClusterManifest manifest) {
        return manifest.pool("data").path("replicas").asInt() == 2 ? "3" : "2";
    }
}
