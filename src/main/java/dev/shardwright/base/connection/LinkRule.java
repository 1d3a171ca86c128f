package dev.shardwright.base.connection;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HandoverStatus;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.connection.directory.PausedLogins;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import io.fabric8.kubernetes.api.model.HasMetadata;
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

    /**
     * The state for a resource that must not use a cluster during its handover; empty for one that may. Elasticsearch writes and
     * deletes snapshots also while it is read-only, so only this keeps two sites from writing to one repository.
     */
    static Optional<LinkState> handedOver(ResourceID id, HandoverStatus.Stage stage, HasMetadata resource) {
        boolean takesLastBackup = resource instanceof SnapshotRepository
                || (resource instanceof Snapshot
                        && Labels.label(resource, HandoverStatus.LAST_BACKUP_OF).isPresent());
        if (resource instanceof Kibana || (takesLastBackup && stage == HandoverStatus.Stage.Saving)) {
            return Optional.empty();
        }
        return Optional.of(
                new LinkState.Unusable(
                        ConnectionReason.ClusterHandedOver,
                        "ElasticCluster " + id.getName()
                                + " has a handover to its standby, and refuses changes. This resource continues if that is given up"));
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
