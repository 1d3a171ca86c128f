package dev.shardwright.takeover.preflight;

import dev.shardwright.elasticsearch.cluster.Roles;
import dev.shardwright.kubernetes.Quantities;
import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.source.NodeSet;
import java.util.Optional;

/** Checks that the data of each node is on a volume that can move. */
final class VolumeChecks {
    private static final int USER = 1000;

    private VolumeChecks() {}

    static void check(Survey survey, Findings findings) {
        long bytes = 0;
        for (NodeSet set : survey.source().sets()) {
            if (set.claimTemplate().isEmpty()) {
                withoutVolume(survey, set, findings);
                continue;
            }
            if (set.dataMount().has("subPath") || set.dataMount().has("subPathExpr")) {
                findings.obstacle(
                        set
                                + " has its data in a folder of the volume (subPath), where a new node does not find it. Use a Migration instead.");
            }
            for (String pod : set.podNames()) {
                Optional<KubeObject> claim = survey.claim(set, pod);
                Optional<KubeObject> volume = claim.filter(found -> !found.isDeleting())
                        .flatMap(found -> survey.namespace().get(Kind.VOLUME, found.text("/spec/volumeName")))
                        .filter(found -> !found.isDeleting()
                                && found.text("/spec/claimRef/uid")
                                        .equals(claim.get().uid()));
                if (volume.isEmpty()) {
                    findings.obstacle("The claim of " + pod
                            + " is not bound, or it or its volume is being deleted. Repair that first.");
                } else if (set.user() != USER
                        && (volume.get().at("/spec").has("hostPath")
                                || volume.get().at("/spec").has("nfs"))) {
                    findings.change("The files of " + set + " belong to user " + set.user()
                            + ", and Kubernetes does not apply fsGroup to its volumes."
                            + " Make them writable for group 0, or set runAsUser in the podTemplate.");
                }
                bytes += claim.flatMap(found -> Quantities.bytes(found.text("/spec/resources/requests/storage")))
                        .orElse(0L);
            }
        }
        quota(survey, "requests.storage", bytes, findings);
        quota(survey, "persistentvolumeclaims", survey.pods().size(), findings);
        findings.note(
                "The reclaim policy of each volume becomes Retain and stays so: a deleted claim no longer deletes its volume.");
    }

    private static void withoutVolume(Survey survey, NodeSet set, Findings findings) {
        boolean hasState = set.podNames().stream()
                .flatMap(pod -> survey.member(pod).stream())
                .anyMatch(member -> member.roles().contains("master") || Roles.holdShards(member.roles()));
        if (hasState) {
            findings.obstacle(
                    set
                            + " has no volume claim for its data, so its data ends with its pods. Use a Migration, which copies the data.");
        } else {
            findings.note("The nodes of " + set + " have no volume. They get a new volume and a new node ID.");
        }
    }

    /** The old claims stay until the user deletes them, so each volume counts twice. */
    private static void quota(Survey survey, String resource, long needed, Findings findings) {
        for (KubeObject quota : survey.namespace().all(Kind.QUOTA)) {
            long used = Quantities.bytes(quota.at("/status/used").path(resource).asText("0"))
                    .orElse(0L);
            if (Quantities.bytes(quota.at("/status/hard").path(resource).asText())
                    .filter(hard -> used + needed > hard)
                    .isPresent()) {
                findings.obstacle(quota + " has too little room for " + resource
                        + ": each volume has two claims until the end. Raise it.");
            }
        }
    }
}
