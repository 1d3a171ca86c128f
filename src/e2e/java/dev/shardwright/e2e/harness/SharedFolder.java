package dev.shardwright.e2e.harness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Optional;

/** A folder that every node of a cluster mounts, for repositories of type fs. */
public final class SharedFolder {
    /** The mount path in every node, and the value of path.repo. */
    public static final String PATH = "/snapshots";

    private static final String NAME = "snapshots";

    private SharedFolder() {}

    /**
     * Creates a volume claim that every pod of the namespace can mount. E2E_RWX_STORAGE_CLASS names its storage class.
     * The default is the class "shared" of dev/cluster. Without either, the volume and all pods are on one Kubernetes
     * node.
     */
    public static SharedFolder in(TestNamespace namespace) {
        Optional<String> storageClass = Optional.ofNullable(System.getenv("E2E_RWX_STORAGE_CLASS"))
                .or(() -> Optional.ofNullable(namespace
                                .client()
                                .storage()
                                .v1()
                                .storageClasses()
                                .withName("shared")
                                .get())
                        .map(c -> c.getMetadata().getName()));
        PersistentVolumeClaim claim = new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName(NAME)
                .endMetadata()
                .withNewSpec()
                .withStorageClassName(storageClass.orElse(null))
                .withAccessModes(storageClass.isPresent() ? "ReadWriteMany" : "ReadWriteOnce")
                .withNewResources()
                .addToRequests("storage", new Quantity("2Gi"))
                .endResources()
                .endSpec()
                .build();
        namespace.apply(claim);
        return new SharedFolder();
    }

    /** Returns a copy of the manifest that mounts the folder in every node. The rest of each podTemplate stays. */
    public ClusterManifest mountedBy(ClusterManifest cluster) {
        return cluster.with(m -> {
            m.spec().withObject("/config").putArray("path.repo").add(PATH);
            m.pools().forEach(pool -> mount(pool.withObject("/podTemplate/spec")));
        });
    }

    private static void mount(ObjectNode pod) {
        ArrayNode containers = pod.withArray("containers");
        JsonNode elasticsearch = containers
                .valueStream()
                .filter(container -> container.path("name").asText().equals("elasticsearch"))
                .findFirst()
                .orElseGet(() -> containers.addObject().put("name", "elasticsearch"));
        elasticsearch
                .withArrayProperty("volumeMounts")
                .addObject()
                .put("name", NAME)
                .put("mountPath", PATH);
        pod.withArray("volumes")
                .addObject()
                .put("name", NAME)
                .putObject("persistentVolumeClaim")
                .put("claimName", NAME);
    }
}
