package dev.shardwright.snapshot.restore;

import static dev.shardwright.snapshot.restore.ReplaceWorld.REPLACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which aliases of the snapshot an index has after conflict: Replace. A boolean says whether a Snapshot resource knows them. */
class ReplaceAliasesTest {
    private ReplaceWorld world = new ReplaceWorld(REPLACE);

    private void inSnapshot(Map<String, Boolean> aliases, boolean isKnown) {
        world.cluster.stored.get("b").aliases.putAll(aliases);
        if (isKnown) {
            world.recordAliases();
        }
    }

    private String replace() {
        assertThat(world.restoreUnchecked())
                .as("%s", world.status().conditions())
                .isTrue();
        assertThat(world.succeeded().getReason())
                .as(world.succeeded().getMessage())
                .isEqualTo("Verified");
        return world.succeeded().getMessage();
    }

    private Map<String, Boolean> aliases() {
        return world.cluster.indices.get("b").aliases;
    }

    @Test
    void thoseThatNoIndexHasComeBackWithTheSwap() {
        inSnapshot(Map.of("reads", false, "writes", true), true);
        List<FakeIndex> early = new ArrayList<>();
        world.operator.before("reserveNames", () -> early.addAll(world.searchedBy("reads")));

        assertThat(replace()).doesNotContain("alias");

        assertThat(aliases()).isEqualTo(Map.of("reads", false, "writes", true));
        assertThat(early).isEmpty();
        world.assertReplaced("with aliases");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneThatHasMovedStaysWhereItIsAndAPresentOneKeepsItsOptions(boolean isKnown) {
        inSnapshot(Map.of("moved", false, "present", false, "free", false), isKnown);
        world.cluster.add(new FakeIndex("c", "c1", 1, Map.of())).aliases.put("moved", false);
        world.b.aliases.put("present", true);
        List<Integer> found = new ArrayList<>();
        world.beforeEachRequest(() -> found.add(world.searchedBy("moved").size()));

        assertThat(replace())
                .contains("no alias of the snapshot comes back", isKnown ? "free" : "no Snapshot resource");

        assertThat(aliases()).isEqualTo(Map.of("present", true));
        assertThat(found).containsOnly(1);
    }

    @Test
    void aliasesThatAreAllInUseAreNeverOnTwoIndices() {
        inSnapshot(Map.of("present", false), true);
        world.b.aliases.put("present", false);
        List<Integer> found = new ArrayList<>();
        world.beforeEachRequest(() -> found.add(world.searchedBy("present").size()));

        replace();

        assertThat(found).containsOnly(1);
    }

    @Test
    void whatAnotherClientTakesDuringTheRestoreIsLeftToIt() {
        inSnapshot(Map.of("moved", false, "written", false, "free", false), true);
        world.onceBefore("reserveNames", () -> world.cluster
                .add(new FakeIndex("written", "w1", 1, Map.of()))
                .aliases
                .put("moved", false));

        assertThat(replace()).contains("an index or a data stream has the name: written");

        assertThat(aliases()).containsOnlyKeys("free");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anotherWriteIndexPreventsAllAndTheResultSaysSo(boolean isKnown) {
        inSnapshot(Map.of("shop", true, "free", false), isKnown);

        assertThat(replace())
                .contains("Elasticsearch restores all aliases or none", isKnown ? "shop" : "no Snapshot resource");

        assertThat(aliases()).isEmpty();
        world.assertReplaced("without aliases");
    }

    @Test
    void anIndexWithTheNameOfAnAliasIsNamedBeforehand() {
        world = new ReplaceWorld(REPLACE, "dryRun: true");
        inSnapshot(Map.of("written", false), true);
        world.cluster.add(new FakeIndex("written", "w1", 1, Map.of()));

        world.endsWith("DryRun");

        assertThat(world.status().preflight().notes()).anyMatch(note -> note.contains("has the name written"));
    }

    @Test
    void theSpecCanLeaveThemOut() {
        world = new ReplaceWorld(REPLACE, "includeAliases: false");
        inSnapshot(Map.of("free", false), true);

        replace();

        assertThat(aliases()).isEmpty();
    }

    @Test
    void theyComeBackWhereverTheOperatorIsKilled() {
        boolean wasKilled = true;
        for (int request = 0; wasKilled; request++) {
            world = new ReplaceWorld(REPLACE, "indices: [b]");
            inSnapshot(Map.of("free", true), true);
            int[] left = {request};
            world.operator.outcomes = receiver -> left[0]-- == 0 ? RequestOutcome.KilledAfter : RequestOutcome.Answered;

            wasKilled = !world.restoreUnchecked();
            replace();

            assertThat(aliases()).as("request %d", request).isEqualTo(Map.of("free", true));
            assertThat(world.cluster.indices.get("b").hidden).isFalse();
        }
    }
}
