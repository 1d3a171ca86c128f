package dev.shardwright.connection;

import dev.shardwright.elasticsearch.data.DataApi;
import dev.shardwright.workflow.StoppedException;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** The connections of workflows to clusters. At most four requests are sent to a cluster at a time. */
public final class TargetClusters {
    private static final int AT_ONE_CLUSTER = 4;

    private final Function<ClusterEndpoint, DataApi> connections;
    private final Map<String, Semaphore> permits = new ConcurrentHashMap<>(); // by cluster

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
        return new TargetCluster(this, lookup, check);
    }

    DataApi connection(ClusterEndpoint endpoint) {
        return connections.apply(endpoint);
    }

    /** Sends a request to the cluster of this name when fewer than four others are in progress. */
    <T> T call(String cluster, Runnable check, Supplier<T> request) {
        Semaphore permit = permits.computeIfAbsent(cluster, name -> new Semaphore(AT_ONE_CLUSTER, true));
        acquire(permit, check);
        try {
            check.run();
            return request.get();
        } catch (CancellationException e) { // the operator is stopping
            throw new StoppedException();
        } finally {
            permit.release();
        }
    }

    /** If the cluster does not answer, this takes minutes. A workflow that must end does not wait that long. */
    private static void acquire(Semaphore permit, Runnable check) {
        try {
            while (!permit.tryAcquire(1, TimeUnit.SECONDS)) {
                check.run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoppedException();
        }
    }
}
