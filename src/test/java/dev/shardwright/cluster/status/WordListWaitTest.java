package dev.shardwright.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.analysis.HttpAnalysis;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.observation.WordListReading;
import dev.shardwright.cluster.observation.WordListReading.Broken;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.cluster.wordlists.WordListScene;
import dev.shardwright.cluster.wordlists.WordListWatch;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** When a restart waits for word lists, and what the status says. */
class WordListWaitTest {
    private static final Broken GOODS = new Broken("data", List.of("goods"), true, "a rule is not valid");

    private static Scene checked(
            Scene scene, long earlier, boolean isForRestart, int age, String failure, Broken... broken) {
        long generation = scene.wanted().getMetadata().getGeneration() - earlier;
        return scene.world(world -> world.wordLists(new WordListReading(
                generation,
                isForRestart,
                Fixtures.NOW.minusSeconds(age),
                Optional.ofNullable(failure),
                List.of(broken))));
    }

    private static Scene found(Broken... broken) {
        return checked(WordListScene.restart(), 0, true, 0, null, broken);
    }

    private static Condition stalled(Scene scene) {
        return new Findings(Reports.of(scene)).stalled().condition();
    }

    @Test
    void aBrokenFileHoldsTheNodesWithItsIndexUntilTheRuleIsIgnored() {
        Scene scene = found(GOODS);
        assertThat(scene.replaced()).doesNotContain("es-data-2", "es-data-1");
        assertThat(scene.blockedBy("es-data-0")).isNotEqualTo(Optional.of(NodeRule.WordListsNotVerified));
        assertThat(stalled(scene).getReason()).isEqualTo("WordListBroken");
        assertThat(stalled(scene).getMessage()).contains("goods: a rule is not valid", "[WordListsNotVerified]");
        assertThat(scene.wantsWith("update: {ignoreRules: [WordListsNotVerified]}")
                        .replaced())
                .containsExactly("es-data-2");
    }

    @Test
    void otherFindingsHoldNothing() {
        assertThat(List.of(
                        found(),
                        found(new Broken("data", List.of("goods"), false, "in the running pod")),
                        found(new Broken("master", List.of("goods"), true, "in another pool"))))
                .allSatisfy(scene -> assertThat(scene.replaced()).containsExactly("es-data-2"));
    }

    @Test
    void aCheckThatIsMissingOldOrIncompleteHoldsTheRestartWithoutAnAlarm() {
        assertThat(List.of(
                        WordListScene.restart(),
                        checked(WordListScene.restart(), 1, true, 0, null, GOODS),
                        checked(WordListScene.restart(), 0, false, 0, null),
                        checked(WordListScene.restart(), 0, true, 31, null),
                        checked(WordListScene.restart(), 0, true, 0, "429 Too Many Requests")))
                .allSatisfy(scene -> {
                    assertThat(scene.blockedBy("es-data-2")).contains(NodeRule.WordListsNotVerified);
                    assertThat(stalled(scene).getStatus()).isEqualTo("False");
                });
    }

    @Test
    void aRestartThatRemovesTheLastConfigMapIsCheckedAndAnotherChangeOfThePodIsNot() {
        Function<String, Scene> removing = field -> Scene.running("master 3 master", "data 3 data")
                .runsInPool("data", field)
                .answers(a -> a.shards("goods/0: es-data-2 es-data-1"));
        assertThat(removing.apply(WordListScene.mount("configMap: {name: words}", ""))
                        .blockedBy("es-data-2"))
                .contains(NodeRule.WordListsNotVerified);
        assertThat(removing.apply("podTemplate: {spec: {priorityClassName: high}}")
                        .replaced())
                .containsExactly("es-data-2");
    }

    @Test
    void withoutARestartItIsARecommendedAction() {
        Condition stalled = stalled(checked(Scene.running("master 3 master", "data 3 data"), 0, false, 0, null, GOODS));
        assertThat(stalled.getReason()).isEqualTo("ActionRecommended");
        assertThat(stalled.getMessage()).contains(GOODS.message());
    }

    @Test
    void onlyAClusterWithMountsIsChecked() {
        List<Runnable> started = new ArrayList<>();
        WordListWatch watch = new WordListWatch(
                InstantSource.fixed(Fixtures.NOW), started::add, id -> Optional.empty(), HttpAnalysis::new, id -> {});
        Function<Scene, Optional<Duration>> follow = scene -> watch.follow(
                scene.wanted(),
                scene.observe(),
                scene.plan().nodes().stream().map(NodePlan::view).toList(),
                pods -> null);
        assertThat(follow.apply(Scene.running("master 3 master", "data 3 data").changed()))
                .isEmpty();
        assertThat(started).isEmpty();
        assertThat(follow.apply(WordListScene.restart())).contains(Duration.ofSeconds(10));
        assertThat(started).hasSize(1);
    }
}
