package dev.shardwright.apiserver.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.AutoscalingStatus;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.times.SuiteShare;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator stores autoscaled sizes in the status. They survive a restart, and the spec is never written. */
@Controllers(ElasticCluster.class)
class AutoscalingApiServerTest extends OperatorTest {
    private static final String SPEC = """
            version: 8.19.21
            nodePools:
            - {name: master, replicas: 1, roles: [master], storage: {size: 1Gi}}
            - name: data
              replicas: 2
              roles: [data]
              storage: {size: 1Gi}
              autoscaling: {minReplicas: 1, maxReplicas: 4, maxStorage: 8Gi}
            """;

    @Test
    void recordedSizeSurvivesOperatorRestartAndLostStatus() {
        create("es", SPEC);
        patiently().untilAsserted(() -> assertThat(entry())
                .returns(2, AutoscalingStatus::replicas)
                .returns("1Gi", AutoscalingStatus::storage)
                .returns("Suspended", AutoscalingStatus::reason)
                .returns("waits for the cluster to form", AutoscalingStatus::message));
        assertThat(live("es").getSpec().pool("data").orElseThrow().autoscaling())
                .as("defaults of the API server")
                .returns(75, a -> a.diskPercent())
                .returns(900, a -> a.shardsPerNode())
                .returns("5m", a -> a.scaleUpCooldown())
                .returns("1h", a -> a.scaleDownCooldown());

        settle();
        stop();
        record(List.of(new AutoscalingStatus(
                "data", 3, "4Gi", "ScaledUp", "as decided", "2026-01-01T00:00:00Z", null, 80, 7, null)));
        startOperator();
        patiently().untilAsserted(() -> assertThat(replicas("es-data")).isEqualTo(3));
        assertThat(entry())
                .returns(3, AutoscalingStatus::replicas)
                .returns("4Gi", AutoscalingStatus::storage)
                .returns("2026-01-01T00:00:00Z", AutoscalingStatus::lastScaleTime);

        settle();
        stop();
        record(List.of());
        startOperator();
        patiently().untilAsserted(() -> assertThat(entry()).returns(3, AutoscalingStatus::replicas));
        assertThat(replicas("es-data")).isEqualTo(3);
        assertThat(live("es").getMetadata().getGeneration())
                .as("the operator does not write the spec")
                .isEqualTo(1);
        assertThat(live("es").getSpec().pool("data").orElseThrow().replicas()).isEqualTo(2);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void furtherReconcilesWriteNothingWhenTheSizeIsUnchanged() {
        create("es", SPEC);
        patiently().untilAsserted(() -> assertThat(replicas("es-data")).isEqualTo(2));
        settle();
        long mark = server.auditLog().mark();
        int reconciles = operator.finishedReconciles();
        touch(statefulSet("es-data"), 1);
        settle();
        assertThat(operator.finishedReconciles()).isGreaterThan(reconciles);
        assertThat(writes(mark)).isEmpty();
    }

    private void record(List<AutoscalingStatus> entries) {
        editStatus(live("es"), c -> Fixtures.recording(c, entries));
    }

    private AutoscalingStatus entry() {
        return live("es").getStatus().autoscaling().getFirst();
    }
}
