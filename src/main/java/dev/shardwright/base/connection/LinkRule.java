package dev.shardwright.base.connection;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.connection.directory.PausedLogins;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Optional;

/** Decides in which state an ElasticCluster is for the resources that refer to it. */
final class LinkRule {
    private LinkRule() {}

    /**
     * The state of the cluster.
     *
     * @param resource the ElasticCluster in a complete cache; empty if it does not exist
     * @param entry the result of its last reconcile; empty if there was none, or if it found no nodes
     * @param isStarting whether this process has not reconciled the cluster yet, or has only just begun to
     */
    static LinkState of(
            ResourceID id,
            Optional<ElasticCluster> resource,
            Optional<ClusterDirectory.Entry> entry,
            boolean isStarting) {
        String name = "ElasticCluster " + id.getName();
        if (resource.isEmpty()) {
            return new LinkState.Unusable(
                    ConnectionReason.ClusterMissing,
                    name + " does not exist in this namespace: create it, or correct spec.clusterRef");
        }
        ElasticCluster cluster = resource.get();
        if (entry.isPresent()) {
            if (entry.get().hibernated()) {
                return hibernated(name);
            }
            if (entry.get().clusterUuid().isEmpty()) {
                return notFormed(name);
            }
            return new LinkState.Usable(new ClusterEndpoint(
                    cluster.getMetadata().getNamespace() + "/" + id.getName(),
                    entry.get().target(),
                    PausedLogins.message(cluster)));
        }
        boolean hasFormed = cluster.getStatus() != null && cluster.getStatus().clusterUUID() != null;
        if (hasFormed && isStarting) {
            return new LinkState.NotSeenYet();
        }
        if (cluster.getSpec() != null && cluster.getSpec().hibernate()) {
            return hibernated(name);
        }
        if (!hasFormed) {
            return notFormed(name);
        }
        return new LinkState.Unusable(
                ConnectionReason.Unreachable,
                Message.of(
                        "the operator has no nodes or no login for " + name,
                        new Remedies(id.getNamespace().orElseThrow(), id.getName()).plugin("To see the cause", "why")));
    }

    static LinkState restoring(ResourceID id, boolean isStandby) {
        if (isStandby) {
            return new LinkState.Unusable(
                    ConnectionReason.ClusterIsStandby,
                    "ElasticCluster " + id.getName() + " is a standby. This resource continues when it is promoted");
        }
        return new LinkState.Unusable(
                ConnectionReason.ClusterRestoring,
                "ElasticCluster " + id.getName()
                        + " is new, and serves no client yet: see its status.recovery. This resource continues when it does");
    }

    private static LinkState hibernated(String name) {
        return new LinkState.Unusable(
                ConnectionReason.ClusterHibernated,
                name + " is hibernated. This resource continues when its nodes run again");
    }

    private static LinkState notFormed(String name) {
        return new LinkState.Unusable(
                ConnectionReason.ClusterNotFormed, name + " has not formed yet. Its status says what it waits for");
    }
}
