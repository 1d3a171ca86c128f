package dev.shardwright.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.KeptVolumes;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.e2e.harness.manual.ManualPage;
import java.io.IOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The namespace is deleted. Its volumes have the reclaim policy Retain, and newer documents than the snapshot. */
@EndToEnd
@Tag("full")
@DisplayName("Released volumes")
class ReleasedVolumesTest {
    private static final int IN_SNAPSHOT = 100;
    private static final int ON_VOLUMES = 250;

    @Test
    @DisplayName("with the claims of the manual, the cluster comes back with all writes, and restores nothing")
    void claimedAsInTheManual(TestNamespaces namespaces, Operator operator) throws IOException {
        Shop shop = withWritesAfterSnapshot(namespaces, operator, 3);
        String uuid = shop.cluster().uuid();
        KeptVolumes volumes = deleteNamespace(shop);

        ManualPage page = ManualPage.read("docs/volumes.md").with("cluster: search", "cluster: " + Shop.NAME);
        for (String volume : volumes.names()) {
            page.with("volume=pvc-1234", "volume=" + volume).run("claimRef", shop.namespace());
        }
        applyAgain(shop, volumes);

        shop.awaitServing();
        assertThat(shop.cluster().awaitGreen().uuid()).isEqualTo(uuid);
        shop.assertHas(ON_VOLUMES);
        assertThat(shop.resources().all(Restore.class)).isEmpty();
        shop.resources().await(SnapshotRepository.class, "backups", "Ready", "True", "Verified", Shop.SOON);
        shop.take("after");
    }

    @Test
    @DisplayName("if new claims get them by their names, the recovery stops, and overwrites nothing")
    void takenForEmptyOnes(TestNamespaces namespaces, Operator operator) {
        Shop shop = withWritesAfterSnapshot(namespaces, operator, 1);
        String uuid = shop.cluster().uuid();
        KeptVolumes volumes = deleteNamespace(shop);

        volumes.free();
        applyAgain(shop, volumes);

        // The volume still has the registration of the repository. The message advises to remove it.
        shop.cluster().awaitStalledMessage("remove that registration", Shop.SOON);
        shop.cluster().elastic().send("DELETE", "/_snapshot/backups", "");
        shop.cluster().awaitStalledMessage("remove spec.restoreFrom", Shop.SOON);
        shop.namespace().apply(shop.manifest("").with(cluster -> cluster.spec().remove("restoreFrom")));
        shop.awaitServing();
        assertThat(shop.cluster().uuid()).isEqualTo(uuid);
        shop.assertHas(ON_VOLUMES);
    }

    private static Shop withWritesAfterSnapshot(TestNamespaces namespaces, Operator operator, int nodes) {
        operator.awaitReady();
        Shop shop = new Shop(
                namespaces.open("shop"),
                S3Server.minio(namespaces.open("bucket")).bucket("backups"),
                nodes);
        shop.namespace().apply(shop.gitWithRareSchedule());
        shop.awaitServing();
        shop.fill(IN_SNAPSHOT);
        shop.take("before");
        shop.cluster().elastic().index("orders", ON_VOLUMES);
        return shop;
    }

    private static KeptVolumes deleteNamespace(Shop shop) {
        KeptVolumes volumes = KeptVolumes.of(shop.cluster());
        shop.namespace().recreate();
        return volumes;
    }

    /** When the volumes are bound, they get the policy that deletes them with the test's namespace. */
    private static void applyAgain(Shop shop, KeptVolumes volumes) {
        shop.namespace().apply(shop.gitWithRareSchedule());
        shop.await("claims of the released volumes", () -> shop.cluster().claims().stream()
                .filter(claim -> "Bound".equals(claim.getStatus().getPhase()))
                .map(claim -> claim.getSpec().getVolumeName())
                .toList()
                .containsAll(volumes.names()));
        volumes.stopKeeping();
    }
}
