package dev.shardwright.cli.change;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.Reason;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.snapshot.RepositoryReason;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.cli.kubectl.KubectlJson;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.kubectl.UserKubectl;
import java.util.Optional;
import java.util.Set;

/**
 * Notices, during polls once a second, that a resource waits for a repository or a cluster that needs a person. The resource
 * itself becomes Stalled only after 15 minutes, and never for a stopped cluster or a standby. The reason in its status says what it
 * waits for, so a problem that does not hold it ends no command.
 */
public final class DependencyWatch {
    /**
     * The time between two checks, which must both find the action. The operator writes the statuses of two resources one after
     * the other, so a single check can find a wait that has ended.
     */
    private static final int SECONDS_BETWEEN_CHECKS = 15;

    private static final Set<String> FOR_REPOSITORY =
            Reason.names(SnapshotReason.RepositoryNotReady, SnapshotReason.RepositoryUnreadable);

    /** The resource waits until its cluster serves clients. */
    private static final Set<String> FOR_SERVICE = Reason.names(
            ConnectionReason.ClusterNotFormed,
            ConnectionReason.ClusterRestoring,
            ConnectionReason.ClusterIsStandby,
            ConnectionReason.ClusterHibernated,
            ConnectionReason.Unreachable,
            ConnectionReason.CertificateNotTrusted,
            ConnectionReason.Unauthorized,
            ConnectionReason.NoMaster,
            KibanaReason.WaitingForCluster,
            KibanaReason.ElasticsearchUnavailable);

    private final UserKubectl kubectl;
    private int polls;
    private Optional<ResourceName> foundBefore = Optional.empty();

    public DependencyWatch(UserKubectl kubectl) {
        this.kubectl = kubectl;
    }

    /** Counts a poll, and says why waiting has no use. */
    public Optional<NeededAction> neededAction(StoredResource polled) {
        if (polls++ % SECONDS_BETWEEN_CHECKS != 0) {
            return Optional.empty();
        }
        Optional<NeededAction> found = behind(polled);
        boolean hasLasted = found.map(NeededAction::resource).equals(foundBefore);
        foundBefore = found.map(NeededAction::resource);
        return hasLasted ? found : Optional.empty();
    }

    private Optional<NeededAction> behind(StoredResource waiting) {
        if (waiting.id().isCluster()) {
            return Optional.empty(); // Its own Stalled covers the repository of a recovery.
        }
        String reason = waiting.reason(waiting.reason("Succeeded").isEmpty() ? "Ready" : "Succeeded");
        if (FOR_REPOSITORY.contains(reason)) {
            return ofRepository(waiting);
        }
        boolean forRestarts = waitsForRestarts(waiting, reason);
        if (!forRestarts && !FOR_SERVICE.contains(reason)) {
            return Optional.empty();
        }
        return cluster(waiting).flatMap(cluster -> ofCluster(cluster, forRestarts));
    }

    /** A Snapshot does not count: after some time, it starts although nodes are restarted. */
    private static boolean waitsForRestarts(StoredResource waiting, String reason) {
        return reason.equals(KibanaReason.WaitingForVersion.name())
                || (waiting.id().kind() == OwnKind.SnapshotRepository
                        && reason.equals(RepositoryReason.ClusterChanging.name()));
    }

    private Optional<NeededAction> ofRepository(StoredResource waiting) {
        Optional<StoredResource> repository = repository(waiting);
        if (repository.isEmpty() || !repository.get().isCurrent()) {
            return Optional.empty();
        }
        return repository.get().isTrue("Stalled")
                ? Optional.of(NeededAction.ofStalled(kubectl, repository.get()))
                : behind(repository.get());
    }

    private Optional<NeededAction> ofCluster(StoredResource cluster, boolean forRestarts) {
        if (cluster.isPaused() && (forRestarts || cluster.hibernates() || cluster.isHibernated())) {
            return requested(cluster, "is paused", "resume");
        }
        if (cluster.hibernates()) {
            return requested(cluster, "is stopped", "start");
        }
        if (!cluster.isCurrent() || (!forRestarts && cluster.isTrue("Ready"))) {
            return Optional.empty();
        }
        if (cluster.isTrue("Stalled")) {
            return Optional.of(NeededAction.ofStalled(kubectl, cluster));
        }
        boolean follows = cluster.reason("Ready").equals(ConditionReason.Standby.name())
                && cluster.restoreFrom().filter(RestoreFrom::follows).isPresent();
        return follows && !forRestarts
                ? requested(cluster, "is a standby, and serves no client until it is promoted", "why")
                : Optional.empty();
    }

    /** A state that a user has asked for, and that only a user ends. */
    private Optional<NeededAction> requested(StoredResource cluster, String state, String command) {
        ResourceName id = cluster.id();
        return Optional.of(new NeededAction(id, id + " " + state + ".", kubectl.advised(command, id.name())));
    }

    private Optional<StoredResource> repository(StoredResource resource) {
        return read(OwnKind.SnapshotRepository, resource.repositoryName());
    }

    /** A Snapshot names only its repository. */
    private Optional<StoredResource> cluster(StoredResource resource) {
        StoredResource referrer =
                resource.id().kind() == OwnKind.Snapshot ? repository(resource).orElse(resource) : resource;
        return read(OwnKind.ElasticCluster, referrer.clusterName());
    }

    /** Empty if the user may not read it. The wait then ends when the waiting resource is Stalled. */
    private Optional<StoredResource> read(OwnKind kind, String name) {
        if (name.isEmpty()) {
            return Optional.empty();
        }
        return kubectl.get(kind.type(), name)
                .optionalText()
                .map(text -> new StoredResource(kind.named(name), KubectlJson.tree(text)));
    }
}
