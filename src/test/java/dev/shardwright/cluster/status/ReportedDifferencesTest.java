package dev.shardwright.cluster.status;

import static dev.shardwright.cluster.Fixtures.NOW;
import static dev.shardwright.cluster.status.Reports.stalled;
import static dev.shardwright.cluster.status.Reports.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchStep;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.StepFailure;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The conditions for a cluster that does not run what the spec asks for, or refuses a step. */
class ReportedDifferencesTest {
    @Test
    void otherVersionIsNotDone() {
        Scene scene = Scene.running("all 1 master,data").with("image: r/es:1.4.2");
        List<Condition> before = ClusterStatusFactory.of(Reports.of(scene)).conditions();
        ReconcileResult report = Reports.of(scene.answers(answer -> answer.version("es-all-0", "8.19.20")));
        assertThat(text(report, "Reconciling")).startsWith("False DiffersFromSpec: spec.version is");
        assertThat(text(report, "Stalled")).startsWith("True VersionDiffers");
        assertThat(Reports.events(before, ClusterStatusFactory.of(report).conditions()))
                .extracting(Condition::getReason)
                .containsExactlyInAnyOrder("DiffersFromSpec", "VersionDiffers");
    }

    @Test
    void refusedStepNeedsAUserAtOnce() {
        Scene scene = Scene.running("master 3 master", "data 2 data")
                .wants("master 3 master", "data 1 data")
                .answers(answer -> answer.shards("books/0: es-data-1"));
        StepFailure failure = new StepFailure(
                new ElasticsearchStep.Drain(Set.of("es-data-1")),
                "unknown setting [archived.a]",
                NOW,
                Optional.of(
                        new ErrorResponse(400, "illegal_argument_exception", "[archived.a]", List.of(), List.of())));
        scene.facts(new ElasticsearchFacts(
                scene.observe().elasticsearch().known(), Optional.empty(), Optional.of(failure)));
        assertThat(stalled(scene))
                .startsWith(
                        "True RequestRefused: unknown setting [archived.a]. The operator continues when you remove");
        assertThat(text(Reports.of(scene), "Reconciling")).contains("retrying: unknown setting [archived.a]");
    }

    @Test
    void failedStepDoesNotHideWhyTheClusterDoesNotAnswer() {
        StepFailure step =
                new StepFailure(new ElasticsearchStep.Drain(Set.of()), "the step failed", NOW, Optional.empty());
        for (FailureKind kind : List.of(FailureKind.NO_MASTER, FailureKind.UNREACHABLE, FailureKind.TIMED_OUT)) {
            Scene scene = Scene.running("all 3 master,data")
                    .changed()
                    .facts(new ElasticsearchFacts(
                            Optional.empty(), Fixtures.failedPoll(kind).pollFailure(), Optional.of(step)));
            assertThat(text(Reports.of(scene), "Reconciling"))
                    .startsWith("True")
                    .doesNotContain("the step failed");
        }
    }
}
