package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.errors.ApplyFailure;
import dev.shardwright.cluster.autoscaling.Autoscaler;
import dev.shardwright.cluster.handover.Handovers;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor.PollMode;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.spec.HttpAccessRule;
import dev.shardwright.cluster.plan.spec.PendingUpgrade;
import dev.shardwright.cluster.plan.spec.UpgradeSnapshots;
import dev.shardwright.cluster.recovery.RecoverySizeStatus;
import dev.shardwright.cluster.recovery.plan.NewClusterRule;
import dev.shardwright.cluster.security.Credentials;
import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.cluster.status.StatusAdditions;
import dev.shardwright.cluster.status.publish.StatusPace;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One reconcile of one cluster, from the observation to the status. The operator and the simulation both run it. */
public final class Reconciliation {
    private final ReconcileSteps steps;
    private final Planning planning;

    public interface Planning {
        /** The plan. Must have no side effects. */
        Plan plan(
                ElasticCluster cluster, Observation seen, UpgradeSnapshots snapshots, List<Problem> known, Instant now);
    }

    /** The resource that gets the result. */
    public interface Reporting {
        /** Whether the resource was deleted during the reconcile. */
        boolean isGone();

        /** Publishes the result, and returns the time after which there is more to report although nothing changes. */
        Optional<Duration> publish(ReconcileResult result, StatusPace pace);
    }

    public Reconciliation(ReconcileSteps steps, Planning planning) {
        this.steps = steps;
        this.planning = planning;
    }

    /**
     * Reconciles the cluster, and returns the time until the next reconcile; empty if only an event can change the
     * result.
     */
    public Optional<Duration> run(ElasticCluster asked, ClusterState state, Reporting reporting) {
        // Observe.
        Instant now = steps.clock().instant();
        Observation found = steps.observer().observe(asked);
        if (steps.labels().restore(asked, found)) {
            return Optional.of(RequeuePolicy.SOON);
        }

        // Derive the effective spec and the credentials.
        List<SnapshotRepository> repositories = steps.repositories().apply(asked);
        EffectiveSpec.Draft draft = EffectiveSpec.draft(asked, repositories, found);
        state.credentials().follow(found.pods());
        Credentials credentials = steps.credentials().reconcile(draft, state.credentials(), found, now);
        Observation seen = found.with(credentials.secureSettingsGeneration(), credentials.secureSettingsChange())
                .withBackups(!NewClusterRule.writable(repositories).isEmpty());
        HttpAccessRule.Decision access =
                HttpAccessRule.decide(asked, seen, steps.networkPolicies().apply(asked));
        ElasticCluster cluster = access.applyTo(draft.complete(seen).cluster());

        // Plan.
        List<Problem> known = new ArrayList<>(credentials.problems());
        AwaitedData.beforeFirstNode(cluster, seen, repositories, now).ifPresent(known::add);
        access.problem().ifPresent(known::add);
        UpgradeSnapshots snapshots = new UpgradeSnapshots(
                repositories,
                steps.upgradeSnapshots().apply(asked),
                PendingUpgrade.of(cluster, seen).isPresent() ? steps.schedules().apply(asked) : List.of());
        Plan plan = planning.plan(cluster, seen, snapshots, known, now);

        // Act.
        List<ApplyFailure> failures = steps.executor().act(cluster, seen, plan, credentials);

        // Assess the outcome.
        ReconcileResult acted = new ReconcileResult(
                cluster,
                seen,
                plan,
                Autoscaler.decide(cluster, seen, plan, repositories, now),
                credentials,
                failures,
                state.polls().of(plan),
                state.capacity().of(cluster, seen, plan, now),
                state.unready().of(seen, plan, now),
                now);
        StatusAdditions additions = new RecoverySizeStatus(asked, acted, repositories)
                .addTo(steps.additions().apply(acted, repositories))
                .withAdvice(access.advice());
        ReconcileResult result = state.progress()
                .follow(acted.with(additions).withHandover(steps.handover().apply(acted, repositories)));

        // Keep watching. When a reading of the disks is due, its result causes a reconcile.
        Optional<Duration> disks = state.diskPolls().until(result);
        // Ready must not wait for the next steady poll.
        PollMode mode = RequeuePolicy.opensServices(result)
                        || Handovers.needsPoll(result)
                        || disks.filter(Duration::isZero).isPresent()
                ? PollMode.CHANGING
                : result.pollMode();
        Optional<Duration> background = Stream.concat(
                        steps.background().follow(asked, result, mode).stream(),
                        Handovers.untilNextStep(result).stream())
                .min(Duration::compareTo);

        // Report.
        if (reporting.isGone()) {
            return Optional.of(RequeuePolicy.SOON);
        }
        if (result.isTooEarly()) {
            return result.untilFirstTimeoutCounts();
        }
        Optional<Duration> status = reporting.publish(result, state.statusPace());
        return state.requeues().next(result, state.statusPace().isRefused(), status, disks, background);
    }
}
