package dev.shardwright.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatusBuilder;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.StandbyStatus;
import dev.shardwright.base.capacity.CapacityRisk;
import dev.shardwright.base.elasticsearch.cluster.WriteBlocks;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Scene;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The next refresh undoes a change of indices in a standby, so its status advises none. */
class StandbyAdviceTest {
    private static Scene scene(String shards) {
        return Scene.running("master 3 master", "data 2 data")
                .with("restoreFrom: {repositoryRef: {name: backups}, follow: true}")
                .answers(a -> a.shards(shards));
    }

    private static Scene healthy() {
        return scene("logs/0: es-data-0 es-data-1");
    }

    private static ReconcileResult standby(Scene scene) {
        RecoveryStatus following = new RecoveryStatus(RecoveryStatus.State.Waiting, null, "it follows")
                .withStandby(new StandbyStatus(StandbyStatus.Stage.Following, "s", null, 1, null, List.of()));
        ElasticCluster cluster = scene.wanted();
        cluster.setStatus(ElasticClusterStatusBuilder.builder(cluster.getStatus())
                .recovery(following)
                .build());
        return Reports.of(cluster, scene.observe(), Fixtures.noCredentials(), Fixtures.NOW)
                .with(StatusAdditions.NONE.withRecovery(Optional.of(following)));
    }

    @Test
    void keptCopiesAreNotListed() {
        Scene scene = healthy().answers(a -> a.keptCopies(Map.of(".shardwright.kept.1.a.copy", 2_000L)));

        assertThat(ClusterStatusFactory.of(Reports.of(scene)).keptCopies()).hasSize(1);
        assertThat(ClusterStatusFactory.of(standby(scene)).keptCopies()).isEmpty();
    }

    @Test
    void fullDisksNeedRoomAndNoDeletion() {
        ReconcileResult report = ReconcileResultBuilder.builder(
                        standby(healthy().answers(a -> a.blocks(new WriteBlocks(List.of("logs"), List.of())))))
                .capacity(Optional.of(new CapacityRisk(true, Optional.empty(), List.of())))
                .build();

        assertThat(Reports.text(report, "Stalled")).contains("storage.size").doesNotContain("delete indices");
        assertThat(Reports.text(report, "CapacityAtRisk")).contains("Enlarge").doesNotContain("delete indices");
    }

    @Test
    void changeThatAnIndexBlocksIsReferredToTheFirstSite() {
        Scene scene = healthy().wants("master 3 master", "data 1 data");

        assertThat(Reports.stalled(scene)).contains("number_of_replicas").doesNotContain("standby");
        assertThat(Reports.text(standby(scene), "Stalled")).contains("change indices only at the first site");
    }
}
