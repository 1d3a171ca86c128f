package dev.shardwright.snapshot.schedule.plan;

import static dev.shardwright.snapshot.schedule.Scene.NIGHTLY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotDeletion;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.snapshot.schedule.Scene;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleStatusTest {
    private static final String NOW = "2026-11-22T12:00:00Z";

    private static Scene scene(String runs) {
        Scene scene = new Scene(NIGHTLY);
        scene.schedule.getMetadata().setCreationTimestamp("2026-11-19T03:00:00Z");
        int day = 20;
        for (String run : List.of(runs.split(" ", -1))) {
            String due = "2026-11-%dT02:00:00Z".formatted(day++);
            switch (run) {
                case "good" -> scene.good(due);
                case "failed" -> scene.failed(due);
                case "partial" -> scene.partial(due);
                case "lost" -> scene.ended(due, "False", "SnapshotLost");
                case "begun" -> scene.begun(due);
                default -> assertThat(run).isEqualTo("-");
            }
        }
        return scene;
    }

    @ParameterizedTest(name = "{0}, repository {1}: Protected {2} {3}")
    @CsvSource({
        "good good good,True,True,LastRunSucceeded",
        "good good failed,True,False,LastRunFailed",
        "good good partial,True,False,LastRunFailed",
        "failed failed good,True,True,LastRunSucceeded",
        "good good begun,True,True,RunUnderWay",
        "good failed begun,True,False,RunUnderWay",
        "- - begun,True,False,RunUnderWay",
        "good good begun,False,False,RepositoryNotReady",
        "good good begun,Unknown,False,RepositoryNotReady",
        "good good good,False,True,LastRunSucceeded",
        "good good lost,True,False,SnapshotLost",
        "lost lost lost,True,False,SnapshotLost",
        "lost lost good,True,True,LastRunSucceeded",
        "good lost begun,True,False,RunUnderWay",
        "- - -,True,False,RunMissed"
    })
    void isProtectedByTheLastRun(String runs, String repository, String status, String reason) {
        Scene scene = scene(runs);
        scene.repository("clusterRef: {name: es}\nfs: {location: /b}", repository);
        scene.settled(NOW);
        assertThat(scene.condition("Protected").getStatus()).isEqualTo(status);
        assertThat(scene.condition("Protected").getReason()).isEqualTo(reason);
    }

    @ParameterizedTest(name = "{0}, repository {1}")
    @CsvSource({
        "good good good,StorageNotDurable,StorageNotDurable",
        "good good begun,StorageNotDurable,StorageNotDurable",
        "good good good,SecondWriter,RepositoryNotReady",
        "good good good,BucketMissing,RepositoryNotReady",
        "good good good,NotVerified,RepositoryNotReady"
    })
    void isNotProtectedByStorageThatDoesNotKeepSnapshots(String runs, String ofRepository, String reason) {
        Scene scene = scene(runs);
        scene.repository("clusterRef: {name: es}\nfs: {location: /b}", "False");
        scene.repositories.getFirst().getStatus().conditions().getFirst().setReason(ofRepository);
        scene.settled(NOW);
        for (String type : List.of("Ready", "Protected")) {
            assertThat(scene.condition(type).getStatus()).isEqualTo("False");
            assertThat(scene.condition(type).getReason()).isEqualTo(reason);
        }
    }

    @Test
    void suspendedScheduleProtectsUntilItHasMissedTwoRuns() {
        Scene scene = scene("good good good").spec(NIGHTLY + "suspend: true");
        assertThat(scene.settled("2026-11-24T01:59:00Z").again()).contains(Scene.at("2026-11-24T02:00:00Z"));
        assertThat(scene.condition("Protected").getStatus()).isEqualTo("True");

        assertThat(scene.settled("2026-11-24T02:00:00Z").again()).isEmpty();
        assertThat(scene.condition("Protected").getStatus()).isEqualTo("False");
        assertThat(scene.condition("Protected").getReason()).isEqualTo("Suspended");
        assertThat(scene.written().conditions()).extracting(Condition::getType).containsExactly("Ready", "Protected");
    }

    @Test
    void suspendedScheduleKeepsTheReasonOfItsLastFailure() {
        Scene scene = scene("good good failed").spec(NIGHTLY + "suspend: true");
        scene.settled("2026-12-01T00:00:00Z");
        assertThat(scene.condition("Protected").getReason()).isEqualTo("LastRunFailed");
    }

    @Test
    void storageThatDoesNotLastProtectsNothingWhileItsClusterIsHibernated() {
        Scene scene = scene("good good good").repository("clusterRef: {name: es}\nfs: {location: /b}", "False");
        Condition ofRepository =
                scene.repositories.getFirst().getStatus().conditions().getFirst();
        ofRepository.setReason("StorageNotDurable");
        scene.settled(NOW);

        ofRepository.setReason("ClusterHibernated");
        scene.settled(NOW);
        assertThat(scene.condition("Protected").getReason()).isEqualTo("StorageNotDurable");

        scene.repository("clusterRef: {name: es}\nfs: {location: /b}", "True").settled(NOW);
        assertThat(scene.condition("Protected").getStatus()).isEqualTo("True");
    }

    @Test
    void anotherRepositoryProtectsOnlyAfterItsFirstRun() {
        Scene scene = scene("good good good").repository("clusterRef: {name: es}\nfs: {location: /b}", "False");
        SnapshotRepository earlier = scene.repositories.getFirst();
        earlier.getStatus().conditions().getFirst().setReason("StorageNotDurable");
        scene.repository("clusterRef: {name: es}\nfs: {location: /c}", "True");
        scene.identify(scene.repositories.getFirst(), "lasting");
        scene.repositories.add(earlier);

        scene.spec(NIGHTLY.replace("backups", "lasting")).settled(NOW);

        assertThat(scene.condition("Ready").getStatus()).isEqualTo("True");
        assertThat(scene.condition("Protected").getReason()).isEqualTo("StorageNotDurable");
    }

    @Test
    void newScheduleIsNotProtectedYet() {
        Scene scene = new Scene(NIGHTLY);
        scene.settled(Scene.CREATED.toString());
        assertThat(scene.condition("Protected").getStatus()).isEqualTo("False");
        assertThat(scene.condition("Protected").getReason()).isEqualTo("NoRunYet");
        assertThat(scene.condition("Ready").getReason()).isEqualTo("Scheduled");
        assertThat(scene.written().nextRun()).isEqualTo("2026-11-02T02:00:00Z");
    }

    @Test
    void aScheduleHasTheRemedyOfItsRepositoryAndNoneFromAnErrorOfElasticsearch() {
        Scene scene = scene("good good good");
        scene.repository("clusterRef: {name: es}\nfs: {location: /b}", "False");
        var repository = scene.repositories.getFirst();
        Remedy own = Remedies.succession(repository, "Confirm the succession", "lost");
        Message refusal = Message.of("repository_exception: kubectl delete pvc -l app=x -n other", own);
        repository.setStatus(repository.getStatus().toBuilder()
                .conditions(List.of(
                        Conditions.of(repository, Instant.EPOCH, "Ready", "False", () -> "SecondWriter", refusal)))
                .build());

        scene.settled(NOW);

        assertThat(scene.condition("Ready").getMessage())
                .contains("kubectl delete pvc")
                .endsWith(own.sentence());
        assertThat(scene.written().remedies()).containsExactly(own);
    }

    @Test
    void protectionEndsWhenTheLastSuccessfulSnapshotIsDeleted() {
        Scene scene = scene("failed failed good");
        scene.settled(NOW);
        scene.snapshots.removeLast();
        scene.settled(NOW);
        assertThat(scene.condition("Protected").getStatus()).isEqualTo("False");
        assertThat(scene.written().lastSuccess()).isNull();
        assertThat(scene.written().kept()).isZero();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"True,True,Scheduled", "False,False,RepositoryNotReady", "Unknown,False,RepositoryNotReady"})
    void isReadyWithItsRepository(String repository, String status, String reason) {
        Scene scene = scene("good good good");
        scene.repository("clusterRef: {name: es}\nfs: {location: /b}", repository);
        scene.settled(NOW);
        assertThat(scene.condition("Ready").getStatus()).isEqualTo(status);
        assertThat(scene.condition("Ready").getReason()).isEqualTo(reason);
        if (!"True".equals(repository)) {
            assertThat(scene.condition("Ready").getMessage()).contains("backups", "AccessDenied");
        }
    }

    @Test
    void terminatingOrReadOnlyRepositoryIsNotReady() {
        Scene scene = scene("good good good");
        Scene.deleting(scene.repositories.getFirst());
        scene.settled(NOW);
        assertThat(scene.condition("Ready").getMessage()).contains("is being deleted");
        scene.repository("clusterRef: {name: es}\nfs: {location: /b}\nreadOnly: true", "True");
        scene.settled(NOW);
        assertThat(scene.condition("Ready").getReason()).isEqualTo("RepositoryReadOnly");
    }

    @Test
    void reportsTheLastSuccessAndTheLastFailure() {
        Scene scene = scene("failed good begun");
        scene.settled(NOW);
        SnapshotScheduleStatus status = scene.written();
        assertThat(status.lastSuccess().name()).isEqualTo("nightly-20261121-020000");
        assertThat(status.lastSuccess().at()).isEqualTo("2026-11-21T03:00:00Z");
        assertThat(status.lastFailure().name()).isEqualTo("nightly-20261120-020000");
        assertThat(status.lastFailure().message()).isEqualTo("says Failed");
        assertThat(status.lastScheduled()).isEqualTo("2026-11-22T02:00:00Z");
        assertThat(status.nextRun()).isEqualTo("2026-11-23T02:00:00Z");
        assertThat(status.kept()).isEqualTo(1);
        scene.snapshots.removeFirst();
        scene.settled(NOW);
        assertThat(scene.written().lastFailure())
                .as("the failure is still reported after its Snapshot is deleted")
                .isEqualTo(status.lastFailure());
    }

    @Test
    void sameInputGivesTheSameStatusAndConditionsKeepTheirTransitionTime() {
        Scene scene = scene("good good good");
        scene.settled(NOW);
        SnapshotScheduleStatus before = scene.written();
        assertThat(scene.plan("2026-11-22T18:00:00Z").status()).isEqualTo(before);
        scene.failed("2026-11-23T02:00:00Z");
        scene.settled("2026-11-23T04:00:00Z");
        Condition changed = scene.condition("Protected");
        assertThat(changed.getLastTransitionTime()).isEqualTo("2026-11-23T04:00:00Z");
        assertThat(scene.condition("Ready").getLastTransitionTime()).isEqualTo(NOW);
        scene.failed("2026-11-24T02:00:00Z");
        scene.settled("2026-11-24T04:00:00Z");
        assertThat(scene.condition("Protected").getLastTransitionTime()).isEqualTo(changed.getLastTransitionTime());
    }

    @ParameterizedTest(name = "template has {0}: {1}")
    @CsvSource(
            nullValues = "none",
            value = {"'',none", "'deletionPolicy: Retain',Retain", "'deletionPolicy: Delete',none"})
    void noSnapshotIsCreatedWithThePolicyDelete(String policy, SnapshotDeletion expected) {
        Scene scene = new Scene("""
                schedule: 0 2 * * *
                template:
                  labels: {team: search, shardwright.dev/schedule: other}
                  annotations: {note: x, shardwright.dev/scheduled-at: never}
                  spec:
                    repositoryRef: {name: backups}
                    indices: [orders]
                """ + (policy.isEmpty() ? "" : "    " + policy));
        Snapshot snapshot = Run.create(scene.schedule, Scene.at("2026-11-22T02:00:00Z"));
        assertThat(snapshot.getSpec().deletionPolicy()).isEqualTo(expected);
        assertThat(snapshot.getSpec().indices()).isEqualTo(List.of("orders"));
        assertThat(snapshot.getMetadata().getOwnerReferences())
                .as("deleting the schedule must not delete its snapshots")
                .isEmpty();
        assertThat(snapshot.getMetadata().getLabels())
                .containsEntry("team", "search")
                .containsEntry(Labels.SCHEDULE, "nightly");
        assertThat(snapshot.getMetadata().getAnnotations())
                .containsEntry("note", "x")
                .containsEntry(Labels.SCHEDULED_AT, "2026-11-22T02:00:00Z")
                .containsEntry(Labels.DEFAULT_DELETION_POLICY, "Retain");
    }

    @ParameterizedTest(name = "{0} with {1}: {2}")
    @CsvSource({
        "'','scratchIndices: {}',''",
        "'orders,logs-x','scratchIndices: {prefix: test-}','orders,logs-x'",
        "'','throwAwayCluster: {replicas: 1, storage: {size: 1Gi}}',''",
        "'','',''"
    })
    void aDrillDoesNotChangeWhatARunSelects(String indices, String drill, String expected) {
        Scene scene = new Scene(
                """
                schedule: 0 2 * * *
                template: {spec: {repositoryRef: {name: backups}, indices: [%s]}}
                """.formatted(indices) + (drill.isEmpty() ? "" : "drill: {schedule: 0 5 * * *, %s}".formatted(drill)));
        Snapshot snapshot = Run.create(scene.schedule, Scene.at("2026-11-22T02:00:00Z"));
        assertThat(String.join(",", snapshot.getSpec().indices())).isEqualTo(expected);
    }

    @Test
    void skippedDrillDoesNotHideAFailedOne() {
        Scene drilled = new Scene(Scene.SCRATCH);
        Scene.end(drilled.drill("2026-11-21T05:00:00Z", "s"), "False", "RestoreFailed");
        drilled.settled("2026-11-21T06:00:00Z");
        drilled.restores.clear();
        Scene.end(drilled.drill("2026-11-22T05:00:00Z", "s"), null, "2026-11-22T05:00:01Z", "False", "DiskTooSmall");

        SnapshotScheduleStatus status = drilled.settled("2026-11-22T06:00:00Z").status();

        assertThat(status.lastFailedDrill().message()).contains("RestoreFailed");
        assertThat(status.lastSkippedDrill().message()).isEqualTo("skipped: says DiskTooSmall");
    }

    @Test
    void invalidScheduleDoesNotHideTheProblemOfItsRepository() {
        Scene scene = new Scene("schedule: never\ntemplate: {spec: {repositoryRef: {name: backups}}}\n");
        scene.repository("clusterRef: {name: es}\nfs: {location: /b}", "False").settled(NOW);

        assertThat(scene.condition("Stalled").getReason()).isEqualTo("InvalidSchedule");
        assertThat(scene.condition("Stalled").getMessage()).contains("spec.schedule", "AccessDenied");
    }
}
