package dev.shardwright.simulation;

import static dev.shardwright.simulation.ScriptedStory.spec;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.TrialStatus;
import dev.shardwright.cluster.trial.resources.TrialPod;
import dev.shardwright.fakes.StoredMessages;
import dev.shardwright.simulation.kubernetes.TrialKubelet;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a changed template gets a trial pod, and what its result does to the nodes. */
@ExtendWith(NoOperatorLog.class)
@Tag("simulation")
class TrialStoriesTest {
    private static final String POOLS = "master: 1, data: 2";
    private static final String MISTAKE = "config: {simulated.invalid: true}";
    private static final String SETTING = "config: {search.max_buckets: 100}";
    private static final String OWN_IMAGE = "image: search:build-42";
    private static final String NO_HOST = "size: 1Gi}, podTemplate: {spec: {nodeSelector: {disk: none}}}";
    private static final long MINUTE = 60_000;

    @Test
    void mistakeStopsNoNodeAndLeavesNoPod() {
        story(d -> {
            List<String> before = nodes(d);
            d.apply(spec("master: 1, data: 1", MISTAKE));

            d.awaitStalled("TrialFailed");
            d.advance(MINUTE);

            assertThat(d.awaitStalled("TrialFailed"))
                    .startsWith("pools master, data: unknown setting [simulated.invalid]")
                    .contains("at the risk that a node stays down");
            assertThat(nodes(d)).isEqualTo(before);
            assertThat(d.world().resource().condition("Ready", "True")).isPresent();
            assertThat(d.world().store().list(Pod.class)).noneMatch(TrialPod::is);
            d.apply(spec(POOLS));
            d.settle();
            assertThat(nodes(d)).isEqualTo(before);
        });
    }

    @Test
    void nodeThatIsEvictedAfterAFailedTrialStartsAsItWas() {
        story(d -> {
            d.apply(spec(POOLS, MISTAKE));
            d.awaitStalled("TrialFailed");

            d.deletePod("es-data-0");
            d.await("the node gone", world -> world.member("es-data-0").isEmpty());

            d.await("the node back", world -> world.member("es-data-0").isPresent());
            d.apply(spec(POOLS));
        });
    }

    @Test
    void failureOutlastsTheOperatorAndTheStatusAndIsTriedAgainOnlyAfterAWhile() {
        story(d -> {
            d.apply(spec(POOLS, MISTAKE));
            d.awaitStalled("TrialFailed");
            d.advance(MINUTE);

            d.stopOperator();
            d.world().resource().replace(d.world().resource().live().getSpec());
            d.startOperator();
            d.awaitStalled("TrialFailed");
            d.advance(5 * MINUTE);
            assertThat(d.world().trials().created()).isEqualTo(2);

            for (int second = 0; second < 900; second++) {
                d.advance(1_000);
                assertThat(d.world().resource().condition("Stalled", "True")).isPresent();
            }
            assertThat(d.world().trials().created()).isEqualTo(4);
            d.apply(spec(POOLS));
        });
    }

    @Test
    void eachPoolGetsOneTrialAndARevertGetsNone() {
        story(d -> {
            d.apply(spec(POOLS, SETTING));
            d.await(
                    "both trials at once",
                    world -> world.store().list(Pod.class).stream()
                                    .filter(TrialPod::is)
                                    .count()
                            == 2);
            d.settle();
            d.apply(spec(POOLS));
            d.advance(MINUTE);
            d.settle();
            d.apply(spec(POOLS, SETTING));
            d.advance(MINUTE);
            d.settle();

            assertThat(d.world().trials().created()).isEqualTo(2);
            assertThat(d.world().resource().live().getStatus().trials()).isEmpty();
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    void restartTriggerAloneGetsNoTrialPod() {
        story(d -> {
            for (String trigger : List.of("one", "two")) {
                List<String> before = nodes(d);
                d.apply(spec(POOLS, "update: {restartTrigger: " + trigger + "}"));
                d.advance(MINUTE);
                d.settle();
                assertThat(nodes(d)).doesNotContainAnyElementsOf(before);
            }
            assertThat(d.world().trials().created()).isZero();
        });
    }

    @Test
    void nodeThatIsDownGetsACorrectionWithoutATrial() {
        ScriptRunner.succeeds(spec("master+data: 1", "update: {trial: Auto}"), 3, d -> {
            d.apply(spec("master+data: 1", MISTAKE, "update: {trial: Never}"));
            d.awaitStalled("NodesFailing");

            d.apply(spec("master+data: 1", SETTING));
            d.advance(MINUTE);
            d.settle();

            assertThat(d.world().trials().created()).isZero();
        });
    }

    @Test
    void changeGoesOnIfTheTrialPodFindsNoHost() {
        story(d -> {
            String nowhere = "size: 1Gi}, podTemplate: {spec: {nodeSelector: {disk: none}}}";
            d.apply(spec(POOLS).replace("[data], storage: {size: 1Gi}", "[data], storage: {" + nowhere));

            d.await("a node that waits for a host", world -> world.member("es-data-1")
                    .isEmpty());

            assertThat(d.world().resource().live().getStatus().trials())
                    .singleElement()
                    .satisfies(trial -> {
                        assertThat(trial.state()).isEqualTo(TrialStatus.State.Skipped);
                        assertThat(trial.message()).contains("not scheduled within a minute");
                    });
            d.apply(spec(POOLS));
        });
    }

    @Test
    void requiredTrialHoldsAChangeThatCouldNotBeTried() {
        story(d -> {
            List<String> before = nodes(d);
            d.apply(spec(POOLS, "update: {trial: Required}")
                    .replace("size: 1Gi}", "size: 1Gi}, podTemplate: {spec: {nodeSelector: {disk: none}}}"));
            assertThat(d.awaitStalled("TrialFailed")).contains("is Required, but the trial pod was not scheduled");
            d.advance(20 * MINUTE);
            assertThat(nodes(d)).isEqualTo(before);
            d.apply(spec(POOLS));
        });
    }

    @Test
    void imageOfUnknownVersionWaitsForItsTrial() {
        story(d -> {
            List<String> before = nodes(d);
            d.apply(spec(POOLS, OWN_IMAGE).replace("size: 1Gi}", NO_HOST));
            assertThat(d.awaitStalled("TrialFailed"))
                    .contains(
                            "only a trial shows which version of Elasticsearch search:build-42 has",
                            "the trial pod was not scheduled",
                            "spec.update.trial: Never");
            d.advance(20 * MINUTE);
            assertThat(nodes(d)).isEqualTo(before);
            d.apply(spec(POOLS));
            d.settle();
            assertThat(nodes(d)).isEqualTo(before);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {POOLS + ", data_hot: 1", "master: 1, datas: 2"})
    void newPoolWaitsForTheTrialOfAnImageOfUnknownVersion(String pools) {
        story(d -> {
            List<String> before = nodes(d);
            d.apply(spec(pools, OWN_IMAGE).replace("size: 1Gi}", NO_HOST));
            d.awaitStalled("TrialFailed");
            d.advance(MINUTE);
            assertThat(nodes(d)).isEqualTo(before);
            assertThat(d.world().resource().condition("Ready", "True")).isPresent();

            d.apply(spec(pools, OWN_IMAGE));
            d.await("new pods", world -> nodes(d).stream().noneMatch(before::contains));
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    void newPoolsAreRefusedIfNoExistingOneCanTryTheirImage() {
        story(d -> {
            List<String> before = nodes(d);
            d.apply(spec("masters: 1, datas: 2", OWN_IMAGE));
            assertThat(d.awaitStalled("TrialFailed"))
                    .contains("First change the image of an existing pool", "search:build-42-8.19.10");
            d.advance(MINUTE);
            assertThat(nodes(d)).isEqualTo(before);

            d.apply(spec("masters: 1, datas: 2", OWN_IMAGE + "-8.19.10"));
            d.await("new pods", world -> nodes(d).stream().noneMatch(before::contains));
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    void newPoolOfAHibernatedClusterGetsNoImageOfUnknownVersion() {
        story(d -> {
            d.apply(spec(POOLS, "hibernate: true"));
            d.await("no pods", world -> world.store().list(Pod.class).isEmpty());
            d.apply(spec(POOLS + ", data_hot: 1", OWN_IMAGE, "hibernate: true"));
            d.advance(MINUTE);
            assertThat(d.world().store().list(StatefulSet.class)).hasSize(2);
            assertThat(d.world().resource().condition("Stalled", "True")).isEmpty();
            d.apply(spec(POOLS + ", data_hot: 1", OWN_IMAGE));
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    void newClusterAndItsLaterPoolsNeedNoTrialOfItsImage() {
        ScriptRunner.succeeds(spec(POOLS, OWN_IMAGE, "update: {trial: Auto}"), 3, d -> {
            d.apply(spec(POOLS + ", data_hot: 1", OWN_IMAGE));
            d.await("the new node", world -> world.member("es-data-hot-0").isPresent());
            assertThat(d.world().trials().created()).isZero();
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    void nodeThatIsDownGetsACorrectedImageWithTheAdvisedTag() {
        String pool = "master+data: 1";
        ScriptRunner.succeeds(spec(pool, "update: {trial: Auto}"), 3, d -> {
            d.apply(spec(pool, MISTAKE, "image: search:build-41", "update: {trial: Never}"));
            d.awaitStalled("NodesFailing");

            d.apply(spec(pool, OWN_IMAGE).replace("size: 1Gi}", NO_HOST));
            assertThat(d.awaitStalled("TrialFailed"))
                    .contains("search:build-42-8.19.10", "make room", "at the risk of an upgrade without a snapshot")
                    .doesNotContain("a node stays down");
            int trials = d.world().trials().created();

            d.apply(spec(pool, OWN_IMAGE + "-8.19.10"));
            d.await("the node back", world -> world.member("es-master-data-0").isPresent());
            assertThat(d.world().trials().created()).isEqualTo(trials);
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    void trialOfOnePoolShowsTheVersionOfTheImageForAll() {
        story(d -> {
            d.apply(spec(POOLS, OWN_IMAGE).replace("[data], storage: {size: 1Gi}", "[data], storage: {" + NO_HOST));
            d.await("a node that waits for a host", world -> world.member("es-data-1")
                    .isEmpty());
            d.apply(spec(POOLS));
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    void clusterWakesAsItWasIfItGotAnImageOfUnknownVersionMeanwhile() {
        story(d -> {
            d.apply(spec(POOLS, "hibernate: true"));
            d.await("no pods", world -> world.store().list(Pod.class).isEmpty());
            d.apply(spec(POOLS, OWN_IMAGE, "hibernate: true").replace("size: 1Gi}", NO_HOST));
            d.advance(MINUTE);
            assertThat(d.world().resource().condition("Reconciling", "True")).isEmpty();
            assertThat(d.world().resource().condition("Stalled", "True")).isEmpty();

            d.apply(spec(POOLS, OWN_IMAGE).replace("size: 1Gi}", NO_HOST));

            d.await("all nodes", world -> world.elasticsearch().liveMembers().size() == 3);
            assertThat(d.awaitStalled("TrialFailed")).contains("only a trial shows");
            d.apply(spec(POOLS));
        });
    }

    @Test
    void nodeThatATrialHoldsBackIsNotMissing() {
        story(d -> {
            d.apply(spec("master: 1, data: 3", MISTAKE));
            d.awaitStalled("TrialFailed");
            d.advance(MINUTE);
            assertThat(d.world().resource().condition("Ready", "True")).isPresent();
            d.apply(spec(POOLS));
        });
    }

    @Test
    void clusterWakesAsItWasAfterAFailedTrial() {
        story(d -> {
            d.apply(spec(POOLS, MISTAKE));
            d.awaitStalled("TrialFailed");
            d.advance(MINUTE);
            d.apply(spec(POOLS, MISTAKE, "hibernate: true"));
            d.await("no pods", world -> world.store().list(Pod.class).isEmpty());
            d.apply(spec(POOLS, MISTAKE));
            d.await("all nodes", world -> world.elasticsearch().liveMembers().size() == 3);
            d.apply(spec(POOLS));
        });
    }

    @Test
    void failureThatTheRunningTemplateSharesIsSkippedWhateverItsStoredMessage() {
        String config = "config: {" + TrialKubelet.FAILS_ONLY_IN_TRIALS + ": %d}";
        Consumer<ScriptRunner> script = d -> {
            List<String> before = nodes(d);
            d.apply(spec(POOLS, config.formatted(2)));
            d.await("new pods", world -> nodes(d).stream().noneMatch(before::contains));
            assertThat(d.world().trials().created()).isEqualTo(4);
        };
        StoredMessages.assertNotRead(
                "control",
                () -> ScriptRunner.succeeds(spec(POOLS, config.formatted(1), "update: {trial: Auto}"), 3, script));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void pauseEndsATrial() {
        story(d -> {
            d.apply(spec(POOLS, SETTING));
            d.await("a trial", world -> world.store().list(Pod.class).stream().anyMatch(TrialPod::is));

            d.apply(spec(POOLS, SETTING, "paused: true"));

            d.await("no trial", world -> world.store().list(Pod.class).stream().noneMatch(TrialPod::is));
            d.apply(spec(POOLS, SETTING));
        });
    }

    private static void story(Consumer<ScriptRunner> script) {
        ScriptRunner.succeeds(spec(POOLS, "update: {trial: Auto}"), 3, script);
    }

    /** The UIDs of their pods. */
    private static List<String> nodes(ScriptRunner d) {
        return d.world().store().list(Pod.class).stream()
                .filter(pod -> !TrialPod.is(pod))
                .map(pod -> pod.getMetadata().getUid())
                .toList();
    }
}
