package dev.shardwright.cluster.plan.spec;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.RepositoryRef;
import dev.shardwright.api.UpgradeSnapshotStatus;
import dev.shardwright.api.UpgradeSnapshotStatusBuilder;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSpecBuilder;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.kubernetes.Digest;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Origin;
import dev.shardwright.kubernetes.status.Conditions;
import dev.shardwright.trust.UpgradeSnapshotRule;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Snapshots before the upgrades of a cluster, and their names. They have no owner and belong to no schedule, so only a
 * user deletes them.
 *
 * @param repositories those of the cluster, the oldest first
 * @param all the oldest first, without those that are being deleted
 */
public record UpgradeSnapshots(List<SnapshotRepository> repositories, List<Snapshot> all) {
    /** The Snapshots for the wait in this status: the first, and one more after each failure. */
    List<Snapshot> attempts(ElasticCluster cluster, UpgradeSnapshotStatus status) {
        if (status.since() == null) {
            return List.of();
        }
        String first = firstName(cluster, status);
        return all.stream()
                .filter(snapshot -> snapshot.getMetadata().getName().startsWith(first))
                .toList();
    }

    Optional<Snapshot> named(String name) {
        return all.stream()
                .filter(snapshot -> snapshot.getMetadata().getName().equals(name))
                .findFirst();
    }

    UpgradeSnapshotRule stateOf(Snapshot snapshot) {
        return UpgradeSnapshotRule.decide(Optional.of(snapshot), repositories);
    }

    /** The successful ones, the newest first. An earlier cluster with the same name has another UUID. */
    Stream<UpgradeSnapshotStatus> takenOf(String uuid) {
        return all.reversed().stream()
                .filter(snapshot -> Conditions.isTrue(snapshot, "Succeeded") && isOf(uuid, snapshot))
                .map(snapshot -> describe(snapshot, UpgradeSnapshotStatus.State.Taken)
                        .from(Labels.annotation(snapshot, Labels.UPGRADE_FROM).orElse(null))
                        .to(Labels.annotation(snapshot, Labels.UPGRADE_TO).orElse(null))
                        .build());
    }

    /** A copy from a backup of the resources has no status either, but it is about to find its snapshot. */
    Stream<Snapshot> notStartedOf(ElasticCluster cluster, String uuid) {
        return all.stream()
                .filter(snapshot -> snapshot.getMetadata().getName().startsWith(prefix(cluster)))
                .filter(snapshot -> isOf(uuid, snapshot) && !Origin.isCopy(snapshot) && !hasStarted(snapshot));
    }

    static boolean hasStarted(Snapshot snapshot) {
        return snapshot.hasFinished()
                || (snapshot.getStatus() != null && snapshot.getStatus().uuid() != null);
    }

    private static boolean isOf(String uuid, Snapshot snapshot) {
        return Labels.label(snapshot, Labels.CLUSTER_UUID).equals(Optional.of(Labels.uuidAsLabel(uuid)));
    }

    /** Only a snapshot that is a way back is shown with its name in the repository. */
    static UpgradeSnapshotStatusBuilder describe(Snapshot snapshot, UpgradeSnapshotStatus.State state) {
        SnapshotStatus status =
                state == UpgradeSnapshotStatus.State.Taken ? snapshot.getStatus() : SnapshotStatus.none();
        return UpgradeSnapshotStatusBuilder.builder()
                .state(state)
                .name(snapshot.getMetadata().getName())
                .repository(snapshot.getSpec().repositoryRef().name())
                .snapshot(status.snapshot())
                .startedAt(status.startedAt())
                .finishedAt(status.finishedAt());
    }

    /** The next attempt, of the whole cluster. It gets no labels of the cluster: Argo CD could prune it by them. */
    public Snapshot next(ElasticCluster cluster, String uuid, UpgradeSnapshotStatus status, String repository) {
        String first = firstName(cluster, status);
        String name = first;
        for (int number = 2; named(name).isPresent(); number++) {
            name = first + "-" + number;
        }
        Snapshot snapshot = new Snapshot();
        snapshot.setMetadata(new ObjectMetaBuilder()
                .withNamespace(cluster.getMetadata().getNamespace())
                .withName(name)
                .addToLabels(Labels.BEFORE_UPGRADE_OF, cluster.getMetadata().getName())
                .addToLabels(Labels.CLUSTER_UUID, Labels.uuidAsLabel(uuid))
                .addToAnnotations(Labels.UPGRADE_FROM, status.from())
                .addToAnnotations(Labels.UPGRADE_TO, status.to())
                .build());
        snapshot.setSpec(SnapshotSpecBuilder.builder()
                .repositoryRef(new RepositoryRef(repository))
                .build());
        return snapshot;
    }

    private static String prefix(ElasticCluster cluster) {
        return cluster.getMetadata().getName() + "-before-";
    }

    private static String firstName(ElasticCluster cluster, UpgradeSnapshotStatus status) {
        return prefix(cluster) + status.to() + "-"
                + Digest.shortOf(List.of(cluster.getMetadata().getUid(), status.since()));
    }
}
