package dev.shardwright.e2e.restore;

import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.StandbyStatus;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.apiserver.plugin.BuiltPlugin;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.SharedFolder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A cluster that serves and its standby, on one shared folder. Each switch makes the standby the one that serves. */
public final class SitePair {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final TestNamespace namespace;
    private final Resources resources;
    private final SharedFolder folder;
    private final int nodes;
    private int sites;
    private Cluster serving;
    private Cluster standby;

    /** Starts the first site. */
    public SitePair(TestNamespace namespace, int nodes) {
        this.namespace = namespace;
        this.resources = new Resources(namespace);
        this.folder = SharedFolder.in(namespace);
        this.nodes = nodes;
        serving = site(false).awaitGreen();
        awaitWriter();
    }

    public Cluster serving() {
        return serving;
    }

    /** Takes a backup, and waits until a standby has it. Creates the standby if there is none. */
    public void refreshStandby() {
        String name = serving.name() + "-" + resources.all(Snapshot.class).size();
        resources.apply("Snapshot", name, "{repositoryRef: {name: " + serving.name() + "}}");
        resources.await(Snapshot.class, name, "Succeeded", "True", "Completed", TIMEOUT);
        String snapshot = resources.get(Snapshot.class, name).getStatus().snapshot();
        if (standby == null) {
            standby = site(true);
        }
        Waiting.until("the data of " + snapshot, TIMEOUT, standby::progress, () -> standby.status()
                .map(ElasticClusterStatus::recovery)
                .map(RecoveryStatus::standby)
                .map(StandbyStatus::snapshot)
                .equals(Optional.of(snapshot)));
    }

    /** Runs hand-over, and returns the snapshot in the promote that it prints. */
    public String handOver() {
        String output = plugin("hand-over", serving.name());
        return output.substring(output.lastIndexOf("--snapshot ") + "--snapshot ".length());
    }

    public String giveUp() {
        return plugin("hand-over", serving.name(), "--give-up");
    }

    /** Promotes the standby, and returns it. */
    public Cluster promote(String snapshot) {
        plugin("promote", standby.name(), "--snapshot", snapshot);
        return standby;
    }

    /** Deletes the old site, and confirms the promoted one as the writer of the folder. */
    public void finishSwitch() {
        String writer = serving.uuid();
        serving.delete();
        serving.claims().forEach(claim -> namespace.client().resource(claim).delete());
        resources.delete(SnapshotRepository.class, serving.name(), TIMEOUT);
        serving = standby;
        standby = null;
        repository(serving.name(), "succeeds: '" + writer + "'");
        awaitWriter();
    }

    private void awaitWriter() {
        resources.await(SnapshotRepository.class, serving.name(), "Ready", "True", "Verified", TIMEOUT);
    }

    private Cluster site(boolean follows) {
        String name = "site" + sites++;
        repository(name, "");
        return namespace.apply(folder.mountedBy(ClusterManifest.load("single")
                .named(name)
                .putInPool("node", "replicas", String.valueOf(nodes))
                .put("/restoreFrom", "{repositoryRef: {name: " + name + "}, follow: " + follows + "}")));
    }

    private void repository(String cluster, String field) {
        resources.apply("SnapshotRepository", cluster, """
                clusterRef: {name: %s}
                fs: {location: %s/sites}
                %s
                """.formatted(cluster, SharedFolder.PATH, field));
    }

    private String plugin(String... words) {
        List<String> command = new ArrayList<>(List.of(BuiltPlugin.program().toString(), "-n", namespace.name()));
        command.addAll(List.of(words));
        return Command.run(command);
    }
}
