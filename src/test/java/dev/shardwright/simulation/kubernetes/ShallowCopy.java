package dev.shardwright.simulation.kubernetes;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.HashMap;

/** Copies objects. A copy shares everything except the metadata, because no code changes a spec or status in place. */
final class ShallowCopy {
    private ShallowCopy() {}

    @SuppressWarnings("unchecked") // Each case returns the type of its input.
    static <T extends HasMetadata> T copy(T object) {
        HasMetadata copy =
                switch (object) {
                    case Pod o -> new Pod(o.getApiVersion(), o.getKind(), meta(o), o.getSpec(), o.getStatus());
                    case StatefulSet o ->
                        new StatefulSet(o.getApiVersion(), o.getKind(), meta(o), o.getSpec(), o.getStatus());
                    case ControllerRevision o ->
                        new ControllerRevision(o.getApiVersion(), o.getData(), o.getKind(), meta(o), o.getRevision());
                    case PersistentVolumeClaim o ->
                        new PersistentVolumeClaim(o.getApiVersion(), o.getKind(), meta(o), o.getSpec(), o.getStatus());
                    case ConfigMap o ->
                        new ConfigMap(
                                o.getApiVersion(),
                                o.getBinaryData(),
                                o.getData(),
                                o.getImmutable(),
                                o.getKind(),
                                meta(o));
                    case Secret o ->
                        new Secret(
                                o.getApiVersion(),
                                o.getData(),
                                o.getImmutable(),
                                o.getKind(),
                                meta(o),
                                o.getStringData(),
                                o.getType());
                    case Service o -> new Service(o.getApiVersion(), o.getKind(), meta(o), o.getSpec(), o.getStatus());
                    case ServiceAccount o ->
                        new ServiceAccount(
                                o.getApiVersion(),
                                o.getAutomountServiceAccountToken(),
                                o.getImagePullSecrets(),
                                o.getKind(),
                                meta(o),
                                o.getSecrets());
                    case PodDisruptionBudget o ->
                        new PodDisruptionBudget(o.getApiVersion(), o.getKind(), meta(o), o.getSpec(), o.getStatus());
                    case NetworkPolicy o -> new NetworkPolicy(o.getApiVersion(), o.getKind(), meta(o), o.getSpec());
                    case CustomResource<?, ?> o -> Serialization.clone(o);
                    default -> throw new IllegalArgumentException("not simulated: " + object.getKind());
                };
        return (T) copy;
    }

    private static ObjectMeta meta(HasMetadata object) {
        ObjectMeta from = object.getMetadata();
        ObjectMeta to = new ObjectMeta();
        to.setNamespace(from.getNamespace());
        to.setName(from.getName());
        to.setUid(from.getUid());
        to.setResourceVersion(from.getResourceVersion());
        to.setGeneration(from.getGeneration());
        to.setCreationTimestamp(from.getCreationTimestamp());
        to.setDeletionTimestamp(from.getDeletionTimestamp());
        to.setDeletionGracePeriodSeconds(from.getDeletionGracePeriodSeconds());
        to.setLabels(from.getLabels() == null ? new HashMap<>() : new HashMap<>(from.getLabels()));
        to.setAnnotations(from.getAnnotations() == null ? new HashMap<>() : new HashMap<>(from.getAnnotations()));
        to.setOwnerReferences(new ArrayList<>(from.getOwnerReferences()));
        return to;
    }
}
