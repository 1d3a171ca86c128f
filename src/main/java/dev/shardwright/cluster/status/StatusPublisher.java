package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.kubernetes.errors.ApiErrors;
import dev.shardwright.kubernetes.status.StatusApply;
import dev.shardwright.kubernetes.status.StatusGate;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the result of a reconcile: writes the status if it has changed, and creates events for changes. */
public final class StatusPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(StatusPublisher.class);

    /** The time until a status that could not be written is tried again; then less and less often. */
    private static final Duration FIRST_RETRY_DELAY = Duration.ofSeconds(5);

    private static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(60);
    private static final int MOST_DOUBLINGS = 4;

    private final StatusGate<ElasticClusterStatus> gate = new StatusGate<>(StatusPublisher::significant);
    private final StatusApply<ElasticCluster, ElasticClusterStatus> statuses;
    private final EventReport events;
    private final Map<ResourceID, Integer> refusals = new ConcurrentHashMap<>();

    public StatusPublisher(KubernetesClient client) {
        this.statuses = new StatusApply<>(client, ElasticCluster::new);
        this.events = new EventReport(client);
    }

    /** Reports the result. Returns the time after which there is more to report although nothing changes. */
    public Optional<Duration> publish(ElasticCluster cluster, ReconcileResult report, Context<ElasticCluster> context) {
        ElasticClusterStatus status = StatusReport.of(report);
        Optional<ElasticClusterStatus> written = Optional.ofNullable(cluster.getStatus());
        return switch (gate.decide(ResourceID.fromResource(cluster), written, status, report.now())) {
            case StatusGate.Decision.Same() -> Optional.empty();
            case StatusGate.Decision.Later(var after) -> Optional.of(after);
            case StatusGate.Decision.Write() -> {
                Optional<Duration> again = write(cluster, status, context);
                if (again.isEmpty()) {
                    events.write(cluster, written, status, report.now());
                }
                yield again;
            }
        };
    }

    /** The part of a status whose changes are written at once, and cause events. */
    public static List<?> significant(ElasticClusterStatus status) {
        return Arrays.asList(
                status.observedGeneration(),
                status.health(),
                status.clusterUUID(),
                status.bootstrap(),
                status.autoscaling().stream()
                        .map(pool -> Arrays.<Object>asList(pool.pool(), pool.replicas(), pool.storage()))
                        .toList(),
                status.conditions().stream().map(StatusPublisher::significantOf).toList());
    }

    /** Every new pod is pending for a moment, so the beginning and the end of that wait are small changes. */
    private static List<String> significantOf(Condition condition) {
        if (ConditionReason.PodsPending.isOf(condition) || ConditionReason.NoActionNeeded.isOf(condition)) {
            return Arrays.asList(condition.getType(), condition.getStatus());
        }
        boolean isStalled = ConditionType.Stalled.name().equals(condition.getType());
        return Arrays.asList(
                condition.getType(),
                condition.getStatus(),
                condition.getReason(),
                isStalled ? condition.getMessage() : null);
    }

    public void forget(ResourceID id) {
        gate.forget(id);
        refusals.remove(id);
    }

    private Optional<Duration> write(
            ElasticCluster cluster, ElasticClusterStatus status, Context<ElasticCluster> context) {
        ResourceID id = ResourceID.fromResource(cluster);
        try {
            statuses.write(cluster, status, context);
            refusals.remove(id);
            return Optional.empty();
        } catch (KubernetesClientException e) {
            // If the resource was deleted or changed in the meantime, this is no error: the reconcile of the new
            // version reports its own result.
            if (ApiErrors.isOutdated(e)) {
                return Optional.of(FIRST_RETRY_DELAY);
            }
            LOG.warn("status of {} could not be written: {}", id, e.getMessage());
            return Optional.of(pause(refusals.merge(id, 1, Integer::sum)));
        }
    }

    /** The pause after this number of failures in a row. */
    static Duration pause(int refusals) {
        Duration doubled = FIRST_RETRY_DELAY.multipliedBy(1L << Math.min(refusals - 1, MOST_DOUBLINGS));
        return doubled.compareTo(MAX_RETRY_DELAY) < 0 ? doubled : MAX_RETRY_DELAY;
    }
}
