package dev.shardwright.cluster.plan.spec;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.MaxMapCount;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.pods.QuotaUsage;
import dev.shardwright.base.kubernetes.pods.TemplateOverlay;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.resources.pod.PodTemplate;
import dev.shardwright.cluster.resources.revision.PodInputs;
import dev.shardwright.cluster.resources.revision.Revision;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides whether pods have the privileged init container if the spec has no mode. The stored revision is the record of
 * the decision, and has the same name either way, so a later change of the namespace restarts nothing.
 */
public final class PodPrivilegeRule {
    /** It changes nothing in a pod, but gives its revision another name. */
    private static final Map<String, Object> REQUESTED = Map.of(
            "spec",
            Map.of(
                    "initContainers",
                    List.of(Map.of(
                            "name",
                            Names.MAX_MAP_COUNT_CONTAINER,
                            "env",
                            List.of(Map.of("name", "MODE", "value", "InitContainer"))))));

    private PodPrivilegeRule() {}

    /**
     * The revision as the namespace admits it.
     *
     * @param refusal why Kubernetes refuses a pod of a revision in a dry run; empty if it accepts it
     */
    public static Revision fit(
            ElasticCluster cluster,
            NodePool pool,
            Observation seen,
            Revision revision,
            Function<Revision, Optional<String>> refusal) {
        if (cluster.getSpec().kernel().maxMapCount().mode() != null
                || seen.frozenTemplate(cluster, pool.name(), revision.hash()).isPresent()) {
            return revision;
        }
        // A quota is checked last, so all others have accepted the pod.
        Optional<String> withPrivilege = refusal.apply(revision).filter(why -> !QuotaUsage.isRefusal(why));
        if (withPrivilege.isEmpty()) {
            return revision;
        }
        Revision without = new Revision(revision.hash(), PodTemplate.withoutPrivilege(revision.template()));
        // The same refusal for both says nothing about the privilege. A cluster then keeps what it has.
        boolean keeps = withPrivilege.equals(refusal.apply(without))
                && seen.statefulSets().stream()
                        .anyMatch(set ->
                                PodTemplate.raisesMaxMapCount(set.getSpec().getTemplate()));
        return keeps ? revision : without;
    }

    /** The cluster with a new revision for each pool that runs without privilege, if the user now asks for the container. */
    public static ElasticCluster withRequestedContainer(ElasticCluster cluster, Observation seen) {
        if (cluster.getSpec().kernel().maxMapCount().mode() != MaxMapCount.Mode.InitContainer) {
            return cluster;
        }
        Function<NodePool, String> digest =
                pool -> PodInputs.of(cluster, pool, seen.secureSettings()).revision();
        return cluster.withSpec(cluster.getSpec().withPools(pool -> {
            NodePool requested = pool.withPodTemplate(TemplateOverlay.compose(pool.podTemplate(), REQUESTED));
            boolean lacksIt = seen.frozenTemplate(cluster, pool.name(), digest.apply(pool))
                    .filter(template -> !PodTemplate.raisesMaxMapCount(template))
                    .isPresent();
            // The revision without it is deleted after the restart.
            boolean gotIt = seen.frozenTemplate(cluster, pool.name(), digest.apply(requested))
                    .isPresent();
            return lacksIt || gotIt ? requested : pool;
        }));
    }
}
