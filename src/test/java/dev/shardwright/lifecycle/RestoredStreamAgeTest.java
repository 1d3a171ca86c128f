package dev.shardwright.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.IndexLifecycleStatus;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restore can lose the times of rollovers. Each index here was created on the day in its name. */
class RestoredStreamAgeTest {
    private static final Duration HOURS = Duration.ofHours(3);
    private static final String SPEC = """
            clusterRef: {name: es}
            indices: [app-*]
            rules: {deleteAfter: 1y}
            allowDeletionWithoutSnapshot: true
            """;
    private static final String EXPIRED = ".ds-app-web-2024.02.01-000001";
    private static final String WRITTEN = ".ds-app-web-2024.03.01-000002";

    private final LifecycleWorld world = new LifecycleWorld(SPEC);

    private void stream(String... members) {
        Stream.of(members).forEach(name -> world.add(name, 1));
        world.cluster.streams.clear();
        world.cluster.streams.add(new DataStreamInfo("app-web", List.of(members)));
    }

    private void setStatus(IndexLifecycleStatus status) {
        IndexLifecycle next = world.copy();
        next.setStatus(status);
        world.change(next);
    }

    private void managedByAnEarlierRelease() {
        setStatus(Serialization.unmarshal("cluster: es", IndexLifecycleStatus.class));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            .ds-app-web-2026.01.01-000001 .ds-app-web-2026.02.01-000002 .ds-app-web-2026.03.01-000003     | 2027-02-01
            # A gap.
            .ds-app-web-2026.01.01-000001 .ds-app-web-2026.03.01-000003                                   | 2027-03-01
            # Shrunk, and reindexed for an upgrade.
            shrink-x1-.ds-app-web-2026.01.01-000001 .migrated-ds-app-web-2026.02.01-000002                | 2027-02-01
            # Restored under another name, and rolled over since.
            .ds-app-2026.01.01-000001-web .ds-app-web-2026.02.01-000002                                   | 2027-02-01
            # Added again, so it is first in the list.
            .ds-app-web-2026.02.01-000002 .ds-app-web-2026.01.01-000001 .ds-app-web-2026.03.01-000003     | 2027-03-01
            # The next in the list is of another data stream, or of an earlier one with this name.
            .ds-app-web-2026.01.01-000001 .ds-other-2026.01.05-000002 .ds-app-web-2026.03.01-000002       | 2027-03-01
            .ds-app-web-2026.01.01-000001 .ds-app-web-2025.12.01-000002 .ds-app-web-2026.03.01-000003     | 2027-03-01
            """)
    void theAgeCountsFromTheCreationOfTheNextGeneration(String members, String deletion) {
        String[] names = members.split(" +", -1);
        stream(names);

        world.runFor(HOURS);

        assertThat(world.next()).contains("Delete " + names[0] + " " + deletion + "T00:00:00Z");
    }

    @Test
    void aFailureStoreHasItsOwnRollovers() {
        List<String> indices = List.of(".ds-app-web-2026.01.01-000001", ".ds-app-web-2026.02.01-000003");
        List<String> failures = List.of(".fs-app-web-2026.01.05-000002", ".fs-app-web-2026.04.01-000004");
        Stream.concat(indices.stream(), failures.stream()).forEach(name -> world.add(name, 1));
        world.cluster.streams.add(new DataStreamInfo("app-web", indices, failures, false, false));

        world.runFor(HOURS);

        assertThat(world.next())
                .contains(
                        "Delete " + indices.getFirst() + " 2027-02-01T00:00:00Z",
                        "Delete " + failures.getFirst() + " 2027-04-01T00:00:00Z");
    }

    @Test
    void theNextIndexNeedNotBeSelected() {
        stream(EXPIRED, WRITTEN);
        world.edit(SPEC.replace("app-*", EXPIRED));

        world.runFor(HOURS);

        assertThat(world.cluster.indices).containsOnlyKeys(WRITTEN);
        assertThat(world.ready()).startsWith("True Managing");
    }

    @Test
    void aRecordedRolloverWins() {
        stream(EXPIRED, WRITTEN);
        world.cluster.indices.get(EXPIRED).rollover = Optional.of(Instant.parse("2026-04-01T00:00:00Z"));

        world.runFor(HOURS);

        assertThat(world.next()).contains("Delete " + EXPIRED + " 2027-04-01T00:00:00Z");
    }

    @Test
    void anIndexThatWasAddedByHandHasNoAgeUntilItIsExcluded() {
        stream("imported-2020.01.01", EXPIRED, WRITTEN);

        world.runFor(HOURS);

        assertThat(world.cluster.indices).containsOnlyKeys("imported-2020.01.01", WRITTEN);
        assertThat(world.ready()).startsWith("False AgeUnknown").contains("add -imported-2020.01.01 to spec.indices");

        world.edit(SPEC.replace("app-*", "app-*, -imported-2020.01.01"));
        world.runFor(HOURS);

        assertThat(world.ready()).startsWith("True Managing");
    }

    @Test
    void aPatternThatFitsNoBackingIndexIsAProblemAfterTheFirstRollover() {
        world.edit(SPEC + "age: {pattern: yyyyMMdd}");
        stream(EXPIRED);
        world.runFor(HOURS);
        assertThat(world.ready()).startsWith("True Managing");

        stream(EXPIRED, WRITTEN);
        world.runFor(HOURS);
        assertThat(world.ready()).startsWith("False AgeUnknown").contains(EXPIRED, "spec.age.pattern");
    }

    @Test
    void anEmptyBackingIndexWithoutALastWriteIsNoProblem() {
        world.edit(SPEC + "age: {from: LastWrite}");
        stream(EXPIRED, WRITTEN);
        world.cluster.indices.get(EXPIRED).documents.clear();

        world.runFor(HOURS);

        assertThat(world.kept(EXPIRED)).startsWith("DateUnknown");
        assertThat(world.ready()).startsWith("True Managing");
    }

    @Test
    void anUpgradeDeletesNothingThatWasKeptUntilTheResourceIsCreatedAgain() {
        stream(EXPIRED, WRITTEN);
        managedByAnEarlierRelease();

        world.runFor(HOURS);
        world.edit(SPEC + "paused: true");
        world.runFor(HOURS);
        world.edit(SPEC);
        world.runFor(HOURS);

        assertThat(world.cluster.indices).containsOnlyKeys(EXPIRED, WRITTEN);
        assertThat(world.ready())
                .startsWith("False AgeUnknown")
                .contains(
                        "2024-03-01",
                        "lifecycle.yaml (step 1 of 2): kubectl get eslife old -o yaml -n ns",
                        "delete these indices at once (step 2 of 2): kubectl replace --force --filename=lifecycle.yaml -n ns");

        setStatus(null);
        world.runFor(HOURS);

        assertThat(world.cluster.indices).containsOnlyKeys(WRITTEN);
    }

    @Test
    void anUpgradedLifecycleThatKeptNothingKnowsTheAgeAfterALaterRestore() {
        stream(WRITTEN);
        managedByAnEarlierRelease();
        world.runFor(HOURS);

        stream(EXPIRED, WRITTEN);
        world.runFor(HOURS);

        assertThat(world.cluster.indices).containsOnlyKeys(WRITTEN);
    }

    @Test
    void anUpgradeClosesNoIndex() {
        world.edit(SPEC.replace("deleteAfter: 1y", "closeAfter: 1y"));
        stream(EXPIRED, WRITTEN);
        managedByAnEarlierRelease();

        world.runFor(HOURS);

        assertThat(world.ready()).startsWith("False AgeUnknown").contains(EXPIRED);
    }

    @Test
    void anUpgradedLifecycleThatDeletesNothingRaisesNoAlarm() {
        world.edit(SPEC.replace("deleteAfter: 1y", "optimizeAfter: 10y"));
        stream(EXPIRED, WRITTEN);
        managedByAnEarlierRelease();

        world.runFor(HOURS);

        assertThat(world.ready()).startsWith("True Managing").contains("optimize " + EXPIRED);
    }

    @ParameterizedTest
    @CsvSource({"200000000000000, true", "200001700000000, true", "1700000000000, false", "-1, false"})
    void anIndexWhoseAgeARestoreHoldsIsKept(String ageFrom, boolean isKept) {
        world.add("app-2020.05.01", 1).settings.put("index.lifecycle.origination_date", ageFrom);

        world.runFor(HOURS);

        assertThat(world.cluster.indices.containsKey("app-2020.05.01")).isEqualTo(isKept);
        assertThat(world.status().kept()).hasSize(isKept ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({
        "es, app-2020.05.01, , true",
        "es, other, , false",
        "copy, app-2020.05.01, , false",
        "es, app-2020.05.01, x, false"
    })
    void anIndexThatARestoreIsBringingBackIsKept(String cluster, String index, String finishedAt, boolean isKept) {
        world.add("app-2020.05.01", 1);
        RestoreRecord record = new RestoreRecord(
                new RestoreRecord.SnapshotLocation(new ClusterRef(cluster), null, "r", "s"),
                List.of(index),
                Map.of(index, index),
                Map.of(),
                List.of(),
                null,
                null,
                null,
                null);
        Restore restore = Serialization.unmarshal("metadata: {name: back, namespace: ns}\nspec: {}", Restore.class);
        restore.setStatus(RestoreStatus.none().toBuilder()
                .record(record.text())
                .finishedAt(finishedAt)
                .build());
        world.kubernetes.show(Restore.class, () -> Stream.of(restore));

        world.runFor(HOURS);

        assertThat(world.cluster.indices.containsKey("app-2020.05.01")).isEqualTo(isKept);
    }
}
