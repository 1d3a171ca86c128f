package dev.shardwright.cluster.actions;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.Legacy;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.Takeover;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.apply.DesiredObject;
import dev.shardwright.base.kubernetes.errors.ApiErrors;
import dev.shardwright.base.kubernetes.errors.ApplyFailure;
import dev.shardwright.cluster.actions.ClusterObjects.OwnerSpec;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.nodes.PoolTarget;
import dev.shardwright.cluster.plan.spec.PodPrivilegeRule;
import dev.shardwright.cluster.resources.ConfigMaps;
import dev.shardwright.cluster.resources.NodePod;
import dev.shardwright.cluster.resources.PoolStatefulSet;
import dev.shardwright.cluster.resources.TakeoverStatefulSet;
import dev.shardwright.cluster.resources.pod.SuspendedPod;
import dev.shardwright.cluster.resources.revision.PodInputs;
import dev.shardwright.cluster.resources.revision.Revision;
import dev.shardwright.cluster.trial.Admission;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;

/** The objects of the pools, each with its inputs. */
final class PoolObjects {
    private final ElasticCluster cluster;
    private final Observation seen;
    private final boolean formed;
    private final String registry;
    private final Function<Pod, Optional<String>> refusal;
    private final OwnerSpec origin;
    private final Map<String, Revision> revisions = new HashMap<>();
    private final Set<Pod> accepted = new HashSet<>();

    /**
     * Prepares the objects of the pools of one cluster.
     *
     * @param formed whether the cluster has formed, and nothing of that is left to do
     * @param registry the registry of the official images
     * @param refusal why Kubernetes refuses a pod in a dry run; empty if it accepts it
     */
    PoolObjects(
            ElasticCluster cluster,
            Observation seen,
            boolean formed,
            String registry,
            Function<Pod, Optional<String>> refusal) {
        this.refusal = refusal;
        this.cluster = cluster;
        this.seen = seen;
        this.formed = formed;
        this.registry = registry;
        this.origin = OwnerSpec.of(cluster);
    }

    // The existing object is no input: the stored result is valid only for one version of it, and a ControllerRevision
    // never changes.
    private record Inputs(OwnerSpec origin, Object what, OptionalInt secureSettings, boolean formed) {}

    /** The ControllerRevision for new pods of a pool; empty if the pods do not change. */
    Optional<DesiredObject<ControllerRevision>> revision(PoolTarget target) {
        return target.pool().map(pool -> {
            String name = revisionName(target);
            return new DesiredObject<>(
                    ControllerRevision.class,
                    origin.namespace(),
                    name,
                    new Inputs(origin, name, seen.secureSettings(), false),
                    () -> revision(pool).asRecord(cluster, PodInputs.of(cluster, pool, seen.secureSettings())));
        });
    }

    /** The StatefulSet; empty if the pool is not in the spec and has none. */
    Optional<DesiredObject<StatefulSet>> statefulSet(PoolTarget target) {
        Optional<StatefulSet> existing = seen.statefulSet(target.name());
        if (target.pool().isEmpty() && existing.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new DesiredObject<>(
                StatefulSet.class,
                origin.namespace(),
                Names.statefulSet(origin.name(), target.name()),
                new Inputs(origin, List.of(target, takenOver()), seen.secureSettings(), formed),
                () -> forTakeover(PoolStatefulSet.withOffer(statefulSet(target, existing), formed), target)));
    }

    private StatefulSet forTakeover(StatefulSet set, PoolTarget target) {
        boolean hasState = target.pool().map(NodePool::hasState).orElse(true);
        StatefulSet changed = cluster.getSpec().takesOver()
                ? TakeoverStatefulSet.during(set, hasState)
                : TakeoverStatefulSet.after(set);
        return takenOver()
                .map(uuid -> TakeoverStatefulSet.ofCluster(changed, uuid))
                .orElse(changed);
    }

    /** The UUID of spec.takeover. The StatefulSets keep it until the status has it, also if the field is removed before. */
    private Optional<String> takenOver() {
        boolean recorded = cluster.getStatus() != null && cluster.getStatus().clusterUUID() != null;
        return Optional.ofNullable(cluster.getSpec().takeover())
                .map(Takeover::clusterUUID)
                .or(() -> recorded ? Optional.empty() : TakeoverStatefulSet.clusterOf(seen.statefulSets()));
    }

    /** The ConfigMap that a pod template of an earlier release mounts, if it was deleted. */
    @Legacy(upTo = "e168811")
    Optional<DesiredObject<ConfigMap>> missingFiles(PoolTarget target) {
        String name = revisionName(target);
        boolean missing = seen.configMap(name).isEmpty()
                && seen.statefulSet(target.name()).stream()
                        .flatMap(set -> set.getSpec().getTemplate().getSpec().getVolumes().stream())
                        .anyMatch(volume -> volume.getConfigMap() != null
                                && name.equals(volume.getConfigMap().getName()));
        if (!missing) {
            return Optional.empty();
        }
        return target.pool().map(pool -> DesiredObject.of(ConfigMap.class, ConfigMaps.files(cluster, pool, name)));
    }

    /**
     * The StatefulSets that must change although the spec is not applied: a suspension begins or ends, or new pods from a
     * template of an earlier release could form a second cluster.
     */
    @Legacy(upTo = "e168811", partly = true)
    List<DesiredObject<StatefulSet>> withoutSpec() {
        return seen.statefulSets().stream()
                .filter(set -> formed
                        && (PoolStatefulSet.canFormCluster(set)
                                || !SuspendedPod.in(set).equals(suspended(set))))
                .map(set -> PoolStatefulSet.resized(
                        cluster,
                        Observation.poolOf(set),
                        set,
                        set.getSpec().getReplicas(),
                        PoolStatefulSet.hibernatedReplicas(set)))
                .map(set -> SuspendedPod.with(PoolStatefulSet.withOffer(set, formed), suspended(set)))
                .map(set -> DesiredObject.of(StatefulSet.class, set))
                .toList();
    }

    private Optional<String> suspended(StatefulSet set) {
        return cluster.getSpec().takesOver() ? Optional.empty() : SuspendedPod.requested(cluster, set);
    }

    private StatefulSet statefulSet(PoolTarget target, Optional<StatefulSet> existing) {
        return target.pool()
                .map(pool -> PoolStatefulSet.of(
                        cluster, pool, revision(pool), target.replicas(), target.hibernatedReplicas(), existing))
                .orElseGet(() -> PoolStatefulSet.resized(
                        cluster,
                        target.name(),
                        existing.orElseThrow(),
                        target.replicas(),
                        target.hibernatedReplicas()));
    }

    /** ControllerRevision and StatefulSet of a pool are created from the same revision. */
    Revision revision(NodePool pool) {
        return revisions.computeIfAbsent(pool.name(), name -> {
            Revision revision = Revision.of(
                    cluster, pool, seen.secureSettings(), registry, hash -> seen.frozenTemplate(cluster, name, hash)
                            .map(SuspendedPod::removeFrom));
            return PodPrivilegeRule.fit(cluster, pool, seen, revision, tried -> refusalOf(pool, tried));
        });
    }

    /**
     * Why the first revision of a new cluster must not be stored yet. While Kubernetes refuses its pods anyway, a dry run
     * does not show whether they may have the privileged container, and a stored revision is never decided again.
     */
    Optional<ApplyFailure> whyUndecided(NodePool pool) {
        if (!seen.statefulSets().isEmpty()) {
            return Optional.empty();
        }
        String node = Names.node(origin.name(), pool.name(), 0);
        try {
            Revision revision = revision(pool);
            if (!PodPrivilegeRule.isUndecided(cluster, pool, seen, revision)) {
                return Optional.empty();
            }
            return refusalOf(pool, revision)
                    .filter(Admission::isForAllClients)
                    .map(why -> new ApplyFailure(
                            ApplyFailure.Kind.Rejected, "Pod " + node, node + ": " + Admission.explained(why)));
        } catch (KubernetesClientException e) {
            return Optional.of(ApiErrors.failure("Pod " + node, e));
        }
    }

    /** A pod that was accepted is not sent again. */
    private Optional<String> refusalOf(NodePool pool, Revision revision) {
        Pod pod = NodePod.unowned(cluster, pool, revision);
        Optional<String> why = accepted.contains(pod) ? Optional.empty() : refusal.apply(pod);
        if (why.isEmpty()) {
            accepted.add(pod);
        }
        return why;
    }

    private String revisionName(PoolTarget target) {
        return Revision.nameOf(cluster, target.name(), target.revision().orElse(""));
    }
}
