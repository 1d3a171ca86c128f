package dev.shardwright.snapshot.recovery.succession;

import dev.shardwright.api.snapshot.EarlierSnapshots;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import java.util.List;
import java.util.Optional;

/**
 * The rule that a copy of a cluster in another place is another writer, although its volumes give it the same UUID. It
 * has no side effects.
 *
 * @param home the Kubernetes, namespace and name of the cluster; empty if they are not known
 * @param resources the Snapshots of the repository
 */
public record CopyRule(SnapshotRepository repository, String uuid, Optional<String> home, List<Snapshot> resources) {

    /**
     * Why the cluster may not write; empty if it may. The confirmation names the other place and not the UUID, because
     * the next copy gets the spec too.
     */
    public Optional<Message> refusal(SnapshotCatalog catalog) {
        return Succession.ofLastWriter(catalog)
                .filter(last -> home.isPresent() && last.cluster().equals(Optional.of(uuid)) && !isTakenHere(last))
                .flatMap(last -> last.metadata(SnapshotMetadata.HOME)
                        .map(EarlierSnapshots::uuid)
                        .filter(place -> !place.equals(home.get())
                                && !place.equals(repository.getSpec().succeeds()))
                        .map(place -> message(last, place)));
    }

    /**
     * Whether a Snapshot resource here has taken this snapshot. Its UID decides, which never changes and which no copy
     * has. The identity of a Kubernetes is not enough: it changes when an operator for some namespaces is installed
     * again.
     */
    private boolean isTakenHere(CatalogEntry snapshot) {
        return resources.stream().anyMatch(resource -> snapshot.metadata(SnapshotMetadata.UID)
                .filter(uid -> uid.equals(resource.getMetadata().getUid()))
                .isPresent());
    }

    private Message message(CatalogEntry last, String place) {
        return Message.of(
                "a cluster with the same UUID has taken the newest snapshot " + last.describe()
                        + " in another Kubernetes or namespace, so this one is a copy, or has moved. Two writers damage each"
                        + " other's snapshots, so this one takes and deletes none",
                "If its volumes were copied before that"
                        + " snapshot, it lacks the later writes, and a restore comes first: " + Succession.NEWER_BACKUP
                        + ". If the original still runs, set readOnly: true, or use another path",
                Remedies.succession(repository, "If it will never run again, confirm the succession", place));
    }
}
