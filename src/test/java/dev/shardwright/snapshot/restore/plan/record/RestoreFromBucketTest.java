package dev.shardwright.snapshot.restore.plan.record;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.restore.RestoreWorld;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.verification.CarriedCounts;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A Restore has only the repository, and an empty cluster. */
public class RestoreFromBucketTest {
    private static RestoreWorld world(long seed, int indices, String... spec) {
        RestoreWorld world = new RestoreWorld(new CheckedCluster(), seed, spec);
        IntStream.range(0, indices).forEach(i -> world.store("logs-%04d".formatted(i), 5));
        world.countStored();
        Map<String, String> metadata = world.stored().metadata;
        metadata.put("other", "x".repeat(260));
        metadata.put(
                SnapshotMetadata.COUNTS,
                CarriedCounts.text(world.counts.orElseThrow(), metadata).orElseThrow());
        assertThat(Serialization.asJson(metadata)).hasSizeLessThanOrEqualTo(1024);
        world.counts = Optional.empty();
        world.stopAfter(100_000);
        return world;
    }

    public static void asRecovery(RestoreWorld world, int attempt) {
        world.setRecovery(true, false);
        world.resource.setStatus(null);
        world.resource.getMetadata().setName("es-recovery-x-" + attempt);
        world.resource
                .getMetadata()
                .setOwnerReferences(List.of(new OwnerReferenceBuilder()
                        .withApiVersion("shardwright.dev/v1alpha1")
                        .withKind("ElasticCluster")
                        .withName("es")
                        .withUid(world.kubernetes.clusterUid)
                        .build()));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 35, 300})
    void laterWritesAreAllowedForAndOneMissingDocumentIsFound(int indices) {
        RestoreWorld whole = world(1, indices);
        whole.cluster.stored.get("logs-0000").write("later", "x");
        assertThat(whole.endsWith("Verified"))
                .contains((indices * 5 + 1) + " documents in " + indices + (indices == 1 ? " index" : " indices"));
        RestoreWorld lacking = world(1, indices);
        lacking.cluster.stored.get("logs-0000").documents.remove("d0");
        assertThat(lacking.endsWith("CountMismatch")).contains("logs-0000 has 4 documents and should have 5");
    }

    @Test
    void indexWithoutANumberIsNeverCalledVerified() {
        RestoreWorld world = world(1, 3);
        world.store("logs-0001-new", 1);
        assertThat(world.endsWith("PartlyVerified")).contains("Not compared: logs-0001-new");
        world(1, 35, "indices: [logs-0007]").endsWith("Verified");
        world(1, 300, "indices: [logs-0007]").endsWith("NothingToCompareWith");
    }

    @ParameterizedTest
    @CsvSource({
        "'', nothing, 0b",
        "'', data,",
        "'', persistent,",
        "'', config,",
        "'', transient, 9mb",
        "'maxBytesPerSec: 200MB', persistent, 200mb",
        "'maxBytesPerSec: unlimited', data, 0b",
        "'maxBytesPerSec: 1gb', transient, 9mb"
    })
    void limitIsChangedOnlyForTheRestore(String spec, String has, String during) {
        RestoreWorld world = world(1, 2, spec);
        switch (has) {
            case "data" -> world.cluster.add(new FakeIndex("other", "o", 1, Map.of()));
            case "persistent" -> world.cluster.persistentSettings.put(RecoveryRate.SETTING, new TextNode("9mb"));
            case "transient" -> world.cluster.transientSettings.put(RecoveryRate.SETTING, new TextNode("9mb"));
            case "config" -> world.configureRate("9mb");
            default -> {}
        }
        Map<String, JsonNode> before = Map.copyOf(world.cluster.transientSettings);
        world.operator.before(
                "startRestore", () -> assertThat(world.cluster.transientSettings.get(RecoveryRate.SETTING))
                        .isEqualTo(TextNode.valueOf(during)));
        world.endsWith("Verified");
        assertThat(world.cluster.transientSettings).isEqualTo(before);
    }

    @Test
    void valueThatAUserSetsMeanwhileStays() {
        RestoreWorld world = world(1, 2);
        world.operator.before(
                "startRestore", () -> world.cluster.transientSettings.put(RecoveryRate.SETTING, new TextNode("9mb")));
        world.endsWith("Verified");
        assertThat(world.cluster.transientSettings).containsEntry(RecoveryRate.SETTING, new TextNode("9mb"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingStaysAfterAKillAtAnyRequest(boolean isDeleted) {
        for (int requests = 1; ; requests++) {
            RestoreWorld world = world(requests, 2, "clusterRef: {name: es}");
            asRecovery(world, 1);
            world.operator.before(
                    "startRestore", () -> assertThat(world.cluster.runsPolicies).isFalse());
            world.operator.stopAfterRequests(requests);
            if (world.restore()) {
                assertThat(requests).isGreaterThan(30);
                return;
            }
            if (isDeleted) {
                assertThat(world.delete()).isTrue();
                assertThat(world.cluster.transientSettings).doesNotContainKey(RecoveryRate.SETTING);
                world.cluster.mayChange = () -> true;
                asRecovery(world, 1);
            }
            assertThat(world.restore()).isTrue();
            assertThat(world.succeeded().getStatus())
                    .as(world.succeeded().getMessage())
                    .isEqualTo("True");
            assertThat(world.cluster.violations).isEmpty();
            assertThat(world.cluster.transientSettings)
                    .as("after %d requests", requests)
                    .isEmpty();
            assertThat(world.cluster.runsPolicies).isTrue();
        }
    }

    @Test
    void nextAttemptDeletesOnlyItsOwnIndicesAndOnlyBeforeClientsAreServed() {
        RestoreWorld world = world(1, 2, "clusterRef: {name: es}");
        asRecovery(world, 1);
        world.cluster.add(new FakeIndex("other", "o", 1, Map.of()));
        world.cluster.stored.get("logs-0000").documents.remove("d0");
        world.endsWith("CountMismatch");
        world.cluster.stored.get("logs-0000").write("d0", "0");

        asRecovery(world, 2);
        world.setRecovery(false, false);
        world.endsWith("PutBack");
        assertThat(world.cluster.indices).hasSize(3);
        world.cluster.mayChange = () -> !world.cluster.marks.isEmpty(); // the mark is the record of these deletions
        asRecovery(world, 1);
        world.endsWith("Verified");
        assertThat(world.cluster.indices).hasSize(3);
    }

    @Test
    void limitIsNamedOnlyIfItHoldsTheRestore() {
        ClusterTuning limited = new ClusterTuning(Map.of(), "40mb");
        assertThat(limited.limitAfter(400L << 20, Duration.ofSeconds(11)).orElseThrow())
                .contains(RecoveryRate.SETTING, "40mb");
        assertThat(limited.limitAfter(400L << 20, Duration.ofMinutes(5))).isEmpty();
        assertThat(new ClusterTuning(Map.of(), "0b").limitAfter(400L << 20, Duration.ofSeconds(11)))
                .isEmpty();
    }

    @Test
    void recoveryThatARestartHasInterruptedEndsSoThatTheNextOneStarts() {
        RestoreWorld world = world(1, 2, "clusterRef: {name: es}");
        asRecovery(world, 1);
        world.stopAfter(1);
        assertThat(world.restore()).isFalse();
        world.cluster.indices.get("logs-0000").shards.set(0, FakeIndex.Shard.LOST);
        world.stopAfter(100_000);
        assertThat(world.endsWith("RestoreFailed")).contains("interrupted");
    }
}
