package dev.shardwright.cluster.plan.steps;

import static dev.shardwright.base.elasticsearch.settings.PartialResults.EQL;
import static dev.shardwright.base.elasticsearch.settings.PartialResults.ESQL;
import static dev.shardwright.base.elasticsearch.settings.PartialResults.SEARCH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatusBuilder;
import dev.shardwright.base.elasticsearch.answer.FlatSettings;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchStep;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchStep.RegisterRestart;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchStep.TurnOffPartialResults;
import dev.shardwright.base.elasticsearch.cluster.WriteBlocks;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import dev.shardwright.cluster.Answer;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Pods;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.plan.rules.NodeRule;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartialResultsPlannerTest {
    private static final String NODE = "es-data-2";
    private static final String HOLD = "cluster.metadata.shardwright_restart";
    private static final String RECEIPT = "cluster.metadata.shardwright.held.";
    private static final ElasticsearchStep OFF = step(Set.of(SEARCH), Set.of(), false);
    private static final ElasticsearchStep ON = step(Set.of(), Set.of(SEARCH), false);
    private static final Map<String, String> OURS = Map.of(SEARCH, "false", RECEIPT + SEARCH, "false", HOLD, SEARCH);
    private static final Map<String, String> ALL = Map.of(SEARCH, "true", ESQL, "true", EQL, "true");

    private static ElasticsearchStep step(Set<String> off, Set<String> released, boolean isPersistent) {
        Map<String, Optional<String>> changes = changes(off, released);
        return new TurnOffPartialResults(
                off, isPersistent ? new SettingsUpdate(changes, Map.of()) : new SettingsUpdate(Map.of(), changes));
    }

    private static Map<String, Optional<String>> changes(Set<String> off, Set<String> released) {
        Map<String, Optional<String>> changes = new HashMap<>();
        for (String prefix : List.of("", RECEIPT)) {
            off.forEach(key -> changes.put(prefix + key, Optional.of("false")));
            released.forEach(key -> changes.put(prefix + key, Optional.empty()));
        }
        changes.put(HOLD, Optional.of(String.join(",", new TreeSet<>(off))).filter(list -> !list.isEmpty()));
        return changes;
    }

    private static Scene cluster(
            Map<String, String> persistent, Map<String, String> temporary, Map<String, String> defaults) {
        return withSettings(Scene.running("master 3 master", "data 3 data"), persistent, temporary, defaults);
    }

    private static Scene withSettings(
            Scene scene, Map<String, String> persistent, Map<String, String> temporary, Map<String, String> defaults) {
        return scene.answers(a -> a.partialResults(PartialResults.of(
                new FlatSettings(persistent), new FlatSettings(temporary), new FlatSettings(defaults))));
    }

    private static Scene usual() {
        return cluster(Map.of(), Map.of(), Map.of(SEARCH, "true"));
    }

    private static Scene turnedOff() {
        return cluster(Map.of(), OURS, Map.of());
    }

    private static String ago(int seconds) {
        return Fixtures.NOW.minusSeconds(seconds).toString();
    }

    private static List<ElasticsearchStep> steps(Scene scene, UnaryOperator<ElasticClusterStatusBuilder> status) {
        ElasticCluster cluster = scene.wanted();
        cluster.setStatus(status.apply(ElasticClusterStatusBuilder.builder(cluster.getStatus()))
                .build());
        return Planner.plan(cluster, scene.observe(), Fixtures.NOW).elasticsearchSteps();
    }

    private static List<ElasticsearchStep> stalledFor(int seconds, Scene scene) {
        return steps(
                scene,
                status -> status.conditions(List.of(new ConditionBuilder()
                        .withType("Stalled")
                        .withStatus("True")
                        .withReason("NoProgress")
                        .withLastTransitionTime(ago(seconds))
                        .build())));
    }

    private static Scene startingFor(int seconds) {
        return turnedOff()
                .pod(NODE, pod -> pod.createdAt(ago(seconds)).running())
                .answers(a -> a.without(NODE));
    }

    @Test
    void aNodeWithShardsStopsOnlyWhenPartialResultsAreOff() {
        Scene before = usual().changed();
        assertThat(before.blockedBy(NODE)).contains(NodeRule.PartialResultsAllowed);
        assertThat(before.replaced()).isEmpty();
        assertThat(before.steps()).containsExactly(OFF);

        Scene after = turnedOff().changed();
        assertThat(after.replaced()).containsExactly(NODE);
        assertThat(after.steps()).isEmpty();
    }

    @Test
    void theSettingIsSentBeforeTheRegistration() {
        assertThat(usual().changed().answers(Answer::shutdowns).steps())
                .hasExactlyElementsOfTypes(TurnOffPartialResults.class, RegisterRestart.class);
    }

    @Test
    void anEvictionTurnsThemOffAlsoWhileTheSpecIsNotApplied() {
        Scene evicted = usual().pod(NODE, pod -> pod.ready().leaving());
        assertThat(evicted.planWithProblem("a Secret is missing").stepsWithoutSpec())
                .containsExactly(OFF);
    }

    @Test
    void nothingChangesBetweenRestarts() {
        assertThat(usual().steps()).isEmpty();
        assertThat(usual().answers(a -> a.health(ClusterHealth.Status.RED)).steps())
                .as("a red index")
                .isEmpty();
        assertThat(usual().away(NODE).steps()).as("a crash").isEmpty();
        assertThat(usual().wants("master 3 master", "data 4 data").steps())
                .as("a new node")
                .isEmpty();
        assertThat(usual().changed()
                        .answers(a -> a.health(ClusterHealth.Status.RED))
                        .steps())
                .as("a restart that waits")
                .isEmpty();
    }

    @Test
    void aNodeWithoutShardsNeedsNothing() {
        Scene scene = usual().changed().current("es-data-0", "es-data-1", NODE);
        assertThat(scene.replaced()).hasSize(1);
        assertThat(scene.steps()).isEmpty();
    }

    @Test
    void theyStayOffUntilTheNodeIsBack() {
        assertThat(turnedOff().away(NODE).steps()).isEmpty();
        assertThat(startingFor(3600).steps()).as("a slow start").isEmpty();
        assertThat(turnedOff().pod(NODE, Pods::running).steps()).isEmpty();
        assertThat(turnedOff().steps()).containsExactly(ON);
    }

    @Test
    void theyStayOffWhileItOpensItsShardsButNotForAnIndexThatStaysRed() {
        UnaryOperator<Scene> red = scene -> scene.answers(a -> a.health(ClusterHealth.Status.RED));
        assertThat(red.apply(turnedOff())
                        .pod(NODE, pod -> pod.readySince(ago(30)))
                        .steps())
                .isEmpty();
        assertThat(red.apply(turnedOff())
                        .pod(NODE, pod -> pod.readySince(ago(90)))
                        .steps())
                .containsExactly(ON);
    }

    @ParameterizedTest
    @ValueSource(strings = {"all 1 master,data", "master 1 master;data 2 data", "all 2 master,data"})
    void theyArePersistentIfARestartCanLeaveNoMaster(String pools) {
        Scene scene = withSettings(Scene.running(pools.split(";", -1)), Map.of(), Map.of(), Map.of(SEARCH, "true"));
        assertThat(scene.steps()).isEmpty();
        assertThat(scene.changed().steps()).containsExactly(step(Set.of(SEARCH), Set.of(), true));
    }

    @Test
    void theOnlyMasterNeedsThemAlsoWithoutShards() {
        Scene scene = withSettings(
                        Scene.running("master 1 master", "data 2 data"), Map.of(), Map.of(), Map.of(SEARCH, "true"))
                .changed()
                .current("es-data-0", "es-data-1");
        assertThat(scene.blockedBy("es-master-0")).contains(NodeRule.PartialResultsAllowed);
    }

    @Test
    void persistentOnesAreRemovedAlsoIfASnapshotHasBroughtThem() {
        assertThat(cluster(OURS, Map.of(), Map.of()).steps()).containsExactly(step(Set.of(), Set.of(SEARCH), true));
        assertThat(cluster(OURS, Map.of(), Map.of()).away(NODE).steps()).isEmpty();
        assertThat(cluster(Map.of(SEARCH, "true", HOLD, SEARCH), Map.of(), Map.of())
                        .steps())
                .as("a value of the user stays")
                .containsExactly(step(Set.of(), Set.of(), true));
    }

    @Test
    void aHibernationDuringARestartNeverAllowsPartialResults() {
        ElasticsearchStep keep = new TurnOffPartialResults(
                Set.of(SEARCH),
                new SettingsUpdate(changes(Set.of(SEARCH), Set.of()), changes(Set.of(), Set.of(SEARCH))));
        Scene away = turnedOff().away(NODE).with("hibernate: true");
        assertThat(away.steps()).containsExactly(keep);
        assertThat(away.plan().pools()).allMatch(pool -> pool.replicas() > 0);
        assertThat(turnedOff().with("hibernate: true").steps()).containsExactly(keep);

        assertThat(turnedOff()
                        .away(NODE)
                        .with("hibernate: true")
                        .answers(a -> a.snapshotOn("es-data-0"))
                        .steps())
                .as("a snapshot holds the hibernation, and a node is away")
                .containsExactly(keep);
        assertThat(turnedOff()
                        .with("hibernate: true")
                        .answers(a -> a.snapshotOn(NODE))
                        .steps())
                .as("a snapshot holds the hibernation, and all nodes are back")
                .containsExactly(ON);
    }

    @Test
    void aHibernationWaitsForPersistentOnes() {
        Scene before = usual().with("hibernate: true");
        assertThat(before.steps()).containsExactly(step(Set.of(SEARCH), Set.of(), true));
        assertThat(before.plan().pools()).allMatch(pool -> pool.replicas() > 0);

        Scene after = cluster(OURS, Map.of(), Map.of()).with("hibernate: true");
        assertThat(after.steps()).isEmpty();
        assertThat(after.plan().pools()).allMatch(pool -> pool.replicas() == 0);

        assertThat(usual().with("hibernate: true")
                        .answers(a -> a.snapshotOn(NODE))
                        .steps())
                .as("a snapshot holds it")
                .isEmpty();
        assertThat(usual().with("hibernate: true")
                        .answers(a -> a.detailsAge(null))
                        .plan()
                        .pools())
                .as("the settings have not been read")
                .allMatch(pool -> pool.replicas() > 0);
    }

    @Test
    void aChangeThatIsStalledEndsIt() {
        assertThat(stalledFor(10, startingFor(300))).containsExactly(ON);
    }

    @Test
    void anEarlierCauseOfStalledEndsItOnlyAfterTenMinutes() {
        assertThat(stalledFor(7200, usual().changed())).containsExactly(OFF);
        assertThat(stalledFor(7200, turnedOff().away(NODE))).isEmpty();
        assertThat(stalledFor(7200, startingFor(300))).isEmpty();
        assertThat(stalledFor(7200, startingFor(700))).containsExactly(ON);
    }

    @Test
    void aPausedClusterOnlyLosesTheSetting() {
        assertThat(turnedOff().with("paused: true").plan().stepsWithoutSpec()).containsExactly(ON);
        assertThat(usual().with("paused: true")
                        .pod(NODE, pod -> pod.ready().leaving())
                        .steps())
                .isEmpty();
    }

    @Test
    void theSettingsAreReadUntilTheyAreRemoved() {
        assertThat(turnedOff().away(NODE).plan().readsShutdowns()).contains(true);
        assertThat(turnedOff().plan().nothingLeftBehind()).isFalse();
        assertThat(usual().plan().nothingLeftBehind()).isTrue();
    }

    @Test
    void aValueOfTheUserWins() {
        assertThat(List.of(
                        cluster(Map.of(SEARCH, "true"), Map.of(), Map.of()),
                        cluster(Map.of(SEARCH, "false"), Map.of(), Map.of()),
                        cluster(Map.of(), Map.of(SEARCH, "true"), Map.of()),
                        cluster(Map.of(), Map.of(SEARCH, "false"), Map.of())))
                .allSatisfy(scene -> {
                    assertThat(scene.steps()).isEmpty();
                    assertThat(scene.changed().steps()).isEmpty();
                    assertThat(scene.replaced()).containsExactly(NODE);
                });
        Scene configured = usual().wantsWith("config: {search: {default_allow_partial_results: true}}");
        assertThat(configured.steps()).isEmpty();
        assertThat(configured.replaced()).containsExactly(NODE);
    }

    @Test
    void aValueThatTheUserSetsDuringARestartWinsToo() {
        assertThat(cluster(Map.of(SEARCH, "true"), OURS, Map.of()).away(NODE).steps())
                .containsExactly(ON);
        assertThat(cluster(Map.of(), Map.of(SEARCH, "true", HOLD, SEARCH), Map.of())
                        .away(NODE)
                        .steps())
                .as("only the mark is removed")
                .containsExactly(step(Set.of(), Set.of(), false));
    }

    @Test
    void aRestartJoinsASwapAndLeavesItsProtection() {
        String swap = "cluster.metadata.shardwright_swap_Restore_a";
        Map<String, String> held = new HashMap<>(Map.of(SEARCH, "false", RECEIPT + SEARCH, "false", swap, SEARCH));
        assertThat(cluster(Map.of(), held, Map.of()).plan().nothingLeftBehind()).isTrue();
        Scene begins = cluster(Map.of(), held, Map.of()).changed();
        assertThat(begins.blockedBy(NODE)).contains(NodeRule.PartialResultsAllowed);
        assertThat(begins.steps())
                .containsExactly(new TurnOffPartialResults(
                        Set.of(SEARCH), new SettingsUpdate(Map.of(), Map.of(HOLD, Optional.of(SEARCH)))));

        held.put(HOLD, SEARCH);
        assertThat(cluster(Map.of(), held, Map.of()).steps()).containsExactly(step(Set.of(), Set.of(), false));
    }

    @Test
    void theSettingsAreReadUntilWhatTwoHoldersHaveLeftToEachOtherIsRemoved() {
        Scene left = cluster(Map.of(), Map.of(SEARCH, "false", RECEIPT + SEARCH, "false"), Map.of());
        assertThat(left.plan().nothingLeftBehind()).isFalse();
        assertThat(left.steps())
                .containsExactly(new TurnOffPartialResults(
                        Set.of(),
                        new SettingsUpdate(
                                Map.of(), Map.of(SEARCH, Optional.empty(), RECEIPT + SEARCH, Optional.empty()))));
    }

    @Test
    void theQueryLanguagesFollowIfEachNodeKnowsTheirSettings() {
        assertThat(cluster(Map.of(), Map.of(), ALL).version("8.19.4", "8.19.21").steps())
                .containsExactly(step(ALL.keySet(), Set.of(), false));
        assertThat(cluster(Map.of(), Map.of(), ALL).version("8.15.1", "8.19.21").steps())
                .containsExactly(OFF);
        assertThat(cluster(Map.of(ESQL, "true"), Map.of(), ALL)
                        .version("8.19.4", "8.19.21")
                        .steps())
                .containsExactly(step(Set.of(SEARCH, EQL), Set.of(), false));
    }

    @Test
    void aReadOnlyClusterCanStillBeRepaired() {
        Scene scene = usual().changed()
                .answers(a -> a.blocks(new WriteBlocks(List.of(), List.of("cluster.blocks.read_only"))));
        assertThat(scene.steps()).isEmpty();
        assertThat(scene.replaced()).containsExactly(NODE);
    }
}
