package dev.shardwright.snapshot.repository;

import dev.shardwright.api.snapshot.EarlierSnapshots;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.kubernetes.Timestamps;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.steps.Marks;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a cluster may write where another one has written last. It has no side effects.
 *
 * @param uuid that of the new cluster
 * @param home its Kubernetes, namespace and name, if spec.restoreFrom has brought its data back
 * @param restores those that have succeeded in it
 */
record Succession(SnapshotRepository repository, String uuid, Optional<String> home, List<Marks.Restored> restores) {

    static List<SnapshotInfo> newestFirst(List<SnapshotInfo> snapshots) {
        return snapshots.stream()
                .sorted(Comparator.comparing(Succession::start)
                        .thenComparing(SnapshotInfo::name)
                        .reversed())
                .toList();
    }

    static Instant start(SnapshotInfo snapshot) {
        return snapshot.start().orElse(Instant.EPOCH);
    }

    /** The newest snapshot that names its cluster, unless that is this one. */
    static Optional<SnapshotInfo> ofOtherWriter(List<SnapshotInfo> snapshots, String uuid) {
        return newestFirst(snapshots).stream()
                .filter(snapshot -> SnapshotMetadata.cluster(snapshot).isPresent())
                .findFirst()
                .filter(last -> !SnapshotMetadata.cluster(last).equals(Optional.of(uuid)));
    }

    /** @param all all snapshots of the repository */
    Optional<EarlierSnapshots> decide(List<SnapshotInfo> all) {
        return ofOtherWriter(all, uuid).map(last -> {
            String writer = SnapshotMetadata.cluster(last).orElseThrow();
            List<SnapshotInfo> others = all.stream()
                    .filter(snapshot -> !SnapshotMetadata.cluster(snapshot).equals(Optional.of(uuid)))
                    .toList();
            boolean cannotRun =
                    home.isPresent() && home.get().equals(last.metadata().get(SnapshotMetadata.HOME));
            List<String> restored =
                    restores.stream().map(Marks.Restored::snapshot).toList();
            boolean isRestored =
                    cannotRun || others.stream().map(SnapshotInfo::name).anyMatch(restored::contains);
            return new EarlierSnapshots(
                    uuid,
                    others.size(),
                    Timestamps.text(start(last)),
                    writer,
                    isRestored,
                    cannotRun || writer.equals(repository.getSpec().succeeds()),
                    NotRestoredRule.runs(others, restores));
        });
    }

    static String refusal(SnapshotRepository repository, EarlierSnapshots earlier) {
        return "this storage location has " + earlier.describe()
                + ". Two writers damage each other's snapshots, so the repository is registered read-only. "
                + (earlier.restored()
                        ? ""
                        : "If this cluster replaces that one, a restore comes first: docs/disaster-recovery.md. ")
                + "If that cluster still runs, set readOnly: true, or use another path. If it will never run again, "
                + (earlier.restored() ? "" : "and its data is back, ") + "confirm the succession: kubectl -n "
                + repository.getMetadata().getNamespace() + " patch esrepo "
                + repository.getMetadata().getName()
                + " --type merge -p '{\"spec\":{\"succeeds\":\""
                + earlier.writer().replaceAll("[^\\w-]", "?") + "\"}}'";
    }
}
