package dev.shardwright.base.kubernetes;

import dev.shardwright.api.Legacy;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.Optional;

/** Labels and annotations of all objects that belong to a cluster. */
public final class Labels {
    /** Name of the ElasticCluster. */
    public static final String CLUSTER = Names.GROUP + "/cluster";

    public static final String KIBANA = Names.GROUP + "/kibana";

    /** On the Secret for an application: the name of its ElasticUser. */
    public static final String USER = Names.GROUP + "/user";

    /** Annotation on that Secret: when and for what its password or key was issued, with a keyed digest of both. */
    public static final String SEAL = Names.GROUP + "/seal";

    /** Name of the node pool. */
    public static final String POOL = Names.GROUP + "/pool";

    /** "true" on pods and claims of nodes that can be elected as master. */
    public static final String MASTER_ELIGIBLE = Names.GROUP + "/master-eligible";

    /** "true" on pods and claims of nodes that hold shards. */
    public static final String HOLDS_SHARDS = Names.GROUP + "/holds-shards";

    /** "true" on pods of the pools in http.service.pools. A selector of a Service cannot list several pools. */
    public static final String SERVES_HTTP = Names.GROUP + "/serves-http";

    /** Annotation on claims: the VolumeAttributesClass that was not stored, because Kubernetes does not support them. */
    public static final String UNSUPPORTED_ATTRIBUTES_CLASS = Names.GROUP + "/unsupported-attributes-class";

    /** On claims: the UUID of the Elasticsearch cluster whose data they hold. */
    public static final String CLUSTER_UUID = Names.GROUP + "/cluster-uuid";

    /** On claims: the UID of the resource that created them. */
    public static final String RESOURCE_UID = Names.GROUP + "/resource-uid";

    /** Annotation on pods and claims: the labels that they have from spec.metadata, each with a digest of its value. */
    public static final String SPEC_LABELS = Names.GROUP + "/spec-labels";

    /**
     * Annotation on pods and claims: the annotations that they have from spec.metadata, each with a digest of its
     * value.
     */
    public static final String SPEC_ANNOTATIONS = Names.GROUP + "/spec-annotations";

    /** No pod has this label. The NetworkPolicy of a first start admits it, until the clients of the cluster are known. */
    public static final String UNNAMED_CLIENTS = Names.GROUP + "/unnamed-clients";

    /** Annotation: the hash of the last apply of the operator. */
    public static final String APPLIED_HASH = Names.GROUP + "/applied-hash";

    /**
     * Annotation on pods and StatefulSets: the revision of the pool from which they were created. On the Job of a
     * Migration: a digest of its podTemplate.
     */
    public static final String REVISION = Names.GROUP + "/revision";

    /**
     * On the ControllerRevisions of the operator: the name of the pool. They do not have the label {@link #POOL},
     * because a StatefulSet selects its own ControllerRevisions by it.
     */
    public static final String REVISION_OF = Names.GROUP + "/revision-of";

    /** Annotation on ControllerRevisions: the values of the spec from which the pod template was created, as JSON. */
    public static final String INPUTS = Names.GROUP + "/inputs";

    /**
     * On a trial pod: the name of the ElasticCluster. It does not have the label {@link #CLUSTER}, because Services and
     * PodDisruptionBudgets select nodes by it.
     */
    public static final String TRIAL_OF = Names.GROUP + "/trial-of";

    /** Annotation on a trial pod: a digest of the versions of the Secrets and ConfigMaps with which it was created. */
    public static final String TRIAL_INPUTS = Names.GROUP + "/trial-inputs";

    /** Annotation on a trial pod: the containers that have a lower memory limit than in a node, and "Heap" if that is smaller. */
    public static final String TRIAL_REDUCED = Names.GROUP + "/trial-reduced";

    /** Annotation on a StatefulSet: the revisions that are known to start, and the result of the last trial. */
    public static final String TRIALS = Names.GROUP + "/trials";

    /** The prefix of pod annotations that contain files. The name of the file follows. */
    public static final String FILE = Names.GROUP + "/file.";

    /** Annotation on the Deployment of a Kibana: the digest of the configuration that the operator stored for it. */
    public static final String CONFIGURATION = Names.GROUP + "/configuration";

    /** Annotation on pods: their version of Elasticsearch. */
    public static final String VERSION = Names.GROUP + "/version";

    /** Annotation on the volume claims of a cluster that has had backups: the version that has last used the volume. */
    public static final String DATA_VERSION = Names.GROUP + "/data-version";

    /** Annotation in a pod template, by {@code kubectl rollout restart}. */
    public static final String RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";
    /** Annotation on a pod, by a user: a request to restart it. The value begins with the UID of that pod. */
    public static final String RESTART = Names.GROUP + "/restart";
    /** Annotation on a StatefulSet: the value of {@link #RESTARTED_AT} that restarts no pod, because it was there first. */
    public static final String IGNORED_RESTART = Names.GROUP + "/ignored-restart";
    /** Annotation on a StatefulSet without pods: how many nodes it had before the cluster was hibernated. */
    public static final String HIBERNATED_REPLICAS = Names.GROUP + "/hibernated-replicas";

    /**
     * Annotation on the claim of a master node that will be removed: the operator excluded the node from voting. The
     * value contains the voting exclusions of others at that time.
     */
    public static final String VOTE_WITHDRAWN = Names.GROUP + "/vote-withdrawn";

    /** Annotation on a Secret that was created from others: their names and versions. */
    public static final String SOURCES = Names.GROUP + "/sources";

    /** Annotation on the Secret of the certificate authorities: the rotationTrigger of the last replacement. */
    public static final String ROTATION_TRIGGER = Names.GROUP + "/rotation-trigger";

    /** Annotation on the Secret of the certificate authorities: when the current step of their replacement started. */
    public static final String ROTATION_SINCE = Names.GROUP + "/rotation-since";

    /** Annotation on a user's Secret: the cluster whose authorities for HTTP the operator may write into it. */
    public static final String AUTHORITIES_OF = Names.GROUP + "/authorities-of";

    /** Annotation on the merged secure settings: a number that increases with every change. */
    public static final String GENERATION = Names.GROUP + "/generation";

    /** Annotation on the merged secure settings: the generation that needs new pods, if it is a lower one. */
    public static final String RESTART_GENERATION = Names.GROUP + "/restart-generation";

    /** Annotation on the merged secure settings: when they last changed, if that change needs no new pods. */
    public static final String CHANGED_AT = Names.GROUP + "/changed-at";

    /** Annotation on a pod: the last change of secure settings that its running node has reloaded. */
    public static final String LOADED_CHANGE = Names.GROUP + "/loaded-secure-settings";

    /** Annotation on a pod: the versions of the Secrets that changed last. Its change makes Kubernetes update the files. */
    public static final String SECRETS_CHANGED = Names.GROUP + "/secrets-changed";

    /** On the Snapshot before an upgrade of Elasticsearch: the name of the ElasticCluster. */
    public static final String BEFORE_UPGRADE_OF = Names.GROUP + "/before-upgrade-of";

    /** Annotation on that Snapshot: the version before the upgrade. */
    public static final String UPGRADE_FROM = Names.GROUP + "/upgrade-from";

    /** Annotation on that Snapshot: the version after the upgrade. */
    public static final String UPGRADE_TO = Names.GROUP + "/upgrade-to";

    /** Annotation on that Snapshot, if it lacks a part of the cluster: the SnapshotSchedule that saves the same. */
    public static final String UPGRADE_SCHEDULE = Names.GROUP + "/upgrade-schedule";

    /** On objects of a SnapshotSchedule: its name. */
    public static final String SCHEDULE = Names.GROUP + "/schedule";

    /** Annotation on objects of a SnapshotSchedule: the scheduled time. */
    public static final String SCHEDULED_AT = Names.GROUP + "/scheduled-at";

    /** Annotation on the last Snapshot before a drop of the data: when the first smaller snapshot began. */
    public static final String DROP_REPORTED = Names.GROUP + "/drop-reported";

    /** Annotation on the cluster of a drill, and on the Restores of its recovery: "true". Nothing restored may run. */
    public static final String ISOLATED = Names.GROUP + "/isolated";

    /** Annotation on the repository of a drill: the name of the SnapshotRepository whose snapshots it reads. */
    public static final String COPY_OF = Names.GROUP + "/copy-of";

    /** Annotation on the Restore of a recovery: the features of the snapshot that it leaves out, with commas between. */
    public static final String LEFT_OUT_FEATURES = Names.GROUP + "/left-out-features";

    /**
     * Annotation on a Snapshot of a SnapshotSchedule: the deletionPolicy that applies if its spec has none. An earlier
     * release wrote Delete to the spec and did not set this annotation.
     */
    @Legacy(upTo = "e168811", partly = true)
    public static final String DEFAULT_DELETION_POLICY = Names.GROUP + "/default-deletion-policy";

    /** On the Service that a Migration created for the application: the name of the Migration. */
    public static final String MIGRATION = Names.GROUP + "/migration";

    /**
     * Annotation that a user sets to "true" on a resource whose deletion waits for a cluster: the finalizer is removed,
     * and what the operator could not undo does not change.
     */
    public static final String FORCE_DELETE = Names.GROUP + "/force-delete";

    /** Annotation on an ElasticCluster: "true" allows the operator to adopt objects of an earlier resource. */
    public static final String ADOPT_ORPHANS = Names.GROUP + "/adopt-orphans";

    /** Annotation on a claim: the operator has removed the label {@link #INSTANCE}. It does this only once. */
    public static final String INSTANCE_REMOVED = Names.GROUP + "/instance-label-removed";

    /** On a volume claim, by a user: the operator drains the node, so that the user can delete the claim. */
    public static final String REPLACE_VOLUME = Names.GROUP + "/replace-volume";

    /** Annotation on an ElasticCluster, by a user: the node that stops for a repair. New pods of its pool have it too. */
    public static final String SUSPEND = Names.GROUP + "/suspend";

    public static final String NAME = "app.kubernetes.io/name";

    /**
     * The standard label with the name of the resource. If an object has this label and no owner, Argo CD may treat it
     * as its own and delete it.
     */
    public static final String INSTANCE = "app.kubernetes.io/instance";

    public static final String MANAGED_BY = "app.kubernetes.io/managed-by";

    /** The selector for objects of clusters in commands: a label that all of them have. */
    public static final String CHILDREN_SELECTOR = MANAGED_BY + "=" + Names.OPERATOR;

    private static final int UUID_LENGTH = 22;

    private Labels() {}

    public static Map<String, String> of(String cluster) {
        return Map.of(NAME, "elasticsearch", INSTANCE, cluster, MANAGED_BY, Names.OPERATOR, CLUSTER, cluster);
    }

    public static Map<String, String> ofKibana(String name) {
        return Map.of(NAME, "kibana", INSTANCE, name, MANAGED_BY, Names.OPERATOR, KIBANA, name);
    }

    /** The name of the resource to which an object belongs by its labels. */
    public static Optional<String> owner(HasMetadata object) {
        return Optional.ofNullable(object.getMetadata().getLabels())
                .map(labels -> labels.getOrDefault(CLUSTER, labels.get(KIBANA)));
    }

    /** The name of the ElasticCluster to which an object or a trial pod belongs by its labels. */
    public static Optional<String> cluster(HasMetadata object) {
        return label(object, CLUSTER).or(() -> label(object, TRIAL_OF));
    }

    /** The labels of a volume claim. It has no owner, so it must not have {@link #INSTANCE}. */
    public static Map<String, String> ofClaim(String cluster) {
        return Map.of(NAME, "elasticsearch", MANAGED_BY, Names.OPERATOR, CLUSTER, cluster);
    }

    public static Map<String, String> selector(String cluster) {
        return Map.of(MANAGED_BY, Names.OPERATOR, CLUSTER, cluster);
    }

    public static Map<String, String> selector(String cluster, String pool) {
        return Map.of(MANAGED_BY, Names.OPERATOR, CLUSTER, cluster, POOL, pool);
    }

    /**
     * A cluster UUID as a label value. A UUID can begin or end with - or _, but a label value cannot. Such a UUID gets
     * an x at each end, which {@link #uuidFromLabel} removes again. It recognizes them by the length.
     */
    public static String uuidAsLabel(String uuid) {
        boolean fits = Character.isLetterOrDigit(uuid.charAt(0))
                && Character.isLetterOrDigit(uuid.charAt(uuid.length() - 1))
                && uuid.length() == UUID_LENGTH;
        return fits ? uuid : "x" + uuid + "x";
    }

    /** The cluster UUID in a label value. */
    public static String uuidFromLabel(String label) {
        boolean wrapped = label.length() > 2 && label.length() != UUID_LENGTH;
        return wrapped ? label.substring(1, label.length() - 1) : label;
    }

    public static Optional<String> label(HasMetadata object, String name) {
        return Optional.ofNullable(object.getMetadata().getLabels()).map(labels -> labels.get(name));
    }

    public static Optional<String> annotation(HasMetadata object, String name) {
        return Optional.ofNullable(object.getMetadata().getAnnotations()).map(annotations -> annotations.get(name));
    }

    /** The pool of a pod or a volume claim; an empty text if it has none. */
    public static String pool(HasMetadata object) {
        return label(object, POOL).orElse("");
    }

    public static boolean isTrue(HasMetadata object, String annotation) {
        return annotation(object, annotation).filter("true"::equals).isPresent();
    }
}
