package dev.shardwright.snapshot.restore.plan.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.snapshot.recovery.RecoveryPause;
import dev.shardwright.snapshot.recovery.plan.RecoveryRecordBuilder;
import dev.shardwright.snapshot.restore.RestoreFixtures;
import dev.shardwright.snapshot.restore.RestoreWorld;
import dev.shardwright.snapshot.restore.plan.MarkedChangesRule;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.Identity;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.RestoredIndex;
import dev.shardwright.snapshot.verification.PackedJson;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that may write templates has written the mark of an interrupted Restore. */
class ForgedMarkTest {
    private static final String REFRESH = "index.refresh_interval";

    private RestoreWorld world;

    /** The snapshot has the indices a and b. The cluster has a and payroll. */
    private void begin(String field) {
        world = new RestoreWorld(new CheckedCluster(), "conflict: Overwrite", field);
        world.stopAfter(3600);
        world.storeTwoIndices();
        world.cluster.add(new FakeIndex("a", "old", 2, Map.of()));
        world.cluster.add(new FakeIndex("payroll", "pay", 1, Map.of()));
    }

    private FakeIndex index(String name) {
        return world.cluster.indices.get(name);
    }

    private RestoreRecord record(String source, String target, Map<String, String> settings) {
        Identity is = CheckedCluster.identity(index(target));
        return new RestoreRecord(
                RestoreFixtures.PLACE,
                List.of(source),
                Map.of(source, target),
                Map.of(target, is),
                List.of(target),
                null,
                Map.of(target, new RestoredIndex(is, settings)),
                null,
                null);
    }

    private void runWith(RestoreRecord record) {
        world.cluster.marks.put(
                RestoreMark.name(world.resource),
                PackedJson.pack(new RestoreMark("s", null, null, record, null, null, null)));
        assertThat(world.restore()).isTrue();
        assertThat(world.succeeded().getReason()).isEqualTo("PutBack");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            indices: [a]                            | payroll
            indices: [a]                            | a
            indices: []                             | payroll
            indices: ['*', '-pay*']                 | payroll
            rename: {pattern: b, replacement: copy} | b
            """)
    void indexOfOthersIsNeitherChangedNorOpened(String field, String source) {
        begin(field);
        runWith(record(source, "payroll", Map.of(REFRESH, "-1")));
        assertThat(index("payroll").settings).doesNotContainKey(REFRESH);
        assertThat(world.succeeded().getMessage()).contains("not set back", "payroll");

        begin(field);
        index("payroll").open = false;
        runWith(record(source, "payroll", Map.of()));
        assertThat(index("payroll").open).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"index.blocks.write", "index.default_pipeline", "index.lifecycle.name"})
    void ownIndexGetsOnlyTheSettingsThatTheRestoreChanges(String key) {
        begin("indices: [a]");
        RestoreRecord record = record("a", "a", Map.of(key, "true", REFRESH, "5s"));
        runWith(record.with(CoverageBuilder.builder()
                .keptSettings(Map.of("a", Map.of(key, "true", "index.lifecycle.indexing_complete", "true")))
                .build()));
        assertThat(index("a").settings)
                .containsEntry(REFRESH, "5s")
                .containsEntry("index.lifecycle.indexing_complete", "true")
                .doesNotContainKey(key);
        assertThat(world.succeeded().getMessage()).contains("not set back", key);
    }

    @Test
    void clusterSettingsStay() {
        begin("indices: [a]");
        ClusterTuning tuning = new ClusterTuning(
                Map.of("cluster.routing.allocation.enable", "none", "indices.recovery.max_bytes_per_sec", "10mb"),
                "10mb");
        runWith(record("a", "a", Map.of())
                .with(CoverageBuilder.builder().tuning(tuning).build()));
        assertThat(world.written.stream().flatMap(status -> RestoreRecord.of(status).stream()))
                .isNotEmpty()
                .allMatch(record -> record.tuning().orElseThrow().changesNothing());
    }

    @Test
    void markOfARecoverySetsBackOnlyWhatAnAttemptSets() {
        begin("indices: []");
        Map<String, String> own = Map.of(
                "indices.recovery.max_bytes_per_sec",
                RecoveryRate.UNLIMITED.text(),
                "cluster.routing.allocation.node_concurrent_incoming_recoveries",
                "0");
        ClusterTuning genuine = new ClusterTuning(own, "0");
        assertThat(genuine.with(Map.of("action.destructive_requires_name", "true"))
                        .onlyOf(world.resource.getSpec(), RecoveryPause.ONLY_PRIMARIES.keySet()))
                .isEqualTo(genuine);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'targets':{'a':null}",
                "'targets':{},'made':{'a':null}",
                "'targets':{'a':'a'},'made':{'a':{'originals':{'index.refresh_interval':'1s'}}}",
                "'targets':{},'more':{'tuning':{}}"
            })
    void recordWithoutOneOfItsPartsIsUnreadable(String parts) {
        begin("indices: [a]");
        String mark = "{'snapshot':'s','record':{'names':[],'inTheWay':{},'closing':[]," + parts + "}}";
        world.cluster.marks.put(RestoreMark.name(world.resource), mark.replace('\'', '"'));
        assertThat(world.restore()).isTrue();
        assertThat(world.succeeded().getMessage()).contains("cannot be read");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            indices: [logs]                                   | .ds-logs-2026.05.01-000001 | .ds-logs-2026.05.01-000001
            rename: {pattern: '(.+)', replacement: 'copy-$1'} | .ds-logs-2026.05.01-000001 | .ds-copy-logs-2026.05.01-000001
            rename: {pattern: '(.+)', replacement: 'copy-$1'} | a                          | copy-a
            featureStates: [machine_learning]                 | .ml-state-000001           | .ml-state-000001
            """)
    void membersCopiesAndIndicesOfFeaturesAreOwnIndices(String field, String source, String target) {
        begin(field);
        world.cluster.add(new FakeIndex(target, "new", 1, Map.of()));
        RestoreRecord record = record(source, target, Map.of(REFRESH, "5s"))
                .withIndices(List.of("logs"), Map.of(source, target), null);
        MarkedChangesRule.Accepted accepted = MarkedChangesRule.withoutSnapshot(world.resource.getSpec(), List.of())
                .accept(record, RestoreFixtures.PLACE);
        assertThat(accepted.refused()).isEmpty();
        assertThat(accepted.record().undo()).isEqualTo(record.undo());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # The name of a member does not show its data stream.
            logs | legacy                    | logs  | true
            logs | .ds-old-2026.05.01-000001 | logs  | true
            # The members of a data stream with a mounted index are restored without it.
                 | .ds-logs-2026.05.01-000001 |      | true
            logs | legacy                    | other | false
            other | legacy                   | other | false
            """)
    void memberOfASelectedStreamIsOwnAlsoWithoutTheSnapshot(String marked, String index, String stream, boolean isOwn) {
        for (boolean hasResource : List.of(true, false)) {
            begin("indices: [logs]");
            world.cluster.snapshots.clear();
            world.snapshot = world.snapshot.filter(any -> hasResource);
            world.cluster.add(new FakeIndex(index, "new", 1, Map.of()));
            if (stream != null) {
                world.cluster.streams.add(new DataStreamInfo(stream, List.of(index)));
            }
            runWith(record(index, index, Map.of(REFRESH, "5s"))
                    .withIndices(List.of(marked == null ? index : marked), Map.of(index, index), null));
            assertThat(index(index).settings.containsKey(REFRESH)).isEqualTo(isOwn);
            assertThat(world.succeeded().getMessage().contains("not set back")).isEqualTo(!isOwn);
        }
    }

    @Test
    void textsOfTheMarkDoNotBecomeTheResult() {
        begin("indices: [a]");
        runWith(RecoveryRecordBuilder.builder()
                .cluster(List.of("DELETE /payroll"))
                .build()
                .into(record("a", "a", Map.of())));
        assertThat(world.status().overridden()).isNullOrEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"indices: [a]", "indices: []", "indices: ['a*']"})
    void ownChangesAreSetBackAlsoIfTheSnapshotIsGone(String field) {
        begin(field);
        world.cluster.snapshots.clear();
        runWith(record("a", "a", Map.of(REFRESH, "5s")));
        assertThat(index("a").settings).containsEntry(REFRESH, "5s");
        assertThat(world.succeeded().getMessage()).doesNotContain("not set back");
    }
}
