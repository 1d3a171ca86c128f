package dev.shardwright.snapshot.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.ApplicationData;
import dev.shardwright.api.snapshot.ByteProgress;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedResource.PutBack;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MeasurementTest {
    private final SnapshotWorld world = new SnapshotWorld(new FakeElasticsearch(), 1);

    @BeforeEach
    void fill() {
        world.cluster.snapshotDuration = Duration.ofSeconds(1);
        world.cluster.repositories.put("repo", new RepositoryInfo("fs", Optional.empty(), Map.of()));
        index("orders", 3);
        index(".kibana-event-log", 50);
    }

    private FakeIndex index(String name, int documents) {
        FakeIndex index = world.cluster.add(new FakeIndex(name, name + "-uuid", 1, Map.of()));
        IntStream.range(0, documents).forEach(id -> index.write("id" + id, "text"));
        return index;
    }

    private ApplicationData measured() {
        assertThat(world.measure()).isTrue();
        return world.status().applicationData();
    }

    @Test
    void indicesWithADotDoNotCountAndClosedOnesCountBySize() {
        index("archive", 7).open = false;
        assertThat(measured())
                .returns(2, ApplicationData::indices)
                .returns(1, ApplicationData::uncounted)
                .returns(3L, ApplicationData::documents)
                .returns(2000L, ApplicationData::bytes);
    }

    @Test
    void theAddedBytesAreThoseOfTheFinishedSnapshotOrAbsent() {
        world.run();
        assertThat(world.status().bytes()).as("a reading from before the end").isNull();
        measured();
        assertThat(world.status().bytes()).isEqualTo(new ByteProgress(2000, 2000));
    }

    @Test
    void theMeasurementDoesNotWaitForTheAddedBytes() {
        world.run();
        world.operator.lose("progress");
        assertThat(measured().bytes()).isEqualTo(1000);
        assertThat(world.status().bytes()).isNull();
    }

    @Test
    void snapshotOfAnEarlierReleaseIsMeasuredOnce() {
        world.run();
        assertThat(world.status().applicationData().documents()).isEqualTo(3);
        world.resource.setStatus(
                world.status().toBuilder().applicationData(null).build());
        index("later", 9);
        assertThat(measured().documents()).isEqualTo(3);

        int requests = world.operator.requests;
        world.measure();
        assertThat(world.operator.requests).isEqualTo(requests);
    }

    @Test
    void snapshotWithoutItsStatusAndItsCountsGetsTheSameNumbers() {
        ApplicationData first = measured();
        world.clock.advance(Duration.ofDays(1));
        world.cluster.indices.clear();
        world.kubernetes.stored(ConfigMap.class).clear();
        world.putBack(PutBack.FromBackup);
        assertThat(measured()).isEqualTo(first);
    }

    @Test
    void onlyAnExternalClusterMayNeedTooLongForTheSizes() {
        world.run();
        world.operator.lose("indexSizes");
        assertThat(measured().bytes()).isNull();
        world.repository
                .orElseThrow()
                .setSpec(Serialization.unmarshal(
                        "--- {external: {url: 'https://search.example.com'}, fs: {location: /s}}",
                        SnapshotRepositorySpec.class));
        assertThat(measured().bytes()).isZero();
    }

    @Test
    void noSizeIsRecordedForASnapshotThatCannotBeRead() {
        world.run();
        world.cluster.snapshots.clear();
        assertThat(measured().bytes()).isNull();
    }
}
