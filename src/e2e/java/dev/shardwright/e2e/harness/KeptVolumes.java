package dev.shardwright.e2e.harness;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;

/** The volumes of a test's claims, which outlast its namespace. */
public final class KeptVolumes {
    private final KubernetesClient client;
    private final List<String> names;

    /** Gives the volumes the reclaim policy Retain. */
    KeptVolumes(KubernetesClient client, List<String> names) {
        this.client = client;
        this.names = names;
        patch("{\"persistentVolumeReclaimPolicy\": \"Retain\"}");
    }

    public static KeptVolumes of(Cluster cluster) {
        return new KeptVolumes(
                cluster.namespace().client(),
                cluster.claims().stream()
                        .map(claim -> claim.getSpec().getVolumeName())
                        .toList());
    }

    public List<String> names() {
        return names;
    }

    /** Each released volume stays reserved for a claim of the same name. */
    public void free() {
        patch("{\"claimRef\": {\"uid\": null, \"resourceVersion\": null}}");
    }

    /** Gives the volumes the policy Delete. Call it only when none is released, because such a one goes at once. */
    public void stopKeeping() {
        patch("{\"persistentVolumeReclaimPolicy\": \"Delete\"}");
    }

    private void patch(String spec) {
        names.forEach(name -> client.persistentVolumes()
                .withName(name)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": " + spec + "}"));
    }
}
