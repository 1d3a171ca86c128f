package dev.shardwright.snapshot.repository.plan;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.snapshot.RepositoryReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.elasticsearch.target.BaseUrl;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;

/** Finds other writers to the same storage location. Two clusters that write there damage each other's snapshots. */
public final class RepositoryConflicts {
    private static final String ADVICE =
            " To fix: set readOnly: true in the repository of the cluster that shall take no backups; or, if the other"
                    + " cluster no longer exists, delete its SnapshotRepository";

    private static final Comparator<SnapshotRepository> AGE = Comparator.<SnapshotRepository, Instant>comparing(
                    Timestamps::created)
            .thenComparing(r -> r.getMetadata().getUid());

    private RepositoryConflicts() {}

    /** An older SnapshotRepository with the same name in the same cluster. Only the older one is registered. */
    public static Optional<String> nameConflict(SnapshotRepository mine, Collection<SnapshotRepository> all) {
        return all.stream()
                .filter(r -> !r.getMetadata().getUid().equals(mine.getMetadata().getUid()))
                .filter(r -> Registration.name(r).equals(Registration.name(mine)) && isSameCluster(r, mine))
                .filter(r -> isOlder(r, mine) && isCredible(r, mine))
                .min(AGE)
                .map(r -> "SnapshotRepository " + r.getMetadata().getNamespace() + "/"
                        + r.getMetadata().getName() + " already manages the repository " + Registration.name(mine)
                        + " of this cluster: use that one, or create this one again with another spec.name");
    }

    /** An existing SnapshotRepository that would keep one that is not created yet from writing. */
    public static Optional<SnapshotRepository> inTheWayOf(
            SnapshotRepository planned, Collection<SnapshotRepository> all) {
        Optional<WriteLocation> writer = WriteLocation.of(planned, any -> Optional.empty());
        return all.stream()
                .filter(r -> !r.isMarkedForDeletion() && !isRefused(r))
                .filter(r -> writer.isPresent() && writer.get().damages(r, any -> Optional.empty()))
                .min(Comparator.comparing(r -> r.getMetadata().getName()));
    }

    static boolean isSameCluster(SnapshotRepository one, SnapshotRepository other) {
        return cluster(one).equals(cluster(other));
    }

    /** Identifies the cluster of a repository in all namespaces, however its URL is spelt. */
    public static String cluster(SnapshotRepository repository) {
        String name = repository.getSpec().clusterName();
        if (repository.getSpec().clusterRef() != null) {
            return name + "." + repository.getMetadata().getNamespace();
        }
        try {
            BaseUrl url = BaseUrl.of(name);
            return url.origin() + url.prefix();
        } catch (IllegalArgumentException e) {
            return name; // no request is sent to it
        }
    }

    /**
     * Another SnapshotRepository that writes to the same storage location. The older of the two can continue.
     *
     * @param writer where {@code mine} writes
     * @param credentials finds the Secret of a repository
     */
    public static Optional<String> other(
            SnapshotRepository mine,
            WriteLocation writer,
            Collection<SnapshotRepository> all,
            Function<SnapshotRepository, Optional<Secret>> credentials) {
        return all.stream()
                .filter(r -> !r.getMetadata().getUid().equals(mine.getMetadata().getUid()))
                .filter(r -> !r.isMarkedForDeletion() && isOlder(r, mine) && writer.damages(r, credentials))
                .filter(r -> isCredible(r, mine) && !isRefused(r) && !isHandedOver(r))
                .min(AGE)
                .map(r -> "SnapshotRepository " + r.getMetadata().getNamespace() + "/"
                        + r.getMetadata().getName() + " writes to the same storage location, and two writers damage"
                        + " each other's snapshots." + ADVICE);
    }

    /**
     * Whether another SnapshotRepository is used for this decision. Every user can write any bucket into a resource in
     * their own namespace. So a resource in another namespace is only used if its cluster has verified the repository
     * with the current spec.
     */
    private static boolean isCredible(SnapshotRepository other, SnapshotRepository mine) {
        return other.getMetadata().getNamespace().equals(mine.getMetadata().getNamespace()) || wasVerified(other);
    }

    private static boolean wasVerified(SnapshotRepository repository) {
        return repository.getStatus() != null
                && Registration.of(repository)
                        .digest()
                        .equals(repository.getStatus().registered());
    }

    /**
     * Whether a repository has never written, because it was refused as a second writer itself. Its age does not show
     * that, because resources that come back from a backup have new creation times.
     */
    private static boolean isRefused(SnapshotRepository repository) {
        return !wasVerified(repository)
                && Conditions.find(repository, RepositoryStatusFactory.READY)
                        .filter(RepositoryReason.SecondWriter::isOf)
                        .filter(c -> repository.getMetadata().getGeneration().equals(c.getObservedGeneration()))
                        .isPresent();
    }

    /** Whether its cluster has stopped writing, so that the promoted standby can. */
    private static boolean isHandedOver(SnapshotRepository repository) {
        return Conditions.find(repository, RepositoryStatusFactory.READY)
                .filter(ConnectionReason.ClusterHandedOver::isOf)
                .isPresent();
    }

    private static boolean isOlder(SnapshotRepository one, SnapshotRepository other) {
        return AGE.compare(one, other) < 0;
    }
}
