package dev.shardwright.snapshot.restore;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.IndexLifecycleSpec;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.Verification;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.workflow.reconcile.WorkflowKubernetes;
import dev.shardwright.base.workflow.reconcile.WorkflowReconciler;
import dev.shardwright.cluster.EffectiveSpec;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.SnapshotLocation;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.CountsFile;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The objects that Restores refer to, from the caches of the operator. ConfigMaps, pods and StatefulSets are
 * read from the API server: the cache of pods does not have their probes.
 */
public final class RestoreReferences implements WorkflowReconciler.RelatedObjects {
    private final WorkflowKubernetes kubernetes;
    /**
     * The last usable link to the external cluster of each Restore. It is kept because its Secret may be deleted before
     * the Restore when all are deleted together.
     */
    private final Map<ResourceID, LinkState> outside = new ConcurrentHashMap<>();

    public RestoreReferences(WorkflowKubernetes kubernetes) {
        this.kubernetes = kubernetes;
    }

    public WorkflowKubernetes kubernetes() {
        return kubernetes;
    }

    /** The Snapshot of spec.snapshotRef, by either of its names; empty if the spec has none, or if it does not exist. */
    Optional<Snapshot> snapshot(Restore restore) {
        return Optional.ofNullable(restore.getSpec().snapshotRef())
                .flatMap(ref -> snapshotNamed(restore, ref.name()).or(() -> takerOf(restore, ref.name())));
    }

    Optional<Snapshot> snapshotNamed(Restore restore, String resource) {
        return kubernetes.cached(Snapshot.class, namespace(restore), resource);
    }

    /** The Snapshot that has taken the snapshot with this name in the repository, and not a later one of the same name. */
    Optional<Snapshot> takerOf(Restore restore, String name) {
        return snapshotNamed(restore, SnapshotMetadata.resourceName(name))
                .filter(snapshot -> snapshot.getStatus() != null
                        && name.equals(snapshot.getStatus().snapshot()));
    }

    /** The SnapshotRepository from which indices are restored; empty if it does not exist. */
    public Optional<SnapshotRepository> repository(Restore restore) {
        return Optional.ofNullable(restore.getSpec().repositoryRef())
                .or(() -> snapshot(restore).map(s -> s.getSpec().repositoryRef()))
                .flatMap(ref -> kubernetes.cached(SnapshotRepository.class, namespace(restore), ref.name()));
    }

    /** The cluster into which indices are restored. */
    LinkState cluster(Restore restore, SnapshotLocation place) {
        ResourceID id = ResourceID.fromResource(restore);
        LinkState lookup = kubernetes.cluster(restore, place);
        if (place.external() == null) {
            return lookup;
        }
        if (lookup instanceof LinkState.Usable) {
            outside.put(id, lookup);
            return lookup;
        }
        // An existing Secret is always used, because its owner may have removed the address from it.
        boolean isSecretGone = lookup.is(ConnectionReason.SecretMissing);
        return isSecretGone && restore.isMarkedForDeletion() ? outside.getOrDefault(id, lookup) : lookup;
    }

    /** The pods of that cluster, and the templates of its StatefulSets; none for an external cluster. */
    List<PodTemplateSpec> pods(Restore restore, SnapshotLocation place) {
        if (place.clusterRef() == null) {
            return List.of();
        }
        Map<String, String> labels = Labels.selector(place.clusterRef().name());
        return Stream.concat(
                        kubernetes.allLive(Pod.class, namespace(restore), labels).stream()
                                .filter(pod -> Labels.label(pod, Labels.POOL).isPresent())
                                .map(pod -> new PodTemplateSpec(pod.getMetadata(), pod.getSpec())),
                        kubernetes.allLive(StatefulSet.class, namespace(restore), labels).stream()
                                .map(set -> set.getSpec().getTemplate()))
                .toList();
    }

    /** The cluster of spec.compareWith. */
    LinkState comparedWith(Restore restore) {
        return kubernetes.secondCluster(restore, restore.getSpec().compareWith());
    }

    /** The counts of the Snapshot for the snapshot with this name; empty if there are none. */
    Optional<Counts> counts(Restore restore, String name) {
        boolean needsCounts = restore.getSpec().verification() != Verification.None
                && restore.getSpec().compareWith() == null;
        return snapshot(restore)
                .or(() -> needsCounts ? takerOf(restore, name) : Optional.empty())
                .flatMap(snapshot -> CountsFile.findFinal(kubernetes, snapshot))
                .filter(counts -> counts.snapshot().equals(name));
    }

    private static String namespace(Restore restore) {
        return restore.getMetadata().getNamespace();
    }

    @Override
    public void forget(ResourceID restore) {
        outside.remove(restore);
    }

    /** The limit on recoveries in the spec of that cluster; empty if it has none. */
    Optional<String> configuredRate(Restore restore, SnapshotLocation place) {
        return kubernetes
                .elasticCluster(restore, place)
                .flatMap(cluster -> EffectiveSpec.setting(cluster, RecoveryRate.SETTING));
    }

    /** The indices that each IndexLifecycle of that cluster selects. */
    List<List<String>> managedByAge(Restore restore, SnapshotLocation place) {
        return kubernetes.allLive(IndexLifecycle.class, namespace(restore), Map.of()).stream()
                .map(IndexLifecycle::getSpec)
                .filter(spec -> spec != null && place.sharesClusterWith(spec))
                .map(IndexLifecycleSpec::indices)
                .toList();
    }
}
