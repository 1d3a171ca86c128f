package dev.shardwright.simulation.backups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import dev.shardwright.simulation.NoOperatorLog;
import dev.shardwright.simulation.kubernetes.StorageClass;
import dev.shardwright.simulation.kubernetes.StorageClass.Growth;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The pool "data" begins with one node of 1Gi, and had grown before the cluster was lost. */
@Tag("simulation")
@ExtendWith(NoOperatorLog.class)
class AutoscaledRecoveryTest {
    private static final String LIMITS = "maxReplicas: 4, maxStorage: 10Gi";
    private static final String GROWN = "data=3x5Gi";
    private static final Duration LONG = Duration.ofMinutes(8);

    private RecoveryNamespace namespace;
    private int moments;
    private int killAt;
    private boolean copies = true;
    private List<String> atRestore;

    private static ElasticClusterSpec spec(String limits) {
        return Fixtures.cluster("""
                version: 8.19.21
                restoreFrom: {repositoryRef: {name: backups}}
                nodePools:
                - {name: master, replicas: 1, roles: [master], storage: {size: 1Gi}}
                - name: data
                  replicas: 1
                  roles: [data]
                  storage: {size: 1Gi}
                  autoscaling: {minReplicas: 1, scaleDownCooldown: 10s, %s}
                """.formatted(limits)).getSpec();
    }

    /** @param recorded null for a snapshot of an earlier release */
    private void apply(String limits, String recorded) {
        OriginalCluster original = OriginalCluster.withSnapshot();
        moments = 0;
        atRestore = List.of();
        namespace = new RecoveryNamespace(spec(limits), this::killsAt);
        namespace.world.clock().advance(Duration.ofSeconds(10));
        namespace.data.snapshots.putAll(original.data().snapshots);
        if (recorded != null) {
            namespace.data.snapshots.values().forEach(stored -> stored.metadata.put(SnapshotMetadata.SIZES, recorded));
        }
        namespace.apply(original.repositories().getFirst(), original.home());
        namespace.start();
        copyShards();
    }

    private void copyShards() {
        if (copies) {
            namespace.data.copyShards();
        }
        namespace.world.clock().after(250, this::copyShards);
    }

    private boolean killsAt(String moment) {
        if (moment.equals("before create Restore")) {
            atRestore = volumes();
            assertThat(namespace.world.elasticsearch().liveMembers()).hasSize(1 + atRestore.size());
        }
        return ++moments == killAt;
    }

    /** Runs the recovery to its end. */
    private List<String> volumesAtRestore() {
        Optional<RecoveryStatus.State> restored = Optional.of(RecoveryStatus.State.Restored);
        namespace.run(LONG, () -> state().equals(restored));
        assertThat(state()).as("%s", status()).isEqualTo(restored);
        return atRestore;
    }

    private List<String> volumes() {
        return namespace.world.store().list(PersistentVolumeClaim.class).stream()
                .filter(claim -> Labels.pool(claim).equals("data"))
                .map(claim -> StorageClass.capacity(claim).orElseThrow().toString())
                .toList();
    }

    private Optional<RecoveryStatus.State> state() {
        return AwaitedData.recorded(namespace.world.resource().live()).map(RecoveryStatus::state);
    }

    private ElasticClusterStatus status() {
        return namespace.world.resource().live().getStatus();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            maxReplicas: 4, maxStorage: 10Gi | data=3x5Gi             | 5Gi 5Gi 5Gi
            maxReplicas: 2, maxStorage: 3Gi  | data=3x5Gi             | 3Gi 3Gi
            maxReplicas: 4                   | data=2x5Gi             | 1Gi 1Gi
            maxReplicas: 4, maxStorage: 10Gi | data=1x500Mi           | 1Gi
            maxReplicas: 4, maxStorage: 10Gi | old=3x5Gi,master=3x5Gi | 1Gi
            maxReplicas: 4, maxStorage: 10Gi |                        | 1Gi
            """)
    void thePoolHasItsSizeWithinItsLimitsBeforeTheRestore(String limits, String recorded, String volumes) {
        apply(limits, recorded);

        assertThat(volumesAtRestore()).containsExactly(volumes.split(" ", -1));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void theRestoreWaitsForSlowVolumes() {
        apply(LIMITS, GROWN);
        namespace.world.storage().setGrowth(Growth.SLOW);

        assertThat(volumesAtRestore()).containsExactly("5Gi", "5Gi", "5Gi");
    }

    @Test
    void noNodeIsRemovedUntilTheDataIsBack() {
        apply(LIMITS, GROWN);
        copies = false;

        namespace.run(Duration.ofMinutes(5), () -> false);

        assertThat(state()).contains(RecoveryStatus.State.Restoring);
        assertThat(status().autoscaling().getFirst().replicas()).isEqualTo(3);
        assertThat(status().autoscaling().getFirst().lowSince()).isNull();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void anUnneededNodeIsRemovedAfterwards() {
        apply(LIMITS, GROWN);
        volumesAtRestore();

        namespace.run(LONG, () -> status().autoscaling().getFirst().replicas() < 3);

        assertThat(status().autoscaling().getFirst().reason()).isEqualTo("ScaledDown");
    }

    @ParameterizedTest
    @EnumSource(names = {"NOT_EXPANDABLE", "INFEASIBLE", "FAILING"})
    void volumesThatDoNotGrowStallTheRecoveryUntilTheLimitIsLowered(Growth growth) {
        apply(LIMITS, "data=1x5Gi");
        namespace.world.storage().setGrowth(growth);

        namespace.run(
                LONG,
                () -> namespace.world.resource().condition("Stalled", "True").isPresent());

        assertThat(namespace.world.resource().condition("Stalled", "True")).isPresent();
        assertThat(namespace.attempts).isEmpty();
        assertThat(status().recovery().message()).contains("1 node of 5Gi", "maxStorage");

        namespace.world.edit(spec("maxReplicas: 4, maxStorage: 1Gi"));

        assertThat(volumesAtRestore()).containsExactly("1Gi");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void theRecoveryPointWarnsOnlyWhileALimitIsBelowTheVolumes() {
        apply(LIMITS, "data=1x5Gi");
        volumesAtRestore();
        assertThat(pointAfterAMinute()).returns(null, RecoveryPoint::action);
        assertThat(status().recoveryPoint().message()).doesNotContain("fit");

        namespace.world.edit(spec("maxReplicas: 4, maxStorage: 2Gi"));
        assertThat(pointAfterAMinute().action()).endsWith("set storage.size: 5Gi, autoscaling.maxStorage: 5Gi");
        assertThat(namespace.world.resource().says("may not fit")).isTrue();

        ElasticClusterSpec edited = spec("maxReplicas: 4, maxStorage: 5Gi");
        namespace.world.edit(edited.withPools(pool -> pool.scalesItself() ? pool.sized(1, "5Gi") : pool));
        assertThat(pointAfterAMinute().action()).isNull();
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @EnumSource(names = {"NOT_EXPANDABLE", "INFEASIBLE"})
    void theRecoveryPointWarnsOfVolumesThatDoNotGrow(Growth growth) {
        apply(LIMITS, "data=1x5Gi");
        volumesAtRestore();
        namespace.world.storage().setGrowth(growth);

        namespace.world.edit(spec(LIMITS).withPools(pool -> pool.scalesItself() ? pool.sized(1, "6Gi") : pool));
        pointAfterAMinute();
        namespace.world.edit(spec(LIMITS));

        assertThat(pointAfterAMinute().action()).contains("its volumes do not grow", "set storage.size: ");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aSnapshotWithoutSizesIsMentionedWithoutAnAlert() {
        apply(LIMITS, null);
        volumesAtRestore();
        assertThat(pointAfterAMinute().message()).doesNotContain("fit");

        namespace.world.edit(spec(LIMITS).withPools(pool -> pool.scalesItself() ? pool.sized(1, "5Gi") : pool));
        pointAfterAMinute();
        namespace.world.edit(spec(LIMITS));

        assertThat(pointAfterAMinute().message()).contains("had 1 node of 5Gi", "Take a Snapshot");
        assertThat(status().recoveryPoint().action()).isNull();
    }

    private RecoveryPoint pointAfterAMinute() {
        namespace.run(Duration.ofMinutes(1), () -> false);
        assertThat(status().recoveryPoint().outcome()).isEqualTo(RecoveryPoint.Outcome.Restores);
        return status().recoveryPoint();
    }

    @Test
    void aLostStatusOrAKilledOperatorStartsNoRestoreEarly() {
        apply(LIMITS, GROWN);
        namespace.run(
                LONG, () -> status() != null && status().autoscaling().stream().anyMatch(pool -> pool.replicas() == 3));
        int decided = moments;
        namespace.world.resource().replace(spec(LIMITS));
        namespace.world.operator().specChanged();
        assertThat(volumesAtRestore()).containsExactly("5Gi", "5Gi", "5Gi");

        for (killAt = decided - 3; killAt < decided + 12; killAt++) {
            apply(LIMITS, GROWN);
            assertThat(volumesAtRestore()).as("killed at %d", killAt).containsExactly("5Gi", "5Gi", "5Gi");
        }
    }
}
