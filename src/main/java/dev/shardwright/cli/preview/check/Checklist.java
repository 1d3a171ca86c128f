package dev.shardwright.cli.preview.check;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.HttpService;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.Placement;
import dev.shardwright.api.RepositoryRef;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.IndexLifecycleSpec;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.kubernetes.Quantities;
import dev.shardwright.base.kubernetes.pods.SharedPodTemplate;
import dev.shardwright.cli.preview.PreviewFinding;
import dev.shardwright.cli.preview.Resources;
import dev.shardwright.cluster.resources.pod.Heap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a production cluster should not have. Each name says what is wrong. docs/production-checklist.md has the same list,
 * and a test compares them.
 */
public enum Checklist {
    FewMasters(spec(
            spec -> nodes(spec, NodePool::isMasterEligible) < 3,
            "spec.nodePools: fewer than three nodes have the role master, so the cluster can stop when one fails. Use"
                    + " three")),
    OneDataNode(spec(
            spec -> nodes(spec, NodePool::holdsShards) < 2,
            "spec.nodePools: only one node holds data, so no shard has a second copy. Use at least two")),
    SharedHosts(spec(
            spec -> spec.placement().spread() != Placement.Spread.Required,
            "spec.placement.spread: several nodes can run on one host, and fail together. Set it to Required")),
    NoZones(spec(
            spec -> spec.placement().zoneKey() == null,
            "spec.placement.zoneKey: all copies of a shard can be in one zone. Set it if your hosts are in several")),
    MemoryRequestBelowLimit(pool(Checklist::requestBelowLimit)),
    HeapAboveHalf(pool(Checklist::heapAboveHalf)),
    KarpenterDoNotDisrupt((resource, all) -> doNotDisrupt(resource)),
    VolumesDeleted(spec(
            spec -> spec.volumeRetention() == ElasticClusterSpec.VolumeRetention.Delete,
            "spec.volumeRetention: with Delete, deleting the resource deletes all data. Set it to Retain")),
    NoBackupSchedule(cluster(
            (cluster, all) -> schedules(cluster, all).isEmpty(),
            "no active SnapshotSchedule was found for this cluster. Add one, with a SnapshotRepository")),
    NoDrill(cluster(
            Checklist::lacksDrill,
            "no SnapshotSchedule of this cluster has spec.drill, so nothing shows that a backup can be restored")),
    NoRestoreFrom(
            cluster(
                    (cluster, all) -> cluster.getSpec().restoreFrom() == null
                            && !schedules(cluster, all).isEmpty(),
                    "spec.restoreFrom: after the loss of its volumes, the cluster would stay closed until you add it. Name its repository")),
    DeletionWithoutSnapshot(deletion(
            IndexLifecycleSpec::allowDeletionWithoutSnapshot,
            "spec.allowDeletionWithoutSnapshot: deleted indices cannot be restored. Use requireSnapshot")),
    DeletionWithoutProof(deletion(
            spec -> spec.requireSnapshot() != null && !spec.requireSnapshot().readsBack(),
            "spec.requireSnapshot.proof: an index is deleted although its snapshot was never read. Remove it")),
    NoTls(spec(
            spec -> spec.http().tls().disabled(),
            "spec.http.tls.disabled: passwords and documents are sent without encryption. Remove it")),
    OpenLoadBalancer(spec(
            Checklist::hasOpenLoadBalancer,
            "a Service of the type LoadBalancer accepts every address. Set its loadBalancerSourceRanges")),
    RulesIgnored(spec(
            spec -> !spec.update().ignoreRules().isEmpty(),
            "spec.update.ignoreRules: these rules do not protect the next change. Remove them after their use")),

    // No manifest shows the following.
    VolumesNotRetained,
    LowMaxMapCount,
    NoAlerts,
    NoCopyOfAuthority,
    NoCopyOfKibanaKeys,
    NoCopyOfSecrets,
    NoAdmissionPolicy;

    private static final long MEBIBYTE = 1 << 20;
    private static final String DO_NOT_DISRUPT = "karpenter.sh/do-not-disrupt";

    private final Optional<Check> check;

    private interface Check extends BiFunction<HasMetadata, Resources, List<String>> {}

    Checklist() {
        this.check = Optional.empty();
    }

    Checklist(Check check) {
        this.check = Optional.of(check);
    }

    /** Whether the preview checks it. */
    public boolean isAutomatic() {
        return check.isPresent();
    }

    static List<PreviewFinding> warnings(HasMetadata resource, Resources all) {
        List<PreviewFinding> warnings = new ArrayList<>();
        for (Checklist item : values()) {
            item.check.stream()
                    .flatMap(check -> check.apply(resource, all).stream())
                    .forEach(text -> warnings.add(PreviewFinding.of(item, text)));
        }
        return warnings;
    }

    private static Check cluster(BiPredicate<ElasticCluster, Resources> fails, String message) {
        return (resource, all) ->
                resource instanceof ElasticCluster cluster && fails.test(cluster, all) ? List.of(message) : List.of();
    }

    private static Check spec(Predicate<ElasticClusterSpec> fails, String message) {
        return cluster((cluster, all) -> fails.test(cluster.getSpec()), message);
    }

    private static Check deletion(Predicate<IndexLifecycleSpec> fails, String message) {
        return (resource, all) -> resource instanceof IndexLifecycle lifecycle
                        && lifecycle.getSpec().rules().deleteAfter() != null
                        && fails.test(lifecycle.getSpec())
                ? List.of(message)
                : List.of();
    }

    private static Check pool(Function<NodePool, Optional<String>> problem) {
        return (resource, all) -> resource instanceof ElasticCluster cluster
                ? SharedPodTemplate.addTo(cluster).getSpec().nodePools().stream()
                        .flatMap(pool ->
                                problem.apply(pool).stream().map(text -> "spec.nodePools[" + pool.name() + "]." + text))
                        .toList()
                : List.of();
    }

    /** The fewest nodes that these pools can have. */
    private static long nodes(ElasticClusterSpec spec, Predicate<NodePool> which) {
        return spec.nodePools().stream()
                .filter(which)
                .mapToLong(pool -> pool.scalesItself() ? pool.autoscaling().minReplicas() : pool.replicas())
                .sum();
    }

    private static Optional<String> requestBelowLimit(NodePool pool) {
        ResourceRequirements resources = Heap.resources(pool);
        Quantity request =
                resources.getRequests() == null ? null : resources.getRequests().get("memory");
        Quantity limit = resources.getLimits().get("memory");
        if (request == null || !Quantities.isMore(limit.toString(), request.toString())) {
            return Optional.empty();
        }
        return Optional.of("resources.requests.memory: " + request + " is below the limit " + limit
                + ", so a host that runs short of memory evicts the node. Use the same value");
    }

    private static Optional<String> heapAboveHalf(NodePool pool) {
        Optional<Long> heap = Heap.mebibytes(pool);
        Optional<Long> limit = Heap.limitBytes(pool);
        if (!pool.holdsShards() || heap.isEmpty() || limit.isEmpty() || heap.get() <= limit.get() / 2 / MEBIBYTE) {
            return Optional.empty();
        }
        return Optional.of("heap: it is more than half of the memory limit, so the node can be killed for lack of"
                + " memory. Remove it, or raise the limit");
    }

    private static List<String> doNotDisrupt(HasMetadata resource) {
        if (!(resource instanceof ElasticCluster cluster)) {
            return List.of();
        }
        List<String> fields = new ArrayList<>();
        if (forbidsDisruption(cluster.getSpec().metadata().annotations())) {
            fields.add("spec.metadata");
        }
        for (NodePool pool : SharedPodTemplate.addTo(cluster).getSpec().nodePools()) {
            if (pool.podTemplate().get("metadata") instanceof Map<?, ?> metadata
                    && metadata.get("annotations") instanceof Map<?, ?> annotations
                    && forbidsDisruption(annotations)) {
                fields.add(SharedPodTemplate.field(cluster, pool.name()) + ".metadata");
            }
        }
        return fields.stream()
                .map(field -> field + ".annotations: with " + DO_NOT_DISRUPT
                        + ", all nodes can stop together when their hosts expire, as on EKS Auto Mode. Remove it, and"
                        + " set consolidationPolicy: WhenEmpty in the NodePool of Karpenter")
                .toList();
    }

    private static boolean forbidsDisruption(Map<?, ?> annotations) {
        Object value = annotations.get(DO_NOT_DISRUPT);
        return value != null && !value.equals("false");
    }

    private static boolean lacksDrill(ElasticCluster cluster, Resources all) {
        List<SnapshotSchedule> schedules = schedules(cluster, all);
        return !schedules.isEmpty()
                && schedules.stream().allMatch(schedule -> schedule.getSpec().drill() == null);
    }

    private static List<SnapshotSchedule> schedules(ElasticCluster cluster, Resources all) {
        List<RepositoryRef> repositories = all.repositories(cluster).stream()
                .filter(repository -> !repository.getSpec().readOnly())
                .map(repository -> new RepositoryRef(repository.getMetadata().getName()))
                .toList();
        return all.beside(SnapshotSchedule.class, cluster).stream()
                .filter(schedule -> !schedule.getSpec().suspend())
                .filter(schedule -> repositories.contains(
                        schedule.getSpec().template().spec().repositoryRef()))
                .toList();
    }

    private static boolean hasOpenLoadBalancer(ElasticClusterSpec spec) {
        return Stream.concat(
                        Stream.of(spec.http().service()),
                        spec.nodePools().stream().map(NodePool::service))
                .anyMatch(service -> service != null
                        && service.type() == HttpService.Type.LoadBalancer
                        && service.loadBalancerSourceRanges().isEmpty());
    }
}
