package dev.shardwright.snapshot.recovery.succession;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.integrity.RepositoryReadiness;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.repository.LostCluster;
import dev.shardwright.snapshot.repository.RepositoryWorld;
import dev.shardwright.snapshot.repository.plan.RepositoryStatusFactory;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A new cluster finds the snapshots of earlier ones. */
class SuccessionTest {
    private final LostCluster lost = new LostCluster();
    private final RepositoryWorld world = lost.world;

    private FakeSnapshot taken(String name, int hour, String cluster, String home, int indices) {
        Instant start = Instant.parse("2026-01-01T%02d:00:00Z".formatted(hour));
        FakeSnapshot snapshot = new FakeSnapshot(
                name,
                new TreeMap<>(Map.of(
                        SnapshotMetadata.CLUSTER,
                        cluster,
                        SnapshotMetadata.HOME,
                        home,
                        SnapshotMetadata.SELECTION,
                        "*")),
                start,
                start.plusMillis(1500));
        IntStream.range(0, indices)
                .forEach(i -> snapshot.indices.put("i" + i, new FakeIndex("i" + i, "u" + i, 1, Map.of())));
        world.cluster.snapshots.put(name, snapshot);
        return snapshot;
    }

    private void spec(String more) {
        world.resource.setSpec(Serialization.unmarshal(
                "clusterRef: {name: es}\nfs: {location: /snap}\n" + more, SnapshotRepositorySpec.class));
    }

    private boolean writes() {
        return !world.cluster.repositories.get("backups").settings().containsKey("readonly");
    }

    @ParameterizedTest
    @CsvSource({
        "here, true, '', true",
        "here, false, '', false",
        "there, true, '', false",
        "there, true, 'succeeds: lost', true",
        "there, true, 'succeeds: first', false"
    })
    void writesOnlyAsSuccessorOfTheLastWriter(String home, boolean isRestored, String field, boolean writes) {
        taken("a", 1, "first", "here", 2);
        taken("b", 2, "lost", home, 2);
        spec(field);
        world.kubernetes.recovery = new RecoveryState(Optional.of(LostCluster.from("")), true, false);
        world.reconcile();
        assertThat(writes()).isFalse();
        assertThat(world.resource.getStatus().recovery().snapshot()).isEqualTo("b");

        world.kubernetes.recovery = new RecoveryState(Optional.of(LostCluster.from("")), false, isRestored);
        world.reconcile();
        assertThat(writes()).isEqualTo(writes);
        assertThat(world.ready().getReason()).isEqualTo(writes ? "Verified" : "SecondWriter");
    }

    @Test
    void withoutTheFieldARestoreComesFirst() {
        taken("a", 1, "lost", "here", 2);
        taken("b", 2, "lost", "here", 2);
        world.reconcile();
        assertThat(world.ready().getMessage())
                .contains("2 snapshots", "2026-01-01T02:00:00Z", "a restore comes first", "\"succeeds\":\"lost\"");
        assertThat(RepositoryReadiness.readBlocker(world.resource)).isEmpty();
        assertThat(writes()).isFalse();
    }

    private void recoveredFrom(FakeSnapshot snapshot, boolean allIndices) {
        world.cluster.marks.put(
                "restore-" + snapshot.name,
                "{\"snapshot\": \"%s\", \"succeeded\": true, \"allIndices\": %s}".formatted(snapshot.name, allIndices));
        world.kubernetes.recovery = new RecoveryState(Optional.of(LostCluster.from("")), false, true);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void staleSecondSiteLearnsFirstWhichBackupItLacks(boolean hasRestoredOneIndexOfIt) {
        recoveredFrom(taken("early", 1, "lost", "there", 2), true);
        taken("between", 2, "lost", "there", 2);
        FakeSnapshot last = taken("last", 3, "lost", "there", 2);
        if (hasRestoredOneIndexOfIt) {
            recoveredFrom(last, false);
        }
        taken("broken", 4, "lost", "there", 2).outcome = SnapshotInfo.State.FAILED;
        world.reconcile();
        assertThat(world.ready().getMessage())
                .containsSubsequence(
                        "has the data of snapshot early (2026-01-01T01:00:01Z)",
                        "lacks the newer snapshot last (2026-01-01T03:00:01Z)",
                        "pause Argo CD or Flux",
                        "spec.restoreFrom.snapshot: last",
                        "delete esc es",
                        "\"succeeds\":\"lost\"");
        assertThat(world.resource.getStatus().remedies())
                .extracting(Remedy::sentence)
                .satisfiesExactly(
                        first -> assertThat(first).contains("(step 1 of 2): kubectl delete esc es"),
                        second -> assertThat(second)
                                .contains("loses all data of es for good (step 2 of 2): kubectl delete pvc"),
                        other -> assertThat(other).contains("confirm the succession: kubectl patch esrepo"));
    }

    @Test
    void newerSnapshotOfSomeIndicesIsNotOfferedForARecovery() {
        recoveredFrom(taken("early", 1, "lost", "there", 2), true);
        taken("part", 2, "lost", "there", 1).metadata.put(SnapshotMetadata.SELECTION, "some");
        world.reconcile();
        assertThat(world.ready().getMessage())
                .containsSubsequence("lacks the newer snapshot part", "docs/restores.md", "succeeds")
                .doesNotContain("delete esc");
    }

    @Test
    void currentSecondSiteLacksNothing() {
        taken("early", 1, "lost", "there", 2);
        recoveredFrom(taken("last", 2, "lost", "there", 2), true);
        world.reconcile();
        assertThat(world.ready().getMessage()).contains("succeeds").doesNotContain("lacks", "restore comes first");
    }

    private FakeSnapshot takenWithOwnUuid(String name, int hour, String home) {
        return taken(name, hour, world.kubernetes.clusterUuid.orElseThrow(), home, 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "the registration", "the registration and the status"})
    void copyInAnotherPlaceIsAnotherWriter(String copied) {
        takenWithOwnUuid("a", 1, "here");
        if (!copied.equals("nothing")) {
            world.reconcile();
            world.resource.getMetadata().setUid("of-the-copy");
            world.restartOperator();
        }
        if (!copied.endsWith("status")) {
            world.resource.setStatus(null);
        }
        world.kubernetes.home = Optional.of("there");
        for (int check = 0; check < 2; check++) {
            world.reconcileAfter(RepositoryStatusFactory.VERIFICATION_PERIOD);
            assertThat(world.ready().getReason()).isEqualTo("SecondWriter");
            assertThat(world.ready().getMessage())
                    .containsSubsequence("snapshot a (", "readOnly: true", "\"succeeds\":\"here\"");
            assertThat(writes()).isFalse();
        }

        spec("succeeds: here");
        world.reconcile();
        assertThat(world.ready().getReason()).isEqualTo("Verified");
        assertThat(writes()).isTrue();
    }

    @Test
    void confirmationOfAMoveDoesNotCountForTheNextCopy() {
        takenWithOwnUuid("a", 1, "first");
        takenWithOwnUuid("b", 2, "second");
        spec("succeeds: first");
        world.reconcile();
        assertThat(world.ready().getMessage()).contains("\"succeeds\":\"second\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"moved long ago", "no place in the snapshot", "own place unknown", "taken by a resource"})
    void clusterInItsOwnPlaceGoesOnWriting(String story) {
        FakeSnapshot last = takenWithOwnUuid("a", 1, "there");
        switch (story) {
            case "moved long ago" -> takenWithOwnUuid("b", 2, "here");
            case "no place in the snapshot" -> last.metadata.remove(SnapshotMetadata.HOME);
            case "own place unknown" -> world.kubernetes.home = Optional.empty();
            default -> {
                last.metadata.put(SnapshotMetadata.UID, "u");
                world.kubernetes.add(Serialization.unmarshal(
                        "metadata: {name: a, namespace: ns, uid: u}\nspec: {repositoryRef: {name: backups}}",
                        Snapshot.class));
            }
        }
        world.reconcile();
        assertThat(world.ready().getReason()).isEqualTo("Verified");
        assertThat(writes()).isTrue();
    }

    /** The value for spec.succeeds that the repository reports to a new cluster without spec.restoreFrom. */
    private String predecessor() {
        world.kubernetes.recovery = new RecoveryState(Optional.empty(), true, false);
        world.reconcile();
        return RecoveryChoice.in(world.resource).orElseThrow().writer();
    }

    @Test
    void unreadableSnapshotsAreThoseOfAPredecessor() {
        taken("a", 1, "lost", "here", 2).unreadable = true;
        assertThat(predecessor()).isNotEmpty();
        assertThat(world.resource.getStatus().recovery().message()).contains("cannot be read");
    }

    @Test
    void clusterWhoseNewClaimsHaveItsOldVolumesHasNoPredecessor() {
        takenWithOwnUuid("a", 1, "here");
        world.reconcile();
        world.resource.setStatus(null);
        world.restartOperator();
        assertThat(predecessor()).isNull();
        assertThat(writes()).isTrue();
    }

    @Test
    void unreadableRepositoryOffersNothing() {
        world.kubernetes.recovery = new RecoveryState(Optional.of(LostCluster.from("")), true, false);
        world.operator.lose("listSnapshots");
        world.reconcile();
        assertThat(world.resource.getStatus().recovery()).isNull();
    }

    @Test
    void choiceDoesNotCountAfterAFailedRead() {
        assertThat(lost.choice("").snapshots()).isZero();
        assertThat(RecoveryChoice.in(world.resource)).isPresent();
        world.operator.lose("listSnapshots");
        world.reconcile();
        assertThat(RecoveryChoice.in(world.resource)).isEmpty();
        assertThat(RepositoryReadiness.readBlocker(world.resource)).isPresent();
    }

    @Test
    void choosesTheNewestCompleteSnapshotOfTheWholeCluster() {
        taken("old", 1, "lost", "here", 4);
        taken("all-20260101-020000-0123abcd", 2, "lost", "here", 4);
        taken("all-20260101-050000-0123abcd", 5, "lost", "here", 4).outcome = SnapshotInfo.State.PARTIAL;
        assertThat(lost.choice("").snapshot()).startsWith("all-20260101-02");
        assertThat(lost.choice("").counted()).isFalse();
        assertThat(lost.choice("").alternatives()).containsExactly("old (2026-01-01T01:00:01Z)");
        assertThat(lost.choice("before: '2026-01-01T02:00:01+01:00'").snapshot())
                .isEqualTo("old");
        taken("logs-20260101-060000-0123abcd", 6, "lost", "here", 3).metadata.put(SnapshotMetadata.SELECTION, "some");
        assertThat(lost.choice("schedule: logs").snapshot()).startsWith("logs-");
        assertThat(List.of("schedule: lgos", "before: '2025-01-01T00:00:00Z'", "before: '2026-13-01T00:00:00Z'"))
                .allSatisfy(field -> assertThat(lost.choice(field).snapshot()).isNull());
    }

    @Test
    void snapshotOfAnEmptySuccessorNeedsAChoice() {
        taken("full", 1, "lost", "here", 9);
        taken("empty", 3, "next", "here", 1);
        assertThat(lost.choice("").snapshot()).isNull();
        assertThat(lost.choice("").message()).contains("started empty", "full (2026-01-01T01:00:01Z)");
        assertThat(lost.choice("before: '2026-01-01T03:00:01Z'").snapshot()).isEqualTo("empty");
        taken("restored", 2, "next", "here", 9);
        assertThat(lost.choice("").snapshot()).isEqualTo("empty");
    }
}
