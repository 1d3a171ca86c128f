package dev.shardwright.snapshot;

import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.connection.ClusterResolver.Lookup;
import dev.shardwright.connection.WatchedClusters;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Optional;

/** The cluster of a repository, for a resource in the same namespace. */
public final class RepositoryCluster {
    private RepositoryCluster() {}

    public static Lookup of(WatchedClusters clusters, ResourceID id, Optional<SnapshotRepository> repository) {
        return repository
                .map(found -> clusters.of(id, found.getSpec()))
                .orElseGet(() ->
                        new Lookup.Missing(SnapshotReason.RepositoryMissing, "its SnapshotRepository does not exist"));
    }
}
