package dev.shardwright.snapshot.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.selection.CopyName;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.snapshot.restore.plan.record.Replacement;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Restore replaces the index orders. */
class SnapshotDuringReplaceTest {
    private static final String ID = "0f3a";
    private static final String RESTORED = CopyName.REPLACE.of(ID, "orders");

    private final FakeElasticsearch cluster = new FakeElasticsearch();

    @BeforeEach
    void fill() {
        cluster.repositories.put("repo", new RepositoryInfo("fs", Optional.empty(), Map.of()));
        add("offers", Map.of());
        add("orders", Map.of());
        add(RESTORED, Map.of(NewRestore.COPY_OF, ID)).hidden = true;
    }

    private FakeIndex add(String name, Map<String, String> settings) {
        return cluster.add(new FakeIndex(name, name + "-uuid", 1, settings));
    }

    private static void runFor(SnapshotWorld world, int seconds) {
        world.stopAfter(seconds);
        world.run();
    }

    private void swap() {
        cluster.indices.remove("orders");
        cluster.indices.get(RESTORED).aliases.put(CopyName.REPLACE.of(ID), false);
    }

    private void waitsAndThenSavesTheIndex(SnapshotWorld world) {
        runFor(world, 120);
        assertThat(world.succeeded().getReason()).isEqualTo("ClusterChanging");
        assertThat(cluster.changes).isEmpty();

        cluster.indices.remove(RESTORED);
        add("orders", Map.of());
        runFor(world, 300);
        assertThat(world.succeeded().getStatus()).isEqualTo("True");
        assertThat(world.counts().indices()).containsKey("orders");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "[o*]", "[orders]"})
    void aSnapshotWaitsWhileTheIndexIsMissing(String indices) {
        swap();
        waitsAndThenSavesTheIndex(new SnapshotWorld(cluster, 1, "indices: " + indices));
    }

    @Test
    void itWaitsIfTheIndexIsBlockedWhileItsDocumentsAreCounted() {
        SnapshotWorld world = new SnapshotWorld(cluster, 1, "ignoreUnavailable: true");
        world.operator.before("count", () -> {
            if (cluster.indices.containsKey(RESTORED)) {
                cluster.indices.get("orders").settings.put(Replacement.BLOCKED_BY, ID);
            }
        });
        waitsAndThenSavesTheIndex(world);
    }

    @Test
    void aReplacementThatDoesNotEndStopsNoBackup() {
        swap();
        SnapshotWorld world = new SnapshotWorld(cluster, 1);
        runFor(world, 4000);
        assertThat(world.succeeded().getStatus()).isEqualTo("True");
    }

    @Test
    void neitherTheDownloadNorAnOldMarkHoldsIt() {
        cluster.indices.get("offers").settings.put(Replacement.BLOCKED_BY, "earlier");
        SnapshotWorld world = new SnapshotWorld(cluster, 1);
        runFor(world, 120);
        assertThat(world.succeeded().getStatus()).isEqualTo("True");
    }
}
