package dev.shardwright.e2e.modules;

import java.util.concurrent.TimeUnit;
import org.elasticsearch.cluster.service.ClusterApplierService;
import org.elasticsearch.index.IndexModule;

/** A fault: a node that gets a shard of the index {@code lagging-nodes} applies no cluster state for two minutes. */
final class LaggingNodes {
    private static final String INDEX = "lagging-nodes";

    private LaggingNodes() {}

    /** The master calls this too when it validates an index, but on another thread. */
    static void onIndex(IndexModule index) {
        boolean applies = Thread.currentThread().getName().contains(ClusterApplierService.CLUSTER_UPDATE_THREAD_NAME);
        if (applies && index.getIndex().getName().equals(INDEX)) {
            try {
                TimeUnit.MINUTES.sleep(2);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
