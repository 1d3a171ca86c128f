package dev.shardwright.simulation;

import static dev.shardwright.simulation.ScriptedStory.spec;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.UpgradeSnapshotStatus;
import dev.shardwright.api.UpgradeSnapshotStatus.State;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.UpgradeFixtures;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.trial.resources.TrialPod;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No node has the new version before the snapshot has succeeded. The test plays the controller of Snapshots. */
@ExtendWith(NoOperatorLog.class)
@Tag("simulation")
class UpgradeSnapshotStoriesTest {
    private static final String POOLS = "master: 3, data: 2";
    private static final String NEW = "8.19.21";
    private static final String REQUIRED = "update: {snapshotBeforeUpgrade: true, trial: Auto}";
    private static final String NOT_SET = "update: {trial: Never}";
    private static final long MINUTE = 60_000;

    @ParameterizedTest
    @ValueSource(strings = {REQUIRED, NOT_SET})
    void noEvictionCrashOrGrowthUpgradesANodeFirst(String update) {
        story(d -> {
            d.apply(upgrade("master: 3, data: 3, ingest: 1", update));
            d.deletePod("es-data-0");
            d.await("the wait", world -> status(d) != null && status(d).since() != null);
            d.world().operator().crash();
            awaitSnapshot(d, 1);
            for (String node : List.of("es-master-1", "es-data-1")) {
                d.world().operator().crash();
                d.advance(2 * MINUTE);
                d.deletePod(node);
                d.advance(2 * MINUTE);
                assertThat(d.world().member(node)).isPresent();
            }
            assertThat(d.world().resource().condition("Ready", "True")).isPresent();
            d.crash("es-data-0");
            d.orphanPodsOf("es-master");
            d.advance(2 * MINUTE);
            end(d, "Completed");
            d.await("a new template", world -> world.store().list(StatefulSet.class).stream()
                    .anyMatch(UpgradeSnapshotStoriesTest::isNew));
            d.world().operator().crash();
            assertUpgradedAfter(d, 1);
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    void statefulSetThatIsDeletedBeforeItsTrialComesBackAfterTheSnapshot() {
        story(d -> {
            d.stopOperator();
            d.orphanPodsOf("es-data");
            d.apply(upgrade(POOLS, REQUIRED));
            d.startOperator();
            awaitSnapshot(d, 1);
            end(d, "Completed");
            assertUpgradedAfter(d, 1);
        });
    }

    @Test
    void upgradeWithoutARepositoryGoesOnWithAWarning() {
        ScriptRunner.succeeds(spec(POOLS), 1, d -> {
            d.apply(upgrade(POOLS, NOT_SET));
            d.await("the warning", world -> world.resource().live().getStatus().findings().stream()
                    .anyMatch(finding -> finding.message().contains("has no snapshot for a way back")));
            d.settle();
            assertThat(status(d).state()).isEqualTo(State.Skipped);
            assertThat(status(d).message()).contains("no writable SnapshotRepository");
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    void longSnapshotNeedsNoUser() {
        story(d -> {
            d.apply(upgrade(POOLS, NOT_SET));
            awaitSnapshot(d, 1);
            d.world().elasticsearch().runSnapshot(true);
            d.advance(3 * MINUTE);
            int writes = d.world().operator().statusWrites();
            d.advance(30 * MINUTE);
            assertThat(d.world().resource().condition("Stalled", "False").map(Condition::getReason))
                    .contains("TakingSnapshot");
            assertThat(d.world().operator().statusWrites()).isEqualTo(writes);
            d.world().elasticsearch().runSnapshot(false);
            end(d, "Completed");
            assertUpgradedAfter(d, 1);
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    void snapshotThatStandsStillIsFoundAlthoughTheOperatorRestarts() {
        story(d -> {
            d.apply(upgrade(POOLS, REQUIRED));
            awaitSnapshot(d, 1);
            d.world().elasticsearch().runSnapshot(true);
            start(d);
            d.advance(5 * MINUTE);
            d.stopOperator();
            d.advance(710 * MINUTE);
            d.startOperator();
            d.advance(2 * MINUTE);
            assertThat(d.world().resource().condition("Stalled", "False")).isPresent();
            assertThat(d.awaitStalled("UpgradeBlocked")).contains("has copied nothing", "kubectl delete essnap");
            d.world().store().remove(snapshots(d).getLast());
            d.world().elasticsearch().runSnapshot(false);
            awaitSnapshot(d, 1);
            end(d, "Completed");
            assertUpgradedAfter(d, 1);
        });
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @ValueSource(strings = {REQUIRED, NOT_SET})
    void snapshotIsRepeatedAfterFailuresAndAfterItsDeletion(String update) {
        story(d -> {
            d.apply(upgrade(POOLS, update));
            for (int attempt = 1; attempt <= 2; attempt++) {
                awaitSnapshot(d, attempt);
                end(d, "Partial");
                assertThat(d.awaitStalled("UpgradeBlocked")).contains("says Partial", "snapshotBeforeUpgrade: false");
            }
            awaitSnapshot(d, 3);
            d.advance(20_000);
            d.world().store().remove(snapshots(d).getLast());
            awaitSnapshot(d, 3);
            end(d, "Completed");
            assertUpgradedAfter(d, 3);
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    void upgradeThatIsRevertedAndRepeatedGetsANewSnapshot() {
        story(d -> {
            d.apply(upgrade(POOLS, REQUIRED));
            awaitSnapshot(d, 1);
            start(d);
            d.apply(spec(POOLS));
            d.await("the end of the wait", world -> status(d) == null);
            end(d, "Completed");
            d.advance(MINUTE);
            assertThat(status(d)).isNull();
            d.apply(upgrade(POOLS, REQUIRED));
            awaitSnapshot(d, 2);
            end(d, "Completed");
            assertUpgradedAfter(d, 2);
        });
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @ValueSource(strings = {REQUIRED, NOT_SET})
    void hibernatedClusterWakesWithItsOldVersion(String update) {
        story(d -> {
            d.apply(spec(POOLS, "hibernate: true"));
            d.await("no pods", world -> world.store().list(Pod.class).isEmpty());
            d.apply(upgrade(POOLS, update + "\nhibernate: true"));
            d.advance(12 * MINUTE);
            d.apply(upgrade(POOLS, update));
            awaitSnapshot(d, 1);
            end(d, "Completed");
            assertUpgradedAfter(d, 1);
        });
    }

    @Test
    void lossOfTheStatusNeitherReleasesTheUpgradeNorLosesItsSnapshot() {
        story(d -> {
            d.apply(upgrade(POOLS, NOT_SET));
            awaitSnapshot(d, 1);
            start(d);
            loseStatus(d);
            awaitSnapshot(d, 2);
            end(d, "Completed");
            assertUpgradedAfter(d, 2);
            loseStatus(d);
            assertUpgradedAfter(d, 2);
        });
    }

    private static void story(Consumer<ScriptRunner> script) {
        ScriptRunner.succeeds(spec(POOLS, "update: {trial: Auto}"), 3, d -> {
            d.world().store().create(UpgradeFixtures.repository("backups", UpgradeFixtures.READY));
            d.world().store().watch((kind, object, gone) -> {
                if (object instanceof Snapshot) {
                    d.world().operator().wake();
                } else if (isNew(object)) {
                    assertThat(snapshots(d))
                            .as("the Snapshots when %s gets the new version", Names.withKind(object))
                            .last()
                            .matches(snapshot -> Conditions.isTrue(snapshot, "Succeeded"));
                }
            });
            script.accept(d);
        });
    }

    private static boolean isNew(HasMetadata object) {
        return switch (object) {
            case Pod pod -> !TrialPod.is(pod) && NEW.equals(Observation.versionOf(pod.getMetadata()));
            case StatefulSet set ->
                NEW.equals(Observation.versionOf(set.getSpec().getTemplate().getMetadata()));
            default -> false;
        };
    }

    private static void assertUpgradedAfter(ScriptRunner d, int snapshots) {
        d.advance(MINUTE);
        d.settle();
        assertThat(d.world().store().list(Pod.class)).allMatch(UpgradeSnapshotStoriesTest::isNew);
        assertThat(snapshots(d)).hasSize(snapshots);
        assertThat(status(d).state()).isEqualTo(State.Taken);
        assertThat(status(d).snapshot())
                .isEqualTo(snapshots(d).getLast().getStatus().snapshot());
    }

    private static void loseStatus(ScriptRunner d) {
        d.stopOperator();
        d.advance(5_000);
        d.world().resource().replace(d.world().resource().live().getSpec());
        d.startOperator();
    }

    private static void awaitSnapshot(ScriptRunner d, int number) {
        d.await("Snapshot number " + number, world -> snapshots(d).size() == number);
    }

    /** A Snapshot that has not started is deleted when no upgrade waits for it. */
    private static void start(ScriptRunner d) {
        d.world().store().update(snapshots(d).getLast(), UpgradeSnapshotStoriesTest::started);
    }

    private static Snapshot started(Snapshot snapshot) {
        snapshot.setStatus(SnapshotStatus.none().toBuilder()
                .uuid("started")
                .snapshot("nightly")
                .build());
        return snapshot;
    }

    private static void end(ScriptRunner d, String reason) {
        d.world()
                .store()
                .update(
                        snapshots(d).getLast(),
                        last -> UpgradeFixtures.end(
                                last, reason, d.world().clock().instant()));
    }

    private static List<Snapshot> snapshots(ScriptRunner d) {
        return d.world().store().list(Snapshot.class);
    }

    private static UpgradeSnapshotStatus status(ScriptRunner d) {
        return d.world().resource().live().getStatus().upgradeSnapshot();
    }

    private static String upgrade(String pools, String more) {
        return spec(pools, more + "\nrestoreFrom: {repositoryRef: {name: backups}}")
                .replace("8.19.10", NEW);
    }
}
