package dev.shardwright.cluster.resources;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.resources.ChildObject.Writer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All objects that belong to an ElasticCluster. Informers, writes, deletions, the test of the operator's rights and the
 * table in docs/kinds follow from this list. To add an object that follows from the spec, write a class that creates
 * it and add a line here.
 */
public final class ChildObjects {
    private static final String CLUSTER = ChildObject.CLUSTER;
    private static final String POOL = "<pool>";
    private static final String NODE = CLUSTER + "-" + POOL + "-<number>";

    private static final List<ChildObject<?>> ALL = List.of(
            planned(StatefulSet.class, Names.statefulSet(CLUSTER, POOL), "The nodes of a pool"),
            kubernetes(Pod.class, NODE, "A node"),
            planned(
                    Pod.class,
                    Names.trialPod(CLUSTER, POOL),
                    "The [trial](changing-a-cluster.md#the-trial) of a changed pod template. It is no node"),
            kubernetes(
                    PersistentVolumeClaim.class,
                    Names.claim(NODE),
                    "The data of a node. Kept when the ElasticCluster is deleted, unless `volumeRetention` is `Delete`"),
            planned(
                    ControllerRevision.class,
                    Names.revision(CLUSTER, POOL, "<hash>"),
                    "The pod template of one revision of a pool"),
            planned(
                    PodDisruptionBudget.class,
                    Names.disruptionBudget(CLUSTER, POOL),
                    "How many nodes may be evicted. One for all pools that share a role. All data roles count as one"),
            spec(
                    Writer.BeforePods,
                    ServiceAccount.class,
                    Names.serviceAccount(CLUSTER),
                    "The service account of the pods. It has no permissions and no token",
                    spec -> true,
                    NodeServiceAccount::of),
            spec(
                    Writer.BeforePods,
                    Service.class,
                    Names.nodesService(CLUSTER),
                    "Headless Service by which the nodes find each other",
                    spec -> true,
                    Services::nodes),
            planned(Service.class, Names.httpService(CLUSTER), "The Service that clients use"),
            planned(
                    Service.class,
                    Names.poolService(CLUSTER, POOL),
                    "The Service for clients of one pool, if the pool has the field `service`"),
            planned(
                    NetworkPolicy.class,
                    Names.networkPolicy(CLUSTER),
                    "Only nodes of this cluster reach its transport port, and `networkPolicy.httpFrom` limits the HTTP port. Absent if `networkPolicy.disabled` is true."
                            + " That of [a test restore](security.md#the-temporary-cluster-of-a-test-restore) is stricter"),
            planned(
                    ConfigMap.class,
                    Names.bootstrap(CLUSTER),
                    "The first master nodes. Exists only until the cluster has formed"),
            spec(
                    Writer.BeforePods,
                    ConfigMap.class,
                    Names.seedHosts(CLUSTER),
                    "The master nodes of the old owner. Exists only while `takeover` is set",
                    ElasticClusterSpec::takesOver,
                    ConfigMaps::seedHosts),
            planned(
                    ConfigMap.class,
                    Names.zones(CLUSTER),
                    "The zone of each Kubernetes node, if `placement.zoneKey` is set"),
            planned(
                    Secret.class,
                    CLUSTER + "-...",
                    "Users, certificates and secure settings: see [Secrets and users](users.md#the-secrets-of-a-cluster)"));

    private ChildObjects() {}

    public static List<ChildObject<?>> all() {
        return ALL;
    }

    /** The kinds of child objects that this writer creates. */
    public static Stream<ChildObject<?>> writtenBy(Writer writer) {
        return ALL.stream().filter(child -> child.writer() == writer);
    }

    public static List<Class<? extends HasMetadata>> kinds() {
        return ALL.stream()
                .<Class<? extends HasMetadata>>map(ChildObject::kind)
                .distinct()
                .toList();
    }

    private static <T extends HasMetadata> ChildObject<T> spec(
            Writer writer,
            Class<T> kind,
            String name,
            String purpose,
            Predicate<ElasticClusterSpec> wanted,
            Function<ElasticCluster, T> make) {
        return new ChildObject<>(kind, name, purpose, writer, wanted, make);
    }

    private static <T extends HasMetadata> ChildObject<T> planned(Class<T> kind, String name, String purpose) {
        return new ChildObject<>(kind, name, purpose, Writer.ByPlan, spec -> true, null);
    }

    private static <T extends HasMetadata> ChildObject<T> kubernetes(Class<T> kind, String name, String purpose) {
        return new ChildObject<>(kind, name, purpose, Writer.Kubernetes, spec -> true, null);
    }
}
