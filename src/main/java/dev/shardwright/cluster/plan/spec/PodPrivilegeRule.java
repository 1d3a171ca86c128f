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
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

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
        // A quota is checked last, so all others have accepted the pod.
        Supplier<Optional<String>> ofPrivileged =
                () -> refusal.apply(revision).filter(why -> !QuotaUsage.isRefusal(why));
        if (!isUndecided(cluster, pool, seen, revision) || ofPrivileged.get().isEmpty()) {
            return revision;
        }
        Revision without = new Revision(revision.hash(), PodTemplate.withoutPrivilege(revision.template()));
        Optional<String> ofOther = refusal.apply(without);
        // It is asked again, because an object that both pods need can have been created since.
        Optional<String> again = ofPrivileged.get();
        if (again.isEmpty()) {
            return revision;
        }
        // The same refusal for both says nothing about the privilege. A cluster then keeps what it has.
        boolean runsWithout = !seen.statefulSets().isEmpty()
                && seen.statefulSets().stream()
                        .noneMatch(set ->
                                PodTemplate.raisesMaxMapCount(set.getSpec().getTemplate()));
        return runsWithout || !again.equals(ofOther) ? without : revision;
    }

    /** Whether storing this revision would decide about the container. */
    public static boolean isUndecided(ElasticCluster cluster, NodePool pool, Observation seen, Revision revision) {
        return cluster.getSpec().kernel().maxMapCount().mode() == null
                && seen.frozenTemplate(cluster, pool.name(), revision.hash()).isEmpty();
    }

    /**
     * The cluster with a new revision for each pool that runs without privilege, if the user now asks for the container.
     * Once all pods have that revision, it also stays without the mode.
     */
    public static ElasticCluster withRequestedContainer(ElasticCluster cluster, Observation seen) {
        MaxMapCount count = cluster.getSpec().kernel().maxMapCount();
        if (!count.raises()) {
            return cluster;
        }
        Function<NodePool, Optional<PodTemplateSpec>> stored = pool -> seen.frozenTemplate(
                cluster,
                pool.name(),
                PodInputs.of(cluster, pool, seen.secureSettings()).revision());
        return cluster.withSpec(cluster.getSpec().withPools(pool -> {
            // The revision without the container is deleted after the restart.
            Optional<PodTemplateSpec> plain = stored.apply(pool);
            if (plain.isPresent() && count.mode() == null) {
                return pool;
            }
            NodePool requested = pool.withPodTemplate(TemplateOverlay.compose(pool.podTemplate(), REQUESTED));
            boolean lacksIt = plain.filter(template -> !PodTemplate.raisesMaxMapCount(template))
                    .isPresent();
            return lacksIt || stored.apply(requested).isPresent() ? requested : pool;
        }));
    }
}
