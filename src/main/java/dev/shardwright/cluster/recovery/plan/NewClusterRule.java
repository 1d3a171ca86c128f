package dev.shardwright.cluster.recovery.plan;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.Remedies;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a new cluster without spec.restoreFrom may serve clients: only if none of its writable repositories
 * has the backups of another cluster, or if a user has given that one up. It has no side effects.
 *
 * @param uuid that of the cluster; empty until it has formed
 */
public record NewClusterRule(ElasticCluster cluster, Optional<String> uuid, List<SnapshotRepository> repositories) {

    /** The repositories that can have backups of this cluster. That of a Migration only carries its indices. */
    public static List<SnapshotRepository> writable(List<SnapshotRepository> repositories) {
        return repositories.stream()
                .filter(repository -> !repository.getSpec().readOnly()
                        && repository.getMetadata().getOwnerReferences().stream()
                                .noneMatch(owner -> Ownership.isKind(owner, Names.GROUP, "Migration")))
                .toList();
    }

    /** What a user must decide; empty if no repository is known to have backups that are in the way. */
    Optional<Message> question() {
        return writable(repositories).stream()
                .flatMap(repository -> answer(repository)
                        .filter(found -> found.writer() != null
                                && !found.writer().equals(repository.getSpec().succeeds()))
                        .map(found -> question(repository, found))
                        .stream())
                .findFirst();
    }

    /** The first writable repository, if none of them has a backup of another cluster. */
    Optional<SnapshotRepository> withoutBackups() {
        List<SnapshotRepository> all = writable(repositories);
        boolean hasNone = all.stream().allMatch(repository -> answer(repository)
                .filter(found -> found.writer() == null)
                .isPresent());
        return hasNone ? all.stream().findFirst() : Optional.empty();
    }

    /** A repository that has not been read for this cluster. It never counts as empty. */
    Optional<SnapshotRepository> unread() {
        return writable(repositories).stream()
                .filter(repository -> answer(repository).isEmpty())
                .findFirst();
    }

    private Optional<RecoveryChoice> answer(SnapshotRepository repository) {
        return RecoveryChoice.in(repository).filter(found -> uuid.map(RecoveryState::request)
                .filter(asked -> asked.equals(found.request()))
                .isPresent());
    }

    private Message question(SnapshotRepository repository, RecoveryChoice found) {
        String name = repository.getMetadata().getName();
        return Message.of(
                "this cluster is new, and SnapshotRepository " + name + " has " + found.message()
                        + ". So the Services stay closed",
                Remedies.patch(
                        cluster,
                        "To get that data back",
                        "esc",
                        "{\"restoreFrom\":{\"repositoryRef\":{\"name\":\"" + name + "\"}}}"),
                Remedies.patch(
                        repository,
                        "To serve without that data, give the repository another path. Or set readOnly: true in it, as a"
                                + " copy for staging needs, so that this cluster writes no backup there",
                        "esrepo",
                        "{\"readOnly\":true}"),
                Remedies.patch(
                        repository,
                        "Only if that cluster is gone for good, and this one is to start without its data and write in its place",
                        "esrepo",
                        "{\"succeeds\":\"" + found.writer() + "\"}"));
    }
}
