package dev.shardwright.cli.backup;

import dev.shardwright.cli.kubectl.KubectlCall;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.terminal.CommandFailure;
import java.util.List;

/** The SnapshotRepositories of a cluster. There is at least one. */
public record ClusterRepositories(String cluster, List<StoredResource> all) {
    public static ClusterRepositories of(String cluster, KubectlCall list) {
        List<StoredResource> own = list.resources(OwnKind.SnapshotRepository).stream()
                .filter(repository -> repository.clusterName().equals(cluster))
                .toList();
        if (own.isEmpty()) {
            throw new CommandFailure(
                    cluster
                            + " has no SnapshotRepository, so it has no place for backups. To create one, see docs/backups.md#set-up-a-nightly-backup");
        }
        return new ClusterRepositories(cluster, own);
    }

    public List<String> names() {
        return all.stream().map(repository -> repository.id().name()).toList();
    }

    /** Only the one that the user has named; all for null. */
    public ClusterRepositories only(String wanted) {
        if (wanted == null) {
            return this;
        }
        if (!names().contains(wanted)) {
            throw new CommandFailure(
                    cluster + " has no SnapshotRepository " + wanted + ". It has: " + String.join(" ", names()));
        }
        return new ClusterRepositories(cluster, List.of(all.get(names().indexOf(wanted))));
    }

    List<String> writable() {
        return all.stream()
                .filter(repository -> !repository.isReadOnlyRepository())
                .map(repository -> repository.id().name())
                .toList();
    }
}
