package dev.shardwright.cluster;

import dev.shardwright.api.AutoscalingStatus;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.cluster.actions.PlanExecutor;
import dev.shardwright.cluster.autoscaling.AutoscaledSizes;
import dev.shardwright.cluster.autoscaling.Autoscaler;
import dev.shardwright.cluster.observation.ElasticsearchMonitor.PollMode;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.Problem;
import dev.shardwright.cluster.plan.QuantityNotation;
import dev.shardwright.cluster.security.Credentials;
import dev.shardwright.cluster.status.ProgressWatch;
import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.kubernetes.errors.ApplyFailure;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.List;

/** The middle of a reconcile of one cluster: plans from an observation, and acts. */
public final class Reconciliation {
    private final CredentialsSource credentialsSource;
    private final PlanExecutor executor;
    private final Planning planning;
    private final PollPolicy polls = new PollPolicy();
    private final CapacityWatch capacity = new CapacityWatch();
    private final UnreadyWatch unready = new UnreadyWatch();
    private final ProgressWatch progress = new ProgressWatch();

    /** Manages the credentials of a cluster. */
    public interface CredentialsSource {
        /** The desired credentials, based on the existing ones. */
        Credentials reconcile(ElasticCluster cluster, Observation seen, Instant now);
    }

    public interface Planning {
        /** The plan. Must have no side effects. */
        Plan plan(ElasticCluster cluster, Observation seen, List<Problem> known, Instant now);
    }

    public Reconciliation(CredentialsSource credentialsSource, PlanExecutor executor, Planning planning) {
        this.credentialsSource = credentialsSource;
        this.executor = executor;
        this.planning = planning;
    }

    public ReconcileResult run(ElasticCluster asked, Observation found, Instant now) {
        return run(asked, new NodeIdentities(List.of()), found, now);
    }

    /** The same for a cluster whose repositories may give identities to its pods. */
    ReconcileResult run(ElasticCluster asked, NodeIdentities identities, Observation found, Instant now) {
        ElasticCluster sized = AutoscaledSizes.applyTo(identities.addTo(asked), found);
        Credentials credentials = credentialsSource.reconcile(sized, found, now);
        Observation seen = found.with(credentials.secureSettingsGeneration(), credentials.secureSettingsChange());
        ElasticCluster cluster = identities.withRegion(QuantityNotation.normalize(sized, seen), seen);
        Plan plan = planning.plan(cluster, seen, credentials.problems(), now);
        List<ApplyFailure> failures = executor.act(cluster, seen, plan, credentials);
        List<AutoscalingStatus> sizes = Autoscaler.decide(cluster, seen, plan, now);
        PollMode pollMode = polls.of(ResourceID.fromResource(cluster), plan);
        return progress.follow(new ReconcileResult(
                cluster,
                seen,
                plan,
                sizes,
                credentials,
                failures,
                pollMode,
                capacity.of(cluster, seen, plan, now),
                unready.of(ResourceID.fromResource(cluster), seen, plan, now),
                now));
    }

    void forget(ResourceID id) {
        polls.forget(id);
        capacity.forget(id);
        unready.forget(id);
        progress.forget(id);
    }
}
