package dev.shardwright.snapshot.repository;

import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.elasticsearch.SnapshotInfo;
import dev.shardwright.elasticsearch.repository.RepositoryTypes;
import dev.shardwright.kubernetes.Timestamps;
import dev.shardwright.snapshot.SnapshotMetadata;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds other writers to the same storage location. Two clusters that write there damage each other's snapshots. */
final class RepositoryConflicts {
    private static final String ADVICE =
            " To fix: set readOnly: true on one of the two clusters; or, if the other cluster no longer exists, set"
                    + " allowSecondWriter: true";

    private static final Comparator<SnapshotRepository> AGE = Comparator.<SnapshotRepository, Instant>comparing(
                    Timestamps::created)
            .thenComparing(r -> r.getMetadata().getUid());

    private RepositoryConflicts() {}

    /** An older SnapshotRepository with the same name in the same cluster. Only the older one is registered. */
    static Optional<String> nameConflict(SnapshotRepository mine, Collection<SnapshotRepository> all) {
        return all.stream()
                .filter(r -> !r.getMetadata().getUid().equals(mine.getMetadata().getUid()))
                .filter(r -> Registration.name(r).equals(Registration.name(mine)) && isSameCluster(r, mine))
                .filter(r -> isOlder(r, mine) && isCredible(r, mine))
                .min(AGE)
                .map(r -> "SnapshotRepository " + r.getMetadata().getNamespace() + "/"
                        + r.getMetadata().getName() + " already manages the repository " + Registration.name(mine)
                        + " of this cluster: use that one, or create this one again with another spec.name");
    }

    static boolean isSameCluster(SnapshotRepository one, SnapshotRepository other) {
        boolean sameNamespace =
                one.getMetadata().getNamespace().equals(other.getMetadata().getNamespace());
        return one.getSpec().sharesClusterWith(other.getSpec())
                && (sameNamespace || one.getSpec().external() != null);
    }

    /** Another SnapshotRepository that writes to the same storage location. The older of the two can continue. */
    static Optional<String> other(SnapshotRepository mine, Collection<SnapshotRepository> all) {
        return all.stream()
                .filter(r -> !r.getMetadata().getUid().equals(mine.getMetadata().getUid()))
                .filter(r -> !r.getSpec().readOnly() && !r.isMarkedForDeletion())
                .filter(r -> isSamePlace(mine, r))
                .filter(r -> isOlder(r, mine) && isCredible(r, mine))
                .min(AGE)
                .map(r -> "SnapshotRepository " + r.getMetadata().getNamespace() + "/"
                        + r.getMetadata().getName() + " writes to the same storage location, and two writers damage"
                        + " each other's snapshots." + ADVICE);
    }

    /**
     * Another cluster that has written snapshots there. It is recognized by the cluster UUID in the metadata of the
     * snapshots.
     */
    static Optional<String> snapshotOfOtherCluster(List<SnapshotInfo> snapshots, String clusterUuid) {
        return snapshots.stream()
                .filter(s -> s.metadata().containsKey(SnapshotMetadata.CLUSTER))
                .filter(s -> !s.metadata().get(SnapshotMetadata.CLUSTER).equals(clusterUuid))
                .findFirst()
                .map(s -> "snapshot " + s.name() + " in this storage location was taken by another cluster ("
                        + s.metadata().get(SnapshotMetadata.CLUSTER)
                        + "), and two writers damage each other's snapshots. The"
                        + " repository is registered read-only until this is resolved." + ADVICE);
    }

    /**
     * Whether another SnapshotRepository is used for this decision. Every user can write any bucket into a resource in
     * their own namespace. So a resource in another namespace is only used if its cluster has verified the repository
     * with the current spec.
     */
    private static boolean isCredible(SnapshotRepository other, SnapshotRepository mine) {
        return other.getMetadata().getNamespace().equals(mine.getMetadata().getNamespace())
                || (other.getStatus() != null
                        && Registration.of(other)
                                .digest()
                                .equals(other.getStatus().registered()));
    }

    private static boolean isSamePlace(SnapshotRepository one, SnapshotRepository other) {
        String uuid = one.getStatus() == null ? null : one.getStatus().uuid();
        boolean sameUuid = uuid != null
                && other.getStatus() != null
                && uuid.equals(other.getStatus().uuid());
        return sameUuid || (address(one).isPresent() && address(one).equals(address(other)));
    }

    private static Optional<List<String>> address(SnapshotRepository repository) {
        return RepositoryTypes.of(repository.getSpec()).address(repository.getSpec());
    }

    private static boolean isOlder(SnapshotRepository one, SnapshotRepository other) {
        return AGE.compare(one, other) < 0;
    }
}
