package dev.shardwright.e2e.observability;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.Verdict;
import dev.shardwright.api.Verdict.State;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.server.ElasticRequests;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The test lowers a watermark, because it cannot fill the disks of the host. */
@EndToEnd
@Tag("full")
@DisplayName("Verdict")
class VerdictTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String ROOMY = ElasticRequests.diskWatermarks("97%", "98%", "99%");

    /** Nothing is stored there: the schedule only needs a repository that leads to the cluster. */
    private static final String BACKUPS = """
            apiVersion: shardwright.dev/v1alpha1
            kind: SnapshotRepository
            metadata: {name: backups}
            spec: {clusterRef: {name: single}, fs: {location: /backups}}
            ---
            apiVersion: shardwright.dev/v1alpha1
            kind: SnapshotSchedule
            metadata: {name: nightly}
            spec: {schedule: "0 2 * *", template: {spec: {repositoryRef: {name: backups}}}}
            """;

    @Test
    @DisplayName("the status has the master, the disks, the progress of a restart, and a schedule that never runs")
    void followsTheClusterAndItsResources(TestNamespaces namespaces) {
        TestNamespace namespace = namespaces.open("verdict");
        ClusterManifest manifest = ClusterManifest.load("single").withoutTrial().withoutOwnIndices();
        ObjectNode pool = manifest.pool("node").deepCopy().put("name", "data");
        pool.putArray("roles").add("data");
        manifest.pools().add(pool);
        Cluster cluster = namespace.apply(manifest).awaitGreen();
        cluster.elastic().send("PUT", "/_cluster/settings", ROOMY);
        cluster.elastic().send("PUT", "/orders", null);
        await(
                cluster,
                "Healthy, with disks",
                status -> status.verdict().state() == State.Healthy
                        && status.plan().stream().allMatch(node -> node.diskPercent() != null));
        assertThat(cluster.plan())
                .filteredOn(node -> Boolean.TRUE.equals(node.master()))
                .extracting(NodePlanStatus::node)
                .containsExactly("single-node-0");
        int used = cluster.elastic()
                .get("/_cat/allocation?format=json")
                .path(0)
                .path("disk.percent")
                .asInt();
        assertThat(cluster.plan().getFirst().diskPercent()).isBetween(used - 5, used + 5);

        namespace.apply(manifest.put("/config/search.max_buckets", "20000"));
        await(cluster, "the change", status -> status.verdict().state() == State.Working);
        Set<Verdict> seen = await(cluster, "its end", status -> status.verdict().state() == State.Healthy);
        assertThat(seen).extracting(Verdict::state).containsOnly(State.Working, State.Healthy);
        assertThat(seen).anyMatch(verdict -> verdict.cause().startsWith("1 of 2 nodes restarted"));

        cluster.elastic().send("PUT", "/_cluster/settings", ElasticRequests.diskWatermarks("1%", "2%", "99%"));
        await(cluster, "full disks", status -> status.verdict().state() == State.Degraded);
        assertThat(cluster.status().orElseThrow().verdict().cause())
                .contains("single-data-0", "single-node-0", "reached the high watermark");

        namespace.apply(BACKUPS);
        await(
                cluster,
                "the schedule",
                status -> status.verdict().state() == State.NeedsAction
                        && status.verdict().problems().stream()
                                .anyMatch(problem -> problem.resource().equals("essched/nightly")
                                        && problem.reason().equals("InvalidSchedule")));
        namespace.close();
    }

    /** Returns the verdicts on the way. */
    private static Set<Verdict> await(Cluster cluster, String what, Predicate<ElasticClusterStatus> wanted) {
        Set<Verdict> seen = new LinkedHashSet<>();
        Waiting.until(what, SOON, cluster::progress, () -> {
            Optional<ElasticClusterStatus> status = cluster.status().filter(found -> found.verdict() != null);
            if (status.isPresent() && seen.add(status.get().verdict())) {
                Console.print("  " + status.get().verdict().state() + ": "
                        + status.get().verdict().cause());
            }
            return status.filter(wanted).isPresent();
        });
        return seen;
    }
}
