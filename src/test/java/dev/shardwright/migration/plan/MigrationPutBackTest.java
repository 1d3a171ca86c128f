package dev.shardwright.migration.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Cutover;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatus.PendingPolicy;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedResource.PutBack;
import dev.shardwright.migration.Application;
import dev.shardwright.migration.ControlledMigration;
import dev.shardwright.migration.MigrationMarks;
import dev.shardwright.migration.Migrations;
import dev.shardwright.migration.access.SourceIndices;
import dev.shardwright.snapshot.FakeMarks;
import dev.shardwright.times.SuiteShare;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A Migration that is created again without its status. */
class MigrationPutBackTest {
    private static final String RENAME = "rename: {pattern: '(.+)', replacement: 'new-$1'}";

    private static ControlledMigration migration() {
        ControlledMigration world = new ControlledMigration("cutover: {move: Proceed, service: {name: search}}");
        world.stopAfter(36_000);
        world.storesJson = false;
        return world;
    }

    private static ControlledMigration switched() {
        ControlledMigration world = migration();
        assertThat(world.migrate() && world.complete()).isTrue();
        assertThat(world.result()).isEqualTo("True Switched");
        world.source.changes.clear();
        return world;
    }

    /** Its children are gone, so nothing but the marks prevents new ones. */
    private static String again(ControlledMigration world, PutBack how) {
        world.children.snapshots.clear();
        world.children.restores.clear();
        world.children.repositories.clear();
        world.putBack(how);
        world.stopsAtTakenNames = true;
        world.operator.finish(() -> world.migrate()
                || (world.status().checks() != null && world.result().equals("Unknown IndexConflict")));
        return world.result();
    }

    private static boolean usesTarget(ControlledMigration world) {
        return new TrafficSwitch(world.resource)
                .pointsTo(world.resource.getSpec().target(), world.service);
    }

    @ParameterizedTest
    @EnumSource(PutBack.class)
    void switchedMigrationNeedsNoSourceAndGetsItsServiceBack(PutBack how) {
        ControlledMigration world = switched();
        world.source.isUnreachable = true;
        world.service = Optional.empty();
        assertThat(again(world, how)).isEqualTo("True Switched");
        assertThat(world.children.restores).isEmpty();
        assertThat(usesTarget(world)).isTrue();
    }

    private static void forge(
            ControlledMigration world, MigrationMark.State state, List<String> blocked, List<PendingPolicy> policies) {
        new MigrationMarks(FakeMarks.in(state == MigrationMark.State.Blocked ? world.source : world.target))
                .write(world.resource, new MigrationMark(state, "2026-05-01T12:00:00Z", null, blocked, 0L, policies));
    }

    @ParameterizedTest
    @CsvSource({
        "[], payroll, month, false",
        "[], logs, delete-at-once, false",
        "[logs], payroll, month, true",
        "[], .hidden, month, true"
    })
    void forgedMarkGivesNoPolicyThatTheMigrationWouldNotGive(
            String indices, String index, String policy, boolean isSourceGone) {
        ControlledMigration world = new ControlledMigration("cutover: {move: Proceed}", "indices: " + indices);
        world.stopAfter(3600);
        Application.install(world.targetDefinitions);
        FakeIndex other = world.target.add(new FakeIndex(index, "other", 1, Map.of()));
        world.source.isUnreachable = isSourceGone;
        forge(world, MigrationMark.State.Succeeded, List.of(), List.of(new PendingPolicy(policy, List.of(index))));
        world.migrate();
        assertThat(other.settings).doesNotContainKey(Application.POLICY);
        assertThat(world.condition("Succeeded").getMessage())
                .contains(isSourceGone ? "must confirm" : "would not make", index);
    }

    @Test
    void forgedMarkLiftsNoBlockOfOtherIndices() {
        ControlledMigration world = new ControlledMigration("cutover: {move: Proceed}", "indices: [logs]");
        world.stopAfter(3600);
        world.source.indices.values().forEach(index -> index.settings.put(SourceIndices.BLOCK, "true"));
        forge(world, MigrationMark.State.Blocked, List.of("logs", "orders"), List.of());
        world.migrate();
        assertThat(world.blocked()).containsExactly("orders");
        assertThat(world.condition("Succeeded").getMessage()).contains("would not make", "orders");
    }

    @Test
    void rollBackLiftsNoBlockOfOtherIndicesForAForgedMark() {
        ControlledMigration world = new ControlledMigration("cutover: {move: Proceed}", "indices: [logs]");
        world.stopAfter(3600);
        world.source.indices.values().forEach(index -> index.settings.put(SourceIndices.BLOCK, "true"));
        forge(world, MigrationMark.State.Succeeded, List.of("logs", "orders"), List.of());
        assertThat(world.migrate() && world.complete()).isTrue();
        assertThat(world.move(Cutover.Move.RollBack).migrate()).isTrue();
        assertThat(world.blocked()).containsExactly("orders");
        assertThat(world.condition("Succeeded").getMessage()).contains("would not make", "orders");
    }

    private static ControlledMigration withAlias(String field) {
        ControlledMigration world = new ControlledMigration("cutover: {move: Proceed}", field);
        world.source.indices.values().forEach(index -> index.aliases.put("app", false));
        return world;
    }

    /** The status and the children are lost when the target has the mark, and no policy has started. */
    private static ControlledMigration lostBeforeThePolicies(String field) {
        ControlledMigration world = withAlias(field).clientFor(MigrationStatus.Phase.StartingPolicies);
        world.operator.lose("putSettings");
        world.run(Duration.ofMinutes(1));
        world.operator.disturb(0);
        world.children.snapshots.clear();
        world.children.restores.clear();
        world.putBack(PutBack.FromGit);
        return world;
    }

    private static List<String> managed(ControlledMigration world) {
        return new Application(world.target, world.targetDefinitions).managed();
    }

    private static void runWithSource(ControlledMigration world, boolean isReachable) {
        world.source.isUnreachable = !isReachable;
        world.stopAfter(600);
        world.migrate();
    }

    @ParameterizedTest
    @ValueSource(strings = {"indices: [app]", "indices: [logs, app]", RENAME})
    void policiesStartAlthoughTheSourceDoesNotAnswerAtFirst(String field) {
        ControlledMigration world = lostBeforeThePolicies(field);
        runWithSource(world, false);
        assertThat(world.condition("Succeeded").getMessage()).doesNotContain("would not make");
        runWithSource(world, true);
        assertThat(world.result()).isEqualTo("True Switched");
        assertThat(managed(world)).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"indices: []", RENAME})
    void policiesOfIndicesThatTheSpecNamesNeedNoSource(String field) {
        ControlledMigration world = lostBeforeThePolicies(field);
        runWithSource(world, false);
        assertThat(world.result()).isEqualTo("True Switched");
        assertThat(managed(world)).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"indices: []", RENAME})
    void copyThatTheSourceHasDeletedSinceGetsItsPolicy(String field) {
        ControlledMigration world = lostBeforeThePolicies(field);
        world.source.indices.remove("orders");
        runWithSource(world, true);
        assertThat(managed(world)).hasSize(2);
    }

    @Test
    void waitForASourceThatIsGoneEndsAsAdvised() {
        String ignore = "ignoreIndexSettings: [index.lifecycle.name]";
        ControlledMigration world = lostBeforeThePolicies("indices: [app]");
        runWithSource(world, false);
        assertThat(world.status().waitingFor()).contains("month (logs, orders)", ignore);
        world.change(Migrations.withSpec(world.resource, "cutover: {move: Proceed}", "indices: [app]", ignore));
        runWithSource(world, false);
        assertThat(world.result()).isEqualTo("True Switched");
    }

    @ParameterizedTest
    @ValueSource(strings = {"indices: [app]", "indices: [app, orders]", "indices: [logs, app]"})
    void rollBackOpensTheIndicesOfAnAliasAlthoughTheSourceDidNotAnswerAtFirst(String field) {
        ControlledMigration world = withAlias(field);
        assertThat(world.run(Duration.ofHours(1)).complete()).isTrue();
        world.putBack(PutBack.FromGit);
        runWithSource(world, false);
        assertThat(world.result()).isEqualTo("True Switched");
        runWithSource(world.move(Cutover.Move.RollBack), true);
        assertThat(world.blocked()).isEmpty();
    }

    @Test
    void rollBackWithItsStatusOpensAnIndexThatHasLeftTheAlias() {
        ControlledMigration world = withAlias("indices: [app]").run(Duration.ofHours(1));
        assertThat(world.blocked()).contains("orders");
        world.source.indices.get("orders").aliases.clear();
        runWithSource(world.move(Cutover.Move.RollBack), true);
        assertThat(world.blocked()).isEmpty();
    }

    @Test
    void switchCanStillBeRolledBack() {
        ControlledMigration world = switched();
        again(world, PutBack.FromGit);
        assertThat(world.move(Cutover.Move.RollBack).migrate()).isTrue();
        assertThat(world.blocked()).isEmpty();
        assertThat(again(world, PutBack.FromGit)).isEqualTo("False RolledBack");
        assertThat(usesTarget(world)).isFalse();
        assertThat(Conditions.isTrue(world.resource, "Stalled")).isFalse();
    }

    @ParameterizedTest
    @EnumSource(PutBack.class)
    void emptyTargetDoesNotGetTheOutdatedSource(PutBack how) {
        ControlledMigration world = switched();
        world.target.indices.clear();
        world.target.marks.clear();
        world.service = Optional.empty();
        world.source.indices.values().forEach(world.source::unblockByOthers);
        assertThat(again(world, how)).isEqualTo("False PutBack");
        assertThat(world.source.changes).isEmpty();
        assertThat(world.target.indices).isEmpty();
        assertThat(world.service).isEmpty();
    }

    @Test
    void statusFromBeforeTheSwitchOverwritesNothing() {
        ControlledMigration world = switched();
        world.children.restores.keySet().removeIf(name -> name.contains("delta"));
        world.resource.setStatus(world.written.stream()
                .filter(status -> status.phase() == MigrationStatus.Phase.CatchUpSnapshotting)
                .findFirst()
                .orElseThrow());
        assertThat(world.migrate()).isTrue();
        assertThat(world.result()).isEqualTo("True Switched");
        assertThat(world.children.restores).hasSize(1);
    }

    @Test
    void migrationOfAnEarlierVersionGetsItsMarks() {
        ControlledMigration world = switched();
        world.source.marks.clear();
        world.target.marks.clear();
        world.resource.getMetadata().setAnnotations(Map.of());
        assertThat(world.complete()).isTrue();
        assertThat(again(world, PutBack.FromGit)).isEqualTo("True Switched");
    }

    @Test
    void copyWithoutCutoverIsNotRepeated() {
        ControlledMigration world = new ControlledMigration();
        assertThat(world.migrate() && world.complete()).isTrue();
        assertThat(again(world, PutBack.FromBackup)).isEqualTo("True AlreadyRestored");
        assertThat(world.children.snapshots).isEmpty();
    }

    /** The first resource is lost after each of its requests in turn. The second one meets random faults. */
    @ParameterizedTest
    @EnumSource(PutBack.class)
    void neverCopiesOverTheTargetAndLeavesNoBlockUnreported(PutBack how) {
        Set<String> results = new TreeSet<>();
        boolean wasFinished = false;
        for (int request = 1; !wasFinished; request += SuiteShare.step(5)) {
            ControlledMigration world = migration();
            world.operator.stopAfterRequests(request);
            wasFinished = world.migrate() && world.complete();
            boolean usedTarget = usesTarget(world);
            List<String> blocked = world.blocked();
            world.foreign.addAll(world.target.indices.keySet());
            world.operator.disturb(0.05);
            results.add(again(world, how));

            if (world.result().equals("True Switched")) {
                Application.in(world).assertWorks("logs");
            }
            String story = "request " + request + "\n" + String.join("\n", world.trace);
            assertThat(world.source.violations).as(story).isEmpty();
            if (usedTarget) {
                assertThat(usesTarget(world)).as(story).isTrue();
                assertThat(world.blocked()).as(story).isEqualTo(blocked);
                assertThat(world.children.restores).as(story).isEmpty();
            } else if (!usesTarget(world) && !world.blocked().isEmpty()) {
                assertThat(world.condition("Stalled").getMessage()).as(story).contains("stay blocked: logs, orders");
            }
        }
        assertThat(results).contains("False PutBack", "True Switched");
    }

    @ParameterizedTest
    @MethodSource("dev.shardwright.snapshot.FakeMarks#junk")
    @ValueSource(
            strings = {
                "{\"state\":\"Succeeded\",\"at\":\"a\\nb\"}",
                "{\"state\":\"Succeeded\",\"at\":\"2026-05-01T12:00:00Z\",\"blocked\":[\"a\\nb\"]}"
            })
    void unreadableMarkOfTheTargetOverwritesNothing(String junk) {
        ControlledMigration world = switched();
        Map<String, String> intact = Map.copyOf(world.target.marks);
        world.target.marks.replaceAll((name, text) -> junk);
        world.children.restores.keySet().removeIf(name -> name.contains("delta"));
        world.resource.setStatus(world.written.stream()
                .filter(status -> status.phase() == MigrationStatus.Phase.CatchUpSnapshotting)
                .findFirst()
                .orElseThrow());
        world.stopAfter(60);

        world.migrate();

        assertThat(world.children.restores).hasSize(1);
        assertThat(world.result()).isEqualTo("Unknown MarkUnreadable");
        assertThat(Conditions.isTrue(world.resource, "Stalled")).isTrue();

        world.target.marks.putAll(intact);
        world.stopAfter(600);
        world.migrate();
        assertThat(world.result()).isEqualTo("True Switched");
    }
}
