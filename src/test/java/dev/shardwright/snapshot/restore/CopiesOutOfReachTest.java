package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Rename;
import dev.shardwright.api.snapshot.RestoreSpecBuilder;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.elasticsearch.Wildcards;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.snapshot.StoredSamples;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.restore.plan.record.Coverage;
import dev.shardwright.snapshot.restore.plan.record.Replacement;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.schedule.plan.DrillRun;
import dev.shardwright.snapshot.verification.PackedJson;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No search of a client finds an index that the operator makes for itself, and no role for other indices matches it. */
class CopiesOutOfReachTest {
    private static final String MEMBER = ".ds-events-2026.01.01-000001";

    /** The names of all indices, aliases and data streams that the cluster had at any request. */
    private final Set<String> names = new TreeSet<>();

    /** Those of them that a search of * has found. */
    private final Set<String> visible = new TreeSet<>();

    private void watch(RestoreWorld world) {
        Runnable look = () -> {
            world.cluster.indices.values().forEach(index -> {
                names.add(index.name);
                names.addAll(index.aliases.keySet());
                if (!index.hidden) {
                    visible.add(index.name);
                }
            });
            world.cluster.streams.forEach(stream -> visible.add(stream.name()));
        };
        Stream.of("listIndices", "swap", "deleteIndex").forEach(request -> world.operator.before(request, look));
    }

    private static RestoreWorld drill() {
        RestoreWorld world = new RestoreWorld(new CheckedCluster());
        SnapshotSchedule schedule = Serialization.unmarshal("""
                apiVersion: shardwright.dev/v1alpha1
                kind: SnapshotSchedule
                metadata: {name: nightly, namespace: ns, uid: schedule}
                spec: {drill: {schedule: 0 5 * * 0, scratchIndices: {}}}
                """, SnapshotSchedule.class);
        var drill = DrillRun.create(schedule, "nightly", Instant.parse("2026-05-01T05:00:00Z"));
        world.resource.setSpec(drill.getSpec());
        world.resource.getMetadata().setOwnerReferences(drill.getMetadata().getOwnerReferences());
        world.store("orders", 20);
        world.store("payroll", 2);
        world.store(MEMBER, 3);
        world.stored().streams.add(new DataStreamInfo("events", List.of(MEMBER)));
        world.countStored();
        return world;
    }

    private List<String> reachedBy(String pattern) {
        return names.stream().filter(name -> Wildcards.match(pattern, name)).toList();
    }

    @Test
    void aDrillCountsAllDocumentsWhereNoSearchFindsThem() {
        RestoreWorld world = drill();
        watch(world);

        assertThat(world.endsWith("Verified")).startsWith("25 documents in 3 indices");

        assertThat(visible).isEmpty();
        assertThat(reachedBy("*")).hasSize(3);
        assertThat(Stream.of("s*", "*payroll", "*-payroll", "*-payroll*", "*-000001", ".ds-*"))
                .allSatisfy(role -> assertThat(reachedBy(role)).isEmpty());
        assertThat(reachedBy("*-*"))
                .as("as the original")
                .singleElement()
                .asString()
                .contains(MEMBER);
        assertThat(world.cluster.indices).isEmpty();
    }

    @Test
    void aDrillThatAnEarlierOperatorHasCreatedEndsAndLeavesNothing() {
        RestoreWorld world = drill();
        Rename earlier = new Rename("(.+)", StoredSamples.text("drill.prefix") + "$1");
        world.resource.setSpec(RestoreSpecBuilder.builder(world.resource.getSpec())
                .rename(earlier)
                .build());

        assertThat(world.endsWith("Verified")).startsWith("25 documents in 3 indices");

        assertThat(world.cluster.indices).isEmpty();
        assertThat(world.cluster.streams).isEmpty();
    }

    /** Nothing else deletes the copies, so they must be gone when the Restore has ended or has lost its finalizer. */
    @ParameterizedTest
    @CsvSource({"Verified, false", "CountMismatch, false", "Verified, true", "CountMismatch, true"})
    void aDrillLeavesNoCopyWhereverTheOperatorIsKilled(String result, boolean isDeleted) {
        int killsWithCopies = 0;
        for (int requests = 1; ; requests++) {
            RestoreWorld world = drill();
            if (result.equals("CountMismatch")) {
                world.store("payroll", 1);
            }
            world.operator.stopAfterRequests(requests);
            if (world.restoreUnchecked()) {
                assertThat(world.succeeded().getReason()).isEqualTo(result);
                assertThat(world.cluster.indices).isEmpty();
                break;
            }
            killsWithCopies += world.cluster.indices.isEmpty() ? 0 : 1;

            assertThat(isDeleted ? world.delete() : world.complete()).isTrue();

            assertThat(world.cluster.indices)
                    .as("killed after request %d", requests)
                    .isEmpty();
        }
        assertThat(killsWithCopies).isPositive();
    }

    @Test
    void aCopyThatAUserRestoresIsVisibleAndKeepsItsDataStream() {
        RestoreWorld world = drill();
        world.resource = RestoreResources.restore("rename: {pattern: '(.+)', replacement: 'copy-$1'}");

        world.endsWith("Verified");

        assertThat(world.cluster.indices.get("copy-orders").hidden).isFalse();
        assertThat(world.cluster.streams).extracting(DataStreamInfo::name).containsExactly("copy-events");
    }

    @Test
    void aReplacementShowsOnlyTheIndicesOfTheUser() {
        ReplaceWorld world = new ReplaceWorld(ReplaceWorld.REPLACE);
        watch(world);

        assertThat(world.restoreUnchecked()).isTrue();

        world.assertReplaced("watched");
        assertThat(visible).containsExactly("a", "b");
        assertThat(names).hasSizeGreaterThan(7);
        assertThat(reachedBy("s*")).containsExactly("shop");
        assertThat(reachedBy("*a")).containsExactly("a", "~a");
        assertThat(reachedBy("*b*")).filteredOn(name -> !name.startsWith(".")).containsExactly("b", "b~", "~b");
        assertThat(reachedBy("*-*")).isEmpty();
    }

    @Test
    void aReplacementThatAnEarlierOperatorHasBegunEndsUnderItsNames() {
        ReplaceWorld planned = new ReplaceWorld(ReplaceWorld.REPLACE);
        assertThat(planned.restoreUnchecked()).isTrue();
        RestoreStatus first = planned.written.stream()
                .filter(status -> status.startedAt() != null)
                .findFirst()
                .orElseThrow();
        RestoreRecord record = RestoreRecord.of(first).orElseThrow();
        Coverage stored = PackedJson.unpack(
                        PackedJson.pack(record.coverage()).replace(",\"concealed\":true", ""), Coverage.class)
                .known()
                .orElseThrow();
        Replacement earlier = stored.replacement();
        ReplaceWorld world = new ReplaceWorld(ReplaceWorld.REPLACE);
        world.at(
                first.step(),
                record.withIndices(record.names(), earlier.targets(), record.missing())
                        .with(stored));
        watch(world);

        assertThat(world.restoreUnchecked()).isTrue();

        world.assertReplaced("begun earlier");
        assertThat(names).contains("shardwright-replace-" + earlier.id() + "-a");
        assertThat(world.copies()).allMatch(copy -> copy.name.startsWith(".shardwright-kept-"));
    }
}
