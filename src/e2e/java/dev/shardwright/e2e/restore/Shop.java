package dev.shardwright.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.Template;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.ServiceClient;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.server.backup.RequestedRuns;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;

/** A cluster with spec.restoreFrom, its backups in MinIO, and what a team has beside it. */
record Shop(TestNamespace namespace, S3Server minio, int nodes) {
    static final Duration SOON = Duration.ofMinutes(6);
    static final String NAME = "shop";

    ClusterManifest manifest(String more) {
        return ClusterManifest.load(nodes == 1 ? "single" : "mixed")
                .named(NAME)
                .withoutTrial()
                .put("/restoreFrom", "{repositoryRef: {name: backups}, " + more + "}");
    }

    /** All manifests, the cluster first. */
    String git(boolean readOnly) {
        return git(manifest(""), readOnly);
    }

    private String git(ClusterManifest cluster, boolean readOnly) {
        return String.join(
                        "\n---\n",
                        cluster.yaml(),
                        Serialization.asYaml(minio.keys().credentials("keys")),
                        Template.fill(
                                "parts/shop.yaml",
                                Map.of(
                                        "ENDPOINT",
                                        minio.endpoint(),
                                        "READ_ONLY",
                                        "" + readOnly,
                                        "REPLICAS",
                                        nodes == 1 ? "0" : "1")))
                .replaceAll("(---\n)+", "---\n");
    }

    /** As {@link #git}, for a test that takes or requests each snapshot itself. */
    String gitWithRareSchedule() {
        return gitWithRareSchedule(manifest(""));
    }

    String gitWithRareSchedule(ClusterManifest cluster) {
        return git(cluster, false).replace("* * * * *", RequestedRuns.LEAP_DAY);
    }

    /** It writes from the first moment, and would create its index in an empty cluster. */
    String application() {
        return ServiceClient.manifest(cluster(), "clicks");
    }

    Cluster cluster() {
        return namespace.cluster(NAME);
    }

    Resources resources() {
        return new Resources(namespace);
    }

    String recovery() {
        return cluster()
                .status()
                .map(ElasticClusterStatus::recovery)
                .map(recovery -> recovery.state() + ": " + recovery.message())
                .orElse("");
    }

    /** Waits until the cluster and what depends on it are ready, and returns the result of the recovery. */
    String awaitServing() {
        cluster().await("Ready", "True", SOON);
        await("content and user", () -> isReady(ClusterContent.class, NAME) && isReady(ElasticUser.class, "reader"));
        Console.print("  " + recovery());
        return recovery();
    }

    private boolean isReady(Class<? extends CustomResource<?, ?>> kind, String name) {
        return resources()
                .condition(kind, name, "Ready")
                .filter(ready -> ready.getStatus().equals("True"))
                .isPresent();
    }

    /** Adds orders, a data stream, and a user that only Elasticsearch knows. */
    void fill(int orders) {
        Elastic elastic = cluster().elastic();
        elastic.index("orders", orders);
        elastic.send("PUT", "/_index_template/events", "{\"index_patterns\": [\"events\"], \"data_stream\": {}}");
        elastic.send("POST", "/events/_doc", "{\"@timestamp\": \"2026-01-01T00:00:00Z\"}");
        elastic.send("PUT", "/_security/user/anna", "{\"password\": \"of-production\", \"roles\": [\"viewer\"]}");
    }

    void assertHas(int orders) {
        assertThat(cluster()
                        .elasticAs("anna", "of-production")
                        .get("/orders/_count")
                        .path("count")
                        .asInt())
                .isEqualTo(orders);
        assertThat(cluster().elastic().count("events")).isPositive();
        assertThat(cluster()
                        .elastic()
                        .get("/_cluster/settings")
                        .path("transient")
                        .toString())
                .doesNotContain("max_bytes_per_sec", "poll_interval");
    }

    Snapshot take(String name) {
        resources().apply("Snapshot", name, "repositoryRef: {name: backups}");
        resources().await(Snapshot.class, name, "Succeeded", "True", "Completed", SOON);
        return resources().get(Snapshot.class, name);
    }

    void awaitNextSnapshot() {
        Instant now = Instant.now();
        await("a scheduled snapshot", () -> resources().all(Snapshot.class).stream()
                .anyMatch(snapshot -> Conditions.isTrue(snapshot, "Succeeded")
                        && Instant.parse(snapshot.getStatus().startedAt()).isAfter(now)));
    }

    /** Retention has replaced all snapshots of lost clusters, and a drill has passed. */
    void awaitOwnBackups() {
        String uuid = cluster().uuid();
        await(
                "a drill",
                () -> resources()
                                .get(SnapshotSchedule.class, "often")
                                .getStatus()
                                .lastProof()
                        != null);
        await("only own snapshots", () -> Set.copyOf(writers()).equals(Set.of(uuid)));
    }

    List<String> writers() {
        return cluster()
                .elastic()
                .get("/_snapshot/backups/_all?ignore_unavailable=true")
                .findValuesAsText("shardwright.dev/cluster");
    }

    void await(String what, Callable<Boolean> done) {
        Waiting.until(
                what,
                SOON,
                () -> recovery()
                        + resources().state(SnapshotRepository.class, "backups", "Ready")
                        + resources().state(SnapshotSchedule.class, "often", "Ready")
                        + resources().state(ClusterContent.class, NAME, "Ready")
                        + resources().state(ElasticUser.class, "reader", "Ready"),
                done);
    }
}
