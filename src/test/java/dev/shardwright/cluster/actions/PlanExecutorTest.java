package dev.shardwright.cluster.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpecBuilder;
import dev.shardwright.api.NetworkPolicySpec;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.apply.Applier;
import dev.shardwright.base.kubernetes.cache.Children;
import dev.shardwright.base.kubernetes.errors.ApplyFailure;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.World;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.PendingDeletions;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.resources.PoolStatefulSet;
import dev.shardwright.cluster.resources.pod.SuspendedPod;
import dev.shardwright.cluster.security.Credentials;
import dev.shardwright.cluster.security.CredentialsManager;
import dev.shardwright.cluster.security.keystore.RepositoryKeys.RepositoryNeeds;
import dev.shardwright.cluster.security.realm.RealmAdditions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cache can change between the observation and the writes of one reconcile. */
class PlanExecutorTest {
    private final List<NetworkPolicy> policies = new ArrayList<>();
    private final Scene scene = Scene.running("master 3 master", "data 2 data");
    private final Map<String, Secret> secrets = new HashMap<>();
    private final List<String> appliedKinds = new ArrayList<>();
    private Optional<KubernetesClientException> answerForPods = Optional.empty();
    private StatefulSet live = Scene.running("master 3 master", "data 5 data")
            .statefulSets(set -> set.getMetadata().setResourceVersion("newer"))
            .observe()
            .statefulSet("data")
            .orElseThrow();

    @Test
    void statefulSetThatWasNotObservedKeepsItsNodes() {
        assertThat(act(scene.withoutStatefulSet("data")))
                .extracting(ApplyFailure::kind)
                .containsExactly(ApplyFailure.Kind.StaleCache);
        assertThat(live.getSpec().getReplicas()).isEqualTo(5);
    }

    @Test
    void statefulSetThatGrewAfterTheObservationKeepsItsNodes() {
        assertThat(act(scene.statefulSets(set -> set.getMetadata().setResourceVersion("older"))))
                .extracting(ApplyFailure::object)
                .containsExactly("StatefulSet es-data");
        assertThat(live.getSpec().getReplicas()).isEqualTo(5);
    }

    @Test
    void secretThatAppearsDuringAReconcileKeepsItsKeys() {
        Secret existing = credentials().secrets().getFirst();
        Credentials withNewKeys = credentials();
        secrets.put(existing.getMetadata().getName(), existing);
        act(scene.statefulSets(set -> set.getMetadata().setResourceVersion("older")), withNewKeys);
        assertThat(secrets.values()).containsExactly(existing);
    }

    @Test
    void suspensionAddsOnlyItsContainerToTheExistingTemplateAndLeavesNothingBehind() {
        scene.changed().behind("data").wants("master 3 master", "data 4 data");
        live = PoolStatefulSet.withOffer(scene.observe().statefulSet("data").orElseThrow(), true);
        PodTemplateSpec before = live.getSpec().getTemplate();

        suspend("es-data-1");
        PodSpec pod = live.getSpec().getTemplate().getSpec();
        assertThat(SuspendedPod.in(live)).contains("es-data-1");
        assertThat(live.getSpec().getReplicas()).isEqualTo(2);
        assertThat(pod.getInitContainers().getLast().getVolumeMounts())
                .containsAll(pod.getContainers().getFirst().getVolumeMounts());

        scene.statefulSets(set -> set.setSpec(Observation.poolOf(set).equals("data") ? live.getSpec() : set.getSpec()));
        suspend("es-master-0");
        assertThat(live.getSpec().getTemplate()).isEqualTo(before);
    }

    @Test
    void secretsAreWrittenWhileAWebhookForPodsIsDown() {
        answerForPods = Optional.of(new KubernetesClientException("failed calling webhook", 500, null));
        scene.behind("data").wantsInPool("data", "podTemplate: {spec: {priorityClassName: high}}");

        assertThat(act(scene, credentials())).extracting(ApplyFailure::kind).contains(ApplyFailure.Kind.Transient);
        assertThat(secrets).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            serviceaccount "search" not found           | true
            no PriorityClass with name high was found   | true
            maximum memory usage per Container is 600Mi | true
            exceeded quota: team, requested: pods=1, used: pods=3, limited: pods=3 | false
            denied request: a pod needs an owner        | false
            """)
    void newClusterStoresNoRevisionWhileKubernetesRefusesAllPods(String refusal, boolean waits) {
        answerForPods = Optional.of(new KubernetesClientException(refusal, 403, null));
        ElasticCluster cluster = Fixtures.clusterOfPool("config: {}");
        Observation seen = new World(cluster).observe();

        List<ApplyFailure> failures =
                executor().act(cluster, seen, Planner.plan(cluster, seen, Fixtures.NOW), Fixtures.noCredentials());

        assertThat(appliedKinds.contains("ControllerRevision")).isEqualTo(!waits);
        assertThat(failures.stream()
                        .anyMatch(failure -> failure.reason().isPresent()
                                && failure.message().contains(refusal)))
                .isEqualTo(waits);
    }

    /** The temporary cluster of an earlier release can have a disabled policy. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void clusterOfADrillAdmitsOnlyItsNodesAndTheOperator(boolean isDisabled) throws IOException {
        Deployment operator =
                Serialization.unmarshal(Files.readString(Path.of("deploy/base/deployment.yaml")), Deployment.class);
        List<NetworkPolicyIngressRule> rules = ingress("SnapshotSchedule", isDisabled);
        assertThat(rules).hasSize(2);
        assertThat(rules.getFirst().getFrom())
                .satisfiesExactly(
                        nodes -> {
                            assertThat(nodes.getNamespaceSelector()).isNull();
                            assertThat(nodes.getPodSelector().getMatchLabels()).isEqualTo(Labels.selector("es"));
                        },
                        own -> {
                            assertThat(own.getNamespaceSelector().getMatchLabels())
                                    .isEqualTo(Map.of("kubernetes.io/metadata.name", "operators"));
                            assertThat(own.getPodSelector())
                                    .isEqualTo(operator.getSpec().getSelector());
                        });
        assertThat(rules.getLast().getPorts())
                .extracting(port -> port.getPort().getIntVal())
                .containsExactly(9399);
    }

    @Test
    void clusterOfAnotherOwnerStaysOpenToClients() {
        assertThat(ingress("Migration", false).getLast().getPorts())
                .anyMatch(port -> port.getPort().getIntVal() == 9200);
    }

    private List<NetworkPolicyIngressRule> ingress(String kindOfOwner, boolean isDisabled) {
        ElasticCluster cluster = scene.wanted();
        cluster.setSpec(ElasticClusterSpecBuilder.builder(cluster.getSpec())
                .networkPolicy(new NetworkPolicySpec(isDisabled, null))
                .build());
        cluster.getMetadata()
                .setOwnerReferences(List.of(new OwnerReferenceBuilder()
                        .withApiVersion("shardwright.dev/v1alpha1")
                        .withKind(kindOfOwner)
                        .build()));
        executor().act(cluster, scene.observe(), scene.plan(), Fixtures.noCredentials());
        assertThat(policies).hasSize(1);
        return policies.getFirst().getSpec().getIngress();
    }

    private void suspend(String node) {
        ElasticCluster cluster = scene.wanted();
        cluster.getMetadata().setAnnotations(Map.of(Labels.SUSPEND, node));
        Observation seen = scene.observe();
        executor().act(cluster, seen, Planner.plan(cluster, seen, Fixtures.NOW), Fixtures.noCredentials());
    }

    private Credentials credentials() {
        return new CredentialsManager()
                .reconcile(
                        scene.wanted(),
                        name -> Optional.ofNullable(secrets.get(name)),
                        name -> Optional.empty(),
                        name -> Optional.empty(),
                        RepositoryNeeds.NONE,
                        RealmAdditions.NONE,
                        Set.of(),
                        Optional.empty(),
                        false,
                        Fixtures.NOW);
    }

    private List<ApplyFailure> act(Scene observed) {
        return act(observed, Fixtures.noCredentials());
    }

    private List<ApplyFailure> act(Scene observed, Credentials credentials) {
        return executor().act(observed.wanted(), observed.observe(), observed.plan(), credentials);
    }

    private PlanExecutor executor() {
        Kubernetes kubernetes = new Kubernetes();
        return new PlanExecutor(
                new Applier(kubernetes, kubernetes, (about, from, to) -> {}),
                new KubernetesActions(kubernetes, kubernetes, new PendingDeletions()),
                new ClaimCheck(kubernetes, kubernetes),
                (cluster, steps) -> {},
                "registry.example",
                "operators");
    }

    /** An API server and a cache that store only Secrets and the StatefulSet of the pool data. */
    private final class Kubernetes extends NoKubernetes implements Children {
        @Override
        public <T extends HasMetadata> T dryRunCreation(T object) {
            if (answerForPods.isPresent()) {
                throw answerForPods.get();
            }
            return object;
        }

        @Override
        public <T extends HasMetadata> T patchMetadata(
                T object, Map<String, String> labels, Map<String, String> annotations) {
            return object;
        }

        @Override
        public <T extends HasMetadata> T apply(T object) {
            appliedKinds.add(object.getKind());
            if (object instanceof NetworkPolicy policy) {
                policies.add(policy);
            } else if (object instanceof Secret secret) {
                if (secret.getMetadata().getResourceVersion() != null
                        && read(secret).isPresent()) {
                    throw new KubernetesClientException("the object has been modified", 409, null);
                }
                secrets.put(secret.getMetadata().getName(), secret);
            } else if (object instanceof StatefulSet set && read(set).isPresent()) {
                String version = set.getMetadata().getResourceVersion();
                if (version != null && !version.equals(live.getMetadata().getResourceVersion())) {
                    throw new KubernetesClientException("the object has been modified", 409, null);
                }
                live = set;
            }
            return object;
        }

        @Override
        @SuppressWarnings("unchecked") // An object has its own class.
        public <T extends HasMetadata> Optional<T> read(T like) {
            return get((Class<T>) like.getClass(), "", like.getMetadata().getName());
        }

        @Override
        public <T extends HasMetadata> Optional<T> get(Class<T> kind, String namespace, String name) {
            return Optional.<HasMetadata>ofNullable(name.equals("es-data") ? live : secrets.get(name))
                    .filter(kind::isInstance)
                    .map(kind::cast);
        }

        @Override
        public <T extends HasMetadata> List<T> list(Class<T> kind, ElasticCluster cluster) {
            return List.of();
        }

        @Override
        public <T extends HasMetadata> void remember(Class<T> kind, T written, Optional<T> before) {}
    }
}
