package dev.shardwright.kibana.plan;

import static dev.shardwright.cluster.Fixtures.NOW;
import static dev.shardwright.cluster.UpgradeFixtures.READY;
import static dev.shardwright.cluster.UpgradeFixtures.end;
import static dev.shardwright.cluster.UpgradeFixtures.repository;
import static dev.shardwright.cluster.UpgradeFixtures.schedule;
import static dev.shardwright.cluster.UpgradeFixtures.suspendedSchedule;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.integrity.UpgradeSnapshotRule;
import dev.shardwright.base.integrity.UpgradeSnapshotScope;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.kibana.plan.rules.SnapshotWait;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the saved objects go before an upgrade, and which Snapshot counts as theirs. */
class UpgradeSnapshotTest {
    private static final String SAVED_OBJECTS = "indices: ['-*'], includeGlobalState: false, featureStates: [kibana]";

    private final List<SnapshotRepository> repositories =
            List.of(repository("partner", READY), repository("backups", READY));
    private final Map<String, Snapshot> existing = new HashMap<>();
    private Optional<RestoreFrom> from = Optional.empty();
    private SnapshotSchedule schedule = schedule("backups", "");

    @ParameterizedTest
    @ValueSource(strings = {"", "indices: ['*', '-logs-*']", SAVED_OBJECTS})
    void goesWhereAScheduleSavesTheSavedObjects(String selection) {
        schedule = schedule("backups", selection);
        assertThat(find()).isEqualTo(new UpgradeSnapshot("before", new UpgradeSnapshotRule.Take("backups")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"includeGlobalState: false", "featureStates: [none]", "featureStates: [security]"})
    void upgradeWaitsUntilARepositoryIsMeantForThem(String selection) {
        for (SnapshotSchedule other : List.of(schedule("partner", selection), suspendedSchedule("backups"))) {
            schedule = other;
            assertThat(SnapshotWait.of("before", find().state()).map(ResourceFinding::reason))
                    .contains(KibanaReason.SnapshotFailed);
        }
        from = Optional.of(RestoreFrom.defaults(repositories.getLast()));
        assertThat(find().state()).isEqualTo(new UpgradeSnapshotRule.Take("backups"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spec: {repositoryRef: {name: backups}, indices: [tiny], includeGlobalState: false}",
                "spec: {repositoryRef: {name: backups}, featureStates: [none]}",
                "spec: {repositoryRef: {name: of-another-cluster}}",
                "spec: {repositoryRef: {name: backups}}\n"
                        + "metadata: {uid: new, annotations: {shardwright.dev/origin: before/earlier}}"
            })
    void otherSnapshotWithItsNameDecidesNothing(String yaml) {
        UpgradeSnapshot next = new UpgradeSnapshot("before-2", new UpgradeSnapshotRule.Take("backups"));
        Snapshot other = add("before", yaml);
        assertThat(find()).isEqualTo(next);
        for (String reason : List.of("Failed", "Completed")) {
            end(other, reason, NOW);
            assertThat(find()).isEqualTo(next);
        }
        end(addOwn("before-2", "backups"), "Completed", NOW);
        assertThat(find().state()).isEqualTo(new UpgradeSnapshotRule.Taken());
    }

    @Test
    void snapshotOfAnEarlierReleaseInAnotherRepositoryCountsUnlessItFails() {
        Snapshot earlier = addOwn("before", "partner");
        earlier.setStatus(SnapshotStatus.none().toBuilder().uuid("started").build());
        assertThat(find().state()).isInstanceOf(UpgradeSnapshotRule.Running.class);
        end(earlier, "Completed", NOW);
        assertThat(find().state()).isEqualTo(new UpgradeSnapshotRule.Taken());
        end(earlier, "Failed", NOW);
        assertThat(find().state()).isEqualTo(new UpgradeSnapshotRule.Take("backups"));
    }

    @Test
    void upgradeWaitsIfOtherSnapshotsTakeAllNames() {
        for (int i = 0; i < UpgradeSnapshotScope.MOST_TAKEN_NAMES; i++) {
            addOwn(find().name(), "of-another-cluster");
        }
        assertThat(find().state()).isInstanceOf(UpgradeSnapshotRule.Unusable.class);
    }

    @Test
    void hasTheLabelsForAllObjectsAndNoOwner() {
        Kibana kibana = Serialization.unmarshal(
                "metadata: {name: kb, namespace: ns}\nspec: {metadata: {labels: {team: search}}}", Kibana.class);

        Snapshot snapshot = find().toCreate(kibana).orElseThrow();

        assertThat(snapshot.getMetadata().getLabels()).isEqualTo(Map.of("team", "search"));
        assertThat(snapshot.getMetadata().getOwnerReferences()).isEmpty();
    }

    private Snapshot addOwn(String name, String repository) {
        return add(name, "spec: {repositoryRef: {name: %s}, %s}".formatted(repository, SAVED_OBJECTS));
    }

    private Snapshot add(String name, String yaml) {
        Snapshot snapshot = Serialization.unmarshal(yaml, Snapshot.class);
        snapshot.getMetadata().setName(name);
        existing.put(name, snapshot);
        return snapshot;
    }

    private UpgradeSnapshot find() {
        return UpgradeSnapshot.find(
                "before",
                name -> Optional.ofNullable(existing.get(name)),
                repositories,
                UpgradeSnapshotScope.KIBANA.allowed(repositories, from, List.of(schedule)));
    }
}
