package dev.shardwright.e2e.harness;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The objects of a namespace as Velero restores them: with labels and annotations, but without status, UID and owner
 * references. Pods are left to their StatefulSets.
 */
public final class NamespaceBackup {
    /** The kinds, in the order of a restore. Velero sorts custom resources by their names. */
    private static final List<Class<? extends HasMetadata>> KINDS = List.of(
            PersistentVolumeClaim.class,
            ServiceAccount.class,
            Secret.class,
            ConfigMap.class,
            Service.class,
            ControllerRevision.class,
            ElasticCluster.class,
            NetworkPolicy.class,
            PodDisruptionBudget.class,
            Restore.class,
            SnapshotRepository.class,
            Snapshot.class,
            SnapshotSchedule.class,
            StatefulSet.class);

    private static final int ALREADY_EXISTS = 409;

    private final TestNamespace namespace;
    private final KubernetesClient client;
    private final List<ObjectNode> objects = new ArrayList<>();

    private NamespaceBackup(TestNamespace namespace) {
        this.namespace = namespace;
        this.client = namespace.client();
    }

    /** Reads the objects. */
    public static NamespaceBackup of(TestNamespace namespace) {
        NamespaceBackup backup = new NamespaceBackup(namespace);
        KINDS.forEach(kind -> backup.client
                .genericKubernetesResources(ResourceDefinitionContext.fromResourceType(kind))
                .inNamespace(namespace.name())
                .list()
                .getItems()
                .forEach(object -> backup.objects.add(stripped(kind, object))));
        return backup;
    }

    private static ObjectNode stripped(Class<?> kind, GenericKubernetesResource object) {
        ObjectNode copy = Serialization.unmarshal(Serialization.asJson(object), ObjectNode.class);
        copy.put("apiVersion", HasMetadata.getApiVersion(kind))
                .put("kind", HasMetadata.getKind(kind))
                .remove("status");
        copy.withObject("/metadata").retain("name", "namespace", "labels", "annotations", "finalizers");
        if (kind == Service.class && !copy.at("/spec/clusterIP").asText().equals("None")) {
            copy.withObject("/spec").remove(List.of("clusterIP", "clusterIPs"));
        }
        if (kind == PersistentVolumeClaim.class) {
            copy.withObject("/metadata/annotations")
                    .remove(List.of("pv.kubernetes.io/bind-completed", "pv.kubernetes.io/bound-by-controller"));
        }
        return copy;
    }

    /** Deletes the namespace, and restores it. The volumes keep all that was written until then. */
    public void putBackWithVolumes() {
        KeptVolumes volumes = new KeptVolumes(
                client,
                claims().map(claim -> claim.at("/spec/volumeName").asText()).toList());
        namespace.recreate();
        volumes.free();
        for (String volume : volumes.names()) {
            Waiting.until("volume " + volume + " available", Duration.ofMinutes(1), () -> "", () -> "Available"
                    .equals(client.persistentVolumes()
                            .withName(volume)
                            .require()
                            .getStatus()
                            .getPhase()));
        }
        volumes.stopKeeping();
        objects.forEach(this::create);
    }

    /** Deletes the namespace with its volumes, and restores it. The claims get new volumes. */
    public void putBackWithEmptyVolumes() {
        namespace.recreate();
        claims().forEach(claim -> {
            claim.withObject("/spec").remove("volumeName");
            claim.withObject("/metadata/annotations").remove("volume.kubernetes.io/selected-node");
        });
        objects.forEach(this::create);
    }

    /** Deletes the namespace with its volumes, and restores all objects but those of these kinds. */
    public void putBackWithout(List<Class<? extends HasMetadata>> kinds) {
        namespace.recreate();
        kinds.forEach(kind -> objects.removeIf(object -> is(kind, object)));
        objects.forEach(this::create);
    }

    private static boolean is(Class<?> kind, ObjectNode object) {
        return object.path("kind").asText().equals(HasMetadata.getKind(kind));
    }

    private Stream<ObjectNode> claims() {
        return objects.stream().filter(object -> is(PersistentVolumeClaim.class, object));
    }

    /** Like Velero, it skips an object that Kubernetes or the operator has already created. */
    private void create(ObjectNode object) {
        try {
            if (is(ControllerRevision.class, object)) {
                // Its data is stored byte by byte. With an apply, it is encoded by Go, as it is by Velero.
                client.resource(object.toString())
                        .fieldManager("velero")
                        .forceConflicts()
                        .serverSideApply();
            } else {
                client.resource(object.toString()).create();
            }
        } catch (KubernetesClientException e) {
            if (e.getCode() != ALREADY_EXISTS) {
                throw e;
            }
        }
    }
}
