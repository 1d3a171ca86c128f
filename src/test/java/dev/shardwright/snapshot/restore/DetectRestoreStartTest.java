package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.cluster.ShardRecovery;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.snapshot.restore.DetectRestoreStart.RestoreStart;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.Identity;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.RestoredIndex;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The operator must never start a second restore, or treat another client's index as restored. */
class DetectRestoreStartTest {
    private final CheckedCluster cluster = new CheckedCluster();

    private RestoreStart detect(Map<String, Identity> inTheWay) {
        return new DetectRestoreStart(
                        "r",
                        "s",
                        Set.of("a", "b"),
                        inTheWay,
                        Set.of("index.number_of_replicas", "index.refresh_interval"))
                .detect(RestoreFixtures.targetCluster(cluster), false);
    }

    private FakeIndex index(String name, String history) {
        FakeIndex index = new FakeIndex(name, name + "1", 2, Map.of("index.number_of_replicas", "1"));
        if (history != null) {
            index.settings.put(FakeIndex.HISTORY, history);
        }
        cluster.indices.put(name, index);
        return index;
    }

    private FakeIndex restored(String name, String repository, String snapshot) {
        FakeIndex index = index(name, "new");
        index.source = Optional.of(new ShardRecovery.Source(repository, snapshot, name));
        index.remembered = true;
        return index;
    }

    @Test
    void withoutTargetIndicesTheRestoreHasNotStarted() {
        index("other", null);
        assertThat(detect(Map.of())).isEqualTo(new RestoreStart.NotStarted(Map.of()));
    }

    @Test
    void openConflictingIndicesMustBeClosed() {
        index("a", null);
        index("b", "h").open = false;
        Map<String, Identity> known = Map.of("a", new Identity("a1", null), "b", new Identity("b1", "h"));
        assertThat(detect(known)).isEqualTo(new RestoreStart.NotStarted(Map.of("a", new Identity("a1", null))));
    }

    @Test
    void restoredIndicesAreRecognizedByTheirRecoverySource() {
        restored("a", "r", "s").settings.remove(FakeIndex.HISTORY);
        assertThat(detect(Map.of())).isInstanceOfSatisfying(RestoreStart.Started.class, ours -> assertThat(ours.made())
                .containsExactly(
                        Map.entry("a", new RestoredIndex(new Identity("a1", null), RestoreFixtures.originals()))));
    }

    @Test
    void restoredIndicesAreRecognizedBeforeAnyShardRecovers() {
        restored("a", "r", "s").shards.replaceAll(s -> FakeIndex.Shard.WAITING);
        assertThat(detect(Map.of())).isInstanceOf(RestoreStart.Started.class);
    }

    @Test
    void overwrittenIndicesAreRecognizedAsRestored() {
        restored("a", "r", "s");
        assertThat(detect(Map.of("a", new Identity("a1", "old")))).isInstanceOf(RestoreStart.Started.class);
        assertThat(detect(Map.of("a", new Identity("a1", null)))).isInstanceOf(RestoreStart.Started.class);
    }

    @Test
    void anIndexRestoredEarlierFromTheSameSnapshotDoesNotCount() {
        restored("a", "r", "s");
        Identity known = new Identity("a1", "new");
        assertThat(detect(Map.of("a", known))).isEqualTo(new RestoreStart.NotStarted(Map.of("a", known)));
    }

    @Test
    void afterANodeRestartTheOriginIsUnknown() {
        restored("a", "r", "s").remembered = false;
        assertThat(detect(Map.of())).isEqualTo(new RestoreStart.UnknownOrigin("a"));
        assertThat(detect(Map.of("a", new Identity("a1", "old")))).isEqualTo(new RestoreStart.UnknownOrigin("a"));
    }

    @Test
    void anIndexWithAnotherUuidBelongsToAnotherClient() {
        index("a", null);
        assertThat(detect(Map.of("a", new Identity("before", null)))).isEqualTo(new RestoreStart.NameTaken("a"));
        cluster.indices.get("a").open = false;
        assertThat(detect(Map.of("a", new Identity("before", null)))).isEqualTo(new RestoreStart.NameTaken("a"));
    }

    /** After a restart of its nodes, a new index does not show who created it. */
    @Test
    void aNewIndexWithoutARecoverySourceHasAnUnknownOrigin() {
        index("a", null);
        assertThat(detect(Map.of())).isEqualTo(new RestoreStart.UnknownOrigin("a"));
    }

    @Test
    void anIndexFromAnotherSnapshotOrRepositoryHasAnUnknownOrigin() {
        restored("a", "r", "other");
        assertThat(detect(Map.of())).isEqualTo(new RestoreStart.UnknownOrigin("a"));
        restored("a", "other", "s");
        assertThat(detect(Map.of())).isEqualTo(new RestoreStart.UnknownOrigin("a"));
    }
}
