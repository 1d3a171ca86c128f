package dev.shardwright.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.KeptVolumes;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.e2e.harness.manual.ManualPage;
import dev.shardwright.server.backup.RequestedRuns;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A cluster without spec.restoreFrom is lost. Its backups and its retained volume are left. Each step is a printed command. */
@EndToEnd
@Tag("full")
@Execution(ExecutionMode.CONCURRENT)
@DisplayName("What a lost cluster has left")
class LeftoversOfALossTest {
    private static final int IN_SNAPSHOT = 20;
    private static final int ON_VOLUME = 30;
    private static final String PATCH = "kubectl patch %s \\S+ --type merge -p '[^']+' -n [a-z0-9-]+";

    @Test
    @DisplayName("the new cluster asks, its recovery stops beside the newer volume, and a kept run outlasts retention")
    void recoveredFromTheSnapshot(TestNamespaces namespaces, Operator operator) {
        Shop shop = started(namespaces, operator);
        RequestedRuns runs = new RequestedRuns(new Resources(shop.namespace()), "often");
        String kept = runs.run("backups");
        Command.run("kubectl", "-n", shop.namespace().name(), "label", "essnap", kept, "shardwright.dev/schedule-");
        String ordinary = runs.run("backups");
        KeptVolumes volumes = lose(shop);

        run(PATCH.formatted("esc"), stopBeside(volumes, shop));
        shop.awaitServing();
        shop.assertHas(IN_SNAPSHOT);
        volumes.stopKeeping();

        // The recovery point keeps the snapshot that the field names.
        Command.run(
                "kubectl",
                "-n",
                shop.namespace().name(),
                "patch",
                "esc",
                Shop.NAME,
                "--type",
                "merge",
                "-p",
                "{\"spec\": {\"restoreFrom\": {\"snapshot\": null}}}");
        runs.run("backups");
        runs.run("backups");
        shop.await("the deletion of the ordinary run", () -> stored(shop).stream()
                .noneMatch(name -> name.startsWith(ordinary)));
        assertThat(stored(shop)).anyMatch(name -> name.startsWith(kept));
        assertThat(shop.resources().find(Snapshot.class, kept)).isEmpty();
    }

    @Test
    @DisplayName("the volume brings all writes back, and in another namespace it is another writer")
    void movedWithTheVolume(TestNamespaces namespaces, Operator operator) throws IOException {
        Shop shop = started(namespaces, operator);
        String uuid = shop.cluster().uuid();
        shop.take("before");
        KeptVolumes volumes = lose(shop);

        assertThat(stopBeside(volumes, shop)).contains("docs/volumes.md#use-released-volumes-again");
        String name = shop.cluster().name();
        Command.run("kubectl", "delete", "esc", name, "-n", shop.namespace().name());
        Command.run(
                "kubectl",
                "delete",
                "pvc",
                "-l",
                "shardwright.dev/cluster=" + name,
                "-n",
                shop.namespace().name());
        Shop moved = new Shop(namespaces.open("moved"), shop.minio(), 1);
        shop.namespace().close();
        String volume = volumes.names().getFirst();
        Command.run(
                "kubectl",
                "patch",
                "pv",
                volume,
                "--type",
                "merge",
                "-p",
                "{\"spec\": {\"claimRef\": {\"namespace\": \""
                        + moved.namespace().name() + "\"}}}");
        ManualPage.read("docs/volumes.md")
                .with("cluster: search", "cluster: " + Shop.NAME)
                .with("volume=pvc-1234", "volume=" + volume)
                .run("claimRef", moved.namespace());
        moved.namespace().apply(moved.gitWithRareSchedule());
        moved.cluster().await("Ready", "True", Shop.SOON);
        assertThat(moved.cluster().uuid()).isEqualTo(uuid);
        volumes.stopKeeping();
        moved.assertHas(ON_VOLUME);
        assertThat(moved.resources().all(Restore.class)).isEmpty();

        String refusal = moved.resources()
                .await(SnapshotRepository.class, "backups", "Ready", "False", "SecondWriter", Shop.SOON)
                .getMessage();
        moved.await("the read-only registration", () -> !moved.cluster()
                .elastic()
                .get("/_snapshot/backups")
                .findValues("readonly")
                .isEmpty());
        run(PATCH.formatted("esrepo"), refusal);
        moved.resources().await(SnapshotRepository.class, "backups", "Ready", "True", "Verified", Shop.SOON);
        moved.take("after");
    }

    private static Shop started(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        Shop shop = new Shop(
                namespaces.open("shop"),
                S3Server.minio(namespaces.open("bucket")).bucket("backups"),
                1);
        applyWithoutRestoreFrom(shop);
        shop.awaitServing();
        shop.fill(IN_SNAPSHOT);
        return shop;
    }

    private static void applyWithoutRestoreFrom(Shop shop) {
        shop.namespace().apply(shop.gitWithRareSchedule(shop.manifest("").with(cluster -> cluster.spec()
                .remove("restoreFrom"))));
    }

    private static KeptVolumes lose(Shop shop) {
        shop.cluster().elastic().index("orders", ON_VOLUME);
        KeptVolumes volumes = KeptVolumes.of(shop.cluster());
        shop.namespace().recreate();
        return volumes;
    }

    /** Applies the manifests again, answers the question with spec.restoreFrom, and returns why the recovery stops. */
    private static String stopBeside(KeptVolumes volumes, Shop shop) {
        applyWithoutRestoreFrom(shop);
        String question = shop.cluster()
                .awaitStalledMessage("the Services stay closed", Shop.SOON)
                .getMessage();
        assertThat(shop.cluster().endpoints()).isEmpty();
        run(PATCH.formatted("esc"), question);
        String stop = shop.cluster()
                .awaitStalledMessage(volumes.names().getFirst(), Shop.SOON)
                .getMessage();
        assertThat(shop.cluster().endpoints()).isEmpty();
        assertThat(shop.resources().all(Restore.class)).isEmpty();
        return stop;
    }

    private static void run(String command, String message) {
        Console.print("  " + message);
        Matcher printed = Pattern.compile(command).matcher(message);
        assertThat(printed.find()).as(message).isTrue();
        Command.run("bash", "-ec", printed.group());
    }

    private static List<String> stored(Shop shop) {
        return shop.cluster()
                .elastic()
                .get("/_snapshot/backups/_all?ignore_unavailable=true")
                .findValuesAsText("snapshot");
    }
}
