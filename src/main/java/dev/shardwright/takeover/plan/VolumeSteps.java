package dev.shardwright.takeover.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.takeover.objects.Json;
import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.plan.TakeoverRecord.Node;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Moves a volume from one claim to another, by one change of its claimRef. So the volume is never free for others.
 *
 * <p>The claim that it leaves is not deleted. Kubernetes marks it as Lost and starts no pod with it. If it were deleted,
 * a StatefulSet that is scaled up again would create an empty volume, on which nodes could form a second cluster.
 */
final class VolumeSteps {
    private static final String POLICY = "/spec/persistentVolumeReclaimPolicy";

    /** On a claim: the version of the volume that has returned to it. The change makes Kubernetes bind it at once. */
    private static final String RETURNED = Names.GROUP + "/volume-returned";

    private VolumeSteps() {}

    /** Comes before every other step. */
    static Optional<Step> retain(Situation s) {
        return s.record().nodes().stream()
                .filter(Node::keepsVolume)
                .flatMap(node -> retain(s, node).stream())
                .findFirst();
    }

    private static Optional<Step> retain(Situation s, Node node) {
        Optional<KubeObject> volume = s.volume(node).filter(found -> !found.isDeleting());
        if (volume.isEmpty() || !(isReservedFor(s, Side.OLD, node) || isReservedFor(s, Side.NEW, node))) {
            return Optional.of(
                    new Step.Blocked("PersistentVolume " + node.volume() + " is deleted, or its claimRef names neither "
                            + node.before().claim() + " nor " + node.after().claim()
                            + ". Restore it with this name and one of these claims."));
        }
        return volume.filter(found -> !found.text(POLICY).equals("Retain"))
                .map(found -> new Step.Write(
                        "Set the reclaim policy of " + found + " to Retain",
                        found.with(json -> json.withObject("/spec").put("persistentVolumeReclaimPolicy", "Retain"))));
    }

    static boolean isReservedFor(Situation s, Side side, Node node) {
        return s.volume(node)
                .filter(volume -> volume.text("/spec/claimRef/namespace")
                                .equals(s.namespace().name())
                        && volume.text("/spec/claimRef/name")
                                .equals(node.on(side).claim()))
                .isPresent();
    }

    /** Empty if the node can start at the destination. */
    static Optional<Step> move(Situation s, Node node) {
        if (!s.isStopped(s.from(), node)) {
            return Optional.of(new Step.Wait("the pod " + node.on(s.from()).pod() + " to stop"));
        }
        String name = node.on(s.to()).claim();
        Optional<KubeObject> claim = s.claim(s.to(), node);
        if (!node.keepsVolume()) {
            return s.to() == Side.OLD || claim.isPresent()
                    ? Optional.empty()
                    : Optional.of(new Step.Write("Create the empty claim " + name, emptyClaim(s, node)));
        }
        if (claim.filter(found ->
                        found.isDeleting() || !found.text("/spec/volumeName").equals(node.volume()))
                .isPresent()) {
            return Optional.of(new Step.Blocked(claim.get() + " is being deleted, or is not for PersistentVolume "
                    + node.volume() + ". If its volume has no data that you need, delete this claim."));
        }
        KubeObject volume = s.volume(node).orElseThrow();
        String uid = volume.text("/spec/claimRef/uid");
        if (!isReservedFor(s, s.to(), node) || needsOtherUid(volume, claim)) {
            return Optional.of(user(s, node.on(s.from()).claim())
                    .<Step>map(pod -> new Step.Blocked(
                            pod + " uses the claim " + node.on(s.from()).claim() + ". Delete this pod."))
                    .orElse(new Step.Write(
                            "Reserve " + volume + " for the claim " + name, reserve(s, volume, name, claim))));
        }
        if (claim.isEmpty()) {
            return Optional.of(
                    new Step.Write("Create the claim " + name + " for " + volume, claimFor(s, node, volume)));
        }
        String phase = claim.get().text("/status/phase");
        String version = volume.text("/metadata/resourceVersion");
        if (phase.equals("Lost") && !version.equals(claim.get().annotations().get(RETURNED))) {
            return Optional.of(new Step.Write(
                    "Let Kubernetes bind the claim " + name + " again",
                    claim.get().withAnnotation(RETURNED, version)));
        }
        return phase.equals("Bound") && !uid.isEmpty()
                ? Optional.empty()
                : Optional.of(new Step.Wait("the claim " + name + " to be bound"));
    }

    /**
     * A new claim binds without a UID in the claimRef, but a lost one does not. A claim that was not listed may have been
     * created since, so only the phase of the volume shows that it is gone.
     */
    private static boolean needsOtherUid(KubeObject volume, Optional<KubeObject> claim) {
        String uid = volume.text("/spec/claimRef/uid");
        return claim.map(found -> uid.isEmpty() ? found.text("/status/phase").equals("Lost") : !uid.equals(found.uid()))
                .orElse(!uid.isEmpty() && volume.text("/status/phase").equals("Released"));
    }

    /** The rule for deleting a claim: its volume is kept and belongs to the other claim, and no pod uses it. */
    static boolean mayDeleteNewClaim(Situation s, Node node) {
        return s.volume(node)
                        .filter(volume -> volume.text(POLICY).equals("Retain"))
                        .isPresent()
                && isReservedFor(s, Side.OLD, node)
                && s.claim(Side.NEW, node)
                        .filter(claim -> claim.text("/spec/volumeName").equals(node.volume()))
                        .isPresent()
                && user(s, node.after().claim()).isEmpty();
    }

    private static Optional<KubeObject> user(Situation s, String claim) {
        return s.namespace().all(Kind.POD).stream()
                .filter(pod -> !Set.of("Succeeded", "Failed").contains(pod.text("/status/phase")))
                .filter(pod ->
                        pod.at("/spec/volumes").findValuesAsText("claimName").contains(claim))
                .findFirst();
    }

    private static KubeObject reserve(Situation s, KubeObject volume, String name, Optional<KubeObject> claim) {
        return volume.with(json -> {
            ObjectNode reference = json.withObject("/spec")
                    .putObject("claimRef")
                    .put("apiVersion", "v1")
                    .put("kind", Kind.CLAIM.toString())
                    .put("namespace", s.namespace().name())
                    .put("name", name);
            claim.ifPresent(existing -> reference.put("uid", existing.uid()));
        });
    }

    private static KubeObject claimFor(Situation s, Node node, KubeObject volume) {
        Map<String, String> labels = s.to() == Side.NEW
                ? labels(s, node)
                : s.statefulSet(Side.OLD, node)
                        .map(set -> Json.texts(set.at("/spec/selector/matchLabels")))
                        .orElse(Map.of());
        JsonNode size = s.claim(s.from(), node)
                .map(old -> old.at("/spec/resources/requests/storage"))
                .orElse(volume.at("/spec/capacity/storage"));
        return KubeObject.of(Kind.CLAIM, node.on(s.to()).claim(), labels).with(json -> {
            ObjectNode spec = json.putObject("spec")
                    .put("volumeName", volume.name())
                    .put("storageClassName", volume.text("/spec/storageClassName"));
            spec.withObject("/resources/requests").set("storage", size);
            for (String field : List.of("accessModes", "volumeMode", "volumeAttributesClassName")) {
                volume.at("/spec").optional(field).ifPresent(value -> spec.set(field, value));
            }
        });
    }

    private static KubeObject emptyClaim(Situation s, Node node) {
        JsonNode storage = Json.entry(s.record().resource().at("/spec/nodePools"), "name", node.pool())
                .path("storage");
        return KubeObject.of(Kind.CLAIM, node.after().claim(), labels(s, node)).with(json -> {
            ObjectNode spec = json.putObject("spec");
            spec.putArray("accessModes").add("ReadWriteOnce");
            spec.withObject("/resources/requests").set("storage", storage.path("size"));
            storage.optional("storageClassName").ifPresent(value -> spec.set("storageClassName", value));
        });
    }

    private static Map<String, String> labels(Situation s, Node node) {
        Map<String, String> labels = new TreeMap<>(Labels.ofClaim(s.record().cluster()));
        labels.put(TakeoverRecord.LABEL, s.record().cluster());
        labels.put(Labels.POOL, node.pool());
        labels.put(Labels.CLUSTER_UUID, Labels.uuidAsLabel(s.record().clusterUuid()));
        s.cluster().ifPresent(cluster -> labels.put(Labels.RESOURCE_UID, cluster.uid()));
        if (node.master()) {
            labels.put(Labels.MASTER_ELIGIBLE, "true");
        }
        if (node.data()) {
            labels.put(Labels.HOLDS_SHARDS, "true");
        }
        return labels;
    }
}
