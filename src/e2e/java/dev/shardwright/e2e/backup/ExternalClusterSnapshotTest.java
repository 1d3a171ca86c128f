package dev.shardwright.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.OwnOperator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.run.Disturbance;
import dev.shardwright.e2e.harness.run.Figures;
import dev.shardwright.server.backup.RequestedRuns;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Snapshots and drills of an external cluster, with an S3 server. */
@EndToEnd
@Tag("full")
@OwnOperator
@Disturbs({Disturbance.HOSTS, Disturbance.OPERATOR})
@Order(EndToEnd.SHORT + 7)
@DisplayName("External cluster to S3")
class ExternalClusterSnapshotTest {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final Duration LATER = Duration.ofMinutes(8);
    private static final List<String> INDICES = List.of("logs-1", "logs-2", "logs-3", "orders", "people");
    private static final int DOCUMENTS_PER_INDEX = 40_000;

    private static Offsite offsite;

    @BeforeAll
    static void filledCluster(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        offsite = Offsite.in(namespaces.open("external"));
        Elastic api = offsite.api();
        INDICES.forEach(index -> {
            api.send("PUT", "/" + index, "{\"settings\":{\"number_of_shards\":3,\"number_of_replicas\":0}}");
            api.index(index, DOCUMENTS_PER_INDEX);
        });
    }

    @Test
    @DisplayName("external cluster to S3: 200,000 documents in 5 indices, the operator killed at 10 random moments:"
            + " one snapshot, every document counted")
    void takesOneSnapshotWhileOperatorIsKilled(Operator operator, Figures figures) {
        TestNamespace namespace = offsite.namespace();
        Resources resources = offsite.resources();
        Elastic api = offsite.api();

        resources.apply("SnapshotRepository", "offsite", """
                external: {url: "%s", flavor: OpenSearch}
                s3: {bucket: backups, basePath: external}
                settings: {max_snapshot_bytes_per_sec: 40kb, shard_path_type: fixed}
                """.formatted(offsite.url()));
        resources.await(SnapshotRepository.class, "offsite", "Ready", "True", "Verified", SOON);

        String spec = "repositoryRef: {name: offsite}\n";
        resources.apply("Snapshot", "first", spec);
        TreeSet<Integer> percents = new TreeSet<>();
        for (int kill = 0; kill < 10 && !isFinished(resources); kill++) {
            long wait = ThreadLocalRandom.current().nextLong(500, 9_000);
            Waiting.within(Duration.ofMillis(wait), () -> {
                percents.add(status(resources).percent());
                return false;
            });
            operator.killAndAwaitNext();
            resources.apply("Snapshot", "first", spec);
        }
        Waiting.until("the end of the snapshot", LATER, percents::toString, () -> {
            SnapshotStatus now = status(resources);
            percents.add(now.percent());
            return now.finishedAt() != null;
        });
        resources.await(Snapshot.class, "first", "Succeeded", "True", "Completed", LATER);

        SnapshotStatus status = status(resources);
        assertThat(status.documents()).isEqualTo((long) INDICES.size() * DOCUMENTS_PER_INDEX);
        assertThat(status.indices()).isEqualTo(INDICES.size());
        assertThat(status.percent()).isEqualTo(100);
        assertThat(percents).as("progress between 0 and 100").hasSizeGreaterThan(2);
        assertThat(api.get("/_snapshot/offsite/_all").path("snapshots")).hasSize(1);
        assertThat(offsite.s3().objects("backups", "external/"))
                .anyMatch(key -> key.matches("external/indices/.*/__.*"));
        assertThat(namespace
                        .client()
                        .configMaps()
                        .inNamespace(namespace.name())
                        .withName(status.countsConfigMap())
                        .require()
                        .getData()
                        .get("counts.json"))
                .contains("\"lowest\":" + DOCUMENTS_PER_INDEX + ",\"highest\":" + DOCUMENTS_PER_INDEX);
        figures.record("external-snapshot-percents-seen", percents.size());

        resources.delete(Snapshot.class, "first", Duration.ofSeconds(30));
        resources.delete(SnapshotRepository.class, "offsite", Duration.ofSeconds(30));
        assertThat(api.get("/_snapshot/offsite/_all").path("snapshots")).hasSize(1);
    }

    /** OpenSearch reports the sizes of the indices in a snapshot in another way. */
    @Test
    @DisplayName("a drill on an external OpenSearch counts the documents, and leaves no copy")
    void drillPasses() {
        Resources resources = offsite.resources();
        offsite.repository("backups", "backups", "drills", "");
        String schedule = "schedule: '%s'\nsuspend: true\ntemplate: {spec: {repositoryRef: {name: backups}}}\n"
                .formatted(RequestedRuns.LEAP_DAY);
        resources.apply(
                "SnapshotSchedule",
                "often",
                schedule + "drill: {schedule: '* * * * *', indices: [orders], scratchIndices: {}}");
        new RequestedRuns(new Resources(offsite.namespace()), "often").run("backups");
        Waiting.until(
                "a drill", SOON, () -> "", () -> !resources.all(Restore.class).isEmpty());
        resources.apply("SnapshotSchedule", "often", schedule);

        String drill = resources.all(Restore.class).getFirst().getMetadata().getName();
        resources.awaitByWatch(Restore.class, drill, Restore::hasFinished, SOON);

        assertThat(resources.state(Restore.class, drill, "Succeeded"))
                .contains("Verified: " + DOCUMENTS_PER_INDEX + " documents");
        assertThat(offsite.api().get("/_cat/indices/.shardwright.drill.*?expand_wildcards=all&format=json"))
                .isEmpty();
    }

    private static boolean isFinished(Resources resources) {
        return resources
                .find(Snapshot.class, "first")
                .map(Snapshot::getStatus)
                .filter(s -> s.finishedAt() != null)
                .isPresent();
    }

    private static SnapshotStatus status(Resources resources) {
        return resources.get(Snapshot.class, "first").getStatus();
    }
}
