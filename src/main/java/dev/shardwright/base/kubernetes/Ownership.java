package dev.shardwright.base.kubernetes;

import dev.shardwright.api.CommonMetadata;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.kibana.Kibana;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates and checks the metadata of objects that belong to a resource: namespace, labels, owner. */
public final class Ownership {
    private Ownership() {}

    /**
     * The metadata for an object that belongs to a resource, and is deleted with it. Objects of clusters and Kibanas have the
     * labels and annotations that the spec has for all objects. Others have the labels that users gave to the resource, and
     * none of the operator's labels, so that the caches do not store them.
     */
    public static ObjectMetaBuilder metadata(HasMetadata owner, String name) {
        ObjectMeta resource = owner.getMetadata();
        ObjectMetaBuilder metadata = new ObjectMetaBuilder()
                .withNamespace(resource.getNamespace())
                .withName(name)
                .withOwnerReferences(reference(owner));
        return switch (owner) {
            case ElasticCluster cluster -> with(metadata, cluster.getSpec().metadata(), Labels.of(resource.getName()));
            case Kibana kibana -> with(metadata, kibana.getSpec().metadata(), Labels.ofKibana(resource.getName()));
            default -> metadata.withLabels(SpecMetadata.users(resource.getLabels()));
        };
    }

    /** The metadata for an object that outlives a cluster or a Kibana: only the labels and annotations of the user. */
    public static ObjectMetaBuilder unowned(HasMetadata resource, CommonMetadata spec, String name) {
        ObjectMetaBuilder metadata = new ObjectMetaBuilder()
                .withNamespace(resource.getMetadata().getNamespace())
                .withName(name);
        return with(metadata, spec, Map.of());
    }

    private static ObjectMetaBuilder with(ObjectMetaBuilder metadata, CommonMetadata spec, Map<String, String> labels) {
        return metadata.withLabels(SpecMetadata.users(spec.labels()))
                .addToLabels(labels)
                .addToAnnotations(SpecMetadata.users(spec.annotations()));
    }

    /** Whether exactly this resource controls an object, and not an earlier one with the same name. */
    public static boolean by(HasMetadata owner, HasMetadata object) {
        return object.getMetadata().getOwnerReferences().stream()
                .anyMatch(o -> o.getUid().equals(owner.getMetadata().getUid()));
    }

    /** Whether an object has the labels of this cluster and no owner. Objects of other kinds are never adopted. */
    public static boolean orphaned(HasMetadata owner, HasMetadata object) {
        return owner instanceof ElasticCluster
                && object.getMetadata().getOwnerReferences().isEmpty()
                && labelledFor(owner.getMetadata().getName(), object);
    }

    /**
     * Whether an object belongs to exactly this resource, so that its content may be used, changed and deleted. Labels
     * are not sufficient, because every user who may write an object can set them.
     */
    public static boolean isOurs(HasMetadata owner, HasMetadata object) {
        if (object instanceof StatefulSet set && !runsPool(owner, set)) {
            return false;
        }
        return by(owner, object) || (orphaned(owner, object) && mayAdopt(owner, object));
    }

    /** Whether an object belonged to a deleted resource with the same name, so that Kubernetes will delete it. */
    public static boolean byEarlier(HasMetadata owner, HasMetadata object) {
        return !by(owner, object)
                && object.getMetadata().getOwnerReferences().stream()
                        .anyMatch(o -> isKind(o, groupOf(owner.getApiVersion()), owner.getKind())
                                && o.getName().equals(owner.getMetadata().getName()));
    }

    /** Whether an owner is of this kind. The name of a kind is unique only in its API group: ECK has a Kibana, too. */
    public static boolean isKind(OwnerReference owner, String group, String kind) {
        return kind.equals(owner.getKind()) && group.equals(groupOf(owner.getApiVersion()));
    }

    private static String groupOf(String apiVersion) {
        return apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
    }

    /** Why an existing object stops the operator. If it belongs to another operator, deleting it would not help. */
    public static String whyTaken(HasMetadata owner, HasMetadata existing) {
        String object = Names.withKind(existing);
        Optional<OwnerReference> other = existing.getMetadata().getOwnerReferences().stream()
                .filter(o -> groupOf(o.getApiVersion()).contains("."))
                .filter(o -> !groupOf(o.getApiVersion()).equals(Names.GROUP))
                .findFirst();
        if (other.isEmpty()) {
            return whyTaken(owner, object, !(existing instanceof StatefulSet) && orphaned(owner, existing));
        }
        String cause = object + ": already exists and is not owned by this " + word(owner) + ". It belongs to "
                + other.get().getKind() + " " + other.get().getName() + " of "
                + groupOf(other.get().getApiVersion()) + ". To fix: ";
        if (owner instanceof Kibana kibana && object.equals("Secret " + KibanaNames.user(kibana))) {
            return cause + "set spec.userSecretSuffix, for example to own. Before you delete another Kibana, save its"
                    + " encryption keys: docs/kibana.md";
        }
        return cause + "give the " + word(owner) + " another name" + elasticPasswordHint(owner, object);
    }

    private static String word(HasMetadata owner) {
        return owner instanceof ElasticCluster ? "cluster" : owner.getKind();
    }

    /**
     * Why existing objects with the operator's names stop it, and what to do.
     *
     * @param owner the resource that needs them
     * @param objects kinds and names
     * @param orphaned whether they have the operator's labels and no owner
     */
    public static String whyTaken(HasMetadata owner, String objects, boolean orphaned) {
        String kind = word(owner);
        String consent = "If an earlier ElasticCluster of this name left it, take it over with the annotation "
                + Labels.ADOPT_ORPHANS + ": \"true\" on this ElasticCluster. Otherwise ";
        return objects + ": already exists and is not owned by this " + kind + ". " + (orphaned ? consent : "To fix: ")
                + "delete or rename it, or give the " + kind + " another name" + elasticPasswordHint(owner, objects);
    }

    private static String elasticPasswordHint(HasMetadata owner, String objects) {
        String secret = Names.elasticUser(owner.getMetadata().getName());
        boolean named = objects.startsWith("Secret ")
                && List.of(objects.split(",? ", -1)).contains(secret);
        return owner instanceof ElasticCluster && named
                ? ". To use the password in " + secret
                        + " for the user elastic, set spec.auth.elasticUser.secretName to it"
                : "";
    }

    /**
     * Users who may write StatefulSets can create pods anyway, and the roles admin and edit may not write
     * ControllerRevisions. For other kinds the user must agree: otherwise a Secret that another user prepared could become
     * the certificate authority of the cluster.
     */
    private static boolean mayAdopt(HasMetadata owner, HasMetadata object) {
        return object instanceof StatefulSet
                || object instanceof ControllerRevision
                || Labels.isTrue(owner, Labels.ADOPT_ORPHANS);
    }

    /** Selector and volume claim templates can never change: a StatefulSet with others cannot be used for a pool. */
    private static boolean runsPool(HasMetadata owner, StatefulSet set) {
        String name = owner.getMetadata().getName();
        Map<String, String> selector = set.getSpec().getSelector().getMatchLabels();
        String pool = selector.getOrDefault(Labels.POOL, "");
        return Labels.selector(name, pool).equals(selector)
                && Names.statefulSet(name, pool).equals(set.getMetadata().getName())
                && set.getSpec().getVolumeClaimTemplates().stream()
                        .map(claim -> claim.getMetadata().getName())
                        .toList()
                        .equals(List.of(Names.DATA_VOLUME));
    }

    private static boolean labelledFor(String cluster, HasMetadata object) {
        var labels = object.getMetadata().getLabels();
        return labels != null
                && Names.OPERATOR.equals(labels.get(Labels.MANAGED_BY))
                && cluster.equals(labels.get(Labels.CLUSTER));
    }

    private static OwnerReference reference(HasMetadata owner) {
        return new OwnerReferenceBuilder()
                .withApiVersion(owner.getApiVersion())
                .withKind(owner.getKind())
                .withName(owner.getMetadata().getName())
                .withUid(owner.getMetadata().getUid())
                .withController(true)
                .withBlockOwnerDeletion(true)
                .build();
    }
}
