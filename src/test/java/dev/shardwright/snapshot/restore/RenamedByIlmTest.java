package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.fakes.FakeCatalog;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.datadrop.Amounts;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.verification.CarriedCounts;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Users know an index by the name that it had before ILM shrank, downsampled or mounted it. */
class RenamedByIlmTest {
    private final RestoreWorld world = new RestoreWorld(new CheckedCluster());
    private int minute;

    RenamedByIlmTest() {
        world.cluster.snapshots.clear();
        world.snapshot = Optional.empty();
    }

    /** Each index has seven documents. */
    private FakeSnapshot taken(String name, String... indices) {
        Map<String, IndexCount> counts = new TreeMap<>();
        Stream.of(indices).forEach(index -> counts.put(index, RestoreFixtures.exactly(7)));
        Map<String, String> metadata = new TreeMap<>(Map.of(
                SnapshotMetadata.COUNTS,
                CarriedCounts.text(new Counts(name, List.of(indices), counts), Map.of())
                        .orElseThrow()));
        Instant start = Instant.parse("2026-05-01T00:00:00Z").plusSeconds(60L * minute++);
        FakeSnapshot snapshot = new FakeSnapshot(name, metadata, start, start);
        Stream.of(indices).forEach(index -> snapshot.indices.put(index, new FakeIndex(index, index, 1, Map.of())));
        world.cluster.snapshots.put(name, snapshot);
        return snapshot;
    }

    private String check(String indices, String reason) {
        world.resource.setSpec(Serialization.unmarshal(
                "--- {dryRun: true, repositoryRef: {name: r}, snapshot: _latest, indices: [" + indices + "]}",
                RestoreSpec.class));
        return world.endsWith(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "day-2, shrink-xgng-day-2",
        "day-2, shrink-day-2",
        "day-2, downsample-1h-day-2",
        "day-2, shrink-a-_1-downsample-30m-day-2",
        ".ds-logs-2026.01.01-000001, shrink-xgng-.ds-logs-2026.01.01-000001"
    })
    void theKnownNameDoesNotLeadToAnOlderState(String known, String present) {
        taken("older", known);
        taken("newest", present);

        assertThat(check(known, "IndexMissing"))
                .contains("name " + present + " in its place")
                .doesNotContain("older");
    }

    @Test
    void theNewNameIsFoundAfterRetentionHasDeletedTheOldOne() {
        taken("earlier", "shrink-xgng-day-2");
        taken("after-the-deletion", "day-3");

        assertThat(check("day-2", "IndexMissing")).contains("name shrink-xgng-day-2 in its place");
    }

    @Test
    void aMountedIndexHasTheDocumentsOfItsOriginal() {
        taken("older", "day-2");
        taken("newest", "partial-restored-day-2")
                .metadata
                .put(
                        SnapshotMetadata.NOTES,
                        "{\"mounts\":{\"partial-restored-day-2\":{\"repository\":\"cold\",\"snapshot\":\"s\"}}}");

        assertThat(check("day-2", "IndexMissing")).contains("name partial-restored-day-2 in its place");
    }

    @ParameterizedTest
    @ValueSource(strings = {"restored-day-2", "partial-day-2", "shrink-xgng-day-22", "downsample-old-day-2"})
    void anotherIndexWithASimilarNameDoesNotCount(String similar) {
        taken("older", "day-2");
        taken("newest", similar);

        check("day-2", "DryRun");

        assertThat(world.status().snapshot()).isEqualTo("older");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "day-*              | day-3 day-4 downsample-1h-day-1 shrink-xgng-day-2",
                "day-*, -day-2      | day-3 day-4 downsample-1h-day-1",
                "day-*, -shrink-*   | day-3 day-4 downsample-1h-day-1",
                "day-4              | day-4"
            })
    void aPatternSelectsWhatHadSuchAName(String indices, String restored) {
        taken("older", "day-1", "day-2", "day-3");
        // The shrink of day-4 was under way.
        taken("newest", "downsample-1h-day-1", "shrink-xgng-day-2", "day-3", "day-4", "shrink-abcd-day-4");

        check(indices, "DryRun");

        assertThat(String.join(" ", world.status().preflight().first())).isEqualTo(restored);
        assertThat(world.status().choice()).isNull();
    }

    @Test
    void aSnapshotDoesNotLackWhatWasRenamedOrTheLogsOfTheServer() {
        FakeSnapshot older = taken("older", "day-2", "gone", ".ds-ilm-history-7-2026.05.01-000001");
        older.streams.add(new DataStreamInfo("ilm-history-7", List.of(".ds-ilm-history-7-2026.05.01-000001")));
        FakeSnapshot newest = taken("newest", "shrink-xgng-day-2");
        List<CatalogEntry> both = FakeCatalog.of(List.of(older.info(Instant.MAX), newest.info(Instant.MAX)))
                .newestFirst();

        assertThat(both.getLast().dataNotIn(both.getFirst())).containsExactly("gone");
        assertThat(Amounts.indicesOfApplications(older.info(Instant.MAX))).containsExactly("day-2", "gone");
    }
}
