package dev.shardwright.takeover.plan;

import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.objects.Namespace;
import dev.shardwright.takeover.source.NodeSet;
import dev.shardwright.takeover.source.SourceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds whatever would undo a step of a takeover. It is checked before each step. */
public final class InterferenceRule {
    private static final String MANAGED = "eck.k8s.elastic.co/managed";

    private InterferenceRule() {}

    public static List<String> find(
            SourceKind kind, String name, List<NodeSet> sets, Namespace namespace, boolean gitOpsSuspended) {
        List<String> found = new ArrayList<>();
        Optional<KubeObject> eck = namespace.get(Kind.ECK, name).filter(any -> kind == SourceKind.ECK);
        eck.filter(resource -> !"false".equals(resource.annotations().get(MANAGED)))
                .ifPresent(resource -> found.add("ECK manages " + resource
                        + ", and would start each stopped node again. Run: kubectl annotate -n " + namespace.name()
                        + " elasticsearch " + name + " --overwrite " + MANAGED + "=false"));
        Stream.concat(eck.stream(), sets.stream().map(NodeSet::statefulSet))
                .filter(object -> !gitOpsSuspended)
                .flatMap(object -> tracker(object)
                        .map(tool -> tool + " tracks " + object + ", and would undo the steps. Suspend its"
                                + " synchronization, without pruning, and add --gitops-suspended.")
                        .stream())
                .findFirst()
                .ifPresent(found::add);
        for (NodeSet set : sets) {
            namespace.all(Kind.AUTOSCALER).stream()
                    .filter(scaler -> scaler.text("/spec/scaleTargetRef/kind").equals("StatefulSet")
                            && scaler.text("/spec/scaleTargetRef/name").equals(set.name()))
                    .forEach(scaler ->
                            found.add(scaler + " scales " + set + ", and would start stopped nodes again. Delete it."));
            if (set.statefulSet()
                    .text("/spec/persistentVolumeClaimRetentionPolicy/whenScaled")
                    .equals("Delete")) {
                found.add(
                        set
                                + " deletes the claims of stopped pods. Set spec.persistentVolumeClaimRetentionPolicy.whenScaled to Retain.");
            }
        }
        return found;
    }

    /** Argo CD can also track by a label that Helm sets, too. Then only its field manager shows it. */
    private static Optional<String> tracker(KubeObject object) {
        String marks = object.labels().keySet() + " " + object.annotations().keySet() + " "
                + object.at("/metadata/managedFields").findValuesAsText("manager");
        if (marks.contains("argocd")) {
            return Optional.of("Argo CD");
        }
        return marks.contains("toolkit.fluxcd.io/") ? Optional.of("Flux") : Optional.empty();
    }
}
