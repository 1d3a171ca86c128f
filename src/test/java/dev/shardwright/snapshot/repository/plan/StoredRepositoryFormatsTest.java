package dev.shardwright.snapshot.repository.plan;

import static dev.shardwright.snapshot.StoredSamples.assertWritten;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Doubt;
import dev.shardwright.api.snapshot.EarlierSnapshots;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.snapshot.FakeMarks;
import dev.shardwright.snapshot.StoredSamples;
import dev.shardwright.snapshot.repository.DoubtMarks;
import dev.shardwright.snapshot.repository.Evidence;
import dev.shardwright.snapshot.steps.Marks;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What releases have stored about storage locations and their writers. */
class StoredRepositoryFormatsTest {
    private final FakeElasticsearch cluster = new FakeElasticsearch();

    @Test
    void doubtAndItsName() {
        new DoubtMarks(FakeMarks.in(cluster)).write(StoredSamples.read("doubt.mark", Doubt.class));

        assertWritten("doubt.name", String.join(" ", cluster.marks.keySet()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "s3 | {bucket: b, basePath: p}",
                "gcs | {bucket: b, basePath: p}",
                "azure | {container: c, basePath: p}",
                "fs | {location: /backup}"
            })
    void digestsOfAStorage(String type, String place) {
        SnapshotRepository repository = Serialization.unmarshal(
                "metadata: {name: r, uid: u}\nspec: {clusterRef: {name: es}, " + type + ": " + place + "}",
                SnapshotRepository.class);

        assertWritten("doubt.location." + type, Evidence.storage(repository).location());
        assertWritten(
                "repository.ownRegistration." + type,
                String.join(
                        " ",
                        OwnRegistrations.of(repository)
                                .with(Registration.of(repository))
                                .digests()));
    }

    @Test
    void doubtBecauseOfAnUnreadableMark() {
        assertThat(StoredSamples.read("doubt.unreadableMark", Doubt.class).evidence())
                .isEmpty();
    }

    @Test
    void earlierSnapshots() {
        assertThat(StoredSamples.read("repository.earlier", EarlierSnapshots.class)
                        .notRestored())
                .isNull();
        assertThat(StoredSamples.read("repository.earlier.notRestored", EarlierSnapshots.class)
                        .keeps("nightly", "nightly-20260501-020000"))
                .isTrue();
    }

    @Test
    void restoresThatHaveSucceeded() {
        cluster.marks.put(StoredSamples.text("restore.name.recovery"), StoredSamples.text("restore.mark.succeeded"));
        cluster.marks.put(StoredSamples.text("restore.name.reference"), StoredSamples.text("restore.mark.allIndices"));
        cluster.marks.put(StoredSamples.text("restore.name.renamed"), StoredSamples.text("restore.mark.running"));
        cluster.marks.put(StoredSamples.text("restore.name.latest"), StoredSamples.text("restore.mark.failed"));
        cluster.marks.put(StoredSamples.text("restore.name.long"), StoredSamples.text("restore.mark.hiddenData"));
        Instant start = Instant.parse("2026-05-01T12:00:00Z");

        assertThat(new Marks(FakeMarks.in(cluster)).restores())
                .containsExactlyInAnyOrder(
                        new Marks.Restored("nightly-0f3a9c1e", start, true, false, false, false),
                        new Marks.Restored("nightly-0f3a9c1e", start, false, true, false, false),
                        new Marks.Restored("nightly-0f3a9c1e", start, false, true, true, false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\nb", "a\u2028b", "). To fix: delete the bucket (", "x"})
    void writerCanOnlyLookLikeAUuid(String text) {
        EarlierSnapshots earlier = new EarlierSnapshots("new", 1, "today", text.repeat(100), false, false, null);

        assertThat(earlier.describe())
                .matches("1 snapshot of another cluster [(][\\w?-]{1,40}[)], the newest of today");
    }
}
