package dev.shardwright.e2e.recovery;

import static dev.shardwright.e2e.harness.ElasticsearchVersions.AVAILABLE;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.SharedFolder;
import dev.shardwright.e2e.harness.TestNamespace;

/** What the team has in Git. */
final class Manifests {
    static final String CLUSTER = "shop";
    static final String POD = "shop-node-0";
    static final String OLD_RESTORE = "last-year";

    private final TestNamespace namespace;
    private final Resources resources;
    private final SharedFolder folder;
    private final Plot plot;
    private ClusterManifest cluster;

    Manifests(TestNamespace namespace, Plot plot) {
        this.namespace = namespace;
        this.resources = new Resources(namespace);
        this.folder = SharedFolder.in(namespace);
        this.plot = plot;
    }

    void applyFirst() {
        applyContent(false, false);
        applyCluster(plot.nodesBefore(), "first");
    }

    /** The edits are newer than the last snapshot, so it makes no difference whether the lost cluster had them. */
    void applyAfterLoss() {
        applyContent(plot.editsSettings(), plot.movesAlias());
        if (plot.oldRestore()) {
            applyOldRestore();
        }
        applyCluster(plot.nodesAfter(), plot.rackAfter());
    }

    /** Git decides its settings, and may create its new index. The alias must stay with the documents. */
    void accountForEdits(Inventory before, Inventory after) {
        if (plot.editsSettings()) {
            before.put(new Subject(Subject.PERSISTENT, "search.max_buckets"), "value", "30000");
            before.remove(new Subject(Subject.PERSISTENT, "search.max_keep_alive"));
        }
        after.remove(new Subject(Subject.INDEX, "goods-2"));
    }

    private void applyContent(boolean newSettings, boolean newIndex) {
        resources.apply("ClusterContent", CLUSTER, """
                clusterRef: {name: shop}
                clusterSettings: {search.max_buckets: %s}
                indexTemplates: {goods: {index_patterns: ["goods-*"], template: {settings: {refresh_interval: 5s}}}}
                indices: {goods-%d: {aliases: {goods: {}}}}
                """.formatted(
                        newSettings ? "30000" : "20000, search.max_keep_alive: 12h", newIndex ? 2 : 1));
    }

    private void applyCluster(int nodes, String rack) {
        resources.apply(
                "SnapshotRepository",
                "backups",
                "clusterRef: {name: shop}\nfs: {location: " + SharedFolder.PATH + "/backups}");
        applySchedule(true);
        ClusterManifest manifest = ClusterManifest.load("single")
                .named(CLUSTER)
                .withVersion(plot.previousMajor() ? AVAILABLE.major(8) : AVAILABLE.newest())
                .withoutTrial()
                .withoutOwnIndices()
                .put("/config/node.attr.rack", rack)
                .put("/restoreFrom/repositoryRef/name", "backups");
        if (nodes == 2) {
            ObjectNode pool = manifest.pool("node").deepCopy().put("name", "data");
            pool.putArray("roles").add("data");
            manifest.pools().add(pool);
        }
        cluster = folder.mountedBy(manifest);
        namespace.apply(cluster);
    }

    /** The schedule is suspended between the runs that the story needs, so that the last snapshot is known. */
    void applySchedule(boolean suspended) {
        if (plot.backup() == Plot.Backup.MANUAL) {
            return;
        }
        String indices =
                switch (plot.backup()) {
                    case SCHEDULE_WITH_EXCLUSION -> ", indices: ['*', '-cache-*']";
                    case SCHEDULE_WITH_DOTS -> ", indices: ['*', '.*']";
                    case DEFAULT_SCHEDULE, MANUAL -> "";
                };
        resources.apply("SnapshotSchedule", "often", """
                schedule: "* * * * *"
                suspend: %s
                template: {spec: {repositoryRef: {name: backups}%s}}
                """.formatted(suspended, indices));
    }

    /** A Snapshot is not in Git, and is not applied again. */
    void applySnapshot(String name) {
        resources.apply("Snapshot", name, "repositoryRef: {name: backups}");
    }

    void applyOldRestore() {
        resources.apply("Restore", OLD_RESTORE, """
                snapshotRef: {name: %s}
                indices: [invoices]
                """.formatted(OLD_RESTORE));
    }

    void restoreFrom(String field, String value) {
        cluster = cluster.put("/restoreFrom/" + field, "'" + value + "'");
        namespace.apply(cluster);
    }
}
