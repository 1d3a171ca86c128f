package dev.shardwright.snapshot.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.verification.SnapshotNotes;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A snapshot says which of its indices were closed. */
class SnapshotNotesTest {
    private final FakeElasticsearch cluster = new FakeElasticsearch();

    private Optional<SnapshotNotes> notesWith(int closed) {
        cluster.repositories.put("repo", new RepositoryInfo("fs", Optional.empty(), Map.of()));
        for (int i = 0; i <= closed; i++) {
            cluster.add(new FakeIndex("archive-" + i, "u" + i, 1, Map.of())).open = i == closed;
        }
        SnapshotWorld world = new SnapshotWorld(cluster, 1);
        world.stopAfter(3600);
        assertThat(world.run()).isTrue();
        FakeSnapshot snapshot = cluster.snapshots.get(SnapshotWorld.NAME);
        assertThat(Serialization.asJson(snapshot.metadata)).hasSizeLessThanOrEqualTo(SnapshotMetadata.MOST_BYTES);
        return SnapshotNotes.in(snapshot.metadata, snapshot.marks);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "3, 0", "40, 1", "400, 1"})
    void onlyLongNotesNeedAMark(int closed, int marks) {
        assertThat(notesWith(closed).orElseThrow().closed()).hasSize(closed);
        assertThat(cluster.marks).hasSize(marks);
    }

    @Test
    void refusedMarkLeavesThemUnknown() {
        cluster.allowsMarks = false;
        assertThat(notesWith(40)).isEmpty();
    }
}
