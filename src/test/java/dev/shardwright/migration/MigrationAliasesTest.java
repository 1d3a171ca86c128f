package dev.shardwright.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Cutover.Move;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.fakes.FakeIndex;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.NullSource;

/** After the switch, an alias leads to the same documents as on the source. */
class MigrationAliasesTest {
    private static final Duration LONG = Duration.ofMinutes(30);

    private ControlledMigration migration;

    private void start(String... spec) {
        migration = new ControlledMigration(spec);
        addGoods("goods-1");
    }

    private void addGoods(String name) {
        migration.addIndex(name);
        migration.source.indices.get(name).aliases.put("goods", true);
    }

    private void rebuild() {
        addGoods("goods-2");
        migration.source.indices.remove("goods-1");
    }

    private List<String> behindAlias() {
        return migration.target.indices.values().stream()
                .filter(index -> index.aliases.containsKey("goods"))
                .map(index -> index.name)
                .toList();
    }

    private FakeIndex addForeign(String name) {
        FakeIndex index = migration.target.add(new FakeIndex(name, "theirs", 1, Map.of()));
        index.aliases.put("goods", false);
        return index;
    }

    @ParameterizedTest
    @EnumSource(names = {"Waiting", "CatchUpRestoring", "Blocking", "DeltaRestoring"})
    void aCopyWhoseIndexWasDeletedLosesItsAliasesAndIsNamed(Phase phase) {
        start("cutover: {move: Proceed}");
        migration.clientFor(phase);
        rebuild();
        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
        assertThat(behindAlias()).containsExactly("goods-2");
        assertThat(migration.target.indices.get("goods-1").documents).hasSize(3);
        assertThat(migration.target.indices.get("goods-1").settings).containsEntry("index.hidden", "true");
        assertThat(migration.target.indices.get("goods-2").settings).doesNotContainKey("index.hidden");
        assertThat(migration.status().removedOnSource()).containsExactly("goods-1");
        assertThat(migration.condition("Succeeded").getMessage()).contains("without aliases: goods-1");
    }

    @Test
    void aRenamedCopyIsFoundByItsNewName() {
        start("cutover: {move: Wait}", "rename: {pattern: goods, replacement: new-goods}");
        migration.run(LONG);
        rebuild();
        assertThat(migration.move(Move.Proceed).run(LONG).result()).isEqualTo("True Switched");
        assertThat(behindAlias()).containsExactly("new-goods-2");
    }

    /** A write block does not prevent this, and no count shows it. */
    @Test
    void anAliasThatChangesUnderTheBlockIsCopiedInAnotherRound() {
        start("cutover: {move: Proceed}");
        migration.clientFor(Phase.DeltaRestoring);
        migration.source.indices.get("goods-1").aliases.put("goods", false);
        migration.source.indices.get("orders").aliases.put("goods", true);
        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
        assertThat(migration.target.indices.get("orders").aliases).isEqualTo(Map.of("goods", true));
        assertThat(migration.target.indices.get("goods-1").aliases).isEqualTo(Map.of("goods", false));
    }

    @Test
    void anAliasThatChangesJustBeforeTheSwitchPreventsIt() {
        start("cutover: {move: Proceed}");
        migration.clientFor(Phase.Switching);
        migration.source.indices.get("goods-1").aliases.clear();
        migration.source.indices.get("orders").aliases.put("goods", true);
        assertThat(migration.run(LONG).result()).isEqualTo("False SourceChanges");
        assertThat(migration.blocked()).isEmpty();
    }

    @ParameterizedTest
    @NullSource
    @EnumSource(names = {"Waiting", "DeltaRestoring"})
    void anotherIndexOfTheTargetInTheAliasIsLeftToTheUser(Phase phase) {
        start("cutover: {move: Proceed}");
        if (phase != null) {
            migration.clientFor(phase);
        }
        FakeIndex foreign = addForeign("test");
        assertThat(migration.run(LONG).result()).isEqualTo("Unknown AliasConflict");
        assertThat(migration.status().waitingFor()).contains("DELETE /test/_alias/goods");
        assertThat(migration.blocked()).isEmpty();
        assertThat(foreign.aliases).containsKey("goods");
        foreign.aliases.clear();
        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
    }

    @Test
    void anIndexThatAnEarlierMigrationHasCopiedMayBeInTheAlias() {
        start("cutover: {move: Proceed}", "indices: ['*', -goods-0]", "dryRun: true");
        addGoods("goods-0");
        assertThat(migration.run(LONG).status().checks().remarks())
                .anyMatch(text -> text.contains("not selected") && text.contains("goods"));
        addForeign("goods-0");
        assertThat(migration.run(LONG).result()).isEqualTo("Unknown DryRun");
        assertThat(migration.status().checks().remarks()).noneMatch(text -> text.contains("goods"));
    }

    @Test
    void withoutACutoverASharedAliasIsOnlyARemark() {
        start();
        addForeign("test");
        assertThat(migration.run(LONG).result()).isEqualTo("True Verified");
        assertThat(migration.status().checks().remarks()).anyMatch(text -> text.contains("alias goods"));
    }

    @Test
    void anIndexWithTheNameOfAnAliasIsAnObstacle() {
        start();
        addForeign("goods").aliases.clear();
        assertThat(migration.run(LONG).result()).isEqualTo("Unknown AliasConflict");
        assertThat(migration.status().startedAt()).isNull();
    }
}
