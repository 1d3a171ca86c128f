package dev.shardwright.migration;

import static dev.shardwright.snapshot.StoredSamples.assertWritten;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.elasticsearch.layout.CopyMarkers;
import dev.shardwright.base.util.Json;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.migration.documents.order.CopyOrder;
import dev.shardwright.migration.documents.order.CopyReport;
import dev.shardwright.migration.documents.order.LayoutRequest;
import dev.shardwright.migration.documents.plan.CopyLedger;
import dev.shardwright.migration.documents.plan.LastSteps;
import dev.shardwright.migration.plan.MigrationMark;
import dev.shardwright.snapshot.FakeMarks;
import dev.shardwright.snapshot.StoredSamples;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What releases have stored for Migrations. */
class StoredMigrationFormatsTest {
    @ParameterizedTest
    @ValueSource(strings = {"Open", "Blocked", "Switching", "Succeeded"})
    void markAndItsName(String state) {
        Migration migration = Serialization.unmarshal("""
                metadata: {name: move}
                spec:
                  source: {external: {url: "https://search.example.org"}}
                  target: {clusterRef: {name: es}}
                  indices: [a, b]
                  cutover: {}
                """, Migration.class);
        FakeElasticsearch cluster = new FakeElasticsearch();
        MigrationMark mark = StoredSamples.read("migration.mark." + state, MigrationMark.class);

        new MigrationMarks(FakeMarks.in(cluster)).write(migration, mark);

        assertWritten("migration.name", String.join(" ", cluster.marks.keySet()));
        assertThat(new MigrationMarks(FakeMarks.in(cluster)).read(migration)).contains(mark);
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                CopyLedger.class,
                CopyOrder.class,
                CopyReport.class,
                LayoutRequest.class,
                LastSteps.class,
                LastSteps.BlockedAtStart.class
            })
    void documentsOfTheControlIndex(Class<?> type) {
        String sample = "copy." + type.getSimpleName();

        Object read = Json.read(StoredSamples.text(sample), type).orElseThrow();

        assertWritten(sample, Json.text(read));
    }

    @Test
    void idsOfThoseDocuments() {
        assertWritten(
                "copy.documents",
                String.join(" ", CopyLedger.ID, CopyOrder.ID, LastSteps.ID, LastSteps.BlockedAtStart.ID));
    }

    @Test
    void markersOfACopyInTheSameCluster() {
        assertWritten(
                "copy.markers",
                String.join(
                        " ",
                        CopyMarkers.COPY_FROM,
                        CopyMarkers.COPY_TO,
                        CopyMarkers.EARLIER,
                        CopyMarkers.switchedAlias("orders-2")));
    }
}
