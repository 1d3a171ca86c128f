package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.snapshot.clusters.TargetCluster;
import dev.shardwright.snapshot.restore.RestoreRecord.Identity;
import dev.shardwright.snapshot.restore.RestoreRecord.RestoredIndex;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Changes touch what they mean, and nothing else of its name. */
class SettingsChangeTest {
    private static final Identity MINE = new Identity("a1", null);
    private static final Identity OTHER = new Identity("a2", null);

    private final CheckedCluster cluster = new CheckedCluster();
    private final TargetCluster calls = Scenes.calls(cluster);
    private final FakeIndex index = new FakeIndex("a", "a1", 1, Map.of("index.number_of_replicas", "1"));

    SettingsChangeTest() {
        cluster.indices.put("a", index);
        cluster.made.add(MINE);
        cluster.replaceable.put("a", MINE);
    }

    private static SettingsChange wanting(Identity identity) {
        return new SettingsChange(
                Map.of("a", new RestoredIndex(identity, Map.of("index.number_of_replicas", "0"))),
                Map.of(),
                SettingsChange.Scope.SkipBlocked);
    }

    @Test
    void settingsAreSet() {
        assertThat(wanting(MINE).apply(calls)).isEmpty();
        assertThat(index.settings).containsEntry("index.number_of_replicas", "0");
    }

    @Test
    void settingsOfAnotherIndexAreLeftAlone() {
        assertThat(wanting(OTHER).apply(calls)).isEmpty();
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void whatIsSoAlreadyIsNotDoneAgain() {
        wanting(MINE).apply(calls);
        wanting(MINE).apply(calls);
        assertThat(cluster.changes).hasSize(1);
    }

    @Test
    void whatWasNotSetIsTakenAwayAgain() {
        index.settings.putAll(Map.of("index.number_of_replicas", "0", "index.refresh_interval", "-1"));
        new SettingsChange(Map.of("a", new RestoredIndex(MINE, Scenes.originals())), Map.of(), SettingsChange.Scope.All)
                .apply(calls);
        assertThat(index.settings).isEqualTo(Map.of("index.number_of_replicas", "1"));
    }

    @Test
    void anIndexWithABlockIsNotHurried() {
        index.settings.put("index.blocks.read_only", "true");
        assertThat(wanting(MINE).apply(calls)).isEmpty();
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void anIndexThatIsGoneNeedsNothing() {
        cluster.indices.clear();
        assertThat(wanting(MINE).apply(calls)).isEmpty();
    }

    @Test
    void aRecordIsUndoneInFull() {
        index.open = false;
        RestoreRecord record = Scenes.preparing(Map.of("a", MINE));
        record.undo().apply(calls);
        assertThat(index.open).isTrue();
    }

    @Test
    void anotherIndexIsNotOpened() {
        index.open = false;
        Scenes.preparing(Map.of("a", OTHER)).undo().apply(calls);
        assertThat(index.open).isFalse();
        assertThat(cluster.changes).isEmpty();
    }
}
