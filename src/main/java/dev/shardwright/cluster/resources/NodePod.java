package dev.shardwright.cluster.resources;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.resources.revision.Revision;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The first pod of a pool, as the StatefulSet of a formed cluster would create it from a revision. */
public final class NodePod {
    private static final String NAME_LABEL = "statefulset.kubernetes.io/pod-name";
    private static final String INDEX_LABEL = "apps.kubernetes.io/pod-index";
    public static final Set<String> LABELS_OF_STATEFUL_SET = Set.of(NAME_LABEL, INDEX_LABEL);

    private NodePod() {}

    /** The pod without an owner, for a dry run before its StatefulSet exists. */
    public static Pod unowned(ElasticCluster cluster, NodePool pool, Revision revision) {
        StatefulSet set = PoolStatefulSet.of(cluster, pool, revision, 1, Optional.empty(), Optional.empty());
        Pod pod = of(cluster, pool, revision, set);
        pod.getMetadata().setOwnerReferences(List.of());
        return pod;
    }

    /** @param set the existing StatefulSet, which becomes its owner */
    public static Pod of(ElasticCluster cluster, NodePool pool, Revision revision, StatefulSet set) {
        StatefulSet changed = PoolStatefulSet.of(cluster, pool, revision, 1, Optional.empty(), Optional.of(set));
        PodTemplateSpec template =
                PoolStatefulSet.withOffer(changed, true).getSpec().getTemplate();
        String name = Names.node(cluster.getMetadata().getName(), pool.name(), 0);
        return new PodBuilder()
                .withNewMetadataLike(template.getMetadata())
                .withNamespace(cluster.getMetadata().getNamespace())
                .withName(name)
                .addToLabels(NAME_LABEL, name)
                .addToLabels(INDEX_LABEL, "0")
                .addNewOwnerReference()
                .withApiVersion(set.getApiVersion())
                .withKind(set.getKind())
                .withName(set.getMetadata().getName())
                .withUid(set.getMetadata().getUid())
                .withController(true)
                .endOwnerReference()
                .endMetadata()
                .withNewSpecLike(template.getSpec())
                .addNewVolume()
                .withName(Names.DATA_VOLUME)
                .withNewPersistentVolumeClaim(Names.claim(name), null)
                .endVolume()
                .endSpec()
                .build();
    }
}
