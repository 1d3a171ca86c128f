package dev.shardwright.base.connection;

import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.workflow.StoppedException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The connections of workflows to clusters. At most four requests are sent to a cluster at a time. */
public final class TargetClusters {
    private static final int AT_ONE_CLUSTER = 4;

    private final Function<ClusterEndpoint, DataApi> connections;
    private final Map<String, ConcurrencyLimit> limits = new ConcurrentHashMap<>(); // by cluster

    public TargetClusters(Function<ClusterEndpoint, DataApi> connections) {
        this.connections = connections;
    }

    /**
     * A cluster, for one workflow.
     *
     * @param lookup finds the cluster before each request, because its address and credentials can change
     * @param check throws an exception when the workflow must end
     */
    public TargetCluster at(Supplier<LinkState> lookup, Runnable check) {
        return new TargetCluster(this, lookup, check, Optional::empty);
    }

    /** A cluster whose address and credentials the caller has, for some requests. */
    public TargetCluster at(ClusterEndpoint endpoint) {
        return at(() -> new LinkState.Usable(endpoint), () -> {});
    }

    DataApi connection(ClusterEndpoint endpoint) {
        return connections.apply(endpoint);
    }

    /** Sends a request to the cluster of this name when fewer than four others are in progress. */
    <T> T call(String cluster, Runnable check, Supplier<T> request) {
        try {
            return limits.computeIfAbsent(cluster, name -> new ConcurrencyLimit(AT_ONE_CLUSTER))
                    .take(check, request);
        } catch (CancellationException e) { // the operator is stopping
            throw new StoppedException();
        }
    }
}
