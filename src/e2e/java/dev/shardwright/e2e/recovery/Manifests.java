package dev.shardwright.e2e.recovery;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.external.SharedFolder;
import dev.shardwright.server.backup.RequestedRuns;
import java.util.List;

/** What the team has in Git. */
final class Manifests {
    static final String CLUSTER = "shop";
    static final String POD = "shop-node-0";
    static final String OLD_RESTORE = "last-year";
    static final String BACKUPS = "backups";
    static final String SCHEDULE = "often";

    private static final String FORMER = "former";
    private static final String OFFSITE = "offsite";
    private static final String SECOND_SCHEDULE = "second";

    private final TestNamespace namespace;
    private final Resources resources;
    private final SharedFolder folder;
    private final Plot plot;
    private final String firstRepository;
    private String repository;
    private ClusterManifest cluster;

    Manifests(TestNamespace namespace, Plot plot) {
        this.namespace = namespace;
        this.resources = new Resources(namespace);
        this.folder = SharedFolder.in(namespace);
        this.plot = plot;
        firstRepository = plot.move() == Plot.Move.NONE ? BACKUPS : FORMER;
        repository = firstRepository;
    }

    void applyFirst() {
        applyContent(false, false);
        applyCluster(plot.nodesBefore(), "first", List.of());
    }

    /** The edits are newer than the last snapshot, so it makes no difference whether the lost cluster had them. */
    void applyAfterLoss(List<Edit> ofRestoreFrom) {
        applyContent(plot.editsSettings(), plot.movesAlias());
        if (plot.oldRestore()) {
            applyOldRestore();
        }
        if (plot.lifecycle()) {
            applyLifecycle();
        }
        applyCluster(plot.nodesAfter(), plot.rackAfter(), ofRestoreFrom);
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

    private void applyCluster(int nodes, String rack, List<Edit> ofRestoreFrom) {
        applyBackups();
        ClusterManifest manifest = ClusterManifest.load("single")
                .named(CLUSTER)
                .withVersion(plot.previousMajor() ? AVAILABLE.major(8) : AVAILABLE.newest())
                .withoutTrial()
                .withoutOwnIndices()
                .put("/config/node.attr.rack", rack)
                .put("/restoreFrom/repositoryRef/name", firstRepository);
        manifest = RunningPolicies.withQuickPolls(manifest);
        if (nodes == 2) {
            ObjectNode pool = manifest.pool("node").deepCopy().put("name", "data");
            pool.putArray("roles").add("data");
            manifest.pools().add(pool);
        }
        cluster = folder.mountedBy(manifest);
        restoreFrom(ofRestoreFrom);
    }

    /** The team forgets spec.restoreFrom. */
    void moveBackups() {
        repository = BACKUPS;
        applyBackups();
    }

    private void applyBackups() {
        if (plot.move() != Plot.Move.NONE) {
            applyRepository(FORMER, plot.move() == Plot.Move.OLD_ONE_READ_ONLY && repository.equals(BACKUPS));
        }
        applyRepository(repository, false);
        applySchedule(RequestedRuns.LEAP_DAY);
        if (plot.secondSchedule() == Plot.SecondSchedule.OTHER_REPOSITORY) {
            applyRepository(OFFSITE, false);
        }
        if (plot.secondSchedule() != Plot.SecondSchedule.NONE) {
            resources.apply("SnapshotSchedule", SECOND_SCHEDULE, """
                    schedule: "%s"
                    template: {spec: %s}
                    """.formatted(
                            RequestedRuns.LEAP_DAY, RequestedRuns.spec(secondRepository(), secondIndices())));
        }
    }

    private void applyRepository(String name, boolean readOnly) {
        boolean isSlow = name.equals(BACKUPS) && RunningPolicies.arePossible();
        resources.apply("SnapshotRepository", name, """
                clusterRef: {name: shop}
                readOnly: %s
                fs: {location: %s/%s}
                settings: {%s}
                """.formatted(
                        readOnly,
                        SharedFolder.PATH,
                        name,
                        isSlow ? "max_snapshot_bytes_per_sec: " + RunningPolicies.SNAPSHOT_RATE : ""));
    }

    /** The repository to which the backups go now. */
    String repository() {
        return repository;
    }

    /** The schedule is not due between the runs that the story needs, so that the last snapshot is known. */
    void applySchedule(String cron) {
        if (plot.backup() == Plot.Backup.MANUAL) {
            return;
        }
        resources.apply("SnapshotSchedule", SCHEDULE, """
                schedule: "%s"
                template: {spec: %s}
                """.formatted(cron, RequestedRuns.spec(repository, indices())));
    }

    private List<String> indices() {
        return switch (plot.backup()) {
            case SCHEDULE_WITH_EXCLUSION -> List.of("*", "-cache-*");
            case SCHEDULE_WITH_DOTS -> List.of("*", ".*");
            case DEFAULT_SCHEDULE, MANUAL -> List.of();
        };
    }

    /** Returns the name of its Snapshot. It does not wait for a full minute. */
    String requestRun() {
        return new RequestedRuns(new Resources(namespace), SCHEDULE).run(repository, indices());
    }

    /** Returns the name of its Snapshot. */
    String requestSecondRun() {
        return new RequestedRuns(new Resources(namespace), SECOND_SCHEDULE).run(secondRepository(), secondIndices());
    }

    private String secondRepository() {
        return plot.secondSchedule() == Plot.SecondSchedule.OTHER_REPOSITORY ? OFFSITE : repository;
    }

    private List<String> secondIndices() {
        if (plot.secondSchedule() == Plot.SecondSchedule.OTHER_REPOSITORY) {
            return List.of();
        }
        return List.of(plot.backup() == Plot.Backup.SCHEDULE_WITH_EXCLUSION ? "cache-*" : "goods-*");
    }

    void applyLifecycle() {
        resources.apply(
                "IndexLifecycle",
                Aging.LIFECYCLE,
                """
                clusterRef: {name: shop}
                indices: ["dated-*"]
                rules: {deleteAfter: 30d}
                """
                        + (plot.backup() == Plot.Backup.MANUAL
                                ? "allowDeletionWithoutSnapshot: true"
                                : "requireSnapshot: {scheduleName: " + SCHEDULE + "}"));
    }

    /** A Snapshot is not in Git, and is not applied again. */
    void applySnapshot(String name) {
        resources.apply("Snapshot", name, RequestedRuns.spec(repository, List.of()));
    }

    void applyOldRestore() {
        resources.apply("Restore", OLD_RESTORE, """
                snapshotRef: {name: %s}
                indices: [invoices]
                """.formatted(OLD_RESTORE));
    }

    void restoreFrom(List<Edit> edits) {
        edits.forEach(edit -> cluster = edit.applyTo(cluster));
        namespace.apply(cluster);
    }
}
