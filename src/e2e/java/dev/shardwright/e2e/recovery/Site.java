package dev.shardwright.e2e.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Api;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.NodeClient;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.server.backup.RequestedRuns;
import java.util.List;
import java.util.function.Predicate;

/** A namespace with a cluster of one node. All sites of a story have the same bucket. */
record Site(TestNamespace namespace, S3Server storage) {
    static final String BUCKET = "backups";

    void apply(boolean follows) {
        namespace.apply(storage.keys().credentials("backup-keys"));
        new Resources(namespace).apply("SnapshotRepository", Manifests.BACKUPS, """
                clusterRef: {name: shop}
                settings: {max_snapshot_bytes_per_sec: %s}
                s3:
                  bucket: %s
                  endpoint: '%s'
                  region: us-east-1
                  pathStyleAccess: true
                  credentials: {type: Static, secretName: backup-keys}
                """.formatted(
                        RunningPolicies.SNAPSHOT_RATE, BUCKET, storage.endpoint()));
        namespace.apply(RunningPolicies.withQuickPolls(ClusterManifest.load("single"))
                .named(Manifests.CLUSTER)
                .withoutTrial()
                .withoutOwnIndices()
                .put("/restoreFrom", "{repositoryRef: {name: backups}" + (follows ? ", follow: true}" : "}")));
    }

    /** Returns the name of the snapshot in the repository. */
    String backUp(String name) {
        requestBackup(name);
        return awaitBackup(name);
    }

    void requestBackup(String name) {
        new Resources(namespace).apply("Snapshot", name, RequestedRuns.spec(Manifests.BACKUPS, List.of()));
    }

    /** Returns the name of the snapshot in the repository. */
    String awaitBackup(String name) {
        return statuses()
                .await("snapshots", name, "Succeeded")
                .at("/status/snapshot")
                .asText();
    }

    /** Waits for this status of the recovery, and fails as soon as the cluster asks for a person. */
    void awaitRecovery(String what, Predicate<JsonNode> wanted) {
        Waiting.until(what + " in " + namespace.name(), Cluster.FORMATION, statuses()::recoveryMessage, () -> {
            JsonNode cluster = api().cluster();
            return wanted.test(cluster.at("/status/recovery")) || Api.is(cluster, "Stalled");
        });
        JsonNode cluster = api().cluster();
        if (Api.is(cluster, "Stalled")) {
            throw new AssertionError(namespace.name() + " is Stalled: " + Api.condition(cluster, "Stalled"));
        }
    }

    NodeClient node() {
        return new NodeClient(cluster(), Manifests.POD);
    }

    Cluster cluster() {
        return namespace.cluster(Manifests.CLUSTER);
    }

    Statuses statuses() {
        return new Statuses(api());
    }

    private Api api() {
        return new Api(namespace.client(), namespace.name());
    }
}
