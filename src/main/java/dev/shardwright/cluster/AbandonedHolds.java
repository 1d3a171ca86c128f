package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.connection.ClusterEndpoint;
import dev.shardwright.base.connection.SettingsHolds;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.base.kubernetes.cache.BackgroundReads;
import dev.shardwright.base.kubernetes.cache.CacheIndex;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.cluster.plan.steps.PartialResultsPlanner;
import dev.shardwright.cluster.status.ReconcileResult;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases the cluster settings of holders that will not do it themselves: a resource that was deleted by force, or a
 * takeover whose hold has come with the global state of a snapshot.
 *
 * @param running the names of the Restores and Migrations that are at work in a cluster, from the caches
 * @param resources the Restores and Migrations of its namespace, from the API server: a cache can lack a new one
 * @param releases whether the last try has succeeded
 */
record AbandonedHolds(
        Function<ElasticCluster, List<Set<String>>> running,
        Function<ElasticCluster, List<HasMetadata>> resources,
        TargetClusters clusters,
        BackgroundReads<Boolean> releases) {
    private static final Logger LOG = LoggerFactory.getLogger(AbandonedHolds.class);
    private static final Duration RETRY = Duration.ofSeconds(30);

    /** For a holder that has come and gone between two reconciles. */
    private static final Duration CHECK_AGAIN = Duration.ofHours(1);

    /**
     * Looks for them in the background, whenever a Restore or a Migration of the cluster has begun or ended. To save a
     * connection, a cluster that has had none gets no request, unless its polls show such a hold.
     * Returns the time until the reconcile that repeats a failed try; empty if the last one has succeeded.
     */
    Optional<Duration> follow(ReconcileResult result) {
        ElasticCluster cluster = result.cluster();
        ResourceID id = ResourceID.fromResource(cluster);
        List<Set<String>> work = running.apply(cluster);
        boolean hasHadWork = releases.wasAsked(id) || !work.stream().allMatch(Set::isEmpty);
        if (!result.answers() || !(hasHadWork || showsHold(result))) {
            return Optional.empty();
        }
        releases.read(
                id,
                work,
                releases.last(id).orElse(false) ? CHECK_AGAIN : RETRY,
                last -> release(
                        clusters.at(new ClusterEndpoint(CacheIndex.key(id), result.target(cluster))),
                        cluster.getSpec().takesOver(),
                        () -> resources.apply(cluster).stream()
                                .filter(AbandonedHolds::canHold)
                                .toList()));
        return releases.last(id).orElse(false) ? Optional.empty() : Optional.of(RETRY);
    }

    /** A Restore that has not started holds nothing, also if a deleted one had its name. */
    private static boolean canHold(HasMetadata resource) {
        return switch (resource) {
            case Restore restore -> restore.runs();
            case Migration migration ->
                migration.getStatus() == null || migration.getStatus().finishedAt() == null;
            default -> false;
        };
    }

    private static boolean showsHold(ReconcileResult result) {
        boolean takesOver = result.cluster().getSpec().takesOver();
        return PartialResultsPlanner.settings(result.seen())
                .map(settings -> settings.release(holder -> isAbandoned(holder, takesOver, List::of)))
                .filter(update -> !update.changesNothing())
                .isPresent();
    }

    /** @param unfinished is asked after the settings are read, so it has each resource whose hold they show */
    static boolean release(TargetCluster cluster, boolean takesOver, Supplier<List<HasMetadata>> unfinished) {
        try {
            new SettingsHolds(cluster)
                    .require(settings -> settings.release(holder -> isAbandoned(holder, takesOver, unfinished)));
            return true;
        } catch (WaitingException | KubernetesClientException e) {
            LOG.info(
                    "cannot release abandoned settings of {} yet: {}",
                    cluster.endpoint().name(),
                    e.getMessage());
            return false;
        }
    }

    /**
     * {@code shardwright_swap_Restore_orders} is abandoned if the Restore {@code orders} is gone or has finished. The
     * hold of a resource that uses the cluster as an external one never is.
     */
    private static boolean isAbandoned(Holder holder, boolean takesOver, Supplier<List<HasMetadata>> unfinished) {
        if (holder.equals(Holder.TAKEOVER)) {
            return !takesOver;
        }
        if (holder.equals(Holder.EARLIER_SWAP)) {
            return unfinished.get().isEmpty();
        }
        return holder.isResource() && unfinished.get().stream().noneMatch(holder::is);
    }
}
