package dev.shardwright.snapshot.recovery.succession;

import dev.shardwright.api.snapshot.EarlierSnapshots;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.elasticsearch.snapshot.ListedSnapshot;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import dev.shardwright.snapshot.steps.Marks;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a cluster may write where another one has written last. It has no side effects.
 *
 * @param uuid that of the new cluster
 * @param home its Kubernetes, namespace and name, if spec.restoreFrom has brought its data back
 * @param restores those that have succeeded in it
 */
public record Succession(
        SnapshotRepository repository, String uuid, Optional<String> home, List<Marks.Restored> restores) {
    static final String NEWER_BACKUP = "docs/disaster-recovery.md#get-a-newer-backup";

    /** The newest snapshot that names its cluster. */
    static Optional<CatalogEntry> ofLastWriter(SnapshotCatalog catalog) {
        return catalog.newestFirst().stream()
                .filter(snapshot -> snapshot.cluster().isPresent())
                .findFirst();
    }

    /** The newest snapshot that names its cluster, if that is another cluster than the one with this UUID. */
    public static Optional<CatalogEntry> ofOtherWriter(SnapshotCatalog catalog, String uuid) {
        return ofLastWriter(catalog).filter(last -> !last.cluster().equals(Optional.of(uuid)));
    }

    /** The unreadable snapshots that a later writer may have taken. */
    public static List<String> ofUnknownWriter(SnapshotCatalog catalog) {
        return ofLastWriter(catalog)
                .or(() -> catalog.newestFirst().stream().findFirst())
                .map(last -> catalog.unreadableSince(last.start()))
                .orElse(catalog.unreadable())
                .stream()
                .filter(ListedSnapshot::canBeRequested)
                .map(ListedSnapshot::name)
                .toList();
    }

    public Optional<EarlierSnapshots> decide(SnapshotCatalog catalog) {
        return ofOtherWriter(catalog, uuid).map(last -> {
            String writer = last.cluster().orElseThrow();
            List<CatalogEntry> others = ofOthers(catalog);
            boolean cannotRun = home.isPresent()
                    && home.equals(last.metadata(SnapshotMetadata.HOME))
                    && ofUnknownWriter(catalog).isEmpty();
            List<String> restored =
                    restores.stream().map(Marks.Restored::snapshot).toList();
            boolean isRestored =
                    cannotRun || others.stream().map(CatalogEntry::name).anyMatch(restored::contains);
            return new EarlierSnapshots(
                    uuid,
                    others.size(),
                    Timestamps.text(last.start()),
                    writer,
                    isRestored,
                    cannotRun || writer.equals(repository.getSpec().succeeds()),
                    NotRestoredRule.runs(others, catalog.unreadable(), restores));
        });
    }

    public static String unknownWriter(List<String> unreadable) {
        return "it is not known which cluster has written here last, because these snapshots cannot be read: "
                + ShortText.of(ShortList.of(unreadable, 3), 500)
                + ". Put their files back, or set readOnly: true here, and take new snapshots in a"
                + " SnapshotRepository with another path";
    }

    /** The message for a cluster that may not write. What it lacks comes first, because its next backup would hide that. */
    public Message refusal(SnapshotCatalog catalog, EarlierSnapshots earlier) {
        Optional<Message> lack = lack(ofOthers(catalog));
        return Message.of("this storage location has " + earlier.describe()
                        + ". Two writers damage each other's snapshots, so the repository is registered read-only")
                .followedBy(lack.orElse(Message.NONE))
                .withAdvice("If that cluster still takes backups, set readOnly: true, or use another path")
                .withRemedy(Remedies.succession(
                        repository,
                        "If the other cluster has handed over or will never run again, "
                                + (lack.isEmpty() ? "" : "and its data is back, ") + "confirm the succession",
                        earlier.writer()));
    }

    /** Which backup this cluster lacks, and how to get it; empty if it has the newest. */
    private Optional<Message> lack(List<CatalogEntry> others) {
        Optional<CatalogEntry> restored = others.stream()
                .filter(snapshot -> restores.stream()
                        .anyMatch(restore -> restore.snapshot().equals(snapshot.name())
                                && (restore.isRecovery() || restore.allIndices())))
                .findFirst();
        List<CatalogEntry> newer = others.stream()
                .filter(snapshot -> snapshot.hasData() && !snapshot.isOfIlm())
                .filter(snapshot -> restored.map(snapshot::isNewerThan).orElse(true))
                .toList();
        Optional<CatalogEntry> whole = newer.stream()
                .filter(snapshot -> snapshot.isComplete() && snapshot.mayBeOfCluster())
                .findFirst();
        return whole.or(() -> newer.stream().findFirst())
                .map(
                        lacking -> restored.map(
                                        has -> Message.of("This cluster has the data of snapshot " + has.describe()
                                                        + ", and lacks the newer snapshot " + lacking.describe())
                                                .followedBy(
                                                        whole.isPresent()
                                                                ? recoverAgain(lacking)
                                                                : Message.of(
                                                                        "",
                                                                        "It has only a part of the data. To restore that: docs/restores.md")))
                                .orElseGet(
                                        () -> Message.of(
                                                "This cluster lacks snapshot " + lacking.describe(),
                                                "If it replaces that one, a restore comes first: docs/disaster-recovery.md#if-an-empty-cluster-has-started")));
    }

    private Message recoverAgain(CatalogEntry backup) {
        Remedies remedies = new Remedies(
                repository.getMetadata().getNamespace(), repository.getSpec().clusterName());
        return new Message(
                "",
                "To get it, and lose what was written to this cluster, pause Argo CD or Flux, delete the cluster and its volumes, then apply the cluster with spec.restoreFrom.snapshot: "
                        + ShortText.of(backup.name(), 255) + " (" + NEWER_BACKUP + ")",
                remedies.deletionWithClaims("To get the newer snapshot"));
    }

    private List<CatalogEntry> ofOthers(SnapshotCatalog catalog) {
        return catalog.newestFirst().stream()
                .filter(snapshot -> !snapshot.cluster().equals(Optional.of(uuid)))
                .toList();
    }
}
