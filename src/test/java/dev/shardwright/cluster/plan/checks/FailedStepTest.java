package dev.shardwright.cluster.plan.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchStep;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.StepFailure;
import dev.shardwright.cluster.plan.problems.Problem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the plan and the problem say while Elasticsearch refuses a step. */
class FailedStepTest {
    private static final String ARCHIVED = "unknown setting [archived.a.b] was archived after upgrading";

    private static Scene refusing(Scene scene, ElasticsearchStep step, String reason) {
        ErrorResponse error = new ErrorResponse(400, "illegal_argument_exception", reason, List.of(), List.of());
        StepFailure failure = new StepFailure(step, "It failed: " + reason, Fixtures.NOW, Optional.of(error));
        return scene.facts(new ElasticsearchFacts(
                scene.observe().elasticsearch().known(), Optional.empty(), Optional.of(failure)));
    }

    private static Scene shrinking() {
        return Scene.running("master 3 master", "data 2 data")
                .wants("master 3 master", "data 1 data")
                .answers(answer -> answer.shards("books/0: es-data-1"));
    }

    private static Optional<Problem> problem(Scene scene) {
        return FailedStep.problem(scene.observe(), scene.plan(), Remedies.of(scene.wanted()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                ARCHIVED + " | {\"persistent\": {\"archived.*\": null}",
                "blocked by: [FORBIDDEN/6/cluster read-only (api)] | \"cluster.blocks.read_only\": null",
                "something new | Correct this in Elasticsearch"
            })
    void refusedDrainIsAProblemWithReasonAndRemedy(String reason, String remedy) {
        Scene scene = refusing(shrinking(), new ElasticsearchStep.Drain(Set.of("es-data-1")), reason);
        assertThat(problem(scene).orElseThrow().reason()).isEqualTo(ConditionReason.RequestRefused);
        assertThat(problem(scene).orElseThrow().message()).contains(reason, remedy);
        assertThat(scene.node("es-data-1").message())
                .contains("its drain has not started")
                .doesNotContain("being moved");
    }

    @Test
    void shardsAreNotSaidToMoveBeforeTheDrainIsInForce() {
        assertThat(shrinking().node("es-data-1").message()).contains("is about to be drained");
    }

    @Test
    void problemLastsWhileShardsAreReadAgain() {
        Scene scene = refusing(shrinking(), new ElasticsearchStep.Drain(Set.of("es-data-1")), ARCHIVED);
        assertThat(problem(scene.facts(scene.observe().elasticsearch().withoutDetails())))
                .isPresent();
    }

    @Test
    void refusedNodeForAReplicaNeedsNoUser() {
        Scene scene = refusing(shrinking(), new ElasticsearchStep.AssignReplica("books", 0, "es-data-0"), "assigned");
        assertThat(problem(scene.facts(scene.observe().elasticsearch().withoutDetails())))
                .isEmpty();
    }

    @Test
    void problemEndsWhenTheChangeIsTakenBack() {
        Scene scene = Scene.running("master 3 master", "data 2 data");
        assertThat(problem(refusing(scene, new ElasticsearchStep.Drain(Set.of("es-data-1")), ARCHIVED)))
                .isEmpty();
    }

    @Test
    void refusedExclusionAndRegistrationAreNotSaidToHappen() {
        Scene fewer = Scene.running("master 3 master", "data 2 data").wants("master 2 master", "data 2 data");
        assertThat(refusing(fewer, new ElasticsearchStep.ExcludeFromVoting("es-master-2"), "no")
                        .node("es-master-2")
                        .message())
                .contains("it is not excluded from voting");
        Scene changed =
                Scene.running("master 3 master", "data 2 data").changed().answers(answer -> answer.shutdowns());
        assertThat(refusing(changed, new ElasticsearchStep.RegisterRestart("id", "why"), "no")
                        .node("es-data-1")
                        .message())
                .contains("its restart is not registered");
    }
}
