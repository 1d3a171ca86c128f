package dev.shardwright.preview.files;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.kubernetes.Quantities;
import dev.shardwright.preview.PoolChange;
import dev.shardwright.preview.PoolChange.Action;
import dev.shardwright.preview.explain.PoolChanges;
import dev.shardwright.preview.explain.RestartCauses;
import dev.shardwright.preview.explain.UpdateNotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Explains the plan for a cluster that ran with an earlier manifest. */
record ClusterChange(FilePlan before, FilePlan after) {

    /** The changes of the pools if one action applies to all nodes of a cluster. */
    static List<PoolChange> all(ElasticCluster cluster, Action action, List<String> causes) {
        return cluster.getSpec().nodePools().stream()
                .filter(pool -> pool.replicas() > 0)
                .map(pool -> new PoolChange(pool.name(), action, RunningCluster.nodes(cluster, pool), causes))
                .toList();
    }

    List<PoolChange> pools() {
        return new PoolChanges(
                        Optional.of(before.forecast()),
                        after.forecast(),
                        Map.of(),
                        new RestartCauses(before.sources(), after.sources()))
                .list();
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>(UpdateNotes.of(after.forecast(), after.source().repositories()));
        if (spec(before).hibernate() && spec(after).hibernate()) {
            notes.add("spec.hibernate is true: no node runs, and changes take effect when the cluster starts again");
        }
        for (NodePool pool : spec(after).nodePools()) {
            Optional<String> size =
                    before.pool(pool.name()).map(old -> old.storage().size());
            if (size.isPresent() && Quantities.isMore(pool.storage().size(), size.get())) {
                notes.add(field(pool.name()) + ".storage.size: the volumes grow from " + size.get() + " to "
                        + pool.storage().size()
                        + ". A node restarts only if its volume cannot grow while it is in use");
            }
        }
        return notes;
    }

    List<String> unchecked() {
        List<String> unchecked = new ArrayList<>();
        for (NodePool pool : spec(after).nodePools()) {
            if (before.pool(pool.name()).filter(NodePool::scalesItself).isPresent()) {
                unchecked.add(
                        "the size of the pool " + pool.name() + ", which autoscaling decides. It is taken to have "
                                + before.pool(pool.name()).get().replicas() + " nodes");
            }
        }
        if (!before.keystore().generation().equals(after.keystore().generation())) {
            unchecked.add(
                    "whether the operator reloads secure settings (SECURE_SETTINGS_RELOAD). By default it does not, and the nodes restart");
        }
        return unchecked;
    }

    private static String field(String pool) {
        return "spec.nodePools[" + pool + "]";
    }

    private static ElasticClusterSpec spec(FilePlan plan) {
        return plan.effective().getSpec();
    }
}
