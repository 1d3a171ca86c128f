package dev.shardwright.cluster.recovery.plan;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.RestoreFrom.IfNone;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.Json;
import dev.shardwright.base.util.ShortList;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Stops a recovery while a retained volume of the lost cluster can have newer data than the backup. It has no side effects. */
public final class ReleasedVolumeRule {
    private static final int SHOWN = 3;
    private static final String REMOVE_IF_NONE =
            " (remove ifNone when the cluster is ready, or it also decides after the next loss)";

    /**
     * The phases of a volume without a claim. It is Available once a user has freed it for a claim of its earlier name.
     */
    private static final List<String> UNBOUND = List.of("Released", "Available");

    private final ElasticCluster cluster;

    /** The claims that pod templates name, as they do for a directory with backups. */
    private final Set<String> sharedClaims;

    public ReleasedVolumeRule(ElasticCluster cluster) {
        this.cluster = cluster;
        this.sharedClaims = new HashSet<>(Json.tree(cluster.getSpec()).findValuesAsText("claimName"));
    }

    /** Whether the nodes of this cluster have used the volume, and it has outlasted its claim. */
    public boolean isLeftOver(PersistentVolume volume) {
        ObjectReference claim = volume.getSpec().getClaimRef();
        return claim != null
                && volume.getStatus() != null
                && UNBOUND.stream()
                        .anyMatch(phase -> phase.equals(volume.getStatus().getPhase()))
                && "Retain".equals(volume.getSpec().getPersistentVolumeReclaimPolicy())
                && !volume.isMarkedForDeletion()
                && cluster.getMetadata().getNamespace().equals(claim.getNamespace())
                && (pool(volume).isPresent() || isShared(volume));
    }

    /** Whether it had a claim when this ElasticCluster was created, or got one later. */
    boolean isReleasedSinceCreation(PersistentVolume volume) {
        return isLeftOver(volume)
                && releasedAt(volume)
                        .filter(Timestamps.parse(cluster.getMetadata().getCreationTimestamp())
                                .orElse(Instant.MAX)::isBefore)
                        .isPresent();
    }

    private boolean isShared(PersistentVolume volume) {
        return sharedClaims.contains(volume.getSpec().getClaimRef().getName());
    }

    /**
     * The pool in the name of the claim. Any pool counts, because the lost cluster can have had other ones. So the name
     * can also be that of a cluster whose name begins with this one and a hyphen.
     */
    private Optional<String> pool(PersistentVolume volume) {
        String prefix = Names.claim(Names.statefulSet(cluster.getMetadata().getName(), ""));
        return Optional.ofNullable(volume.getSpec().getClaimRef().getName())
                .map(Pattern.compile(Pattern.quote(prefix) + "(.+)-\\d+")::matcher)
                .filter(Matcher::matches)
                .map(name -> name.group(1));
    }

    /** Why the recovery stops, and the ways out; empty if it goes on. */
    Optional<Message> stop(RecoveryChoice backup, List<PersistentVolume> volumes) {
        Optional<Instant> start = Timestamps.parse(backup.startedAt());
        List<PersistentVolume> newer = leftOver(volumes, false).stream()
                .filter(volume -> releasedAt(volume)
                        .filter(start.orElse(Instant.MIN)::isAfter)
                        .isEmpty())
                .toList();
        if (newer.isEmpty()) {
            return Optional.empty();
        }
        // A cluster can also have served on such volumes without a backup, so only a user can tell.
        boolean mayBeEmpty = createdAt(newer.getFirst()).isAfter(start.orElse(Instant.MAX));
        return Optional.of(useAgain(
                        "retained volumes of this cluster can have newer data than snapshot " + backup.snapshot()
                                + " of " + backup.startedAt(),
                        newer)
                .withAdvice(
                        mayBeEmpty
                                ? "They were created after that snapshot: if only an unfinished recovery has used them, do not bind them"
                                : "")
                .withRemedy(decide(
                        "To restore the snapshot, and do without the later writes (remove spec.restoreFrom.snapshot when the cluster is ready: it counts for one recovery)",
                        Map.of("snapshot", backup.snapshot()))));
    }

    /** Why the cluster does not start empty, and the ways out; empty if it may. */
    Optional<Message> stopWithoutBackup(SnapshotRepository repository, List<PersistentVolume> volumes) {
        String name = repository.getMetadata().getName();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("repositoryRef", Map.of("name", name));
        fields.put("ifNone", IfNone.StartEmpty);

        List<PersistentVolume> ofNodes = leftOver(volumes, false);
        if (!ofNodes.isEmpty()) {
            return Optional.of(useAgain(
                            "SnapshotRepository " + name
                                    + " has no snapshot, but retained volumes of this cluster can have its data",
                            ofNodes)
                    .withAdvice("If you expect snapshots, check the bucket and path")
                    .withRemedy(decide(
                            "To start empty, and do without the data of those volumes" + REMOVE_IF_NONE, fields)));
        }
        List<PersistentVolume> shared = leftOver(volumes, true);
        if (shared.isEmpty() || repository.getSpec().fs() == null) {
            return Optional.empty();
        }
        return Optional.of(Message.of(
                "SnapshotRepository " + name + " has no snapshot, but a retained volume can have them: "
                        + ShortList.of(
                                shared.stream()
                                        .map(ReleasedVolumeRule::describe)
                                        .toList(),
                                SHOWN),
                "To recover from it, pause Argo CD or Flux, delete this new cluster, its claims and the new claim "
                        + shared.getFirst().getSpec().getClaimRef().getName()
                        + ", and bind that volume: docs/repositories.md#use-a-shared-directory-such-as-nfs",
                decide("To start empty" + REMOVE_IF_NONE, fields)));
    }

    /**
     * The volumes that are left over, either the shared ones or those of nodes. The oldest come first, because later
     * ones can be the empty volumes of an earlier attempt.
     */
    private List<PersistentVolume> leftOver(List<PersistentVolume> volumes, boolean shared) {
        return volumes.stream()
                .filter(volume -> isLeftOver(volume) && isShared(volume) == shared)
                .sorted(Comparator.comparing(ReleasedVolumeRule::createdAt)
                        .thenComparing(volume -> volume.getMetadata().getName()))
                .toList();
    }

    /** The way back to these volumes has several steps that only work together, so their commands are on its page. */
    private Message useAgain(String cause, List<PersistentVolume> volumes) {
        List<String> otherPools = volumes.stream()
                .flatMap(volume -> pool(volume).stream())
                .distinct()
                .filter(name -> cluster.getSpec().nodePools().stream()
                        .noneMatch(pool -> pool.name().equals(name)))
                .toList();
        return Message.of(
                cause + ": "
                        + ShortList.of(
                                volumes.stream()
                                        .map(ReleasedVolumeRule::describe)
                                        .toList(),
                                SHOWN),
                "To get all writes back, pause Argo CD or Flux, delete this new cluster and its claims, and bind those volumes: docs/volumes.md#use-released-volumes-again"
                        + (otherPools.isEmpty()
                                ? ""
                                : ". Each needs its pool, and spec.nodePools lacks "
                                        + ShortList.of(otherPools, SHOWN)));
    }

    private Remedy decide(String effect, Map<String, Object> fields) {
        return Remedies.patch(cluster, effect, "esc", Json.text(Map.of("restoreFrom", fields)));
    }

    private static String describe(PersistentVolume volume) {
        return volume.getMetadata().getName() + " ("
                + volume.getSpec().getClaimRef().getName()
                + releasedAt(volume)
                        .map(at -> ", released at " + Timestamps.text(at))
                        .orElse("") + ")";
    }

    private static Instant createdAt(PersistentVolume volume) {
        return Timestamps.parse(volume.getMetadata().getCreationTimestamp()).orElse(Instant.MIN);
    }

    /**
     * When the volume was released. Kubernetes before 1.29 does not record that time, so the last write of the status
     * is used, which is the release.
     */
    private static Optional<Instant> releasedAt(PersistentVolume volume) {
        return Timestamps.parse(volume.getStatus().getLastPhaseTransitionTime())
                .or(() -> volume.getMetadata().getManagedFields().stream()
                        .filter(write -> "status".equals(write.getSubresource()))
                        .flatMap(write -> Timestamps.parse(write.getTime()).stream())
                        .max(Comparator.naturalOrder()));
    }
}
