package dev.shardwright.cluster.actions;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.SecretRef;
import dev.shardwright.api.TrialPolicy;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.UserNames;
import dev.shardwright.base.kubernetes.apply.Applier;
import dev.shardwright.base.kubernetes.apply.DesiredObject;
import dev.shardwright.base.kubernetes.errors.ApplyFailure;
import dev.shardwright.base.kubernetes.pods.SharedPodTemplate;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.polls.ElasticsearchSteps;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import dev.shardwright.cluster.plan.context.Trials;
import dev.shardwright.cluster.plan.nodes.PoolTarget;
import dev.shardwright.cluster.resources.ChildObject.Writer;
import dev.shardwright.cluster.resources.ChildObjects;
import dev.shardwright.cluster.resources.DrillNetworkPolicy;
import dev.shardwright.cluster.resources.PoolStatefulSet;
import dev.shardwright.cluster.security.Credentials;
import dev.shardwright.cluster.users.plan.Accounts;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Does the steps that a plan allows. A failed step is reported, and only the steps that depend on it are skipped. */
public final class PlanExecutor {
    private final Applier applier;
    private final KubernetesActions actions;
    private final BudgetWriter budgets;
    private final ServiceWriter services;
    private final ClaimCheck claimCheck;
    private final ElasticsearchSteps elasticsearch;
    private final String registry;
    private final String operatorNamespace;

    /**
     * Creates an executor. {@code applier} applies objects, {@code actions} does the other steps, {@code claimCheck} is
     * used before a pool gets more nodes, {@code elasticsearch} requests changes of Elasticsearch, {@code registry}
     * has the official images, and {@code operatorNamespace} has the operator's pods.
     */
    public PlanExecutor(
            Applier applier,
            KubernetesActions actions,
            ClaimCheck claimCheck,
            ElasticsearchSteps elasticsearch,
            String registry,
            String operatorNamespace) {
        this.operatorNamespace = operatorNamespace;
        this.applier = applier;
        this.actions = actions;
        this.budgets = new BudgetWriter(applier, actions);
        this.services = new ServiceWriter(applier, actions);
        this.claimCheck = claimCheck;
        this.elasticsearch = elasticsearch;
        this.registry = registry;
    }

    /** Does the steps for one reconcile. Returns the steps that failed. */
    public List<ApplyFailure> act(ElasticCluster cluster, Observation seen, Plan plan, Credentials credentials) {
        Map<String, String> before = actions.secretVersions(cluster, credentials.secrets());
        List<ApplyFailure> failures = new ArrayList<>(steps(cluster, seen, plan, credentials));
        failures.addAll(new TrustSecretWriter(applier).write(cluster, seen, plan, credentials, failures.isEmpty()));
        actions.refreshSecrets(seen.pods(), before, actions.secretVersions(cluster, credentials.secrets()));
        return List.copyOf(failures);
    }

    private List<ApplyFailure> steps(ElasticCluster cluster, Observation seen, Plan plan, Credentials credentials) {
        if (!plan.mayAct()) {
            return withoutSpec(cluster, seen, plan, credentials);
        }
        List<ApplyFailure> failures = new ArrayList<>(dryRun(cluster, plan, pools(cluster, seen, plan)));
        if (!failures.isEmpty()) {
            failures.addAll(withoutSpec(cluster, seen, plan, credentials));
            return List.copyOf(failures);
        }
        Map<String, ApplyFailure> foreign = claimCheck.check(cluster, seen, plan.pools());
        if (seen.statefulSets().isEmpty()) {
            // A new cluster is not created with only some of its pools.
            failures.addAll(foreign.values());
        }
        // The revisions of the dry run are not used: a pod is refused until its service account exists.
        PoolObjects pools = pools(cluster, seen, plan);
        // Pods need all of these to start. A first master node that starts before the bootstrap offer exists would not
        // use it.
        applyPrerequisites(failures, cluster, seen, plan, credentials, pools);
        boolean podsCanStart = failures.isEmpty();
        if (podsCanStart) {
            plan.pools().stream()
                    .filter(target -> !foreign.containsKey(target.name()))
                    // A new pool would start with the earlier secure settings.
                    .filter(target -> target.pool().isEmpty() || !keepsKeystore(cluster, plan, credentials))
                    .flatMap(target -> pools.statefulSet(target).stream())
                    .forEach(set -> apply(failures, cluster, seen, set));
            failures.addAll(foreign.values());
        }
        Trials trials = podsCanStart ? plan.trials() : plan.trials().withoutSteps();
        failures.addAll(actions.runTrials(cluster, seen, trials, pools));
        failures.addAll(services.write(cluster, seen, AwaitedData.isMissing(cluster, seen, plan.bootstrap())));
        if (!limitsClients(cluster)) {
            networkPolicy(failures, cluster);
        }
        failures.addAll(budgets.write(cluster, seen, plan));
        boolean stale = failures.stream().anyMatch(f -> f.kind() == ApplyFailure.Kind.StaleCache);
        if (!stale) {
            failures.addAll(actions.execute(cluster, plan.actions()));
            failures.addAll(services.labelPods(cluster, seen));
        }
        if (!stale && !plan.elasticsearchSteps().isEmpty()) {
            elasticsearch.request(ResourceID.fromResource(cluster), plan.elasticsearchSteps());
        }
        return List.copyOf(failures);
    }

    private static boolean keepsKeystore(ElasticCluster cluster, Plan plan, Credentials credentials) {
        return (plan.trials().holdSecureSettings() || plan.upgrade().keepsTemplates())
                && credentials.changesKeystore(cluster);
    }

    private PoolObjects pools(ElasticCluster cluster, Observation seen, Plan plan) {
        return new PoolObjects(cluster, seen, plan.bootstrap().isOver(), registry, actions::refusal);
    }

    /** The steps while the spec is not applied. Kubernetes still evicts pods, and starts them on other hosts. */
    private List<ApplyFailure> withoutSpec(
            ElasticCluster cluster, Observation seen, Plan plan, Credentials credentials) {
        if (!plan.stepsWithoutSpec().isEmpty()) {
            elasticsearch.request(ResourceID.fromResource(cluster), plan.stepsWithoutSpec());
        }
        List<ApplyFailure> failures = new ArrayList<>(
                plan.mayMaintain() ? maintain(cluster, seen, plan, credentials) : budgets.update(cluster, seen, plan));
        if (!plan.mayMaintain()) {
            endRevokedLogins(cluster, credentials).ifPresent(failures::add);
        }
        failures.addAll(actions.runTrials(cluster, seen, plan.trials().withoutSteps(), pools(cluster, seen, plan)));
        seen.statefulSets().forEach(actions::markIgnoredRestart);
        if (hasZonesForPods(cluster, seen)) {
            apply(failures, cluster, new ClusterObjects(cluster).zones(seen.zones()));
        }
        return List.copyOf(failures);
    }

    /** A pause must not extend the access of an ElasticUser. If the accounts are not known, nothing ends. */
    private Optional<ApplyFailure> endRevokedLogins(ElasticCluster cluster, Credentials credentials) {
        return credentials
                .stored()
                .apply(UserNames.accounts(cluster.getMetadata().getName()))
                .filter(secret -> Ownership.isOurs(cluster, secret))
                .flatMap(Accounts::in)
                .flatMap(accounts -> credentials.realmWithoutRevoked(cluster, accounts.logins(cluster)))
                .flatMap(realm -> applier.apply(
                        cluster,
                        DesiredObject.of(Secret.class, realm),
                        credentials.stored().apply(realm.getMetadata().getName())));
    }

    /** The zones were read for the key in the spec. New pods may still have another key. */
    private static boolean hasZonesForPods(ElasticCluster cluster, Observation seen) {
        List<String> keys = seen.statefulSets().stream()
                .flatMap(set -> PoolStatefulSet.zoneKey(set).stream())
                .distinct()
                .toList();
        return !seen.zones().isEmpty()
                && keys.size() == 1
                && keys.getFirst().equals(cluster.getSpec().placement().zoneKey());
    }

    /** What a running cluster always needs: valid certificates, PodDisruptionBudgets, labels of volume claims. */
    private List<ApplyFailure> maintain(ElasticCluster cluster, Observation seen, Plan plan, Credentials credentials) {
        List<ApplyFailure> failures = new ArrayList<>();
        secrets(
                failures,
                cluster,
                credentials,
                cluster.getSpec().update().trial() != TrialPolicy.Never && credentials.changesKeystore(cluster));
        failures.addAll(budgets.write(cluster, seen, plan));
        pools(cluster, seen, plan).withoutSpec().forEach(set -> apply(failures, cluster, seen, set));
        failures.addAll(actions.execute(cluster, plan.actions()));
        return List.copyOf(failures);
    }

    /** A podTemplate can contain anything: nothing is changed before the API server has accepted all in a dry run. */
    private List<ApplyFailure> dryRun(ElasticCluster cluster, Plan plan, PoolObjects pools) {
        List<ApplyFailure> failures = new ArrayList<>();
        for (PoolTarget planned : plan.pools()) {
            PoolTarget target = afterTrial(planned, plan);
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
                                SharedPodTemplate.field(cluster, target.name()) + ": " + f.message()))
                        .ifPresent(failures::add);
            }
        }
        return failures;
    }

    /** A StatefulSet gets its template only after the trial. An invalid one is reported as such before that starts. */
    private static PoolTarget afterTrial(PoolTarget target, Plan plan) {
        return plan.trials().starting().stream()
                .filter(pool -> target.pool().isEmpty() && pool.name().equals(target.name()))
                .findFirst()
                .map(pool -> new PoolTarget(
                        pool.name(), Optional.of(pool), Optional.empty(), target.replicas(), Optional.empty()))
                .orElse(target);
    }

    private void applyPrerequisites(
            List<ApplyFailure> failures,
            ElasticCluster cluster,
            Observation seen,
            Plan plan,
            Credentials credentials,
            PoolObjects pools) {
        followSpec(failures, cluster);
        secrets(failures, cluster, credentials, keepsKeystore(cluster, plan, credentials));
        ClusterObjects objects = new ClusterObjects(cluster);
        if (limitsClients(cluster)) {
            // If it is refused, no node starts with a port that is open to all.
            networkPolicy(failures, cluster);
        }
        if (!plan.bootstrap().offer().isEmpty() && failures.isEmpty()) {
            apply(failures, cluster, objects.bootstrap(plan.bootstrap().offer()));
        }
        if (cluster.getSpec().placement().zoneKey() != null) {
            apply(failures, cluster, objects.zones(seen.zones()));
        }
        if (failures.isEmpty()) {
            plan.pools().stream()
                    .flatMap(target -> target.pool().flatMap(pools::whyUndecided).stream())
                    .findFirst()
                    .ifPresent(failures::add);
        }
        if (failures.isEmpty()) {
            plan.pools().stream()
                    .flatMap(target -> pools.revision(target).stream())
                    .forEach(revision -> apply(failures, cluster, revision));
        }
        plan.pools().stream()
                .flatMap(target -> pools.missingFiles(target).stream())
                .forEach(files -> apply(failures, cluster, files));
    }

    /** In order, up to the first that fails: a certificate must not exist before its certificate authority. */
    private void secrets(
            List<ApplyFailure> failures, ElasticCluster cluster, Credentials credentials, boolean keepsKeystore) {
        for (Secret secret : credentials.toWrite(cluster, keepsKeystore)) {
            Optional<ApplyFailure> failure = applier.apply(
                    cluster,
                    DesiredObject.of(Secret.class, secret),
                    credentials.stored().apply(secret.getMetadata().getName()));
            if (failure.isPresent()) {
                failures.add(failure.get());
                return;
            }
        }
        String generated = Names.elasticUser(cluster.getMetadata().getName());
        if (new SecretRef(generated).equals(cluster.getSpec().auth().elasticUser())) {
            failures.addAll(actions.release(cluster, generated));
        }
    }

    private static boolean limitsClients(ElasticCluster cluster) {
        return DrillNetworkPolicy.isFor(cluster)
                || cluster.getSpec().networkPolicy().httpFrom() != null;
    }

    private void networkPolicy(List<ApplyFailure> failures, ElasticCluster cluster) {
        DesiredObject<NetworkPolicy> policy = new ClusterObjects(cluster).networkPolicy(operatorNamespace);
        if (cluster.getSpec().networkPolicy().disabled() && !DrillNetworkPolicy.isFor(cluster)) {
            failures.addAll(actions.delete(cluster, NetworkPolicy.class, policy.name()));
        } else {
            apply(failures, cluster, policy);
        }
    }

    private void followSpec(List<ApplyFailure> failures, ElasticCluster cluster) {
        ChildObjects.writtenBy(Writer.BeforePods).forEach(child -> {
            if (child.wanted().test(cluster.getSpec())) {
                apply(failures, cluster, new ClusterObjects(cluster).of(child));
            } else {
                failures.addAll(actions.delete(cluster, child.kind(), child.nameFor(cluster)));
            }
        });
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
