package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.cluster.actions.LabelRepair;
import dev.shardwright.cluster.actions.PlanExecutor;
import dev.shardwright.cluster.handover.plan.HandoverProgress;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.Observer;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor.PollMode;
import dev.shardwright.cluster.security.Credentials;
import dev.shardwright.cluster.security.CredentialsManager;
import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.cluster.status.StatusAdditions;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The parts of a {@link Reconciliation} that read or change something outside of it.
 *
 * @param repositories gives the SnapshotRepositories of a cluster
 * @param upgradeSnapshots gives the Snapshots before its upgrades
 * @param additions does the next step of spec.restoreFrom, with the repositories that the sizes were decided for
 * @param handover does the next step of a handover to a standby
 * @param schedules gives the SnapshotSchedules of its namespace
 * @param networkPolicies gives its own policy, and those of users in its namespace
 */
public record ReconcileSteps(
        InstantSource clock,
        Observer observer,
        LabelRepair labels,
        Function<ElasticCluster, List<SnapshotRepository>> repositories,
        Function<ElasticCluster, List<Snapshot>> upgradeSnapshots,
        CredentialsSource credentials,
        PlanExecutor executor,
        BiFunction<ReconcileResult, List<SnapshotRepository>, StatusAdditions> additions,
        BiFunction<ReconcileResult, List<SnapshotRepository>, Optional<HandoverProgress>> handover,
        Background background,
        Function<ElasticCluster, List<SnapshotSchedule>> schedules,
        Function<ElasticCluster, List<NetworkPolicy>> networkPolicies) {

    public interface CredentialsSource {
        /** The desired credentials, based on the existing ones. */
        Credentials reconcile(EffectiveSpec.Draft spec, CredentialsManager manager, Observation seen, Instant now);
    }

    public interface Background {
        /** Updates the work that continues after a reconcile. Returns the time until its result must be read. */
        Optional<Duration> follow(ElasticCluster cluster, ReconcileResult result, PollMode mode);
    }
}
