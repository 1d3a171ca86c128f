package dev.shardwright.cluster.resources;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec.VolumeRetention;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.Storage;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.SpecMetadata;
import dev.shardwright.base.kubernetes.pods.UserContainers;
import dev.shardwright.cluster.resources.pod.EnvironmentSettings;
import dev.shardwright.cluster.resources.pod.PodTemplate;
import dev.shardwright.cluster.resources.pod.PodVolumes;
import dev.shardwright.cluster.resources.pod.SuspendedPod;
import dev.shardwright.cluster.resources.revision.RestartRequest;
import dev.shardwright.cluster.resources.revision.Revision;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The StatefulSet of a pool. Pods start in parallel, because a cluster needs a majority of the master nodes to form.
 * They restart only when the plan allows it.
 */
public final class PoolStatefulSet {
    private static final int HISTORY = 3;

    private PoolStatefulSet() {}

    /**
     * The desired StatefulSet.
     *
     * @param replicas the number of nodes that the plan allows now
     * @param hibernatedReplicas the number of nodes before the cluster was hibernated; empty if it is not hibernated
     * @param existing the existing StatefulSet: its volume claim template cannot change and is kept
     */
    public static StatefulSet of(
            ElasticCluster cluster,
            NodePool pool,
            Revision revision,
            int replicas,
            Optional<Integer> hibernatedReplicas,
            Optional<StatefulSet> existing) {
        return build(
                cluster,
                pool.name(),
                revision.hash(),
                replicas,
                hibernatedReplicas,
                RestartRequest.ignored(existing),
                existing.map(set -> RestartRequest.keptIn(revision, set)).orElse(revision.template()),
                existing.map(PoolStatefulSet::sameClaim).orElseGet(() -> claim(cluster, pool)));
    }

    /** The existing StatefulSet with another number of nodes. Its pod template stays, but suspends no node. */
    public static StatefulSet resized(
            ElasticCluster cluster,
            String pool,
            StatefulSet existing,
            int replicas,
            Optional<Integer> hibernatedReplicas) {
        return build(
                cluster,
                pool,
                existing.getMetadata().getAnnotations().getOrDefault(Labels.REVISION, ""),
                replicas,
                hibernatedReplicas,
                RestartRequest.ignored(existing),
                SuspendedPod.removeFrom(existing.getSpec().getTemplate()),
                sameClaim(existing));
    }

    /** Whether variables of the Elasticsearch container allow new pods of a StatefulSet to form a separate cluster. */
    public static boolean canFormCluster(StatefulSet set) {
        return EnvironmentSettings.canFormCluster(set.getSpec().getTemplate());
    }

    /**
     * The same StatefulSet, but its new pods can form a cluster only if their cluster has not formed yet. Otherwise any
     * user who may write ConfigMaps could create a bootstrap offer or change the variables in envFrom, and a master
     * node that has lost its volume would form a second cluster.
     */
    public static StatefulSet withOffer(StatefulSet set, boolean formed) {
        PodTemplateSpec template = set.getSpec().getTemplate();
        PodTemplateSpec safe = formed ? EnvironmentSettings.withoutBootstrapSettings(template) : template;
        Volume wanted = PodVolumes.bootstrap(template.getMetadata().getLabels().get(Labels.CLUSTER), formed);
        if (offer(set).filter(volume -> !volume.equals(wanted)).isPresent()) {
            safe = new PodTemplateSpecBuilder(safe)
                    .editSpec()
                    .editMatchingVolume(v -> PodVolumes.BOOTSTRAP.equals(v.getName()))
                    .withConfigMap(wanted.getConfigMap())
                    .withEmptyDir(wanted.getEmptyDir())
                    .endVolume()
                    .endSpec()
                    .build();
        }
        return safe.equals(template)
                ? set
                : new StatefulSetBuilder(set)
                        .editSpec()
                        .withTemplate(safe)
                        .endSpec()
                        .build();
    }

    /** Whether this is a StatefulSet of master nodes whose cluster has formed: bootstrap offers have no effect. */
    public static boolean hasFormed(StatefulSet set) {
        return offer(set).filter(volume -> volume.getEmptyDir() != null).isPresent();
    }

    private static Optional<Volume> offer(StatefulSet set) {
        PodTemplateSpec template = set.getSpec().getTemplate();
        return template.getMetadata().getLabels().containsKey(Labels.MASTER_ELIGIBLE)
                ? template.getSpec().getVolumes().stream()
                        .filter(volume -> PodVolumes.BOOTSTRAP.equals(volume.getName()))
                        .findFirst()
                : Optional.empty();
    }

    /** The label of Kubernetes nodes from which new pods of a StatefulSet get their zone; empty if they need none. */
    public static Optional<String> zoneKey(StatefulSet set) {
        return UserContainers.each(set.getSpec().getTemplate().getSpec().getInitContainers())
                .filter(container -> Names.PREPARE_CONTAINER.equals(container.getName()))
                .flatMap(container -> UserContainers.each(container.getEnv()))
                .filter(variable -> PodTemplate.ZONE_KEY.equals(variable.getName()))
                .findFirst()
                .map(EnvVar::getValue);
    }

    /** How many nodes a hibernated StatefulSet had. */
    public static Optional<Integer> hibernatedReplicas(StatefulSet set) {
        return Labels.annotation(set, Labels.HIBERNATED_REPLICAS)
                .filter(n -> n.matches("\\d{1,4}"))
                .map(Integer::valueOf);
    }

    private static StatefulSet build(
            ElasticCluster cluster,
            String pool,
            String revision,
            int replicas,
            Optional<Integer> hibernatedReplicas,
            String ignoredRestart,
            PodTemplateSpec template,
            PersistentVolumeClaim claim) {
        String name = cluster.getMetadata().getName();
        boolean delete = cluster.getSpec().volumeRetention() == VolumeRetention.Delete;
        Map<String, String> annotations = new HashMap<>();
        annotations.put(Labels.REVISION, revision);
        annotations.put(Labels.IGNORED_RESTART, ignoredRestart);
        hibernatedReplicas.ifPresent(n -> annotations.put(Labels.HIBERNATED_REPLICAS, String.valueOf(n)));
        return new StatefulSetBuilder()
                .withMetadata(Ownership.metadata(cluster, Names.statefulSet(name, pool))
                        .addToLabels(Labels.POOL, pool)
                        .addToAnnotations(annotations)
                        .build())
                .withNewSpec()
                .withReplicas(replicas)
                .withServiceName(Names.nodesService(name))
                .withPodManagementPolicy("Parallel")
                .withRevisionHistoryLimit(HISTORY)
                .withNewUpdateStrategy()
                .withType("OnDelete")
                .endUpdateStrategy()
                .withNewPersistentVolumeClaimRetentionPolicy()
                .withWhenDeleted(delete ? "Delete" : "Retain")
                .withWhenScaled("Retain")
                .endPersistentVolumeClaimRetentionPolicy()
                .withNewSelector()
                .withMatchLabels(Labels.selector(name, pool))
                .endSelector()
                .withTemplate(labelled(cluster, pool, template))
                .withVolumeClaimTemplates(claim)
                .endSpec()
                .build();
    }

    /** Adds labels to a template that are not part of the revision: running pods get them by a patch. */
    private static PodTemplateSpec labelled(ElasticCluster cluster, String pool, PodTemplateSpec template) {
        ObjectMetaBuilder builder =
                new ObjectMetaBuilder(SpecMetadata.applyTo(cluster.getSpec().metadata(), template.getMetadata()));
        ObjectMeta metadata = cluster.getSpec().http().service().pools().contains(pool)
                ? builder.addToLabels(Labels.SERVES_HTTP, "true").build()
                : builder.removeFromLabels(Labels.SERVES_HTTP).build();
        return metadata.equals(template.getMetadata())
                ? template
                : new PodTemplateSpecBuilder(template).withMetadata(metadata).build();
    }

    private static PersistentVolumeClaim claim(ElasticCluster cluster, NodePool pool) {
        Map<String, String> labels =
                PodTemplate.labels(Labels.ofClaim(cluster.getMetadata().getName()), pool);
        labels.put(Labels.RESOURCE_UID, cluster.getMetadata().getUid());
        Storage storage = pool.storage();
        ObjectMeta metadata = new ObjectMetaBuilder().withLabels(labels).build();
        return claim(
                SpecMetadata.applyTo(SpecMetadata.ofClaims(cluster.getSpec(), pool), metadata),
                new Quantity(storage.size()),
                storage.storageClassName(),
                storage.volumeAttributesClassName());
    }

    private static PersistentVolumeClaim sameClaim(StatefulSet existing) {
        PersistentVolumeClaim template =
                existing.getSpec().getVolumeClaimTemplates().getFirst();
        return claim(
                template.getMetadata(),
                template.getSpec().getResources().getRequests().get("storage"),
                template.getSpec().getStorageClassName(),
                template.getSpec().getVolumeAttributesClassName());
    }

    private static PersistentVolumeClaim claim(
            ObjectMeta metadata, Quantity size, String storageClass, String attributesClass) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName(Names.DATA_VOLUME)
                .withLabels(metadata.getLabels())
                .withAnnotations(metadata.getAnnotations())
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withVolumeMode("Filesystem")
                .withStorageClassName(storageClass)
                .withVolumeAttributesClassName(attributesClass)
                .withNewResources()
                .addToRequests("storage", size)
                .endResources()
                .endSpec()
                .build();
    }
}
