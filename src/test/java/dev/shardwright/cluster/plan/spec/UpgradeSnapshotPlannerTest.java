package dev.shardwright.cluster.plan.spec;

import static dev.shardwright.cluster.Fixtures.NOW;
import static dev.shardwright.cluster.UpgradeFixtures.READY;
import static dev.shardwright.cluster.UpgradeFixtures.end;
import static dev.shardwright.cluster.UpgradeFixtures.repository;
import static dev.shardwright.cluster.UpgradeFixtures.schedule;
import static dev.shardwright.cluster.UpgradeFixtures.suspendedSchedule;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.SnapshotProgressStatus;
import dev.shardwright.api.UpgradeSnapshotStatus;
import dev.shardwright.api.UpgradeSnapshotStatus.State;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotSpec;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.RunningSnapshots;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import dev.shardwright.cluster.plan.context.UpgradeHold;
import dev.shardwright.cluster.plan.objects.KubernetesAction;
import dev.shardwright.cluster.plan.rules.NodeRule;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class UpgradeSnapshotPlannerTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String OLD = "8.19.4";
    private static final String NEW = "8.19.21";
    private static final String REQUIRED = "update: {snapshotBeforeUpgrade: true}";
    private static final String OFF = "update: {snapshotBeforeUpgrade: false}";

    private final List<Snapshot> snapshots = new ArrayList<>();
    private List<SnapshotRepository> repositories = List.of(repository("backups", READY));
    private List<SnapshotSchedule> schedules =
            List.of(schedule("backups", ""), schedule("spare", ""), schedule("older", ""));
    private UpgradeSnapshotStatus status;
    private List<SnapshotProgressStatus> progress = List.of();

    @Test
    void snapshotOfTheWholeClusterIsCreatedAfterItsWaitIsStored() {
        assertThat(reconcile(upgrade()).pools())
                .allMatch(target -> target.pool().isEmpty());
        assertThat(snapshots).isEmpty();
        settle(upgrade());
        assertThat(snapshots).singleElement().satisfies(snapshot -> {
            assertThat(snapshot.getMetadata().getName()).matches("es-before-8.19.21-[0-9a-f]{10}");
            assertThat(snapshot.getMetadata().getOwnerReferences()).isEmpty();
            assertThat(snapshot.getMetadata().getLabels())
                    .containsOnlyKeys(Labels.BEFORE_UPGRADE_OF, Labels.CLUSTER_UUID);
            assertThat(snapshot.getSpec().indices()).isEmpty();
            assertThat(snapshot.getSpec().includeGlobalState()).isTrue();
        });
    }

    @Test
    void repositoryOfRestoreFromComesFirst() {
        repositories = List.of(repository("older", READY), repository("backups", READY));
        settle(upgrade().with("restoreFrom: {repositoryRef: {name: backups}}"));
        assertThat(status.repository()).isEqualTo("backups");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "indices: [catalog], includeGlobalState: false",
                "indices: [catalog]",
                "indices: ['*', '-logs-*']",
                "includeGlobalState: false",
                "featureStates: [none]",
                "featureStates: [kibana, security]"
            })
    void repositoryThatGetsOnlyAPartNeverGetsTheWholeCluster(String selection) {
        SnapshotRepository partner = repository("partner", READY);
        schedules = List.of(schedule("partner", selection), schedule("backups", "indices: ['*']"));
        repositories = List.of(partner, repository("backups", "{type: Stalled, status: 'True'}"));
        assertImpossible(upgrade(), "SnapshotRepository backups");
        assertThat(snapshots).isEmpty();

        repositories = List.of(partner, repository("backups", READY));
        settle(upgrade());
        end(snapshots.getLast(), "Failed", NOW.minusSeconds(61));
        settle(upgrade());
        stall(snapshots.getLast());
        assertImpossible(upgrade(), "is stalled");
        assertThat(repositoriesOfAttempts()).containsExactly("backups", "backups");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "indices: ['*', '-cache-*']",
                "indices: [catalog], ignoreUnavailable: true, samples: 5",
                "includeGlobalState: false",
                "featureStates: [kibana]"
            })
    void withoutAPlaceForTheWholeClusterItSavesWhatTheScheduleSaves(String selection) {
        schedules = List.of(schedule("backups", selection));
        assertThat(settle(upgrade()).upgrade().holds()).isTrue();
        assertThat(snapshots)
                .extracting(Snapshot::getSpec)
                .containsExactly(schedules.getFirst().getSpec().template().spec());

        end(snapshots.getLast(), "Failed", NOW.minusSeconds(61));
        assertThat(settle(upgrade()).upgrade().holds()).isTrue();
        assertThat(snapshots.get(1).getSpec()).isEqualTo(snapshots.getFirst().getSpec());
        end(snapshots.getLast(), "Completed", NOW);
        assertThat(settle(upgrade()).upgrade().holds()).isFalse();
        assertThat(status.state()).isEqualTo(State.Taken);
        assertThat(status.schedule()).isEqualTo("nightly");

        UpgradeSnapshotStatus taken = status;
        status = null;
        schedules = List.of();
        settle(upgrade().version(NEW, NEW));
        assertThat(status.name()).as("after the loss of the status").isEqualTo(taken.name());
        assertThat(settle(upgrade().version(NEW, OLD)).problems().getFirst().message())
                .contains("as far as your schedule saves it");
    }

    @Test
    void snapshotOfAScheduleIsCompleteAndOutlivesItsResource() {
        schedules = List.of(schedule("backups", "indices: [catalog], partial: true, deletionPolicy: Delete"));
        settle(upgrade());
        assertThat(snapshots.getLast().getSpec().partial()).isFalse();
        assertThat(snapshots.getLast().getSpec().deletionPolicy()).isNull();
    }

    @Test
    void exportDoesNotStandInForTheBackup() {
        SnapshotRepository partner = repository("partner", READY);
        schedules =
                List.of(schedule("partner", "indices: [catalog]"), schedule("backups", "indices: ['*', '-logs-*']"));
        repositories = List.of(partner, repository("backups", "{type: Stalled, status: 'True'}"));
        assertImpossible(upgrade(), "SnapshotRepository backups");
        assertThat(snapshots).isEmpty();

        repositories = List.of(partner, repository("backups", READY));
        settle(upgrade());
        assertThat(repositoriesOfAttempts()).containsExactly("backups");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            indices: [audit-2024]        | indices: ['orders*', 'users*']  | indices: [audit-2024, 'orders*', 'users*']
            indices: [orders-1]          | indices: ['orders*']            | indices: ['orders*']
            indices: ['logs-*']          | indices: ['*', '-logs-*']       | indices: ['*', '-logs-*', 'logs-*']
            indices: ['*', '-a*', '-b*'] | indices: ['*', '-a*']           | indices: ['*', '-a*']
            indices: ['.a-1']            | indices: ['*-1']                | indices: ['.a-1', '*-1']
            indices: [a]                 | includeGlobalState: false       | indices: [a, '*']
            featureStates: [kibana]      | featureStates: [security]       | indices: ['*'], featureStates: [kibana, security]
            """)
    void snapshotHasWhatEachScheduleSaves(String first, String second, String expected) {
        schedules = List.of(schedule("backups", first), schedule("backups", second));
        schedules.getFirst().getMetadata().setName("archive");
        settle(upgrade());
        assertThat(snapshots)
                .extracting(Snapshot::getSpec)
                .containsExactly(
                        schedule("backups", expected).getSpec().template().spec());
        end(snapshots.getLast(), "Completed", NOW);
        assertThat(settle(upgrade()).upgrade().holds()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            spare   | indices: [audit-2024] | indices: ['orders*']
            spare   | indices: [logs-1]     | indices: ['*', '-logs-*']
            backups | indices: ['*', '-a*'] | indices: ['*', '-b*']
            """)
    void upgradeWaitsIfNoSnapshotCanHaveWhatEachScheduleSaves(String repository, String first, String second) {
        repositories = List.of(repository("backups", READY), repository("spare", READY));
        schedules = List.of(schedule(repository, first), schedule("backups", second));
        schedules.getFirst().getMetadata().setName("archive");
        assertImpossible(upgrade(), "archive, nightly");
        assertThat(status.message()).contains("spec.restoreFrom");
        assertThat(snapshots).isEmpty();
    }

    @Test
    void scheduleWithTheSameSelectionGetsTheNextAttempt() {
        repositories = List.of(repository("backups", READY), repository("spare", READY));
        schedules = List.of(schedule("backups", "indices: [a]"), schedule("spare", "indices: [a]"));
        settle(upgrade());
        end(snapshots.getLast(), "Failed", NOW.minusSeconds(61));
        settle(upgrade());
        assertThat(repositoriesOfAttempts()).containsExactly("backups", "spare");
    }

    @Test
    void snapshotThatSavesLessThanTheScheduleDecidesNothing() {
        schedules = List.of(schedule("backups", "indices: ['*', '-logs-*']"));
        reconcile(upgrade());
        end(forge(withSpec("repositoryRef: {name: backups}, indices: [tiny]")), "Completed", NOW);
        assertThat(settle(upgrade()).upgrade().holds()).isTrue();
        assertThat(snapshots).hasSize(2);
    }

    /** An earlier release has skipped the snapshot, or the user has turned it off for a moment. */
    @Test
    void upgradeThatHasBegunWithoutASnapshotFinishes() {
        repositories = List.of(repository("backups", "{type: Stalled, status: 'True'}"));
        Scene blocked = released().answers(a -> a.shards("logs/0: es-data-0", "logs/1: es-data-1"));
        for (Scene begun : List.of(released(), blocked, released().current("es-data-1"))) {
            settle(upgrade().with(OFF));
            assertThat(settle(begun).upgrade().holds()).isFalse();
            assertThat(status.state()).isEqualTo(State.Skipped);
        }
        assertThat(snapshots).isEmpty();
    }

    @Test
    void skippedSnapshotCountsOnlyAfterAStatefulSetHasTheVersion() {
        settle(upgrade().with(OFF));
        assertThat(settle(upgrade()).upgrade().holds()).isTrue();
        assertThat(snapshots).hasSize(1);
    }

    @Test
    void onlyRepositoryNeedsAnActiveScheduleOrRestoreFrom() {
        SnapshotSchedule deleted = schedule("backups", "");
        deleted.getMetadata().setDeletionTimestamp(NOW.toString());
        for (SnapshotSchedule other : List.of(suspendedSchedule("backups"), deleted, schedule("elsewhere", ""))) {
            schedules = List.of(other);
            assertImpossible(upgrade(), "spec.restoreFrom");
        }
        assertThat(snapshots).isEmpty();
        settle(upgrade().with("restoreFrom: {repositoryRef: {name: backups}}"));
        assertThat(repositoriesOfAttempts()).containsExactly("backups");
    }

    @Test
    void snapshotOfAnEarlierUpgradeIsNoConsent() {
        succeed();
        snapshots.getLast().getMetadata().setName("es-before-8.19.4-0123456789");
        status = null;
        schedules = List.of();
        assertImpossible(upgrade(), "spec.restoreFrom");
        assertThat(snapshots).hasSize(1);
    }

    /** Releases up to 629cba45 used any repository. */
    @Test
    void attemptThatTheStatusRecordsGoesOnButIsNotRepeatedThere() {
        settle(upgrade());
        schedules = List.of();
        assertThat(settle(upgrade().with(REQUIRED)).upgrade().needsUser()).isFalse();
        end(snapshots.getLast(), "Completed", NOW);
        settle(upgrade());
        assertThat(status.state()).isEqualTo(State.Taken);

        end(snapshots.getLast(), "SnapshotLost", NOW.minusSeconds(61));
        assertImpossible(upgrade(), "spec.restoreFrom");
        assertThat(snapshots).hasSize(1);
    }

    static Stream<Named<Consumer<Snapshot>>> forgeries() {
        return Stream.of(
                forgery("some indices", "repositoryRef: {name: backups}, indices: [tiny]"),
                forgery("an exclusion", "repositoryRef: {name: backups}, indices: ['*', '-payroll']"),
                forgery("no global state", "repositoryRef: {name: backups}, includeGlobalState: false"),
                forgery("no features", "repositoryRef: {name: backups}, featureStates: [none]"),
                forgery("another cluster", "repositoryRef: {name: spare}"),
                forgery("an export bucket", "repositoryRef: {name: partner}"),
                Named.of("an earlier snapshot", forged -> {
                    forged.getMetadata().setUid("new");
                    forged.getMetadata().getAnnotations().putAll(Origin.annotation(forged, "earlier"));
                }),
                Named.of("from a backup", forged -> label(forged, "velero.io/restore-name")),
                Named.of("subject to retention", forged -> label(forged, Labels.SCHEDULE)),
                Named.of("not watched", forged -> forged.getMetadata().setLabels(Map.of())),
                Named.of("being deleted", forged -> forged.getMetadata().setDeletionTimestamp(NOW.toString())),
                Named.of("deleted with an owner", forged -> forged.getMetadata()
                        .setOwnerReferences(List.of(
                                new OwnerReferenceBuilder().withName("job").build()))));
    }

    @ParameterizedTest
    @MethodSource("forgeries")
    void otherSnapshotWithTheExpectedNameDecidesNothing(Consumer<Snapshot> forgery) {
        repositories = List.of(repository("partner", READY), repository("backups", READY));
        for (Consumer<Snapshot> result : List.<Consumer<Snapshot>>of(
                forged -> end(forged, "Completed", NOW),
                forged -> end(forged, "Failed", NOW),
                UpgradeSnapshotPlannerTest::stall,
                forged -> {})) {
            snapshots.clear();
            status = null;
            reconcile(upgrade());
            for (int i = 0; i < 2; i++) {
                result.accept(forge(forgery));
            }
            assertThat(settle(upgrade()).upgrade().holds()).isTrue();
            assertThat(snapshots).hasSize(3);
            Snapshot own = snapshots.getLast();

            result.accept(forge(forgery));
            assertThat(settle(upgrade()).upgrade().holds()).isTrue();
            end(own, "Completed", NOW);
            settle(upgrade());
            assertThat(status.state()).isEqualTo(State.Taken);
            assertThat(status.name()).isEqualTo(own.getMetadata().getName());
        }
    }

    @Test
    void failuresInAnotherRepositoryDoNotEndTheWait() {
        repositories = List.of(repository("backups", READY), repository("spare", READY));
        Consumer<Snapshot> inSpare = withSpec("repositoryRef: {name: spare}");
        reconcile(upgrade());
        for (int i = 0; i < 2; i++) {
            end(forge(inSpare), "Failed", NOW.minus(Duration.ofMinutes(5)));
        }
        settle(upgrade());
        assertThat(repositoriesOfAttempts()).containsExactly("spare", "spare", "backups");

        stall(forge(inSpare));
        assertThat(settle(upgrade()).upgrade().holds()).isTrue();
        assertThat(status.repository()).isEqualTo("backups");
    }

    /** A webhook that changes each new Snapshot would otherwise cause snapshots without end. */
    @Test
    void upgradeNeedsAUserIfOtherSnapshotsTakeAllNames() {
        reconcile(upgrade());
        for (int i = 0; i < 10; i++) {
            forge(withSpec("repositoryRef: {name: backups}, indices: [tiny]"));
        }
        assertThat(settle(upgrade()).upgrade().needsUser()).isTrue();
        assertThat(status.message()).contains(snapshots.getFirst().getMetadata().getName());
        assertThat(snapshots).hasSize(10);

        snapshots.clear();
        waitLong();
        settle(upgrade());
        assertThat(snapshots).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"repositoryRef: {name: backups}, indices: [tiny]", "repositoryRef: {name: spare}"})
    void otherSnapshotIsNotReportedAsTheWayBack(String spec) {
        succeed();
        withSpec(spec).accept(snapshots.getLast());
        status = null;
        settle(upgrade().version(NEW, NEW));
        assertThat(status).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"update: {trial: Auto}", "paused: true", "hibernate: true"})
    void snapshotWaitsUntilTheUpgradeCanStart(String field) {
        assertThat(settle(upgrade().wantsWith(field)).upgrade().holds()).isTrue();
        assertThat(snapshots).isEmpty();
        assertThat(status.since()).isNull();
    }

    @Test
    void falseEndsTheWaitForABrokenBucket() {
        repositories = List.of(repository("backups", "{type: Stalled, status: 'True'}"));
        assertImpossible(upgrade(), "SnapshotRepository backups");
        assertThat(reconcile(upgrade().with(OFF)).pools())
                .anyMatch(target -> target.pool().isPresent());
    }

    @Test
    void falseTakesNone() {
        settle(upgrade().with(OFF));
        assertThat(status.state()).isEqualTo(State.Skipped);
        assertThat(snapshots).isEmpty();
    }

    @Test
    void clusterWithoutAWritableRepositoryWaitsOnlyOnRequest() {
        SnapshotRepository readOnly = repository("backups", READY);
        readOnly.setSpec(Serialization.unmarshal(
                "clusterRef: {name: es}\nreadOnly: true\nfs: {location: /a}", SnapshotRepositorySpec.class));
        for (List<SnapshotRepository> none : List.of(List.<SnapshotRepository>of(), List.of(readOnly))) {
            repositories = none;
            assertThat(settle(upgrade()).pools())
                    .anyMatch(target -> target.pool().isPresent());
            assertThat(status.state()).isEqualTo(State.Skipped);
            assertThat(status.message()).contains("no writable SnapshotRepository");
            assertThat(reconcile(upgrade().with(REQUIRED)).upgrade().needsUser())
                    .isTrue();
        }
    }

    @Test
    void isImpossibleInARedCluster() {
        assertImpossible(upgrade().answers(a -> a.health(ClusterHealth.Status.RED)), "is red");
    }

    @ParameterizedTest
    @CsvSource({
        "WrongKey, Stalled",
        "ClusterChanging, Reconciling",
        "UnknownClient, Reconciling",
        "StorageNotDurable, Stalled"
    })
    void isImpossibleIfTheRepositoryNeedsAUserOrARestart(String reason, String condition) {
        repositories = List.of(repository(
                "backups",
                "{type: Ready, status: 'False', reason: %s, observedGeneration: 1}, {type: %s, status: 'True'}"
                        .formatted(reason, condition)));
        assertImpossible(upgrade(), reason);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{type: Ready, status: Unknown, reason: Verifying, observedGeneration: 1}",
                "{type: Ready, status: 'False', reason: ClusterHibernated, observedGeneration: 1}",
                "{type: Ready, status: 'True', reason: Verified, observedGeneration: 0}"
            })
    void uncheckedRepositoryIsAwaitedForALimitedTime(String conditions) {
        repositories = List.of(repository("backups", conditions));
        assertThat(settle(upgrade()).upgrade().holds()).isTrue();
        assertThat(settle(upgrade().with(REQUIRED)).upgrade().needsUser()).isFalse();
        waitLong();
        assertImpossible(upgrade(), "SnapshotRepository backups");

        repositories = List.of(repository("backups", READY));
        settle(released());
        assertThat(snapshots).hasSize(1);
    }

    @Test
    void operatorThatHasJustStartedDoesNotGiveUp() {
        reconcile(upgrade());
        waitLong();
        assertThat(settle(upgrade().facts(ElasticsearchFacts.NONE)).upgrade().holds())
                .isTrue();
    }

    @Test
    void snapshotThatIsNeverCreatedHoldsTheUpgrade() {
        reconcile(upgrade());
        waitLong();
        for (int i = 0; i < 4; i++) {
            assertThat(reconcile(upgrade()).upgrade().holds()).isTrue();
            snapshots.clear();
        }
    }

    @Test
    void failedSnapshotIsRepeatedAndNeverGivenUp() {
        settle(upgrade());
        end(snapshots.getLast(), "Partial", NOW.minusSeconds(61));
        assertThat(settle(upgrade()).upgrade().holds()).isTrue();
        end(snapshots.get(1), "Failed", NOW);
        assertImpossible(upgrade(), "-2 has failed: says Failed");
    }

    @Test
    void failedSnapshotIsRepeatedInAnotherRepository() {
        repositories = List.of(repository("spare", READY), repository("backups", READY));
        Scene scene = upgrade().with("restoreFrom: {repositoryRef: {name: backups}}");
        settle(scene);
        end(snapshots.getLast(), "Failed", NOW.minusSeconds(61));
        settle(scene);
        assertThat(repositoriesOfAttempts()).containsExactly("backups", "spare");
    }

    @Test
    void stalledSnapshotIsReplacedOnceInEachOtherRepository() {
        repositories = List.of(repository("backups", READY), repository("spare", READY));
        settle(upgrade());
        stall(snapshots.getLast());
        assertThat(settle(upgrade()).upgrade().holds()).isTrue();
        stall(snapshots.getLast());
        assertImpossible(upgrade(), "is stalled");
        assertThat(repositoriesOfAttempts()).containsExactly("backups", "spare");

        end(snapshots.getFirst(), "Completed", NOW);
        assertThat(settle(upgrade().with(REQUIRED)).upgrade().holds()).isFalse();
        assertThat(status.repository()).isEqualTo("backups");
    }

    /** The Snapshot waits for its repository, that for a restart, and the restart for the Snapshot. */
    @ParameterizedTest
    @CsvSource({"WrongKey, Stalled", "ClusterChanging, Reconciling", "UnknownClient, Reconciling"})
    void isImpossibleIfTheRepositoryBreaksBeforeItsSnapshotStarts(String reason, String condition) {
        settle(upgrade());
        SnapshotRepository broken = repository(
                "backups",
                "{type: Ready, status: 'False', reason: %s, observedGeneration: 1}, {type: %s, status: 'True'}"
                        .formatted(reason, condition));
        repositories = List.of(broken);
        assertImpossible(upgrade(), reason);

        repositories = List.of(broken, repository("spare", READY));
        settle(upgrade().with(REQUIRED));
        assertThat(repositoriesOfAttempts()).containsExactly("backups", "spare");
    }

    @Test
    void snapshotOfAUserWithCopiedLabelsIsNotCancelled() {
        settle(upgrade());
        snapshots.getLast().getMetadata().setName("my-own");
        assertThat(settle(upgrade().version(OLD, OLD)).upgrade().cancel()).isEmpty();
    }

    /** It could start during a later upgrade, and save that version under a name that promises the earlier one. */
    @Test
    void revertCancelsASnapshotThatHasNotStarted() {
        settle(upgrade());
        assertThat(settle(upgrade().version(OLD, OLD)).actions())
                .contains(new KubernetesAction.CancelSnapshot(snapshots.getLast()));
    }

    @Test
    void snapshotThatComesBackWithoutItsStatusIsNotCancelled() {
        settle(upgrade());
        ObjectMeta copy = snapshots.getLast().getMetadata();
        copy.setUid("new");
        copy.getAnnotations().putAll(Origin.annotation(snapshots.getLast(), "original"));
        status = null;
        assertThat(settle(upgrade().version(NEW, NEW)).upgrade().cancel()).isEmpty();
    }

    @Test
    void snapshotThatHangsNeedsAUserAndDoesNotStartLater() {
        settle(upgrade());
        snapshots
                .getLast()
                .getMetadata()
                .setCreationTimestamp(NOW.minus(Duration.ofHours(13)).toString());
        assertImpossible(upgrade(), "has copied nothing");
        settle(upgrade().with(OFF));
        assertThat(settle(released().current("es-data-1")).actions())
                .contains(new KubernetesAction.CancelSnapshot(snapshots.getLast()));
        assertThat(status.state()).isEqualTo(State.Skipped);
    }

    @Test
    void snapshotIsAwaitedWhileItCopiesAndUntilItsResultIsKnown() {
        startDaysAgo();
        for (Scene scene : List.of(
                RunningSnapshots.in(upgrade(), RunningSnapshots.snapshot("backups", "own", 0, 2, 0)),
                upgrade(),
                upgrade().facts(ElasticsearchFacts.NONE))) {
            assertThat(settle(scene).upgrade().holds()).isTrue();
            assertThat(settle(scene.with(REQUIRED)).upgrade().needsUser()).isFalse();
        }
        assertThat(snapshots).hasSize(1);
    }

    @Test
    void snapshotThatStandsStillNeedsAUser() {
        startDaysAgo();
        assertImpossible(
                RunningSnapshots.in(upgrade(), RunningSnapshots.snapshot("backups", "own", 0, 1, 0)),
                "has copied nothing since");
    }

    @Test
    void clusterThatComesUpSlowlyIsAwaited() {
        Scene starting = upgrade()
                .answers(a -> a.health(ClusterHealth.Status.RED))
                .pod("es-data-0", pod -> pod.createdAt(
                                NOW.minus(Duration.ofMinutes(15)).toString())
                        .running());
        Scene recovering = upgrade().answers(a -> a.shards("logs/0: ~es-data-0").health(ClusterHealth.Status.RED));
        for (Scene scene : List.of(starting, recovering)) {
            status = null;
            reconcile(scene);
            waitLong();
            assertThat(settle(scene).upgrade().holds()).isTrue();
            assertThat(settle(scene.with(REQUIRED)).upgrade().needsUser()).isFalse();
        }
        settle(upgrade());
        assertThat(snapshots).hasSize(1);
    }

    @Test
    void clusterThatDoesNotComeUpIsNotAwaited() {
        Scene hanging = upgrade()
                .answers(a -> a.health(ClusterHealth.Status.RED))
                .pod("es-data-0", pod -> pod.createdAt(
                                NOW.minus(Duration.ofHours(2)).toString())
                        .running());
        Scene stuck = upgrade().answers(a -> a.shards("logs/0: ~es-data-0")
                .health(ClusterHealth.Status.RED)
                .copiesNothing());
        for (Scene scene : List.of(hanging, stuck)) {
            status = null;
            reconcile(scene);
            waitLong();
            assertThat(reconcile(scene).upgrade().needsUser()).isTrue();
        }
    }

    @Test
    void oldSnapshotIsRenewedOnlyWhenTheFirstNodeCanStop() {
        reconcile(upgrade());
        status = status.toBuilder().since(NOW.minusSeconds(1).toString()).build();
        succeed();
        end(snapshots.getLast(), "Completed", NOW.minus(Duration.ofDays(2)));
        Scene blocked = upgrade().answers(a -> a.shards("logs/0: es-data-0", "logs/1: es-data-1"));
        assertThat(settle(blocked).nodes())
                .anyMatch(node -> node.blockedBy().equals(Optional.of(NodeRule.OnlyCopyOfShard)));
        assertThat(settle(blocked.away("es-data-0")).pools())
                .allMatch(target -> target.pool().isEmpty());
        assertThat(snapshots).hasSize(1);
        assertThat(settle(released()).nodes()).allMatch(node -> !node.passed(NodeRule.SnapshotNotTaken));
        assertThat(snapshots).hasSize(2);
    }

    @Test
    void upgradeThatHasBegunIsNeverHeld() {
        repositories = List.of();
        for (Scene begun : List.of(
                released().current("es-data-1"),
                released().away("es-data-1"),
                released().current("es-data-1").facts(ElasticsearchFacts.NONE),
                Scene.running("all 1 master,data").version(OLD, NEW).current("es-all-0"),
                Scene.running("all 1 master,data").version(OLD, NEW).away("es-all-0"))) {
            assertThat(settle(begun.with(REQUIRED)).upgrade()).isEqualTo(UpgradeHold.NONE);
        }
    }

    @Test
    void onlyALargerStepDuringAnUpgradeIsANewUpgrade() {
        Observation mixed = released()
                .version("8.18.1", "8.18.2")
                .current("es-data-1")
                .facts(ElasticsearchFacts.NONE)
                .observe();
        assertThat(List.of("8.18.2", "8.18.3", "8.19.21", "9.0.8"))
                .map(to -> PendingUpgrade.of(released().version("8.18.1", to).wanted(), mixed)
                        .map(upgrade -> upgrade.from().toString())
                        .orElse("begun"))
                .containsExactly("begun", "begun", "8.18.2", "8.18.2");
    }

    @Test
    void noNodeLeavesWhileItsReplacementIsHeld() {
        Scene replaced = upgrade().wants("master 3 master", "other 2 data").with("update: {maxSurge: 0}");
        assertThat(settle(replaced).nodes()).isNotEmpty().allMatch(node -> !node.passed(NodeRule.SnapshotNotTaken));
    }

    @Test
    void isImpossibleDuringATakeover() {
        assertImpossible(upgrade().with("takeover: {clusterUUID: " + Fixtures.UUID + "}"), "spec.takeover");
    }

    @Test
    void clusterWithoutOwnDataNeedsNone() {
        assertThat(settle(upgrade().forming().with(REQUIRED)).upgrade()).isEqualTo(UpgradeHold.NONE);
        Scene recovering = upgrade().world(w -> w.annotateClaim("es-data-0", AwaitedData.ANNOTATION, "true"));
        assertThat(settle(recovering.with(REQUIRED)).upgrade()).isEqualTo(UpgradeHold.NONE);
        ElasticCluster drill = upgrade().wanted();
        drill.getMetadata().setLabels(Map.of(Labels.SCHEDULE, "nightly"));
        assertThat(PendingUpgrade.of(drill, upgrade().observe())).isEmpty();
    }

    @Test
    void refusalOfADowngradeNamesTheSnapshotAlsoAfterItsResourceIsDeleted() {
        succeed();
        String name = snapshots.removeLast().getStatus().snapshot();
        assertThat(settle(upgrade().version(NEW, OLD)).problems().getFirst().message())
                .contains(name, "SnapshotRepository backups", "2026-05-01T11:59:55Z", "docs/upgrade-elasticsearch.md");
        assertThat(status.message()).contains("was deleted");
    }

    @Test
    void refusalOfADowngradeHasTheEvidenceAgainstTheSnapshot() {
        succeed();
        end(snapshots.getLast(), "SnapshotLost", NOW);
        assertThat(settle(upgrade().version(NEW, OLD)).problems().getFirst().message())
                .contains("says SnapshotLost");
    }

    private static Named<Consumer<Snapshot>> forgery(String name, String spec) {
        return Named.of(name, withSpec(spec));
    }

    private static Consumer<Snapshot> withSpec(String spec) {
        return forged -> forged.setSpec(Serialization.unmarshal(spec.replace("}, ", "}\n"), SnapshotSpec.class));
    }

    private static void label(Snapshot snapshot, String key) {
        snapshot.getMetadata().getLabels().put(key, "nightly");
    }

    /** Adds a Snapshot with the name and the labels of the next attempt. */
    private Snapshot forge(Consumer<Snapshot> forgery) {
        Snapshot forged = new UpgradeSnapshots(repositories, snapshots)
                .next(upgrade().wanted(), Fixtures.UUID, status, "backups");
        forged.getMetadata().setCreationTimestamp(NOW.toString());
        forgery.accept(forged);
        snapshots.add(forged);
        return forged;
    }

    private List<String> repositoriesOfAttempts() {
        return snapshots.stream()
                .map(snapshot -> snapshot.getSpec().repositoryRef().name())
                .toList();
    }

    private static void stall(Snapshot snapshot) {
        snapshot.setStatus(SnapshotStatus.none().toBuilder()
                .conditions(List.of(new Condition(NOW.toString(), "wrong key", 1L, "WrongKey", "True", "Stalled")))
                .build());
    }

    /** The upgrade waits for a user, also without the field. */
    private void assertImpossible(Scene scene, String cause) {
        Plan plan = settle(scene);
        assertThat(status.state()).isEqualTo(State.Pending);
        assertThat(status.message()).contains(cause);
        assertThat(status.snapshot()).isNull();
        UpgradeSnapshotStatus pending = status;
        for (Plan held : List.of(plan, reconcile(scene.with(REQUIRED)))) {
            assertThat(held.upgrade().needsUser()).isTrue();
            assertThat(held.waitsForUser()).isTrue();
            assertThat(held.pools()).allMatch(target -> target.pool().isEmpty());
        }
        status = pending;
    }

    private void succeed() {
        settle(upgrade());
        end(snapshots.getLast(), "Completed", NOW);
        settle(upgrade());
        assertThat(status.state()).isEqualTo(State.Taken);
    }

    /** The status last saw it advance 13 hours ago, with one byte. */
    private void startDaysAgo() {
        settle(upgrade());
        Snapshot snapshot = snapshots.getLast();
        snapshot.getMetadata()
                .setCreationTimestamp(NOW.minus(Duration.ofDays(2)).toString());
        snapshot.setStatus(SnapshotStatus.none().toBuilder()
                .uuid("started")
                .snapshot("own")
                .build());
        progress = List.of(new SnapshotProgressStatus(
                "backups",
                "own",
                null,
                0,
                1L,
                0L,
                NOW.minus(Duration.ofHours(13)).toString()));
    }

    private void waitLong() {
        status = status.toBuilder()
                .since(NOW.minus(Duration.ofMinutes(11)).toString())
                .build();
    }

    private static Scene upgrade() {
        return released().behind("data");
    }

    /** The data nodes have the new template, but no pod has it. */
    private static Scene released() {
        return Scene.running("master 3 master", "data 2 data").version(OLD, NEW).behind("master");
    }

    private Plan settle(Scene scene) {
        for (int i = 0; i < 3; i++) {
            reconcile(scene);
        }
        return reconcile(scene);
    }

    private Plan reconcile(Scene scene) {
        ElasticCluster cluster = scene.wanted();
        if (status != null) {
            ObjectNode stored = JSON.valueToTree(cluster.getStatus());
            stored.putPOJO("snapshotProgress", progress);
            cluster.setStatus(JSON.convertValue(stored.putPOJO("upgradeSnapshot", status), ElasticClusterStatus.class));
        }
        Plan plan = Planner.plan(
                cluster,
                scene.observe(),
                Optional.of(new UpgradeSnapshots(repositories, snapshots, schedules)),
                List.of(),
                NOW,
                Set.of());
        status = plan.upgrade().status().orElse(null);
        for (KubernetesAction action : plan.actions()) {
            if (action instanceof KubernetesAction.CreateSnapshot(var snapshot)) {
                snapshot.getMetadata().setCreationTimestamp(NOW.toString());
                snapshots.add(snapshot);
            }
        }
        return plan;
    }
}
