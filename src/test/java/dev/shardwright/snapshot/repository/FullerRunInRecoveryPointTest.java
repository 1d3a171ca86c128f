package dev.shardwright.snapshot.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeSnapshot;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FullerRunInRecoveryPointTest {
    private final LostCluster bucket = new LostCluster();

    @BeforeEach
    void clusterLives() {
        bucket.writer = FakeElasticsearch.UUID;
        bucket.world.schedules.add(Serialization.unmarshal("""
                metadata: {name: nightly, namespace: ns}
                spec: {schedule: '@daily', template: {spec: {repositoryRef: {name: backups}}}}
                """, SnapshotSchedule.class));
    }

    private FakeSnapshot run(int hour, int documents) {
        return run(hour, documents, "orders=" + documents);
    }

    private FakeSnapshot run(int hour, int documents, String indices) {
        FakeSnapshot run = bucket.run("nightly", hour, LostCluster.ALL, indices);
        bucket.world.snapshots.add(
                Serialization.unmarshal("""
                metadata: {name: run, namespace: ns, uid: u%d, labels: {shardwright.dev/schedule: nightly}}
                spec: {repositoryRef: {name: backups}}
                status:
                  snapshot: %s
                  finishedAt: x
                  conditions: [{type: Succeeded, status: 'True'}]
                  applicationData: {at: '%s', indices: 1, documents: %d}
                """.formatted(hour, run.name, run.start, documents), Snapshot.class));
        return run;
    }

    @Test
    void fullestRunIsNamedWithoutAnAlarm() {
        FakeSnapshot full = run(1, 1000);
        run(2, 300);
        FakeSnapshot newest = run(3, 100);
        RecoveryPoint point = bucket.point("");
        assertThat(point)
                .returns(RecoveryPoint.Outcome.Restores, RecoveryPoint::outcome)
                .returns(newest.name, RecoveryPoint::snapshot)
                .returns(full.name, RecoveryPoint::fuller)
                .returns(null, RecoveryPoint::action);
        assertThat(point.message()).contains(full.name + " has 1000 documents", newest.name + " has 100 documents");
        assertThat(bucket.point("since: '" + newest.start + "'").fuller()).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            orders=900 users=50          | orders=1 users=50 | orders --replace
            orders=900 users=50 .kept=99 | users=20          | orders users --replace
            a$(b)'c=900 users=50         | users=50          | 'a$(b)'\\''c' --replace
            a=9 b=9 c=9 d=9 e=9 f=9 g=9 h=9 i=9 j=9 k=9 z=1 | z=1 | '*' --to 'copy-*'
            """)
    void commandNamesTheIndicesThatHaveLostData(String before, String after, String words) {
        FakeSnapshot full = run(1, 1000, before);
        run(2, 100, after);
        RecoveryPoint point = bucket.point("");
        assertThat(point.remedies())
                .singleElement()
                .extracting(Remedy::text)
                .isEqualTo("kubectl shardwright restore es " + words + " --snapshot " + full.name
                        + " --repository backups -n ns");
        assertThat(point.message())
                .contains("If data was deleted by mistake, restore it")
                .endsWith(point.remedies().getFirst().sentence());
    }

    @Test
    void smallerDeletionAndOldDropAreNotNamed() {
        run(1, 9000);
        run(200, 1000);
        run(224, 600);
        assertThat(bucket.point("").fuller()).isNull();
    }
}
