package dev.shardwright.bench;

import dev.shardwright.bench.SimulatedElasticsearch.Mode;
import dev.shardwright.e2e.harness.Console;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Runs rounds in which the last cluster responds or hangs, and compares the reconciles of the other clusters. */
final class HangingRounds {
    /** Per cluster. Causes enough reconciles for a meaningful 99th percentile. */
    private static final int CHANGES_PER_SECOND = 4;

    private final SimulatedClusters clusters;
    private final ReconcileRecording reconciles;
    private final Map<Mode, List<List<Double>>> rounds = new EnumMap<>(Mode.class);

    HangingRounds(SimulatedClusters clusters, ReconcileRecording reconciles) {
        this.clusters = clusters;
        this.reconciles = reconciles;
    }

    /**
     * The kinds of rounds alternate, because the load of the machine varies. All rounds of one kind are evaluated
     * together, because one round has too few reconciles above the 99th percentile.
     */
    List<Line> measure() {
        for (int round = 0; round < BenchSetting.ROUNDS.number(); round++) {
            for (Mode mode : Mode.values()) {
                clusters.last(mode);
                try (PodChanges changes = PodChanges.regular(clusters, CHANGES_PER_SECOND)) {
                    List<Double> found = PassesSection.window(reconciles, name -> !name.equals(clusters.lastName()));
                    Console.print("  %s: %d pod changes".formatted(mode, changes.made()));
                    rounds.computeIfAbsent(mode, m -> new ArrayList<>()).add(found);
                }
            }
        }
        clusters.last(Mode.ANSWERS);
        List<Line> lines = new ArrayList<>();
        for (double share : new double[] {0.99, 0.5}) {
            String name = share == 0.5 ? "median" : "99th percentile";
            String id = share == 0.5 ? "p50" : "p99";
            lines.add(Line.of(
                            id + "-answering",
                            "9 clusters beside one that answers: a reconcile, " + name,
                            of(Mode.ANSWERS, share),
                            "ms")
                    .detail("rounds: " + each(Mode.ANSWERS, share)));
            lines.add(ratio(id + "-accepting", "one that accepts and never answers", name, Mode.ACCEPTS, share));
            lines.add(ratio(
                    id + "-greeting",
                    "one that does the TLS handshake and never answers",
                    name,
                    Mode.HANDSHAKES,
                    share));
        }
        return lines;
    }

    private Line ratio(String id, String beside, String name, Mode mode, double share) {
        return Line.of(
                        id,
                        "beside " + beside + ": " + name + ", ratio",
                        of(mode, share) / of(Mode.ANSWERS, share),
                        "",
                        PassesSection.goal())
                .detail("ms in rounds: " + each(mode, share));
    }

    private double of(Mode mode, double share) {
        return Percentile.of(rounds.get(mode).stream().flatMap(List::stream).toList(), share);
    }

    private String each(Mode mode, double share) {
        return rounds.get(mode).stream()
                .map(round -> Figure.text(Percentile.of(round, share)))
                .toList()
                .toString();
    }
}
