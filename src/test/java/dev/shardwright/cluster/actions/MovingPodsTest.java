package dev.shardwright.cluster.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth.Status;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchStep;
import dev.shardwright.base.elasticsearch.cluster.NodeHealth;
import dev.shardwright.base.kubernetes.apply.Applier;
import dev.shardwright.base.kubernetes.cache.Children;
import dev.shardwright.cluster.Answer;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Pods;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.UnhealthyScene;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.PendingDeletions;
import dev.shardwright.cluster.plan.Plan;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the operator writes so that pods can move between hosts: disruption budgets, zones and registrations. */
class MovingPodsTest {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();
    private static final String ZONES = "placement: {zoneKey: topology.kubernetes.io/zone}";

    private final Map<String, PodDisruptionBudget> budgets = new TreeMap<>();
    private final List<Map<String, List<String>>> afterEachWrite = new ArrayList<>();
    private final List<ElasticsearchStep> steps = new ArrayList<>();
    private final Map<String, String> zones = new TreeMap<>();
    private String refused = "";

    private static Scene three() {
        return Scene.running("master 3 master", "data 3 data").answers(a -> a.shutdowns());
    }

    private static Scene crashing(Scene scene, String node) {
        return scene.pod(node, pod -> pod.crashing(1, "Error", "unknown setting"))
                .answers(a -> a.without(node));
    }

    @ParameterizedTest
    @ValueSource(strings = {"data_hot,data_content", "data_warm", "data_cold", "data_frozen"})
    void allDataRolesShareOneBudget(String roles) {
        act(Scene.running("master 1 master", "data 1 data", "tier 1 " + roles));
        assertThat(pools()).isEqualTo(Map.of("es-data", List.of("data", "tier"), "es-master", List.of("master")));
    }

    @Test
    void replacedPoolsShareTheBudgetOfTheirSuccessors() {
        act(three().wants("new-master 3 master", "new-data 3 data"));
        assertThat(pools())
                .isEqualTo(Map.of(
                        "es-new-data", List.of("data", "new-data"), "es-new-master", List.of("master", "new-master")));
    }

    @Test
    void rolesOfRunningPodsCountWhileTheSpecIsRefused() {
        act(Scene.running("a 3 master,data", "b 2 data").wants("a 3 master", "b 2 data"));
        assertThat(pools()).isEqualTo(Map.of("es-a", List.of("a", "b")));
    }

    @Test
    void everyPodKeepsABudgetWhileGroupsChange() {
        Scene apart = Scene.running("a 3 master", "b 2 data", "c 2 ingest");
        Scene withA = Scene.running("a 3 master,ingest", "b 2 data", "c 2 ingest");
        Scene withB = Scene.running("a 3 master", "b 2 data,ingest", "c 2 ingest");
        act(apart);
        afterEachWrite.clear();
        List.of(withA, withB, withA, apart).forEach(this::act);
        assertThat(afterEachWrite).isNotEmpty().allSatisfy(state -> assertThat(
                        state.values().stream().flatMap(List::stream))
                .contains("a", "b", "c"));
        assertThat(pools()).isEqualTo(Map.of("es-a", List.of("a"), "es-b", List.of("b"), "es-c", List.of("c")));
        afterEachWrite.clear();
        act(apart);
        assertThat(afterEachWrite).isEmpty();
    }

    @Test
    void budgetStaysIfItsSuccessorIsRefused() {
        act(three());
        refused = "es-new";
        act(three().wants("master 3 master", "new 3 data"));
        assertThat(pools()).containsEntry("es-data", List.of("data"));
    }

    @Test
    void budgetsCloseBeforeTheOperatorStopsANode() {
        Scene restarting = three().changed();
        assertThat(restarting.steps()).hasAtLeastOneElementOfType(ElasticsearchStep.RegisterRestart.class);
        act(restarting);
        assertThat(data().getMaxUnavailable().getIntVal()).isZero();
    }

    @Test
    void nodesOfARemovedPoolDoNotHideAMissingNode() {
        Scene scene = Scene.running("master 3 master", "data 2 data", "old 2 data")
                .wants("master 3 master", "data 2 data")
                .with("paused: true")
                .answers(a -> a.without("es-data-0"));
        assertThat(scene.plan().evictionsAllowed()).contains(false);
    }

    @Test
    void budgetsFollowTheHealthWhilePaused() {
        act(three());
        act(three().with("paused: true").answers(a -> a.health(Status.YELLOW)));
        assertThat(data().getMaxUnavailable().getIntVal()).isZero();
        budgets.clear();
        act(three().with("paused: true"));
        assertThat(budgets).as("deleted by the user").isEmpty();
    }

    @Test
    void crashingPodCanBeEvictedAndNoOther() {
        act(crashing(three(), "es-data-2"));
        assertThat(data().getUnhealthyPodEvictionPolicy()).isEqualTo("AlwaysAllow");
        assertThat(data().getMaxUnavailable().getIntVal()).isZero();
        assertThat(budgets.get("es-master").getSpec().getUnhealthyPodEvictionPolicy())
                .isNull();
        act(three());
        assertThat(data().getUnhealthyPodEvictionPolicy()).isNull();
    }

    @Test
    void onlyNodeCanBeEvictedWhenItCrashes() {
        act(crashing(Scene.running("data 1 master,data"), "es-data-0")
                .facts(Fixtures.failedPoll(FailureKind.NO_ENDPOINT)));
        assertThat(data().getUnhealthyPodEvictionPolicy()).isEqualTo("AlwaysAllow");
    }

    @Test
    void memberWithAnUnreadySidecarStaysProtected() {
        act(crashing(three(), "es-data-2").pod("es-data-1", Pods::readyBesideBrokenHelper));
        assertThat(data().getUnhealthyPodEvictionPolicy()).isNull();
    }

    @Test
    void nodeIsProtectedUntilItHasStartedAndIsLate() {
        act(notJoinedFor(10));
        assertThat(data().getUnhealthyPodEvictionPolicy()).isNull();
        act(notJoinedFor(600));
        assertThat(data().getUnhealthyPodEvictionPolicy()).isNull();
        act(UnhealthyScene.answering(notJoinedFor(600), "es-data-2", NodeHealth.State.NO_MASTER, 60));
        assertThat(data().getUnhealthyPodEvictionPolicy()).isEqualTo("AlwaysAllow");
    }

    private static Scene notJoinedFor(int seconds) {
        return three().pod(
                        "es-data-2",
                        pod -> pod.runningSince(
                                Fixtures.NOW.minusSeconds(seconds).toString()))
                .answers(a -> a.without("es-data-2"));
    }

    @Test
    void nodesThatBecomeUnreadyAreProtectedWithoutAnAnswerOfElasticsearch() {
        act(crashing(three(), "es-data-2"));
        act(crashing(three(), "es-data-2").pod("es-data-1", Pods::running).facts(ElasticsearchFacts.NONE));
        assertThat(data().getUnhealthyPodEvictionPolicy()).isNull();
    }

    @Test
    void zoneOfANewHostIsWrittenWhilePaused() {
        act(three().with(ZONES).with("paused: true").zone("es-data-0", "z1"));
        assertThat(zones).containsEntry("host-of-es-data-0", "z1");
    }

    @Test
    void zoneOfANewHostIsWrittenWhileTheSpecIsRefused() {
        Scene scene = three().with(ZONES).zone("es-data-0", "z1");
        act(scene, scene.planWithProblem("no Secret"));
        assertThat(zones).containsEntry("host-of-es-data-0", "z1");
    }

    @Test
    void zonesStayIfTheyCannotBeReadOrAreThoseOfAnotherKey() {
        zones.put("host", "z1");
        act(three().with(ZONES).with("paused: true"));
        act(three().behind("master")
                .behind("data")
                .wantsWith(ZONES)
                .with("paused: true")
                .zone("es-data-0", "z2"));
        assertThat(zones).isEqualTo(Map.of("host", "z1"));
    }

    @Test
    void evictedNodeIsRegisteredWhileTheSpecIsRefused() {
        Scene scene = three().pod("es-data-1", pod -> pod.ready().leaving());
        act(scene, scene.planWithProblem("no Secret"));
        assertThat(steps)
                .singleElement()
                .isInstanceOfSatisfying(ElasticsearchStep.RegisterRestart.class, step -> assertThat(step.nodeId())
                        .isEqualTo(Answer.id("es-data-1")));
    }

    private PodDisruptionBudgetSpec data() {
        return budgets.get("es-data").getSpec();
    }

    private Map<String, List<String>> pools() {
        Map<String, List<String>> pools = new TreeMap<>();
        budgets.forEach((name, budget) -> pools.put(
                name,
                budget.getSpec().getSelector().getMatchExpressions().getFirst().getValues()));
        return pools;
    }

    private void act(Scene scene) {
        act(scene, scene.plan());
    }

    private void act(Scene scene, Plan plan) {
        Kubernetes kubernetes = new Kubernetes();
        new PlanExecutor(
                        new Applier(kubernetes, kubernetes, (about, from, to) -> {}),
                        new KubernetesActions(kubernetes, kubernetes, new PendingDeletions()),
                        new ClaimCheck(kubernetes, kubernetes),
                        (cluster, requested) -> steps.addAll(requested),
                        "registry.example",
                        "default")
                .act(scene.wanted(), scene.observe(), plan, Fixtures.noCredentials());
    }

    /** An API server and a cache that store only budgets and zones. */
    private final class Kubernetes extends NoKubernetes implements Children {
        @Override
        public <T extends HasMetadata> T dryRunCreation(T object) {
            return object;
        }

        @Override
        public <T extends HasMetadata> T apply(T object) {
            String name = object.getMetadata().getName();
            if (object instanceof PodDisruptionBudget budget) {
                if (name.equals(refused)) {
                    throw new KubernetesClientException("exceeded quota", 403, null);
                }
                PodDisruptionBudget stored = JSON.clone(budget);
                stored.getMetadata().setUid(name);
                stored.getMetadata().setResourceVersion(String.valueOf(afterEachWrite.size()));
                budgets.put(name, stored);
                afterEachWrite.add(pools());
            } else if (object instanceof ConfigMap map && name.endsWith("zones")) {
                zones.clear();
                zones.putAll(map.getData());
            }
            return object;
        }

        @Override
        public <T extends HasMetadata> T patchMetadata(
                T object, Map<String, String> labels, Map<String, String> annotations) {
            return object;
        }

        @Override
        public void delete(HasMetadata object) {
            if (object instanceof PodDisruptionBudget) {
                budgets.remove(object.getMetadata().getName());
                afterEachWrite.add(pools());
            }
        }

        @Override
        public <T extends HasMetadata> Optional<T> read(T like) {
            return Optional.empty();
        }

        @Override
        public <T extends HasMetadata> Optional<T> get(Class<T> kind, String namespace, String name) {
            return Optional.ofNullable(budgets.get(name))
                    .filter(kind::isInstance)
                    .map(kind::cast);
        }

        @Override
        public <T extends HasMetadata> List<T> list(Class<T> kind, ElasticCluster cluster) {
            return budgets.values().stream()
                    .filter(kind::isInstance)
                    .map(kind::cast)
                    .toList();
        }

        @Override
        public <T extends HasMetadata> void remember(Class<T> kind, T written, Optional<T> before) {}
    }
}
