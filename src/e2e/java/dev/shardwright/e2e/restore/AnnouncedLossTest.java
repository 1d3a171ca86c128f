package dev.shardwright.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.S3Server;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bucket has an old snapshot that cannot be read, and the newest one was taken after all documents were deleted. */
@EndToEnd
@Tag("full")
@Order(EndToEnd.LONGEST)
@DisplayName("The recovery point")
class AnnouncedLossTest {
    @Test
    @DisplayName("a recovery goes on, or stops, as the status has announced")
    void recoveryDoesWhatWasAnnounced(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        Shop shop = new Shop(
                namespaces.open("shop"),
                S3Server.minio(namespaces.open("bucket")).bucket("backups"),
                1);
        String git = shop.gitWithRareSchedule();
        shop.namespace().apply(git);
        shop.awaitServing();
        awaitPoint(shop, point -> point.outcome() == RecoveryPoint.Outcome.StartsEmpty);

        shop.fill(120);
        Snapshot oldest = shop.take("oldest");
        shop.cluster().elastic().index("later", 1);
        shop.resources().apply("Snapshot", "export", "repositoryRef: {name: backups}\nincludeGlobalState: false");
        RecoveryPoint announced =
                awaitPoint(shop, point -> String.valueOf(point.newest()).startsWith("export"));
        assertThat(announced.outcome()).isEqualTo(RecoveryPoint.Outcome.Stops);
        assertThat(announced.untilNextRun()).isTrue();
        assertThat(announced.snapshot()).isEqualTo(oldest.getStatus().snapshot());
        assertThat(announced.newer().names()).containsExactly("later");
        assertThat(announced.action()).isNull();

        shop.cluster().elastic().index("orders", 500);
        String full = shop.take("full").getStatus().snapshot();
        assertThat(awaitPoint(shop, point -> full.equals(point.snapshot())).outcome())
                .isEqualTo(RecoveryPoint.Outcome.Restores);

        shop.namespace().recreate();
        shop.minio().delete("backups", "snap-" + oldest.getStatus().uuid() + ".dat");
        shop.namespace().apply(git);
        assertThat(shop.awaitServing()).contains(full, "cannot be read: oldest");
        shop.assertHas(500);

        shop.cluster().elastic().send("DELETE", "/orders,later", "");
        shop.cluster().elastic().send("DELETE", "/_data_stream/events", "");
        String wiped = shop.take("wiped").getStatus().snapshot();
        announced = awaitPoint(shop, point -> point.outcome() == RecoveryPoint.Outcome.Stops);
        assertThat(announced.kept()).containsExactly(wiped, full);
        assertThat(announced.unreadable().names())
                .containsExactly(oldest.getStatus().snapshot());

        shop.namespace().recreate();
        shop.namespace().apply(git);
        String stop = shop.cluster().awaitStalledMessage("To choose", Shop.SOON).getMessage();
        assertThat(stop).contains(wiped, full, "also set spec.restoreFrom.before");
        String before = stop.replaceFirst("(?s).*also set spec.restoreFrom.(before: \".*?\").*", "$1");
        String chosen = shop.manifest("snapshot: " + full + ", " + before).yaml();
        shop.namespace().apply(chosen);
        shop.awaitServing();
        shop.assertHas(500);
        awaitPoint(shop, point -> String.valueOf(point.action()).startsWith("remove spec.restoreFrom.snapshot"));

        // The choice stays in Git, and the cluster is lost again after its first backup.
        shop.cluster().elastic().index("orders", 600);
        String newest = shop.take("newest").getStatus().snapshot();
        awaitPoint(shop, point -> String.valueOf(point.action()).startsWith("A choice counts for one recovery"));
        shop.namespace().recreate();
        shop.namespace().apply(git.replace(shop.manifest("").yaml(), chosen));
        shop.cluster().awaitStalledMessage("counts for one recovery", Shop.SOON);
        assertThat(shop.cluster().endpoints()).isEmpty();
        shop.namespace().apply(git);
        assertThat(shop.awaitServing()).contains(newest);
        shop.assertHas(600);
    }

    private static RecoveryPoint awaitPoint(Shop shop, Predicate<RecoveryPoint> wanted) {
        Supplier<Optional<RecoveryPoint>> point =
                () -> shop.cluster().status().map(ElasticClusterStatus::recoveryPoint);
        Waiting.until(
                "the recovery point", Duration.ofMinutes(2), () -> point.get().toString(), () -> point.get()
                        .filter(wanted)
                        .isPresent());
        RecoveryPoint found = point.get().orElseThrow();
        Console.print("  " + found.message());
        return found;
    }
}
