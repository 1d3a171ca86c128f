package dev.shardwright.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.server.backup.RequestedRuns;
import io.fabric8.kubernetes.api.model.Event;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The orders are deleted over two runs of a schedule that keeps two. */
@EndToEnd
@Tag("full")
@DisplayName("An accidental deletion")
class AccidentalDeletionTest {
    @Test
    @DisplayName("retention keeps the fullest run, and events, the recovery point and _latest name it")
    void fullestRunIsKeptAndNamed(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        Shop shop = new Shop(
                namespaces.open("shop"),
                S3Server.minio(namespaces.open("bucket")).bucket("backups"),
                1);
        shop.namespace().apply(shop.gitWithRareSchedule());
        shop.awaitServing();
        Elastic elastic = shop.cluster().elastic();
        RequestedRuns runs = new RequestedRuns(new Resources(shop.namespace()), "often");

        elastic.index("orders", 1000);
        String full = runs.run("backups");
        String fullest = shop.resources().get(Snapshot.class, full).getStatus().snapshot();
        replaceOrders(elastic, 300);
        runs.run("backups");
        replaceOrders(elastic, 100);
        String surplus = runs.run("backups");
        runs.run("backups");
        runs.run("backups");
        // Retention deletes the oldest first, so it has decided about the earlier runs by then.
        shop.resources().awaitGone(Snapshot.class, surplus, Shop.SOON);
        assertThat(shop.resources().find(Snapshot.class, full)).isPresent();

        assertThat(restore(shop, "latest", "_latest")).contains("1000 documents instead of 100", fullest);
        assertThat(shop.resources().get(Restore.class, "latest").getStatus().choice())
                .endsWith("spec.snapshot: " + fullest);
        restore(shop, "fullest", fullest);
        assertThat(elastic.count("fullest-orders")).isEqualTo(1000);

        // Each of the two runs has less than half of the one before it.
        assertThat(drops(shop)).hasSize(2).allSatisfy(event -> {
            assertThat(event.getType()).isEqualTo("Normal");
            assertThat(event.getMessage()).contains("kubectl shardwright restore", "--snapshot " + fullest);
        });
        Waiting.until(
                "the recovery point", Duration.ofMinutes(1), () -> point(shop).toString(), () -> point(shop)
                        .filter(point -> fullest.equals(point.fuller()))
                        .isPresent());
        assertThat(point(shop).orElseThrow())
                .returns(RecoveryPoint.Outcome.Restores, RecoveryPoint::outcome)
                .returns(null, RecoveryPoint::action);
    }

    private static void replaceOrders(Elastic elastic, int documents) {
        elastic.send("DELETE", "/orders", "");
        elastic.index("orders", documents);
    }

    /** Restores the orders under the name of the Restore, and returns its result. */
    private static String restore(Shop shop, String name, String snapshot) {
        shop.resources().apply("Restore", name, """
                repositoryRef: {name: backups}
                snapshot: %s
                indices: [orders]
                rename: {pattern: (.+), replacement: %s-$1}
                """.formatted(snapshot, name));
        return shop.resources()
                .await(Restore.class, name, "Succeeded", "True", "Verified", Shop.SOON)
                .getMessage();
    }

    private static List<Event> drops(Shop shop) {
        return shop.namespace()
                .client()
                .v1()
                .events()
                .inNamespace(shop.namespace().name())
                .withField("reason", "DataShrunk")
                .list()
                .getItems();
    }

    private static Optional<RecoveryPoint> point(Shop shop) {
        return shop.cluster().status().map(ElasticClusterStatus::recoveryPoint);
    }
}
