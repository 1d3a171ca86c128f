package dev.shardwright.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.plugin.BuiltPlugin;
import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.external.S3Server;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The schedule does not save every index, and the bucket has an older manual Snapshot of the whole cluster. */
@EndToEnd
@Tag("full")
@Order(EndToEnd.LONGEST)
@DisplayName("Recovery with a schedule that leaves out indices")
class RecoveryAfterExclusionTest {
    @Test
    @DisplayName("the last run comes back without a command, and retention goes on")
    void scheduleExcludesACache(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        Shop shop = shop(namespaces);
        String git = git(shop, "['*', '-cache-*']");
        growAfterManualSnapshot(shop, git);

        shop.namespace().recreate();
        shop.namespace().apply(git);

        String result = shop.awaitServing();
        shop.assertHas(500);
        assertThat(shop.cluster().elastic().count("invoices")).isEqualTo(70);
        assertThat(result).contains("cache-1", "before-the-release");
        awaitDeletionOf(shop, runs(shop));
    }

    @Test
    @DisplayName("a recovery asks before it goes back, and retention keeps the newer runs, also after a second loss")
    void scheduleNamesSomeIndices(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        Shop shop = shop(namespaces);
        String git = git(shop, "['orders*', 'invoices*']");
        String manual = growAfterManualSnapshot(shop, git);
        String newer = runs(shop).getLast();

        // The Snapshot resources survive this loss.
        var claims = shop.cluster().claims();
        shop.cluster().delete();
        claims.forEach(claim -> shop.namespace().client().resource(claim).delete());
        shop.await("the loss of the volumes", () -> shop.cluster().claims().isEmpty());
        shop.namespace().apply(git);

        String stalled = shop.cluster()
                .awaitStalledMessage("spec.restoreFrom.snapshot", Shop.SOON)
                .getMessage();
        Console.print("  " + stalled);
        assertThat(stalled).contains(manual, "often-");
        assertThat(shop.cluster().endpoints()).isEmpty();
        String namespace = shop.namespace().name();
        assertThat(Command.run(BuiltPlugin.program().toString(), "snapshots", "backups", "-n", namespace))
                .contains(manual, newer);
        shop.namespace().apply(shop.manifest("snapshot: " + manual));
        shop.awaitServing();
        shop.assertHas(120);
        shop.namespace().apply(shop.git(false));
        shop.awaitNextSnapshot();
        awaitDeletionOf(shop, List.of(runs(shop).getLast()));
        assertThat(runs(shop)).contains(newer);

        shop.namespace().recreate();
        shop.namespace().apply(shop.git(false));
        // The run that did not come back has much more data, but the team has chosen against it.
        shop.awaitServing();
        shop.assertHas(120);
        awaitDeletionOf(shop, List.of(runs(shop).getLast()));
        assertThat(runs(shop)).contains(newer);
    }

    private static Shop shop(TestNamespaces namespaces) {
        return new Shop(
                namespaces.open("shop"),
                S3Server.minio(namespaces.open("bucket")).bucket("backups"),
                1);
    }

    private static String git(Shop shop, String indices) {
        return shop.git(false).replace("template: {spec: {", "template: {spec: {indices: " + indices + ", ");
    }

    /** Returns the name of the manual snapshot in the repository. */
    private static String growAfterManualSnapshot(Shop shop, String git) {
        shop.namespace().apply(git);
        shop.awaitServing();
        shop.fill(120);
        shop.cluster().elastic().index("cache-1", 10);
        String manual = shop.take("before-the-release").getStatus().snapshot();
        shop.cluster().elastic().index("orders", 500);
        shop.cluster().elastic().index("invoices", 70);
        shop.awaitNextSnapshot();
        return manual;
    }

    /** The oldest first. */
    private static List<String> runs(Shop shop) {
        return shop.cluster()
                .elastic()
                .get("/_snapshot/backups/often-*?ignore_unavailable=true")
                .findValuesAsText("snapshot");
    }

    private static void awaitDeletionOf(Shop shop, List<String> old) {
        assertThat(old).isNotEmpty();
        shop.await("the deletion of " + old, () -> runs(shop).stream().noneMatch(old::contains));
    }
}
