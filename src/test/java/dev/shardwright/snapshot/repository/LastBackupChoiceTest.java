package dev.shardwright.snapshot.repository;

import static dev.shardwright.snapshot.repository.LostCluster.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.snapshot.SnapshotMetadata;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The last backup of a handover is no run of a schedule, and has writes that all runs lack. */
class LastBackupChoiceTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "schedule: nightly", "schedule: nightly\nfollow: true"})
    void itIsChosenUntilTheNextRun(String fields) {
        LostCluster bucket = LostCluster.ofToday();
        bucket.run("nightly", 1, ALL, "orders=3");
        FakeSnapshot run = bucket.run("nightly", 5, ALL, "orders=4");
        Map<String, String> metadata = new HashMap<>(run.metadata);
        metadata.put(SnapshotMetadata.HANDOVER, "true");
        FakeSnapshot last = new FakeSnapshot("es-handover-0123456789-0123abcd", metadata, run.start, run.end);
        last.indices.putAll(run.indices);
        last.globalState = run.globalState;
        bucket.world.cluster.snapshots.remove(run.name);
        bucket.world.cluster.snapshots.put(last.name, last);

        assertThat(bucket.choice(fields).snapshot()).isEqualTo(last.name);
        FakeSnapshot next = bucket.run("nightly", 9, ALL, "orders=5");
        assertThat(bucket.choice(fields).snapshot()).isEqualTo(next.name);
    }
}
