package dev.shardwright.cli.takeover.plan;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.Storage;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.SpecMetadata;
import dev.shardwright.cli.takeover.objects.Edits;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.Metadata;
import dev.shardwright.cli.takeover.objects.Pods;
import dev.shardwright.cli.takeover.objects.Selectors;
import dev.shardwright.cli.takeover.objects.Volumes;
import dev.shardwright.cli.takeover.plan.TakeoverRecord.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeSpec;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Moves a volume from one claim to another, by one change of its claimRef. So the volume is never free for others.
 *
 * <p>The claim that it leaves is not deleted. Kubernetes marks it as Lost and starts no pod with it. If it were deleted,
 * a StatefulSet that is scaled up again would create an empty volume, on which nodes could form a second cluster.
 */
final class VolumeSteps {
    /** This annotation of a claim has the version of the volume that has returned. Its change makes Kubernetes bind at once. */
    private static final String RETURNED = Names.GROUP + "/volume-returned";

    private VolumeSteps() {}

    /** Sets each volume to Retain. This comes before every other step. */
    static Optional<TakeoverStep> retain(TakeoverState state) {
        return state.record().nodes().stream()
                .filter(Node::keepsVolume)
                .flatMap(node -> retain(state, node).stream())
                .findFirst();
    }

    private static Optional<TakeoverStep> retain(TakeoverState state, Node node) {
        Optional<PersistentVolume> volume = state.volume(node).filter(found -> !found.isMarkedForDeletion());
        if (volume.isEmpty() || !(isReservedFor(state, Side.OLD, node) || isReservedFor(state, Side.NEW, node))) {
            return Optional.of(new TakeoverStep.Blocked(
                    "PersistentVolume " + node.volume() + " is deleted, or its claimRef names neither "
                            + node.before().claim() + " nor " + node.after().claim()
                            + ". Restore it with this name and one of these claims."));
        }
        if (Volumes.isRetained(volume.get())) {
            return Optional.empty();
        }
        return Optional.of(new TakeoverStep.Write(
                "Set the reclaim policy of " + Metadata.title(volume.get()) + " to Retain",
                Edits.copy(volume.get(), copy -> copy.getSpec().setPersistentVolumeReclaimPolicy(Volumes.RETAIN))));
    }

    static boolean isReservedFor(TakeoverState state, Side side, Node node) {
        return state.volume(node)
                .filter(volume -> Volumes.isReservedFor(
                        volume, state.namespace().name(), node.on(side).claim()))
                .isPresent();
    }

    /** There is no step if the node can start at the destination. */
    static Optional<TakeoverStep> move(TakeoverState state, Node node) {
        if (!state.isStopped(state.from(), node)) {
            return Optional.of(PodWaits.untilStopped(state, state.from(), node));
        }
        String name = node.on(state.to()).claim();
        Optional<PersistentVolumeClaim> claim = state.claim(state.to(), node);
        if (!node.keepsVolume()) {
            return state.to() == Side.OLD || claim.isPresent()
                    ? Optional.empty()
                    : Optional.of(new TakeoverStep.Write("Create the empty claim " + name, emptyClaim(state, node)));
        }
        if (claim.isPresent()
                && (claim.get().isMarkedForDeletion()
                        || !Volumes.volumeName(claim.get()).equals(node.volume()))) {
            return Optional.of(new TakeoverStep.Blocked(Metadata.title(claim.get())
                    + " is being deleted, or is not for PersistentVolume " + node.volume()
                    + ". If its volume has no data that you need, delete this claim."));
        }
        PersistentVolume volume = state.volume(node).orElseThrow();
        if (!isReservedFor(state, state.to(), node) || needsOtherUid(volume, claim)) {
            return Optional.of(reserve(state, node, volume));
        }
        if (claim.isEmpty()) {
            return Optional.of(new TakeoverStep.Write(
                    "Create the claim " + name + " for " + Metadata.title(volume), claimFor(state, node, volume)));
        }
        String phase = Volumes.phase(claim.get());
        String version = Metadata.version(volume);
        if (phase.equals("Lost")
                && !version.equals(Metadata.annotations(claim.get()).get(RETURNED))) {
            return Optional.of(new TakeoverStep.Write(
                    "Let Kubernetes bind the claim " + name + " again",
                    Edits.withAnnotation(claim.get(), RETURNED, version)));
        }
        return phase.equals("Bound") && !Volumes.claimUid(volume).isEmpty()
                ? Optional.empty()
                : Optional.of(new TakeoverStep.Wait("the claim " + name + " to be bound", state.warning(claim)));
    }

    /**
     * A new claim binds without a UID in the claimRef, but a lost one does not. A claim that was not listed may have been
     * created since, so only the phase of the volume shows that it is gone.
     */
    private static boolean needsOtherUid(PersistentVolume volume, Optional<PersistentVolumeClaim> claim) {
        String uid = Volumes.claimUid(volume);
        if (claim.isEmpty()) {
            return !uid.isEmpty() && Volumes.phase(volume).equals("Released");
        }
        return uid.isEmpty() ? Volumes.phase(claim.get()).equals("Lost") : !uid.equals(Metadata.uid(claim.get()));
    }

    /** A claim may be deleted if its volume is kept and belongs to the other claim, and no pod uses it. */
    static boolean mayDeleteNewClaim(TakeoverState state, Node node) {
        return state.volume(node).filter(Volumes::isRetained).isPresent()
                && isReservedFor(state, Side.OLD, node)
                && state.claim(Side.NEW, node)
                        .filter(claim -> Volumes.volumeName(claim).equals(node.volume()))
                        .isPresent()
                && user(state, node.after().claim()).isEmpty();
    }

    private static Optional<Pod> user(TakeoverState state, String claim) {
        return state.namespace().all(Kind.POD).stream()
                .filter(pod -> !Pods.hasEnded(pod) && Pods.claims(pod.getSpec()).contains(claim))
                .findFirst();
    }

    private static TakeoverStep reserve(TakeoverState state, Node node, PersistentVolume volume) {
        String left = node.on(state.from()).claim();
        Optional<Pod> user = user(state, left);
        if (user.isPresent()) {
            return new TakeoverStep.Blocked(
                    Metadata.title(user.get()) + " uses the claim " + left + ". Delete this pod.");
        }
        ObjectReference reference = new ObjectReferenceBuilder()
                .withApiVersion(Kind.CLAIM.apiVersion())
                .withKind(Kind.CLAIM.toString())
                .withNamespace(state.namespace().name())
                .withName(node.on(state.to()).claim())
                .withUid(state.claim(state.to(), node).map(Metadata::uid).orElse(null))
                .build();
        return new TakeoverStep.Write(
                "Reserve " + Metadata.title(volume) + " for the claim " + reference.getName(),
                Edits.copy(volume, copy -> copy.getSpec().setClaimRef(reference)));
    }

    private static PersistentVolumeClaim claimFor(TakeoverState state, Node node, PersistentVolume volume) {
        PersistentVolumeSpec spec = volume.getSpec();
        Quantity size = state.claim(state.from(), node)
                .map(Volumes::size)
                .orElse(spec.getCapacity().get(Volumes.STORAGE));
        ObjectMeta metadata = state.to() == Side.NEW
                ? metadata(state, node)
                : Metadata.of(
                        node.on(Side.OLD).claim(),
                        state.statefulSet(Side.OLD, node).map(Selectors::of).orElse(Map.of()));
        return claim(metadata, size)
                .editSpec()
                .withVolumeName(Metadata.name(volume))
                // Without an empty name, Kubernetes would give the claim the default class.
                .withStorageClassName(Objects.requireNonNullElse(spec.getStorageClassName(), ""))
                .withAccessModes(spec.getAccessModes())
                .withVolumeMode(spec.getVolumeMode())
                .withVolumeAttributesClassName(spec.getVolumeAttributesClassName())
                .endSpec()
                .build();
    }

    private static PersistentVolumeClaim emptyClaim(TakeoverState state, Node node) {
        Storage storage = state.record()
                .typedResource()
                .getSpec()
                .pool(node.pool())
                .orElseThrow()
                .storage();
        return claim(metadata(state, node), new Quantity(storage.size()))
                .editSpec()
                .withAccessModes("ReadWriteOnce")
                .withStorageClassName(storage.storageClassName())
                .endSpec()
                .build();
    }

    private static PersistentVolumeClaimBuilder claim(ObjectMeta metadata, Quantity size) {
        return new PersistentVolumeClaimBuilder()
                .withMetadata(metadata)
                .withNewSpec()
                .withNewResources()
                .addToRequests(Volumes.STORAGE, size)
                .endResources()
                .endSpec();
    }

    /** A new claim has the labels of the spec from its creation, because a policy can require them. */
    private static ObjectMeta metadata(TakeoverState state, Node node) {
        ElasticClusterSpec spec = state.record().typedResource().getSpec();
        return SpecMetadata.applyTo(
                SpecMetadata.ofClaims(spec, spec.pool(node.pool()).orElseThrow()),
                Metadata.of(node.after().claim(), labels(state, node)));
    }

    private static Map<String, String> labels(TakeoverState state, Node node) {
        Map<String, String> labels = new TreeMap<>(Labels.ofClaim(state.record().cluster()));
        labels.put(TakeoverRecord.LABEL, state.record().cluster());
        labels.put(Labels.POOL, node.pool());
        labels.put(Labels.CLUSTER_UUID, Labels.uuidAsLabel(state.record().clusterUuid()));
        state.cluster().ifPresent(cluster -> labels.put(Labels.RESOURCE_UID, Metadata.uid(cluster)));
        if (node.master()) {
            labels.put(Labels.MASTER_ELIGIBLE, "true");
        }
        if (node.data()) {
            labels.put(Labels.HOLDS_SHARDS, "true");
        }
        return labels;
    }
}
