package dev.shardwright.cli.sizing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.lifecycle.IndexLifecycleSpec;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.lifecycle.plan.LifecyclePlan;
import dev.shardwright.lifecycle.plan.LifecycleStep;
import dev.shardwright.lifecycle.plan.ParsedSpec;
import dev.shardwright.lifecycle.plan.SnapshotLookup;
import dev.shardwright.lifecycle.plan.age.IndexFacts;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Writes into dated indices day by day, and lets the real rules of an IndexLifecycle change them. Each night, the next index is
 * created first, then a snapshot is taken, and then the lifecycle runs.
 */
final class LifecycleReplay {
    private final IndexLifecycleSpec spec;
    private final ParsedSpec parsed;
    private final DateTimeFormatter dates;
    private final List<Index> indices = new ArrayList<>();

    private static final class Index {
        private final String name;
        private final Instant created;
        private int days;
        private boolean open = true;
        private boolean blocked;
        private Instant due = Instant.MIN;

        Index(String name, Instant created) {
            this.name = name;
            this.created = created;
        }
    }

    /**
     * The most that the cluster has held.
     *
     * @param daysOfIndices on the fullest day, how many days of data each index had
     * @param indices the most indices, open or closed
     */
    record Peak(List<Integer> daysOfIndices, int indices) {
        int days() {
            return daysOfIndices.stream().mapToInt(days -> days).sum();
        }
    }

    LifecycleReplay(IndexLifecycleSpec spec) {
        this.spec = spec;
        this.parsed = ParsedSpec.of(spec);
        // German weeks are those of ISO 8601.
        this.dates = DateTimeFormatter.ofPattern(spec.age().pattern().replace("xxxx", "YYYY"), Locale.GERMANY);
    }

    Peak run(LocalDate first, int days) {
        List<Integer> fullest = List.of();
        int mostDays = 0;
        int mostIndices = 0;
        for (int i = 0; i < days; i++) {
            LocalDate day = first.plusDays(i);
            Instant night = day.atStartOfDay().toInstant(ZoneOffset.UTC);
            String name = "logs-" + dates.format(day);
            if (indices.isEmpty() || !indices.getLast().name.equals(name)) {
                indices.add(new Index(name, night));
            }
            mostIndices = Math.max(mostIndices, indices.size());
            indices.removeIf(index -> !index.due.isAfter(night) && isDeleted(index, night));
            indices.getLast().days++;
            int held = indices.stream().mapToInt(index -> index.days).sum();
            if (held > mostDays) {
                mostDays = held;
                fullest = indices.stream().map(index -> index.days).toList();
            }
        }
        return new Peak(fullest, mostIndices);
    }

    /** Makes the changes that are due, and notes when the next one is. */
    private boolean isDeleted(Index index, Instant now) {
        SnapshotLookup snapshot = snapshotOf(index);
        while (true) {
            LifecyclePlan plan = LifecyclePlan.of(spec, parsed, facts(index), () -> snapshot, Map.of(), now);
            Optional<LifecycleStep> step = plan.due(now);
            if (step.isEmpty()) {
                assertThat(plan.kept()).allMatch(kept -> kept.reason().equals("AwaitsSnapshot"));
                index.due =
                        plan.steps().isEmpty() ? now : plan.steps().getFirst().at();
                return false;
            }
            switch (step.get().action()) {
                case Delete -> {
                    return true;
                }
                case Open -> index.open = true;
                case Close -> index.open = false;
                case Optimize -> index.blocked = true;
            }
        }
    }

    /** A snapshot has a closed index, but not the number of its documents. */
    private static SnapshotLookup snapshotOf(Index index) {
        Snapshot snapshot = new Snapshot();
        snapshot.setMetadata(new ObjectMetaBuilder().withName("nightly").build());
        Long documents = index.open ? Long.valueOf(1) : null;
        IndexCount count = new IndexCount(
                index.name, 1, documents, documents, documents, documents, index.open ? null : "closed", List.of());
        return new SnapshotLookup.Found(
                snapshot,
                "bucket",
                new Counts("nightly", List.of(index.name), Map.of(index.name, count), "", List.of(), Map.of()),
                Optional.empty());
    }

    private static IndexFacts facts(Index index) {
        Map<String, String> settings = new HashMap<>();
        settings.put("index.creation_date", Long.toString(index.created.toEpochMilli()));
        settings.put("index.blocks.write", Boolean.toString(index.blocked));
        IndexDetails details = new IndexDetails(
                index.name, index.name, index.open, false, Optional.empty(), 1, 1, 0, List.of(), settings);
        return new IndexFacts(
                List.of(details),
                List.of(),
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(index.name, Optional.empty()),
                Map.of(),
                Map.of(),
                List.of());
    }
}
