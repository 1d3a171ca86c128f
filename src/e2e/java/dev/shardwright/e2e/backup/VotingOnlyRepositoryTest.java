package dev.shardwright.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.SharedFolder;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A master that only votes does not load repositories, and so never verifies one. */
@EndToEnd
@Tag("full")
@DisplayName("Voting-only master")
class VotingOnlyRepositoryTest {
    private static final Duration SOON = Duration.ofMinutes(3);

    @Test
    @DisplayName("Voting-only master: the repository is verified by the other nodes, and a Snapshot succeeds")
    void repositoryBecomesReady(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("voting");
        ClusterManifest manifest = ClusterManifest.load("single")
                .with(m -> m.pools().add(m.pool("node").deepCopy().put("name", "vote")))
                .putInPool("vote", "roles", "[master, voting_only]")
                .putInPool("node", "replicas", "2");
        Cluster cluster =
                namespace.apply(SharedFolder.in(namespace).mountedBy(manifest)).awaitGreen();
        cluster.elastic().index("logs", 100);
        assertThat(cluster.elastic().nodes()).hasSize(3);

        Resources resources = new Resources(namespace)
                .apply("SnapshotRepository", "backups", """
                        clusterRef: {name: single}
                        fs: {location: %s}
                        """.formatted(SharedFolder.PATH))
                .apply("Snapshot", "once", "repositoryRef: {name: backups}\n");

        resources.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified", SOON);
        assertThat(resources
                        .get(SnapshotRepository.class, "backups")
                        .getStatus()
                        .verifiedNodes())
                .isEqualTo(2);
        resources.await(Snapshot.class, "once", "Succeeded", "True", "Completed", SOON);
    }
}
