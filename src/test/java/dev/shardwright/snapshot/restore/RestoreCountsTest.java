package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.verification.CarriedCounts;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.DocumentCount;
import dev.shardwright.snapshot.verification.IndexCount;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replica lagged when the snapshot was taken, or an index could not be counted or read. */
class RestoreCountsTest {
    private static final IndexCount FIVE = IndexCount.before(1, new DocumentCount("u", 5, 5));

    private final RestoreWorld world = new RestoreWorld(new CheckedCluster(), 1);
    private final Map<String, IndexCount> counted = new TreeMap<>();

    @ParameterizedTest
    @CsvSource({"1, 0, Verified", "200, 0, Verified", "1, 3, CountMismatch", "200, 3, CountMismatch"})
    void carriedCountOfAReplicaWithTheWritesOfItsPrimary(int indices, int lost, String result) {
        store(indices);
        counted.put("logs-000", IndexCount.before(1, new DocumentCount("u", 3, 5)));
        carry();
        lose(lost);
        world.endsWith(result);
    }

    @ParameterizedTest
    @CsvSource({"5, 3, 0, Verified", "3, 4, 0, Verified", "5, 3, 3, CountMismatch"})
    void configMapThatDoesNotRecordTheLag(int operations, int highest, int lost, String result) {
        store(1);
        String stored = "uuid: u\nshards: 1\nbefore: 3\nlowest: 3\nhighest: " + highest + "\noperations: " + operations;
        counted.put("logs-000", Serialization.unmarshal(stored, IndexCount.class));
        world.counts = Optional.of(counts());
        lose(lost);
        world.endsWith(result);
    }

    @ParameterizedTest
    @CsvSource({"3, 0, PartlyVerified", "200, 0, PartlyVerified", "200, 1, CountMismatch"})
    void neighboursOfAnUncountedIndexAreCompared(int indices, int lost, String result) {
        store(indices);
        counted.put("logs-001", IndexCount.uncounted(1, "it is closed"));
        carry();
        lose(lost);
        world.endsWith(result);
        assertThat(world.resource.getStatus().verification().indices()).isEqualTo(indices - 1);
    }

    @ParameterizedTest
    @CsvSource({"false, 0, Verified", "false, 1, CountMismatch", "true, 0, NothingToCompareWith"})
    void onlyIndexHasNoCountAfterTheSnapshot(boolean isReplaced, int lost, String result) {
        store(1);
        carry();
        counted.put(
                "logs-000",
                isReplaced
                        ? FIVE.after(new DocumentCount("other", 5, 5))
                        : FIVE.without("after the snapshot: it is closed"));
        world.counts = Optional.of(counts());
        lose(lost);
        world.endsWith(result);
    }

    @ParameterizedTest
    @CsvSource({"0, Verified", "1, CountMismatch"})
    void replicaLackedDeletions(int lost, String result) {
        store(1);
        world.cluster.stored.get("logs-000").delete("d3");
        world.cluster.stored.get("logs-000").delete("d4");
        counted.put("logs-000", IndexCount.before(1, new DocumentCount("u", 5, 7, 2)));
        carry();
        lose(lost);
        world.endsWith(result);
    }

    @ParameterizedTest
    @CsvSource({
        "operations, closed, NotCounted",
        "documents, closed, NotCounted",
        "documents, blocked, NotCounted",
        "documents, deleted, RestoreFailed"
    })
    void indexThatRefusesItsSamplesEndsTheRestore(String request, String change, String result) {
        RestoreWorld sampled = new RestoreWorld(new CheckedCluster(), "verification: CountsAndSamples");
        sampled.storeTwoIndices();
        sampled.operator.before(request, () -> {
            switch (change) {
                case "closed" -> sampled.cluster.indices.get("a").open = false;
                case "blocked" -> sampled.cluster.indices.get("a").settings.put("index.blocks.read", "true");
                default -> sampled.cluster.indices.remove("a");
            }
        });

        sampled.endsWith(result);

        assertThat(sampled.cluster.indices.get("b").settings).isEqualTo(Map.of("index.number_of_replicas", "1"));
    }

    @Test
    void samplesOfAnIndexThatCanBeCountedAreReadAgain() {
        RestoreWorld sampled = new RestoreWorld(new CheckedCluster(), "verification: CountsAndSamples");
        sampled.storeTwoIndices();
        AtomicInteger failures = new AtomicInteger(5);
        sampled.operator.problems = List.of(FailureKind.MALFORMED);
        sampled.operator.outcomes = receiver ->
                sampled.operator.request.equals("documents") && failures.getAndDecrement() > 0
                        ? RequestOutcome.LostBefore
                        : RequestOutcome.Answered;

        sampled.endsWith("Verified");
    }

    private void store(int indices) {
        for (int i = 0; i < indices; i++) {
            counted.put(world.store("logs-%03d".formatted(i), 5).name, FIVE);
        }
        world.counts = Optional.empty();
        world.stopAfter(100_000);
    }

    private Counts counts() {
        return new Counts(world.stored().name, List.copyOf(counted.keySet()), counted, "2026-05-01T12:00:00Z");
    }

    private void carry() {
        String text = CarriedCounts.text(counts(), Map.of()).orElseThrow();
        world.stored().metadata.put(SnapshotMetadata.COUNTS, text);
    }

    private void lose(int documents) {
        for (int i = 0; i < documents; i++) {
            world.cluster.stored.get("logs-000").documents.remove("d" + i);
        }
    }
}
