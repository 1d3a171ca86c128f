package dev.shardwright.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.Cutover.Move;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.migration.plan.ChildResources;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the status says after an attempt that has failed or was rolled back, and how the next one begins. */
class SecondAttemptTest {
    private static final String CUTOVER = "cutover: {move: Proceed, service: {name: search}}";
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration LONG = Duration.ofMinutes(30);

    private final ControlledMigration migration = new ControlledMigration(CUTOVER);

    private void setService(String host, Map<String, String> labels) {
        migration.service = Optional.of(new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("ns")
                .withName("search")
                .withResourceVersion("1")
                .withLabels(labels)
                .endMetadata()
                .withNewSpec()
                .withType("ExternalName")
                .withExternalName(host)
                .endSpec()
                .build());
    }

    private Migration addEarlier(Phase phase) {
        Migration earlier = Migrations.migration(CUTOVER);
        earlier.getMetadata().setName("first");
        earlier.getMetadata().setUid("first-uid");
        earlier.setStatus(MigrationStatus.none().toBuilder().phase(phase).build());
        migration.kubernetes.add(earlier);
        return earlier;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theServiceOfAnAttemptThatHasEndedOrIsGoneIsTakenOver(boolean exists) {
        setService("old.example.org", Map.of(Labels.MIGRATION, "first"));
        if (exists) {
            addEarlier(Phase.Ended);
        }
        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
        assertThat(migration.service.orElseThrow().getMetadata().getLabels()).containsEntry(Labels.MIGRATION, "move");
    }

    @ParameterizedTest
    @EnumSource(names = {"Waiting", "Blocking", "Switched", "RollingBack"})
    void theServiceOfAMigrationThatCanStillSwitchItIsNot(Phase phase) {
        setService("old.example.org", Map.of(Labels.MIGRATION, "first"));
        addEarlier(phase);
        assertThat(migration.run(MINUTE).result()).isEqualTo("Unknown ServiceTaken");
        assertThat(migration.status().waitingFor()).contains("Migration first", "RollBack");
    }

    @Test
    void noAdviceDeletesTheService() {
        setService("new.example.org", Map.of(Labels.MIGRATION, "first"));
        assertThat(migration.run(MINUTE).status().waitingFor())
                .contains("does not point to the source")
                .doesNotContainIgnoringCase("delete");
        setService("old.example.org", Map.of());
        assertThat(migration.run(MINUTE).status().waitingFor())
                .endsWith("kubectl label service search shardwright.dev/migration=move -n ns");
        setService("old.example.org", Map.of(Labels.MIGRATION, "move"));
        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
    }

    @Test
    void theServiceDoesNotWaitForTheRepositories() {
        migration.children.make(new ChildResources(migration.resource).target());
        migration.children.repositories.get("move-target").getMetadata().setOwnerReferences(List.of());
        assertThat(migration.run(MINUTE).phase()).isEqualTo(Phase.Registering);
        assertThat(migration.service).isPresent();
    }

    @Test
    void theRepositoryOfAnEarlierAttemptIsFoundBeforeTheStart() {
        migration.children.make(new ChildResources(addEarlier(Phase.Ended)).source());
        assertThat(migration.run(MINUTE).result()).isEqualTo("Unknown NameTaken");
        assertThat(migration.status().waitingFor()).contains("fs.location", "kubectl delete esmig first -n ns");
        assertThat(migration.status().remedies())
                .extracting(Remedy::text)
                .containsExactly("kubectl delete esmig first -n ns");
        migration.children.repositories.clear();
        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
    }

    @Test
    void aBlockIsClaimedOnlyAfterTheAnswer() {
        migration.clientFor(Phase.Blocking);
        migration.source.failingRequests.add("blockWrites");
        migration.run(LONG);
        assertThat(migration.blocked()).isEmpty();
        assertThat(migration.written.stream().flatMap(status -> status.conditions().stream()))
                .filteredOn(condition -> condition.getType().equals("SourceWritable"))
                .isNotEmpty()
                .noneMatch(condition -> condition.getStatus().equals("False"));
    }

    @Test
    void aConfirmedBlockIsClaimedUntilItEnds() {
        migration.clientFor(Phase.DeltaSnapshotting);
        assertThat(migration.condition("SourceWritable").getStatus()).isEqualTo("False");
        migration.move(Move.RollBack).setUnreachable(true).run(MINUTE);
        assertThat(migration.condition("SourceWritable").getStatus()).isEqualTo("False");
    }

    private String rollBack() {
        assertThat(migration.move(Move.RollBack).run(LONG).phase()).isEqualTo(Phase.Ended);
        return migration.condition("Succeeded").getMessage();
    }

    @Test
    void aRollBackNamesTheIndicesThatWereWrittenToOrCreatedOnTheTarget() {
        migration.run(LONG).target.indices.get("orders").write("late", "1");
        migration.target.add(new FakeIndex("orders-next", "next", 1, Map.of())).write("first", "1");
        assertThat(rollBack())
                .endsWith("the source lacks these writes: orders, orders-next")
                .doesNotContain("the source has the documents");
    }

    @Test
    void aRollBackSaysThatNothingWasWritten() {
        migration.run(LONG);
        assertThat(rollBack()).contains("Nothing was written");
    }

    @Test
    void afterASwitchOfAnEarlierReleaseTheWritesAreNotKnown() {
        migration
                .run(LONG)
                .resource
                .setStatus(
                        migration.status().toBuilder().operationsAtSwitch(null).build());
        assertThat(rollBack()).endsWith("is only there");
    }
}
