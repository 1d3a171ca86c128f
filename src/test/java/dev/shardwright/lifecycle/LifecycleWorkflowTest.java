package dev.shardwright.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.lifecycle.DeletedIndex;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the workflow with indices whose names have dates in the past. */
class LifecycleWorkflowTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final LifecycleWorld world = new LifecycleWorld(LifecycleWorld.ALL_RULES);

    @Test
    void optimizesClosesAndDeletesOneAfterTheOther() {
        FakeIndex today = world.add("app-2026.05.01", 3);
        FakeIndex recent = world.add("app-2026.04.28", 3);
        FakeIndex old = world.add("app-2026.02.01", 3);
        world.add("app-2024.02.01", 5);
        world.add("other-2024.02.01", 5);
        world.takeSnapshot();

        world.runFor(HOUR);

        assertThat(world.cluster.changes)
                .containsExactly(
                        "blocks app-2024.02.01",
                        "deletes index app-2024.02.01",
                        "closes app-2026.02.01",
                        "blocks app-2026.04.28",
                        "merges app-2026.04.28");
        assertThat(recent.segments).isEqualTo(1);
        assertThat(old.open).isFalse();
        assertThat(today.isBlocked()).isFalse();
        assertThat(world.status().deletions()).isEqualTo(1);
        assertThat(world.status().deleted())
                .containsExactly(new DeletedIndex(
                        "app-2024.02.01", "2026-05-01T12:00:00Z", 5L, "nightly-20260501-120001", true));
        assertThat(world.events.values())
                .containsExactly(
                        "deleted index app-2024.02.01 with 5 documents, which are in Snapshot nightly-20260501-120001");
        assertThat(world.status().current()).isNull();
        assertThat(world.next()).first().isEqualTo("Optimize app-2026.05.01 2026-05-03T00:00:00Z");
        assertThat(world.ready()).startsWith("True Managing: the rules are applied; next: optimize app-2026.05.01");
    }

    /** Each request takes a second, so the change becomes due at each point of the first attempt. */
    @Test
    void changeThatBecomesDueDuringAnAttemptIsMadeAtOnce() {
        for (int early = 1; early <= 20; early++) {
            LifecycleWorld slow = new LifecycleWorld(LifecycleWorld.ALL_RULES);
            FakeIndex index = slow.add("app-2026.05.01", 3);
            slow.clock.advance(Duration.between(slow.instant(), Instant.parse("2026-05-03T00:00:00Z"))
                    .minusSeconds(early));
            slow.operator.outcomes = receiver -> {
                slow.clock.advance(Duration.ofSeconds(1));
                return RequestOutcome.Answered;
            };

            slow.runFor(Duration.ofMinutes(5));

            assertThat(index.isBlocked()).as("started %d s early", early).isTrue();
        }
    }

    @Test
    void writesNothingWhileNothingIsDue() {
        world.add("app-2026.05.01", 3);
        world.runFor(HOUR.multipliedBy(20));

        assertThat(world.written).hasSize(1);
        assertThat(world.operator.requests).as("only a few requests per hour").isLessThan(20 * 7);
    }

    @Test
    void deletesNothingThatIsNotInTheSnapshot() {
        FakeIndex old = world.add("app-2024.02.01", 5);
        world.runFor(HOUR);
        assertThat(world.kept(old.name)).startsWith("NotInSnapshot: SnapshotSchedule nightly has no successful");
        assertThat(world.ready()).startsWith("False DeletionBlocked: these indices are not deleted: app-2024.02.01.");

        world.cluster.indices.clear();
        world.takeSnapshot();
        world.cluster.add(old);
        world.runFor(HOUR);
        assertThat(world.kept(old.name))
                .isEqualTo("NotInSnapshot: Snapshot nightly-20260501-120001 does not contain it");

        world.takeSnapshot();
        old.write("later", "x");
        world.runFor(HOUR);
        assertThat(world.kept(old.name))
                .isEqualTo("AwaitsSnapshot: it has 6 documents, and Snapshot nightly-20260501-120002 has 5");

        world.takeSnapshot();
        old.write("later", "y");
        world.runFor(HOUR);
        assertThat(world.kept(old.name))
                .isEqualTo("AwaitsSnapshot: its documents have changed since Snapshot nightly-20260501-120003");
        assertThat(world.cluster.indices).containsKey(old.name);

        world.takeSnapshot();
        world.runFor(HOUR);
        assertThat(world.cluster.indices).isEmpty();
        assertThat(world.status().deleted().getFirst().snapshot()).isEqualTo("nightly-20260501-120004");
    }

    @Test
    void aSnapshotHasNoDocumentsOfAMountedIndex() {
        FakeIndex old = world.add("app-2024.02.01", 5);
        old.settings.put("index.store.type", "snapshot");
        old.settings.put("index.store.snapshot.repository_name", "cold");
        old.settings.put("index.store.snapshot.snapshot_name", "first");
        world.takeSnapshot();
        world.runFor(HOUR);

        assertThat(world.cluster.changes).isEmpty();
        assertThat(world.kept(old.name)).startsWith("NotInSnapshot: it is mounted from cold/first");
    }

    @Test
    void aSnapshotThatIsGoneFromTheRepositoryDoesNotCount() {
        world.add("app-2024.02.01", 5);
        world.takeSnapshot();
        world.cluster.snapshots.clear();
        world.runFor(HOUR);

        assertThat(world.kept("app-2024.02.01")).contains("has no complete copy of it");
    }

    @Test
    void opensAClosedIndexSoThatTheNextSnapshotCanCountIt() {
        FakeIndex old = world.add("app-2024.02.01", 5);
        old.open = false;
        world.takeSnapshot();
        world.runFor(HOUR);
        assertThat(old.open).isTrue();
        assertThat(old.hidden).as("patterns do not find it").isTrue();
        assertThat(world.kept(old.name)).startsWith("AwaitsSnapshot: its documents were not counted");

        world.takeSnapshot();
        world.runFor(HOUR);
        assertThat(world.cluster.changes)
                .containsExactly(
                        "sets " + old.name, "opens " + old.name, "blocks " + old.name, "deletes index " + old.name);
    }

    @Test
    void deletesWithoutSnapshotOnlyIfTheUserAllowsIt() {
        world.edit("""
                clusterRef: {name: es}
                indices: [app-*]
                rules: {deleteAfter: 1y}
                allowDeletionWithoutSnapshot: true
                """);
        world.add("app-2024.02.01", 5).open = false;
        world.runFor(HOUR);

        assertThat(world.cluster.changes).containsExactly("deletes index app-2024.02.01");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dryRun", "paused"})
    void changesNothingInADryRunOrWhenPaused(String field) {
        world.edit(LifecycleWorld.ALL_RULES + field + ": true\n");
        world.add("app-2026.04.28", 3);
        world.add("app-2024.02.01", 5);
        world.takeSnapshot();
        world.runFor(HOUR.multipliedBy(3));

        assertThat(world.cluster.changes).isEmpty();
        assertThat(world.next())
                .isEqualTo(
                        field.equals("paused")
                                ? List.of()
                                : List.of(
                                        "Delete app-2024.02.01 2025-02-02T00:00:00Z",
                                        "Optimize app-2026.04.28 2026-04-30T00:00:00Z",
                                        "Close app-2026.04.28 2026-05-29T00:00:00Z",
                                        "Delete app-2026.04.28 2027-04-29T00:00:00Z"));
    }

    @Test
    void refusesIndicesWithAPolicyByName() {
        world.add("app-2024.02.01", 5).settings.put("index.lifecycle.name", "logs");
        world.add("app-2024.02.02", 5).policy = Optional.of("hot-warm");
        world.add("app-2024.02.03", 5);
        world.takeSnapshot();
        world.runFor(HOUR);

        assertThat(world.kept("app-2024.02.01")).contains("policy logs of Elasticsearch (ILM)");
        assertThat(world.kept("app-2024.02.02")).contains("policy hot-warm of OpenSearch (ISM)");
        assertThat(world.ready())
                .startsWith("False PolicyConflict")
                .contains("app-2024.02.01, app-2024.02.02", "exclude them");
        assertThat(world.cluster.indices).as("the others are managed").doesNotContainKey("app-2024.02.03");
    }

    @Test
    void policyConflictDoesNotHideABlockedDeletion() {
        world.add("app-2024.02.01", 5).settings.put("index.lifecycle.name", "logs");
        world.add("app-2024.02.03", 5);
        world.runFor(HOUR);

        assertThat(world.ready()).startsWith("False PolicyConflict").contains("not deleted: app-2024.02.03");
    }

    @Test
    void neverChangesAWriteIndex() {
        world.add("app-2024.02.01", 5).aliases.put("app", true);
        world.add(".ds-app-web-2024.02.01-000001", 5).rollover = Optional.of(world.instant());
        world.add(".ds-app-web-2024.02.02-000002", 5);
        world.cluster.streams.add(new DataStreamInfo(
                "app-web", List.of(".ds-app-web-2024.02.01-000001", ".ds-app-web-2024.02.02-000002")));
        world.takeSnapshot();
        world.runFor(HOUR);

        assertThat(world.cluster.changes).isEmpty();
        assertThat(world.kept("app-2024.02.01")).isEqualTo("WriteIndex: the alias app writes to it");
        assertThat(world.kept(".ds-app-web-2024.02.02-000002")).contains("the data stream app-web writes to it");
        assertThat(world.next())
                .as("its newest documents are from today")
                .contains("Delete .ds-app-web-2024.02.01-000001 2027-05-01T12:00:00Z");
    }

    @Test
    void waitsForQuietHours() {
        world.edit(LifecycleWorld.ALL_RULES + "quietHours: {start: '22:00', end: '05:00', timeZone: Europe/Berlin}\n");
        world.add("app-2024.02.01", 5);
        world.takeSnapshot();
        world.runFor(Duration.ofMinutes(7 * 60 + 59));
        assertThat(world.cluster.changes).isEmpty();
        assertThat(world.ready()).contains("waits: the quiet hours begin at 2026-05-01T20:00:00Z");

        world.runFor(Duration.ofMinutes(2));
        assertThat(world.cluster.indices).isEmpty();
    }

    @Test
    void aMergeThatTakesLongIsNotStartedAgain() {
        world.cluster.mergeDuration = Duration.ofHours(5);
        world.add("app-2026.04.28", 3);
        world.add("app-2026.04.27", 3);
        world.runFor(HOUR.multipliedBy(4));
        assertThat(world.status().current().action()).isEqualTo("Optimize");
        world.operator.kill();
        world.runFor(HOUR.multipliedBy(9));

        assertThat(world.cluster.changes)
                .containsExactly(
                        "blocks app-2026.04.27",
                        "merges app-2026.04.27",
                        "blocks app-2026.04.28",
                        "merges app-2026.04.28");
        assertThat(world.status().current()).isNull();
        assertThat(world.keptIndices()).isEmpty();
    }

    /** Between the plan and the deletion, an alias gets the index as its write index. */
    @Test
    void checksAgainImmediatelyBeforeADeletion() {
        FakeIndex old = world.add("app-2024.02.01", 5);
        world.takeSnapshot();
        world.operator.before("count", () -> old.aliases.put("app", true));
        world.runFor(HOUR);

        assertThat(world.cluster.indices).containsKey(old.name);
        assertThat(world.kept(old.name)).startsWith("WriteIndex");
    }

    /** Between the plan and the deletion, the index is rolled over. This resets its age. */
    @Test
    void aRolloverResetsTheAgeOfAnIndex() {
        world.edit("""
                clusterRef: {name: es}
                indices: [app-*]
                age: {from: Creation}
                rules: {deleteAfter: 1y}
                allowDeletionWithoutSnapshot: true
                """);
        FakeIndex old = world.add("app-2024.02.01", 5);
        world.operator.before("isMerging", () -> old.rollover = Optional.of(world.instant()));
        world.runFor(HOUR);

        assertThat(world.cluster.indices).containsKey(old.name);
        assertThat(world.next()).containsExactly("Delete app-2024.02.01 2027-05-01T12:00:00Z");
    }

    @Test
    void doesNotOptimizeWhenTheDiskIsNearlyFull() {
        world.edit("""
                clusterRef: {name: es}
                indices: [app-*]
                rules: {optimizeAfter: 1d}
                """);
        world.cluster.disk = new NodeDisk("n1", 1L << 40, 1L << 20);
        world.add("app-2026.04.28", 3);
        world.runFor(HOUR);

        assertThat(world.cluster.changes).isEmpty();
        assertThat(world.kept("app-2026.04.28"))
                .startsWith("ChangeFailed: the disk of node n1 is near the low watermark");
    }

    @Test
    void reportsWhichFieldIsNotValid() {
        world.edit("""
                clusterRef: {name: es}
                indices: [app-*]
                age: {pattern: jj}
                rules: {optimizeAfter: 40d, closeAfter: 30d}
                """);
        world.runFor(HOUR);

        assertThat(world.ready())
                .startsWith("False InvalidSpec: spec.rules.optimizeAfter must be shorter than closeAfter;"
                        + " spec.age.pattern: 'jj' is not a date");
    }
}
