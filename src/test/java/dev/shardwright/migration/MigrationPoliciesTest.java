package dev.shardwright.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Cutover.Move;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.base.elasticsearch.definition.Definition.Kind;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedResource.PutBack;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Lifecycle policies work on the target after the switch, and not before. */
class MigrationPoliciesTest {
    private static final String PROCEED = "cutover: {move: Proceed, service: {name: search}}";
    private static final Duration LONG = Duration.ofMinutes(30);

    private final ControlledMigration migration = new ControlledMigration(PROCEED);

    private static List<String> managed(MigrationWorld world) {
        return new Application(world.target, world.targetDefinitions).managed();
    }

    private void assertSwitchesWithPolicies() {
        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
        assertThat(managed(migration)).containsExactly("logs", "orders");
        assertThat(migration.status().pendingPolicies()).isEmpty();
    }

    @Test
    void noPolicyWorksBeforeTheSwitch() {
        Application.install(migration.targetDefinitions);
        for (Phase phase : List.of(Phase.Waiting, Phase.Blocking, Phase.Switching, Phase.StartingPolicies)) {
            assertThat(managed(migration.clientFor(phase))).as("%s", phase).isEmpty();
        }
        assertThat(migration.service.orElseThrow().getSpec().getExternalName()).isEqualTo("new.example.org");
        assertSwitchesWithPolicies();
    }

    @Test
    void withoutACutoverThePolicyIsCreatedAfterTheCount() {
        ControlledMigration copy = new ControlledMigration().clientFor(Phase.Restoring);
        assertThat(copy.targetDefinitions.created)
                .contains("IndexTemplate/app")
                .doesNotContain("LifecyclePolicy/month");
        assertThat(copy.run(LONG).result()).isEqualTo("True Verified");
        Application.in(copy).assertWorks("logs");
    }

    @Test
    void withoutACutoverTheSourceIsNeededAfterTheCopyOnlyForAMissingPolicy() {
        ControlledMigration complete = new ControlledMigration();
        Application.install(complete.targetDefinitions);
        complete.clientFor(Phase.Restoring).source.isUnreachable = true;
        assertThat(complete.run(LONG).result()).isEqualTo("True Verified");

        ControlledMigration lacking = new ControlledMigration().clientFor(Phase.Restoring);
        assertThat(lacking.setUnreachable(true).run(LONG).result()).isEqualTo("Unknown Unreachable");
        lacking.change(Migrations.withSpec(lacking.resource, "definitions: {skip: ['*']}"));
        lacking.target.isUnreachable = false;
        assertThat(lacking.run(LONG).result()).isEqualTo("True Verified");
    }

    @Test
    void aCopyThatTheSourceHasDeletedSinceGetsItsPolicyAndOtherIndicesDoNot() {
        migration.clientFor(Phase.Waiting).source.indices.remove("orders");
        migration.target.add(new FakeIndex("logs-of-others", "u", 1, Map.of()));
        assertSwitchesWithPolicies();
    }

    @Test
    void aPolicyThatTheUserHasSetIsNotReplaced() {
        migration.clientFor(Phase.StartingPolicies).targetDefinitions.put("LifecyclePolicy/year", "{}");
        migration.target.indices.get("logs").settings.put(Application.POLICY, "year");
        assertSwitchesWithPolicies();
        assertThat(migration.target.indices.get("logs").settings).containsEntry(Application.POLICY, "year");
    }

    @Test
    void aTargetWithoutPoliciesIsTheUsersDecision() {
        migration.targetDefinitions.unsupported.add(Kind.LifecyclePolicy);
        assertThat(migration.run(LONG).status().waitingFor()).contains("LifecyclePolicy/month cannot be copied");
        migration.change(Migrations.withSpec(migration.resource, PROCEED, "ignoreIndexSettings: [index.lifecycle.*]"));
        migration.stopAfter(1_800);
        assertThat(migration.migrate()).isTrue();
        assertThat(migration.result()).isEqualTo("True Switched");
        Application application = Application.in(migration);
        for (FakeIndex index : List.of(migration.target.indices.get("logs"), application.next("logs-2"))) {
            application.write(index);
            assertThat(index.settings).containsOnlyKeys("index.default_pipeline");
        }
    }

    /** The application may have written to the target, with or without a Service. */
    @Test
    void aTargetThatDoesNotAnswerAfterTheSwitchCausesNoRollBack() {
        ControlledMigration aliases = new ControlledMigration("cutover: {move: Proceed}");
        aliases.clientFor(Phase.StartingPolicies).setUnreachable(true).run(LONG);
        assertThat(aliases.result()).isEqualTo("Unknown Unreachable");
        assertThat(aliases.blocked()).containsExactly("logs", "orders");
        aliases.setUnreachable(false).source.isUnreachable = true;
        assertThat(aliases.run(LONG).result()).isEqualTo("True Switched");
    }

    @Test
    void theOperatorIsKilledAfterEachRequest() {
        boolean wasFinished = false;
        for (int request = 1; !wasFinished; request++) {
            ControlledMigration world = new ControlledMigration(PROCEED);
            world.storesJson = false;
            world.stopAfter(3_600);
            world.operator.stopAfterRequests(request);
            wasFinished = world.migrate();
            world.operator.disturb(0);
            if (world.status().switchedAt() == null) {
                assertThat(managed(world)).isEmpty();
            }
            assertThat(world.run(LONG).result()).as("request " + request).isEqualTo("True Switched");
            assertThat(world.status().definitions().copied())
                    .containsExactlyInAnyOrderElementsOf(world.targetDefinitions.created);
        }
    }

    /** It has restored the indices with their policies, and has copied no definition. */
    @ParameterizedTest
    @EnumSource(names = {"Waiting", "Blocking", "Switching"})
    void whatAnEarlierReleaseHasCopiedIsKeptAndNotSwitchedTo(Phase phase) {
        migration.children.keepsPolicies = true;
        migration.clientFor(phase).asEarlierVersion();
        var copies = List.copyOf(migration.target.indices.keySet());

        assertThat(migration.run(LONG).result()).endsWith("TargetNotPrepared");
        assertThat(migration.status().conditions())
                .anyMatch(condition -> condition.getType().equals("Stalled")
                        && condition.getStatus().equals("True")
                        && condition.getMessage().contains("an earlier release has begun"));
        assertThat(migration.target.indices).containsOnlyKeys(copies);
        assertThat(migration.targetDefinitions.stored).isEmpty();
        assertThat(migration.blocked()).isEmpty();
    }

    @Test
    void aStatusFromBeforeTheSwitchStopsNoPolicy() {
        migration.children.keepsPolicies = true;
        var before = migration.clientFor(Phase.Waiting).status();
        assertThat(migration.run(LONG).complete()).isTrue();
        migration.resource.setStatus(before.toBuilder().definitions(null).build());
        migration.move(Move.Wait).run(LONG);
        assertThat(managed(migration)).containsExactly("logs", "orders");
    }

    @ParameterizedTest
    @EnumSource(PutBack.class)
    void aMigrationThatLosesItsStatusStillStartsThePolicies(PutBack how) {
        migration.clientFor(Phase.StartingPolicies);
        migration.operator.lose("putSettings");
        migration.run(Duration.ofMinutes(1));
        assertThat(managed(migration)).isEmpty();
        migration.operator.disturb(0);
        migration.putBack(how);
        assertSwitchesWithPolicies();
    }

    @Test
    void aDeletedMigrationStartsThePoliciesOrNamesThem() {
        migration.clientFor(Phase.StartingPolicies).markDeleted().run(LONG);
        Application.in(migration).assertWorks("logs");
        assertThat(migration.blocked()).containsExactly("logs", "orders");

        ControlledMigration silent = new ControlledMigration(PROCEED);
        silent.clientFor(Phase.StartingPolicies)
                .setUnreachable(true)
                .markDeleted()
                .run(LONG);
        assertThat(silent.events).anyMatch(event -> event.contains("index.lifecycle.name to: month (logs, orders)"));
    }
}
