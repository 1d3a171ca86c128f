package dev.shardwright.snapshot.schedule.plan;

import static dev.shardwright.snapshot.schedule.Scene.SCRATCH;
import static dev.shardwright.snapshot.schedule.Scene.THROW_AWAY;
import static dev.shardwright.snapshot.schedule.Scene.deleting;
import static dev.shardwright.snapshot.schedule.Scene.end;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec.VolumeRetention;
import dev.shardwright.api.NodeRole;
import dev.shardwright.api.snapshot.Rename;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreSpec.Conflict;
import dev.shardwright.api.snapshot.RestoreSpecBuilder;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.Verification;
import dev.shardwright.snapshot.TestCopies;
import dev.shardwright.snapshot.schedule.Scene;
import dev.shardwright.snapshot.schedule.plan.ScheduleChange.Create;
import dev.shardwright.snapshot.schedule.plan.ScheduleChange.Delete;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DrillRuleTest {
    private static final String RUN = "nightly-20261122-020000";
    private static final String DUE = "2026-11-22T05:00:00Z";
    private static final String NAME = "nightly-drill-20261122-050000";
    private static final String NOW = "2026-11-22T05:00:05Z";
    private static final String LATER = "2026-11-22T06:00:00Z";

    private static Scene ready(String spec) {
        Scene scene = new Scene(spec);
        scene.good("2026-11-21T02:00:00Z");
        scene.good("2026-11-22T02:00:00Z");
        scene.ended("2026-11-22T03:00:00Z", "False", "Cancelled"); // not repeated
        scene.schedule.getMetadata().setCreationTimestamp("2026-11-21T06:00:00Z");
        assertThat(scene.settled("2026-11-22T04:00:00Z").change()).isEmpty();
        return scene;
    }

    private static <T extends HasMetadata> T created(Class<T> kind, SchedulePlan plan) {
        return kind.cast(((Create) plan.change().orElseThrow()).object());
    }

    private static HasMetadata deleted(SchedulePlan plan) {
        return ((Delete) plan.change().orElseThrow()).object();
    }

    @Test
    void newestSuccessfulSnapshotIsRestoredUnderOtherNames() {
        Scene scene = ready(SCRATCH);
        assertThat(scene.settled("2026-11-22T04:59:59Z").change()).isEmpty();
        Restore restore = created(Restore.class, scene.settled(DUE));
        assertThat(restore.getMetadata().getName()).isEqualTo(NAME);
        assertThat(restore.getMetadata().getOwnerReferences()).singleElement().satisfies(o -> assertThat(o.getUid())
                .isEqualTo("schedule-uid"));
        RestoreSpec spec = restore.getSpec();
        assertThat(spec.snapshotRef().name()).isEqualTo(RUN);
        assertThat(spec.clusterRef()).isNull();
        assertThat(spec.rename().pattern()).isEqualTo("(.+)");
        assertThat(spec.rename().replacement()).startsWith(".shardwright.drill.");
        assertThat(spec.includeAliases()).isFalse();
        assertThat(spec.mountedIndices()).isEqualTo(RestoreSpec.MountedIndices.Skip);
        assertThat(spec.conflict()).isEqualTo(Conflict.Fail);
        assertThat(spec.verification()).isEqualTo(Verification.Counts);
        assertThat(spec.dryRun()).isFalse();
    }

    @Test
    void drillRunsOnceEvenIfItsRestoreIsDeleted() {
        Scene scene = ready(SCRATCH);
        Restore restore = scene.drill(DUE, RUN);
        assertThat(scene.settled(NOW).change()).isEmpty();
        assertThat(scene.written().lastDrillScheduled()).isEqualTo(DUE);
        scene.restores.remove(restore);
        assertThat(scene.settled(NOW).change()).isEmpty();
    }

    @Test
    void suspendedScheduleStillDrills() {
        Scene scene = ready(SCRATCH + "suspend: true");
        assertThat(created(Restore.class, scene.settled(DUE)).getMetadata().getName())
                .isEqualTo(NAME);
    }

    @Test
    void newDrillScheduleAppliesOnlyToLaterTimes() {
        Scene scene = ready(Scene.NIGHTLY);
        scene.spec(SCRATCH);
        assertThat(scene.settled("2026-11-22T05:30:00Z").change()).isEmpty();
        assertThat(scene.written().nextDrill()).isEqualTo("2026-11-23T05:00:00Z");
    }

    @Test
    void withoutASuccessfulSnapshotTheDrillIsSkippedAndReported() {
        Scene scene = ready(SCRATCH);
        scene.snapshots.removeIf(s -> !s.getMetadata().getName().endsWith("030000"));
        assertThat(scene.settled(DUE).change()).isEmpty();
        assertThat(scene.written().lastFailedDrill().name()).isEqualTo(NAME);
        assertThat(scene.written().lastFailedDrill().message()).contains("no successful snapshot");
        assertThat(scene.written().lastDrillScheduled()).isEqualTo(DUE);
    }

    @Test
    void drillThatOverlapsWithThePreviousOneIsSkipped() {
        Scene scene = ready(SCRATCH);
        scene.drill("2026-11-21T05:00:00Z", "nightly-20261121-020000");
        assertThat(scene.settled(NOW).change()).isEmpty();
        assertThat(scene.written().lastFailedDrill().name()).isEqualTo(NAME);
        assertThat(scene.written().lastFailedDrill().message()).contains("the previous drill");
    }

    @ParameterizedTest(name = "{0} {1}, verification {2}: proof {3}")
    @CsvSource({
        "True,Verified,Counts,true",
        "True,PartlyVerified,Counts,true",
        "True,NotVerified,Counts,false",
        "True,Verified,None,false",
        "False,CountMismatch,Counts,false",
        "False,Verified,Counts,false",
        "Unknown,Verified,Counts,false"
    })
    void onlyComparedDocumentsAreAProof(String succeeded, String reason, String verification, boolean proof) {
        Scene scene = ready(SCRATCH);
        Restore restore = scene.drill(DUE, RUN);
        RestoreSpec s = restore.getSpec();
        restore.setSpec(new RestoreSpec(
                s.clusterRef(),
                s.repositoryRef(),
                s.snapshotRef(),
                null,
                null,
                s.indices(),
                false,
                s.rename(),
                false,
                false,
                s.featureStates(),
                s.indexSettings(),
                List.of(),
                s.lifecyclePolicies(),
                null,
                s.conflict(),
                Verification.valueOf(verification),
                null,
                false,
                null));
        end(restore, succeeded, reason);
        scene.settled(LATER);
        assertThat(Optional.ofNullable(scene.written().lastProof()).isPresent()).isEqualTo(proof);
        assertThat(Optional.ofNullable(scene.written().lastFailedDrill()).isPresent())
                .isEqualTo(!proof);
    }

    @Test
    void unfinishedRestoreIsNotAProof() {
        Scene scene = ready(SCRATCH);
        end(scene.drill(DUE, RUN), "2026-11-22T05:01:00Z", null, "True", "Verified");
        scene.settled(LATER);
        assertThat(scene.written().lastProof()).isNull();
    }

    @Test
    void proofStaysWhenItsRestoreIsGoneAndALaterDrillFails() {
        Scene scene = ready(SCRATCH);
        Restore proven = end(scene.drill(DUE, RUN), "True", "Verified");
        scene.settled(LATER);
        scene.restores.remove(proven);
        end(scene.drill("2026-11-23T05:00:00Z", RUN), "False", "CountMismatch");
        scene.settled("2026-11-23T06:00:00Z");
        assertThat(scene.written().lastProof().name()).isEqualTo(NAME);
        assertThat(scene.written().lastProof().at()).isEqualTo("2026-11-22T05:30:00Z");
        assertThat(scene.written().lastFailedDrill().name()).isEqualTo("nightly-drill-20261123-050000");
    }

    /** Its Restore deletes the copies before it ends. */
    @ParameterizedTest
    @CsvSource({"False, CountMismatch", "True, Verified"})
    void scheduleHasNothingToDeleteAfterADrill(String status, String reason) {
        Scene scene = ready(SCRATCH);
        end(scene.drill(DUE, RUN), status, reason);
        assertThat(scene.settled(LATER).change()).isEmpty();
    }

    @Test
    void threeRestoresAreKept() {
        Scene scene = ready(SCRATCH);
        for (int day = 10; day < 15; day++) {
            end(scene.drill("2026-11-%d".formatted(day) + "T05:00:00Z", RUN), "True", "Verified");
        }
        for (int day = 10; day < 12; day++) {
            Delete delete =
                    (Delete) scene.settled("2026-11-22T04:30:00Z").change().orElseThrow();
            assertThat(delete.object().getMetadata().getName()).isEqualTo("nightly-drill-202611" + day + "-050000");
            assertThat(scene.restores.remove(delete.object())).isTrue();
        }
        assertThat(scene.settled("2026-11-22T04:30:00Z").change()).isEmpty();
    }

    @Test
    void restoreOfAnotherOwnerIsNotADrill() {
        Scene scene = ready(SCRATCH);
        Restore restore = end(scene.drill("2026-11-21T05:00:00Z", RUN), "True", "Verified");
        restore.getMetadata().getOwnerReferences().getFirst().setUid("another-schedule");
        assertThat(scene.settled("2026-11-22T04:30:00Z").change()).isEmpty();
        assertThat(scene.written().lastProof()).isNull();
    }

    @Test
    void throwAwayDrillCreatesAndDeletesItsClusterAndRepository() {
        Scene scene = ready(THROW_AWAY);
        Restore restore = created(Restore.class, scene.settled(DUE));
        assertThat(restore.getSpec().clusterRef().name()).isEqualTo("nightly-drill");
        assertThat(restore.getSpec().repositoryRef().name()).isEqualTo("nightly-drill");
        assertThat(restore.getSpec().rename()).isNull();
        assertThat(restore.getSpec().mountedIndices()).isEqualTo(RestoreSpec.MountedIndices.Skip);
        scene.drill(DUE, RUN);

        ElasticCluster cluster = created(ElasticCluster.class, scene.settled(NOW));
        assertThat(cluster.getMetadata().getName()).isEqualTo("nightly-drill");
        assertThat(cluster.getSpec().volumeRetention()).isEqualTo(VolumeRetention.Delete);
        assertThat(cluster.getSpec().version()).isEqualTo("8.19.21");
        assertThat(cluster.getSpec().image()).isEqualTo("registry.example.org/es:8.19.21");
        assertThat(cluster.getSpec().config()).containsEntry("path.repo", "/backups");
        assertThat(cluster.getSpec().secureSettings()).hasSize(1);
        assertThat(cluster.getSpec().plugins()).containsExactly("analysis-icu");
        assertThat(cluster.getSpec().nodePools()).singleElement().satisfies(pool -> {
            assertThat(pool.name()).isEqualTo("drill");
            assertThat(pool.replicas()).isEqualTo(2);
            assertThat(pool.roles()).contains(NodeRole.MASTER, NodeRole.DATA, NodeRole.INGEST);
            assertThat(pool.storage().size()).isEqualTo("5Gi");
            assertThat(pool.podTemplate().toString()).contains("backups").doesNotContain("64Gi");
        });
        scene.clusters.add(scene.identify(cluster, "nightly-drill"));

        SnapshotRepository repository = created(SnapshotRepository.class, scene.settled(NOW));
        assertThat(repository.getSpec().clusterRef().name()).isEqualTo("nightly-drill");
        assertThat(repository.getSpec().readOnly()).isTrue();
        assertThat(repository.getSpec().fs().location()).isEqualTo("/backups");
        scene.repositories.add(scene.identify(repository, "nightly-drill"));
        assertThat(scene.settled(NOW).change()).isEmpty();

        end(scene.restores.getFirst(), "True", "Verified");
        assertThat(deleted(scene.settled(LATER))).isSameAs(repository);
        deleting(repository);
        assertThat(deleted(scene.settled(LATER))).isSameAs(cluster);
        scene.repositories.remove(repository);
        deleting(cluster);
        assertThat(scene.settled(LATER).change()).isEmpty();
        assertThat(scene.written().lastProof().name()).isEqualTo(NAME);
    }

    @Test
    void throwAwayClusterIsDeletedWhenAUserDeletesTheRestore() {
        Scene scene = ready(THROW_AWAY);
        Restore restore = scene.drill(DUE, RUN);
        scene.clusters.add(scene.identify(created(ElasticCluster.class, scene.settled(NOW)), "nightly-drill"));
        deleting(restore);
        assertThat(deleted(scene.settled(NOW))).isInstanceOf(ElasticCluster.class);
    }

    @Test
    void clusterOfAnotherOwnerIsNeverChanged() {
        Scene scene = ready(THROW_AWAY);
        scene.cluster("nightly-drill");
        assertThat(scene.settled(DUE).change()).isEmpty();
        assertThat(scene.written().lastFailedDrill().message()).contains("ElasticCluster nightly-drill");

        scene.begun("2026-11-23T02:00:00Z");
        scene.drill("2026-11-23T05:00:00Z", RUN);
        assertThat(deleted(scene.settled("2026-11-23T05:00:05Z")))
                .as("it must not restore into it")
                .isInstanceOf(Restore.class);
        scene.restores.clear();
        assertThat(scene.settled("2026-11-23T05:00:05Z").change()).isEmpty();
    }

    @Test
    void withoutPermissionToCreateClustersOnlyDrillsAreSkipped() {
        Scene scene = ready(THROW_AWAY);
        scene.mayDrill = false;
        assertThat(scene.settled(DUE).change()).isEmpty();
        assertThat(scene.written().lastFailedDrill().message()).contains("deploy/drill-clusters");
        assertThat(scene.condition("Ready").getMessage()).contains("drills are skipped", "deploy/drill-clusters");
        assertThat(scene.condition("Ready").getStatus()).isEqualTo("True");

        // The permission was revoked during a drill. A cluster that cannot be deleted delays no snapshot.
        scene.clusters.add(
                scene.identify(TemporaryCluster.createCluster(scene.view(), Scene.at(DUE)), "nightly-drill"));
        assertThat(scene.settled(NOW).change()).isEmpty();
        assertThat(scene.settled("2026-11-23T02:00:00Z").change()).get().isInstanceOf(Create.class);
    }

    @Test
    void missingPermissionIsAskedForAgainBecauseAGrantCausesNoEvent() {
        Scene scene = ready(THROW_AWAY);
        scene.mayDrill = false;
        assertThat(scene.settled(DUE).again()).contains(Scene.at(DUE).plusSeconds(60));
    }

    @Test
    void clusterIsNotCreatedAgainOnceTheRestoreHasStarted() {
        Scene scene = ready(THROW_AWAY);
        end(scene.drill(DUE, RUN), "2026-11-22T05:01:00Z", null, "Unknown", "Restoring");
        assertThat(scene.settled(NOW).change()).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            external: {url: https://es.example.org}\\nfs: {location: /backups} | needs a repository with clusterRef
            clusterRef: {name: gone}\\nfs: {location: /backups}                | the ElasticCluster of the repository does not exist
            """)
    void throwAwayDrillNeedsAnElasticClusterToCopy(String repository, String why) {
        Scene scene = ready(THROW_AWAY);
        scene.repository(repository.replace("\\n", "\n"), "True");
        assertThat(scene.settled(DUE).change()).isEmpty();
        assertThat(scene.written().lastFailedDrill().message()).contains(why);
    }

    @Test
    void throwAwayDrillNamesARequestAboveItsLimit() {
        Scene scene = ready(THROW_AWAY.replace(
                "storage:", "resources: {requests: {memory: 3Gi}, limits: {memory: 2Gi}}, storage:"));
        assertThat(scene.settled(DUE).change()).isEmpty();
        assertThat(scene.written().lastFailedDrill().message()).contains("requests.memory: 3Gi is more than the limit");
    }

    @Test
    void snapshotOfARunningDrillIsNotDeletedByRetention() {
        Scene scene = ready(SCRATCH);
        scene.spec(SCRATCH + "retention: {maxCount: 1}");
        scene.snapshots.removeFirst();
        scene.drill(DUE, RUN);
        scene.good("2026-11-23T02:00:00Z");
        assertThat(scene.settled("2026-11-23T03:30:00Z").change()).isEmpty();
        end(scene.restores.getFirst(), "True", "Verified");
        assertThat(scene.settled("2026-11-23T03:30:00Z")
                        .change()
                        .orElseThrow()
                        .object()
                        .getMetadata()
                        .getName())
                .isEqualTo(RUN);
    }

    @Test
    void invalidDrillScheduleDoesNotStopBackups() {
        Scene scene = ready(SCRATCH.replace("0 5 * * *", "every day"));
        assertThat(scene.settled("2026-11-23T02:00:00Z").change()).isPresent();
        assertThat(scene.condition("Ready").getMessage()).startsWith("spec.drill.schedule:");
        assertThat(scene.written().nextDrill()).isNull();
    }

    /** A login for shop-* or *shop* must not be able to read the copy of another index. */
    @ParameterizedTest
    @ValueSource(strings = {"shop-", "logs-app-", "shardwright-proof-"})
    void noPartOfTheNameOfACopyIsChosenByTheSchedule(String prefix) {
        Scene scene = ready(SCRATCH.replace("scratchIndices: {}", "scratchIndices: {prefix: " + prefix + "}"));
        assertThat(created(Restore.class, scene.settled(DUE)).getSpec().rename().replacement())
                .matches("[.]shardwright[.]drill[.][0-9a-f]{10}[.][$]1[.]copy");
    }

    @Test
    void restoreOfADrillFromBeforeAnUpgradeDeletesItsCopies() {
        Scene scene = ready(SCRATCH);
        Restore earlier = end(scene.drill(DUE, RUN), "False", "CountMismatch");
        earlier.setSpec(RestoreSpecBuilder.builder(earlier.getSpec())
                .rename(new Rename("(.+)", "drill-$1"))
                .build());
        assertThat(TestCopies.areMadeBy(earlier)).isTrue();
    }
}
