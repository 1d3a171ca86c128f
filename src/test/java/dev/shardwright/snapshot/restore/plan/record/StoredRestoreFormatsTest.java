package dev.shardwright.snapshot.restore.plan.record;

import static dev.shardwright.snapshot.StoredSamples.assertWritten;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.Mismatch;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.elasticsearch.selection.CopyName;
import dev.shardwright.snapshot.StoredSamples;
import dev.shardwright.snapshot.TestCopies;
import dev.shardwright.snapshot.recovery.plan.RecoveryRecord;
import dev.shardwright.snapshot.restore.RestoreFixtures;
import dev.shardwright.snapshot.restore.RestoreResources;
import dev.shardwright.snapshot.restore.plan.MismatchFile;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.verification.PackedJson;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What releases have stored for Restores. */
class StoredRestoreFormatsTest {
    @Test
    void recordWithEveryField() {
        assertThat(inStatus("restore.record")).isEqualTo(StoredSamples.read("restore.record", RestoreRecord.class));
    }

    @Test
    void changesOfARecovery() {
        Coverage coverage = StoredSamples.read("restore.coverage.recovery", Coverage.class);

        RestoreRecord record =
                RestoreRecord.withoutIndices(RestoreFixtures.PLACE).with(coverage);
        assertThat(RecoveryRecord.in(record).closed()).containsExactly("old");
        assertWritten(
                "restore.coverage.recovery",
                PackedJson.pack(RecoveryRecord.in(record).into(record).coverage()));
    }

    @Test
    void settingsThatAnOverwriteKeeps() {
        Coverage coverage = StoredSamples.read("restore.coverage.overwrite", Coverage.class);

        assertThat(coverage.keptSettings()).containsOnlyKeys("a");
    }

    @Test
    void indicesThatAreReplaced() {
        Replacement stored =
                StoredSamples.read("restore.coverage.replace", Coverage.class).replacement();

        assertWritten("replace.temporary", stored.temporaryName("orders"));
        assertWritten("replace.copy", stored.keptName(stored.indices().get("orders")));
    }

    @Test
    void indicesThatAreReplacedUnderConcealedNames() {
        String text =
                "{\"id\":\"a1b2c3d4e5\",\"indices\":{\"orders\":{\"name\":\"orders\",\"uuid\":\"u1\",\"hidden\":true}},\"concealed\":true}";
        Replacement stored = PackedJson.unpack(text, Replacement.class).known().orElseThrow();

        assertThat(PackedJson.pack(new Replacement(stored.id(), stored.indices(), true)))
                .isEqualTo(text);
        assertThat(stored.temporaryName("orders")).isEqualTo(".shardwright.replace.a1b2c3d4e5.orders.copy");
        assertThat(stored.alias()).isEqualTo(".shardwright.replace.a1b2c3d4e5.copy");
        assertThat(stored.keptName(stored.indices().get("orders")))
                .isEqualTo(".shardwright.kept.17c558424f.orders.copy");
    }

    @Test
    void policiesThatIndicesNoLongerShow() {
        String stored = """
                {"guessed":false,"onlyState":false,"marked":false,\
                "policies":{"a":{"policy":"month","settings":{"index.lifecycle.rollover_alias":"app"}},"b":{"policy":"day"}}}""";

        assertThat(PackedJson.pack(
                        PackedJson.unpack(stored, Coverage.class).known().orElseThrow()))
                .isEqualTo(stored);
    }

    @Test
    void compressedRecord() {
        assertThat(inStatus("restore.record.compressed"))
                .isEqualTo(inStatus("restore.record").withMarks(Map.of("long", "x".repeat(4000))));
    }

    @ParameterizedTest
    @CsvSource({"running,", "failed,false", "succeeded,true", "allIndices,true", "hiddenData,true"})
    void marks(String sample, Boolean succeeded) {
        assertThat(StoredSamples.read("restore.mark." + sample, RestoreMark.class)
                        .succeeded())
                .isEqualTo(succeeded);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "reference | snapshotRef: {name: nightly}",
                "renamed | snapshot: s, indices: [a, b], rename: {pattern: (.+), replacement: copy-$1}",
                "latest | snapshot: _latest, latest: {scheduleName: nightly, before: '2026-05-01T12:00:00Z'}"
            })
    void namesOfMarks(String sample, String spec) {
        assertWritten("restore.name." + sample, RestoreMark.name(restore("back", spec)));
    }

    @Test
    void longNameOfAMark() {
        assertWritten("restore.name.long", RestoreMark.name(restore("a".repeat(120), "snapshot: s")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "default | repositoryRef: {name: r}",
                "full | repositoryRef: {name: r}, schedule: nightly, before: '2026-05-01T12:00:00Z', ifNone: Wait, includeSecurity: false",
                "since | repositoryRef: {name: r}, since: '2026-05-01T12:00:00Z'",
                "snapshot | repositoryRef: {name: r}, snapshot: s"
            })
    void requestsOfRecoveries(String sample, String from) {
        assertWritten(
                "recovery.request." + sample,
                RecoveryState.request("uuid", Serialization.unmarshal("---\n{" + from + "}", RestoreFrom.class)));
    }

    @Test
    void nameOfTheMarkOfARecovery() {
        assertWritten(
                "restore.name.recovery",
                RestoreMark.name(restore(Restore.recoveryPrefix("es") + "0123456789-1", "snapshot: s")));
    }

    @Test
    void namesOfTheCopiesOfADrill() {
        assertThat(TestCopies.ofDrill("drill-")).isEqualTo(".shardwright.drill.17724874cf.");
        assertThat(CopyName.DRILL.isOf(StoredSamples.text("drill.prefix") + "orders"))
                .isTrue();
    }

    @Test
    void mismatches() {
        ConfigMap file = MismatchFile.of(
                RestoreResources.restore(), List.of(new Mismatch("a", "5", 4L, "document 1 is missing")));

        assertWritten("restore.mismatches", file.getData().get("mismatches.json"));
    }

    @Test
    void aliasesAndDatedSeries() {
        Coverage coverage = StoredSamples.read("restore.coverage.aliases", Coverage.class);

        assertThat(coverage.aliases().mayJoin("a", "app")).isTrue();
        assertThat(coverage.replacement()
                        .indices()
                        .get("app-2026.05-000001")
                        .series()
                        .next())
                .isEqualTo("<app-{now/M{yyyy.MM}}-000002>");
    }

    private static RestoreRecord inStatus(String sample) {
        return RestoreRecord.of(RestoreStatus.none().toBuilder()
                        .record(StoredSamples.text(sample))
                        .build())
                .orElseThrow();
    }

    private static Restore restore(String name, String spec) {
        return Serialization.unmarshal("metadata: {name: " + name + "}\nspec: {" + spec + "}", Restore.class);
    }
}
