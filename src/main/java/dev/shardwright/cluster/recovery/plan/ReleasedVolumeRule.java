package dev.shardwright.cluster.recovery.plan;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.base.kubernetes.ClusterCommands;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Ordinals;
import dev.shardwright.base.kubernetes.ShortList;
import dev.shardwright.base.kubernetes.Timestamps;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Stops a recovery while a retained volume of the lost cluster can have newer data than the backup. It has no side effects. */
public record ReleasedVolumeRule(ElasticCluster cluster) {
    private static final int SHOWN = 3;

    /** Whether the volume was that of a node of this cluster, and has outlasted its claim. */
    public boolean isLeftOver(PersistentVolume volume) {
        ObjectReference claim = volume.getSpec().getClaimRef();
        return claim != null
                && volume.getStatus() != null
                && "Released".equals(volume.getStatus().getPhase())
                && "Retain".equals(volume.getSpec().getPersistentVolumeReclaimPolicy())
                && !volume.isMarkedForDeletion()
                && cluster.getMetadata().getNamespace().equals(claim.getNamespace())
                && cluster.getSpec().nodePools().stream()
                        .map(pool -> Names.claim(
                                        Names.statefulSet(cluster.getMetadata().getName(), pool.name())) + "-")
                        .anyMatch(prefix -> Ordinals.count(prefix, Stream.ofNullable(claim.getName()))
                                .isPresent());
    }

    /** Why the recovery stops, and the ways out; empty if it goes on. */
    Optional<String> stop(RecoveryChoice backup, List<PersistentVolume> volumes) {
        Instant start = Timestamps.parse(backup.startedAt()).orElse(Instant.MIN);
        List<String> newer = volumes.stream()
                .filter(this::isLeftOver)
                .filter(volume -> releasedAt(volume).filter(start::isAfter).isEmpty())
                .map(volume -> volume.getMetadata().getName() + " ("
                        + volume.getSpec().getClaimRef().getName()
                        + releasedAt(volume)
                                .map(at -> ", released at " + Timestamps.text(at))
                                .orElse("") + ")")
                .sorted()
                .toList();
        if (newer.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("retained volumes of this cluster can have newer data than snapshot " + backup.snapshot()
                + " of " + backup.startedAt() + ": " + ShortList.of(newer, SHOWN)
                + ". To get all writes back, delete this new cluster and its claims ("
                + ClusterCommands.of(cluster).deleteWithClaims()
                + "), and bind those volumes: docs/volumes.md#use-released-volumes-again. To restore the snapshot, and"
                + " do without the later writes: "
                + ClusterCommands.patch(
                        cluster, "esc", "{\"restoreFrom\":{\"snapshot\":\"" + backup.snapshot() + "\"}}"));
    }

    /** Kubernetes before 1.29 does not record the time, but the release is the last write of the status. */
    private static Optional<Instant> releasedAt(PersistentVolume volume) {
        return Timestamps.parse(volume.getStatus().getLastPhaseTransitionTime())
                .or(() -> volume.getMetadata().getManagedFields().stream()
                        .filter(write -> "status".equals(write.getSubresource()))
                        .flatMap(write -> Timestamps.parse(write.getTime()).stream())
                        .max(Comparator.naturalOrder()));
    }
}
