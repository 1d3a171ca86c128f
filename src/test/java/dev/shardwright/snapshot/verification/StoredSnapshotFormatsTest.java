package dev.shardwright.snapshot.verification;

import static dev.shardwright.snapshot.StoredSamples.assertWritten;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.connection.ClusterLink;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.fakes.FakeCatalog;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.snapshot.FakeMarks;
import dev.shardwright.snapshot.HiddenData;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.StoredSamples;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What releases have written into the metadata of snapshots, and into the ConfigMaps of counts. */
class StoredSnapshotFormatsTest {
    private static final String BACKING = ".ds-logs-2026.05.01-000001";

    @Test
    void keysOfTheMetadata() {
        assertWritten(
                "metadata.keys",
                String.join(
                        " ",
                        SnapshotMetadata.UID,
                        SnapshotMetadata.CLUSTER,
                        SnapshotMetadata.COUNTED,
                        SnapshotMetadata.MEMBERS,
                        SnapshotMetadata.SELECTION,
                        SnapshotMetadata.HOME,
                        SnapshotMetadata.COUNTS));
    }

    @Test
    void countsOfSingleIndices() {
        List<String> names = List.of(BACKING, "bücher", "orders");

        assertWritten(
                "metadata.counts", CarriedCounts.text(counts(names), Map.of()).orElseThrow());
        assertThat(CarriedCounts.in(snapshot(names, "counts", "metadata.counts")))
                .isEqualTo(names.stream()
                        .map(name -> new CarriedCounts.Group(List.of(name), 500, 700))
                        .toList());
    }

    @Test
    void countsThatNeighboursShare() {
        List<String> names =
                IntStream.range(100, 200).mapToObj(i -> "logs-" + i).toList();

        assertWritten(
                "metadata.counts.shared",
                CarriedCounts.text(counts(names), Map.of()).orElseThrow());
        assertThat(CarriedCounts.in(snapshot(names, "counts", "metadata.counts.shared")))
                .hasSize(50)
                .startsWith(new CarriedCounts.Group(List.of("logs-100", "logs-101"), 1000, 1400));
    }

    @Test
    void membersOfDataStreams() {
        List<String> names = List.of(BACKING, ".ds-logs-2026.05.01-000002", "added");

        assertWritten(
                "metadata.members",
                MemberNames.exceptions(Map.of("logs", List.of(BACKING, "added")), names)
                        .orElseThrow());
        assertThat(MemberNames.recordedIn(snapshot(names, "members", "metadata.members")))
                .contains(Map.of(BACKING, "logs", "added", "logs"));
    }

    @Test
    void selections() {
        assertWritten("metadata.selection.default", SnapshotMetadata.selection(List.of()));
        assertWritten("metadata.selection.hidden", SnapshotMetadata.selection(List.of("*", ".*")));
        assertWritten("metadata.selection.except", SnapshotMetadata.selection(List.of("*", "-cache-*")));
        assertWritten("metadata.selection.some", SnapshotMetadata.selection(List.of("orders")));
        assertThat(entry("selection", "metadata.selection.default").isOfCluster())
                .isTrue();
        assertThat(entry("selection", "metadata.selection.some").isOfCluster()).isFalse();
    }

    @Test
    void exclusions() {
        assertThat(entry("excludes", "metadata.excludes").hasOnlyExclusions()).isTrue();
    }

    @Test
    void hiddenData() {
        HiddenData hidden = HiddenData.of(List.of(".alerts", "audit", "old"), List.of("audit-2", "orders"));

        assertWritten("metadata.hidden.key", SnapshotMetadata.HIDDEN);
        assertWritten("metadata.hidden", hidden.text(Map.of()).orElseThrow());
        HiddenData read =
                HiddenData.in(snapshot(List.of(), "hidden", "metadata.hidden").metadata());
        assertThat(List.of(".alerts", "audit", "audit-2", "old", "orders"))
                .filteredOn(read::has)
                .containsExactly(".alerts", "audit", "old");
        assertThat(read.isComplete()).isTrue();
    }

    @Test
    void hiddenDataThatDidNotFit() {
        assertWritten(
                "metadata.hidden.incomplete",
                new HiddenData(List.of(".*", "x".repeat(250))).text(Map.of()).orElseThrow());
        HiddenData read = HiddenData.in(
                snapshot(List.of(), "hidden", "metadata.hidden.incomplete").metadata());
        assertThat(read.has(".alerts")).isTrue();
        assertThat(read.isComplete()).isFalse();
    }

    @Test
    void notesInTheMetadata() {
        Map<String, String> metadata =
                Map.of(StoredSamples.text("metadata.notes.key"), StoredSamples.text("metadata.notes"));

        assertThat(SnapshotNotes.in(metadata, Map.of()))
                .contains(StoredSamples.read("metadata.notes", SnapshotNotes.class));
    }

    @Test
    void notesInAMark() {
        SnapshotNotes notes = StoredSamples.read("metadata.notes", SnapshotNotes.class);
        Map<String, String> metadata = new TreeMap<>(Map.of("other", "x".repeat(600)));
        FakeElasticsearch cluster = new FakeElasticsearch();

        notes.store(metadata, FakeMarks.in(cluster));

        assertWritten("metadata.notes.digest", metadata.get(SnapshotMetadata.NOTES));
        assertWritten("metadata.notes", cluster.marks.get(StoredSamples.text("metadata.notes.mark")));
        assertThat(SnapshotNotes.in(metadata, cluster.marks)).contains(notes);
    }

    @Test
    void countWithLag() {
        assertThat(StoredSamples.read("counts.lag", IndexCount.class).isExact()).isFalse();
    }

    @Test
    void countOfAReplacedIndex() {
        assertThat(StoredSamples.read("counts.replaced", IndexCount.class).wasReplaced())
                .isTrue();
    }

    @Test
    void home() {
        assertWritten("metadata.home", ClusterLink.home("uid-of-kubernetes", "shop", "es"));
    }

    @Test
    void scheduleInTheName() {
        assertThat(SnapshotMetadata.schedule(
                        snapshot(List.of(), "home", "metadata.home").name()))
                .contains("nightly");
    }

    @Test
    void configMap() {
        Counts counts = StoredSamples.read("counts.file", Counts.class);
        ConfigMap stored = new ConfigMapBuilder()
                .addToData("counts.json", StoredSamples.text("counts.file"))
                .build();

        assertThat(CountsFile.read(stored)).contains(counts);
        assertThat(CountsFile.of(new ObjectMeta(), counts).getData()).isEqualTo(stored.getData());
    }

    @Test
    void compressedConfigMap() {
        ConfigMap stored = new ConfigMapBuilder()
                .addToBinaryData("counts.json.gz", StoredSamples.text("counts.file.compressed"))
                .build();

        assertThat(CountsFile.read(stored)).contains(new Counts("s", Collections.nCopies(80_000, "a"), Map.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"junk", "{\"logs\":1}", "{\"logs\":[{}]}", "{}{}"})
    void unreadableMembersAreNotKnown(String text) {
        assertThat(MemberNames.recordedIn(snapshot(List.of(BACKING), Map.of(SnapshotMetadata.MEMBERS, text))))
                .isEmpty();
    }

    @Test
    void countsBeyondTheLimitOfElasticsearchAreNotKnown() {
        String text = (StoredSamples.text("metadata.counts") + ",").repeat(100);

        assertThat(CarriedCounts.in(snapshot(List.of(BACKING), Map.of(SnapshotMetadata.COUNTS, text))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{\"names\":[],\"indices\":{}}", "{\"snapshot\":\"s\",\"names\":[],\"indices\":{\"a\":null}}"})
    void incompleteCountsAreNotKnown(String text) {
        assertThat(CountsFile.read(
                        new ConfigMapBuilder().addToData("counts.json", text).build()))
                .isEmpty();
    }

    private static Counts counts(List<String> names) {
        Map<String, IndexCount> indices = new TreeMap<>();
        names.forEach(name -> indices.put(name, IndexCount.before(1, new DocumentCount("u", 500, 700))));
        return new Counts("s", names, indices);
    }

    private static SnapshotInfo snapshot(List<String> indices, String key, String sample) {
        return snapshot(indices, Map.of("shardwright.dev/" + key, StoredSamples.text(sample)));
    }

    private static SnapshotInfo snapshot(List<String> indices, Map<String, String> metadata) {
        return new SnapshotInfo(
                "nightly-20260501-020000-0f3a9c1e",
                "u",
                SnapshotInfo.State.SUCCESS,
                "",
                indices,
                List.of("logs"),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new SnapshotInfo.Shards(1, 1, 0),
                List.of(),
                metadata,
                Map.of());
    }

    private CatalogEntry entry(String key, String sample) {
        return FakeCatalog.of(List.of(snapshot(List.of(), key, sample)))
                .newestFirst()
                .getFirst();
    }
}
