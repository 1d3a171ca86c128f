package dev.shardwright.cluster.resources;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.kubernetes.Names;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.List;

/**
 * The NetworkPolicy of the temporary cluster of a drill. It admits the operator and the nodes of that cluster. It cannot
 * exclude what another policy admits, or the host of a pod.
 */
public final class DrillNetworkPolicy {
    private DrillNetworkPolicy() {}

    /** A user keeps such a cluster by removing its owner. It is then an ordinary one. */
    public static boolean isFor(ElasticCluster cluster) {
        return cluster.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> HasMetadata.getKind(SnapshotSchedule.class).equals(owner.getKind())
                        && owner.getApiVersion().startsWith(Names.GROUP + "/"));
    }

    /** The peers may use any port, because a service mesh has its own ones. */
    public static NetworkPolicy of(ElasticCluster cluster, String operatorNamespace) {
        return NodeNetworkPolicy.of(
                cluster,
                List.of(
                        NodeNetworkPolicy.rule(List.of(
                                NodeNetworkPolicy.ownNodes(cluster), NodeNetworkPolicy.operator(operatorNamespace))),
                        NodeNetworkPolicy.rule(List.of(), Names.READINESS_PORT)));
    }
}
