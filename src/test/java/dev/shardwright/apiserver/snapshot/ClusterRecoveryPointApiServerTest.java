package dev.shardwright.apiserver.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RecoveryPointBuilder;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatusBuilder;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The recovery point of a cluster without running nodes. The test writes the status of the repository. */
@Controllers(ElasticCluster.class)
class ClusterRecoveryPointApiServerTest extends OperatorTest {
    private static final String UUID = "q1w2e3r4t5y6u7i8o9p0aA";
    private static final String SPEC = """
            version: 9.5.3
            restoreFrom: {repositoryRef: {name: backups}}
            nodePools:
            - {name: master, replicas: 1, roles: [master], storage: {size: 1Gi}}
            - {name: data, replicas: 1, roles: [data], storage: {size: 1Gi}}
            """;

    @Test
    void hibernatedClusterFollowsItsRepositoryAndThenWritesNothing() {
        keepVolume("master");
        keepVolume("data");
        SnapshotRepository repository = repository();
        create("es", SPEC + "hibernate: true\n");
        settle();

        announce(repository, "first", null);
        assertThat(live("es").getStatus().recoveryPoint()).isNotNull().returns("first", RecoveryPoint::snapshot);
        announce(repository, "second", "add orders to a schedule");
        assertThat(condition("es", "Stalled").getMessage()).isEqualTo("add orders to a schedule");

        String version = live("es").getMetadata().getResourceVersion();
        clock.set(clock.instant().plus(Duration.ofHours(3)));
        touch(repository, 1);
        settle();
        assertThat(live("es").getMetadata().getResourceVersion()).isEqualTo(version);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void lostMastersAreReportedWithASnapshotThatHasNoResource() {
        keepVolume("data");
        SnapshotRepository repository = repository();
        create("es", SPEC);
        settle();

        announce(repository, "nightly-7", null);

        assertThat(condition("es", "Stalled").getMessage()).contains("nightly-7 of 2026-05-01T02:00:00Z");
    }

    private void keepVolume(String pool) {
        Map<String, String> labels = new TreeMap<>(Map.of(
                "app.kubernetes.io/managed-by",
                "shardwright",
                "shardwright.dev/cluster",
                "es",
                "shardwright.dev/pool",
                pool,
                "shardwright.dev/cluster-uuid",
                UUID));
        if (pool.equals("master")) {
            labels.put("shardwright.dev/master-eligible", "true");
        }
        keepClaim("data-es-" + pool + "-0", labels);
    }

    private SnapshotRepository repository() {
        return client.resource(Serialization.unmarshal(
                        "metadata: {name: backups}\nspec: {clusterRef: {name: es}, s3: {bucket: backups}}",
                        SnapshotRepository.class))
                .inNamespace(namespace)
                .create();
    }

    private void announce(SnapshotRepository repository, String snapshot, String action) {
        RecoveryPoint point = RecoveryPointBuilder.builder()
                .repository("backups")
                .request(RecoveryState.request(UUID, RestoreFrom.defaults(repository)))
                .outcome(RecoveryPoint.Outcome.Restores)
                .snapshot(snapshot)
                .startedAt("2026-05-01T02:00:00Z")
                .action(action)
                .build();
        editStatus(repository, stored -> {
            stored.setStatus(SnapshotRepositoryStatusBuilder.builder()
                    .recoveryPoint(point)
                    .build());
            return stored;
        });
        settle();
    }
}
