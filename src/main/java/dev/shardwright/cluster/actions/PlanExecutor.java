package dev.shardwright.cluster.actions;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.cluster.observation.ElasticsearchSteps;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.PoolTarget;
import dev.shardwright.cluster.resources.ChildObject.Writer;
import dev.shardwright.cluster.resources.ChildObjects;
import dev.shardwright.cluster.resources.DisruptionBudgets;
import dev.shardwright.cluster.security.Credentials;
import dev.shardwright.kubernetes.Applier;
import dev.shardwright.kubernetes.ApplyFailure;
import dev.shardwright.kubernetes.DesiredObject;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Does the steps that a plan allows. A failed step is reported, and only the steps that depend on it are skipped. */
public final class PlanExecutor {
    private final Applier applier;
    private final KubernetesActions actions;
    private final ClaimCheck claimCheck;
    private final ElasticsearchSteps elasticsearch;
    private final String registry;

    /**
     * Creates an executor. {@code applier} applies objects, {@code actions} does the other steps, {@code claimCheck} is
     * used before a pool gets more nodes, {@code elasticsearch} requests changes of Elasticsearch, and {@code registry}
     * has the official images.
     */
    public PlanExecutor(
            Applier applier,
            KubernetesActions actions,
            ClaimCheck claimCheck,
            ElasticsearchSteps elasticsearch,
            String registry) {
        this.applier = applier;
        this.actions = actions;
        this.claimCheck = claimCheck;
        this.elasticsearch = elasticsearch;
        this.registry = registry;
    }

    /** Does the steps for one reconcile. Returns the steps that failed. */
    public List<ApplyFailure> act(ElasticCluster cluster, Observation seen, Plan plan, Credentials credentials) {
        Map<String, String> before = actions.secretVersions(cluster, credentials.secrets());
        List<ApplyFailure> failures = steps(cluster, seen, plan, credentials);
        actions.refreshSecrets(seen.pods(), before, actions.secretVersions(cluster, credentials.secrets()));
        return failures;
    }

    private List<ApplyFailure> steps(ElasticCluster cluster, Observation seen, Plan plan, Credentials credentials) {
        if (!plan.mayAct()) {
            removeShutdowns(cluster, plan);
            return plan.mayMaintain() ? maintain(cluster, seen, plan, credentials) : List.of();
        }
        PoolObjects pools = new PoolObjects(cluster, seen, plan.bootstrap().isOver(), registry);
        List<ApplyFailure> failures = new ArrayList<>(dryRun(plan, pools));
        if (!failures.isEmpty()) {
            removeShutdowns(cluster, plan);
            if (plan.mayMaintain()) {
                failures.addAll(maintain(cluster, seen, plan, credentials));
            }
            return List.copyOf(failures);
        }
        Map<String, ApplyFailure> foreign = claimCheck.check(cluster, seen, plan.pools());
        if (seen.statefulSets().isEmpty()) {
            // A new cluster is not created with only some of its pools.
            failures.addAll(foreign.values());
        }
        // Pods need all of these to start. A first master node that starts before the bootstrap offer exists would not
        // use it.
        applyPrerequisites(failures, cluster, seen, plan, credentials, pools);
        if (failures.isEmpty()) {
            plan.pools().stream()
                    .filter(target -> !foreign.containsKey(target.name()))
                    .flatMap(target -> pools.statefulSet(target).stream())
                    .forEach(set -> apply(failures, cluster, seen, set));
            failures.addAll(foreign.values());
        }
        followSpec(failures, cluster, Writer.AfterPods);
        budgets(failures, cluster, seen, plan);
        boolean stale = failures.stream().anyMatch(f -> f.kind() == ApplyFailure.Kind.StaleCache);
        if (!stale) {
            failures.addAll(actions.execute(cluster, plan.actions()));
        }
        if (!stale && !plan.elasticsearchSteps().isEmpty()) {
            elasticsearch.request(ResourceID.fromResource(cluster), plan.elasticsearchSteps());
        }
        return List.copyOf(failures);
    }

    private void removeShutdowns(ElasticCluster cluster, Plan plan) {
        if (!plan.shutdownRemovals().isEmpty()) {
            elasticsearch.request(ResourceID.fromResource(cluster), plan.shutdownRemovals());
        }
    }

    /** What a running cluster always needs: valid certificates, PodDisruptionBudgets, labels of volume claims. */
    private List<ApplyFailure> maintain(ElasticCluster cluster, Observation seen, Plan plan, Credentials credentials) {
        List<ApplyFailure> failures = new ArrayList<>();
        secrets(failures, cluster, credentials);
        budgets(failures, cluster, seen, plan);
        new PoolObjects(cluster, seen, plan.bootstrap().isOver(), registry)
                .withoutBootstrapSettings()
                .forEach(set -> apply(failures, cluster, seen, set));
        failures.addAll(actions.execute(cluster, plan.actions()));
        return List.copyOf(failures);
    }

    /** A podTemplate can contain anything: nothing is changed before the API server has accepted all in a dry run. */
    private List<ApplyFailure> dryRun(Plan plan, PoolObjects pools) {
        List<ApplyFailure> failures = new ArrayList<>();
        for (PoolTarget target : plan.pools()) {
            boolean overlaid =
                    target.pool().filter(p -> !p.podTemplate().isEmpty()).isPresent();
            if (overlaid) {
                pools.statefulSet(target)
                        .flatMap(applier::dryRun)
                        .map(f -> new ApplyFailure(
                                f.kind() == ApplyFailure.Kind.Rejected
                                        ? ApplyFailure.Kind.InvalidPodTemplate
                                        : f.kind(),
                                f.object(),
                                "spec.nodePools[" + target.name() + "].podTemplate: " + f.message()))
                        .ifPresent(failures::add);
            }
        }
        return failures;
    }

    private void applyPrerequisites(
            List<ApplyFailure> failures,
            ElasticCluster cluster,
            Observation seen,
            Plan plan,
            Credentials credentials,
            PoolObjects pools) {
        followSpec(failures, cluster, Writer.BeforePods);
        secrets(failures, cluster, credentials);
        ClusterObjects objects = new ClusterObjects(cluster);
        if (!plan.bootstrap().offer().isEmpty() && failures.isEmpty()) {
            apply(failures, cluster, objects.bootstrap(plan.bootstrap().offer()));
        }
        if (cluster.getSpec().placement().zoneKey() != null) {
            apply(failures, cluster, objects.zones(seen.zones()));
        }
        plan.pools().stream()
                .flatMap(target -> pools.revision(target).stream())
                .forEach(revision -> apply(failures, cluster, revision));
        plan.pools().stream()
                .flatMap(target -> pools.missingFiles(target).stream())
                .forEach(files -> apply(failures, cluster, files));
    }

    /** In order, up to the first that fails: a certificate must not exist before its certificate authority. */
    private void secrets(List<ApplyFailure> failures, ElasticCluster cluster, Credentials credentials) {
        for (Secret secret : credentials.secrets()) {
            Optional<ApplyFailure> failure = applier.apply(
                    cluster,
                    DesiredObject.of(Secret.class, secret),
                    credentials.stored().apply(secret.getMetadata().getName()));
            if (failure.isPresent()) {
                failures.add(failure.get());
                return;
            }
        }
    }

    private void followSpec(List<ApplyFailure> failures, ElasticCluster cluster, Writer writer) {
        ChildObjects.writtenBy(writer).forEach(child -> {
            if (child.wanted().test(cluster.getSpec())) {
                apply(failures, cluster, new ClusterObjects(cluster).of(child));
            } else {
                failures.addAll(actions.delete(cluster, child.kind(), child.nameFor(cluster)));
            }
        });
    }

    /** Until Elasticsearch was asked, they do not change: a restart of the operator has no effect on them. */
    private void budgets(List<ApplyFailure> failures, ElasticCluster cluster, Observation seen, Plan plan) {
        if (plan.evictionsAllowed().isEmpty()) {
            return;
        }
        List<String> leftovers = seen.statefulSets().stream()
                .map(Observation::poolOf)
                .filter(pool -> cluster.getSpec().pool(pool).isEmpty())
                .toList();
        Map<String, List<String>> budgets = DisruptionBudgets.pools(cluster, leftovers);
        // Deletes those of earlier groups first, because Kubernetes does not evict a pod that two budgets select.
        failures.addAll(actions.deleteOthers(cluster, PodDisruptionBudget.class, budgets.keySet()));
        ClusterObjects objects = new ClusterObjects(cluster);
        boolean allowed = plan.evictionsAllowed().get();
        budgets.forEach((name, pools) -> apply(failures, cluster, objects.budget(name, pools, allowed)));
    }

    private void apply(List<ApplyFailure> failures, ElasticCluster cluster, DesiredObject<?> wanted) {
        applier.apply(cluster, wanted).ifPresent(failures::add);
    }

    /** The number of nodes was planned for the observed StatefulSet. With another one, it could stop nodes that hold data. */
    private void apply(
            List<ApplyFailure> failures, ElasticCluster cluster, Observation seen, DesiredObject<StatefulSet> wanted) {
        Optional<StatefulSet> observed = seen.statefulSets().stream()
                .filter(set -> set.getMetadata().getName().equals(wanted.name()))
                .findFirst();
        applier.apply(cluster, wanted, observed).ifPresent(failures::add);
    }
}
