package dev.shardwright.cluster.plan.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchStep.Drain;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.plan.nodes.VolumeReplacement;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A node whose claim has the annotation replace-volume is drained, and only then called so. */
class RequestedVolumeRuleTest {
    private static final String NODE = "es-data-0";

    private static Scene request(Scene scene, String node) {
        return scene.world(w -> w.annotateClaim(node, Labels.REPLACE_VOLUME, "true"));
    }

    private static Scene requested() {
        return request(Scene.running("master 3 master", "data 3 data"), NODE)
                .answers(a -> a.shards("logs/0: es-data-0"));
    }

    private static Scene drained() {
        return requested().answers(a -> a.draining(NODE).shards("logs/0: es-data-1"));
    }

    private static Optional<ConditionReason> refusal(Scene scene, String node) {
        return scene.node(node).replacement().flatMap(VolumeReplacement::refusal);
    }

    @Test
    void isDrainedWhateverItsNumber() {
        assertThat(requested().steps()).containsExactly(new Drain(Set.of(NODE)));
        assertThat(requested().node(NODE).message()).startsWith("ReplaceVolume: ");
        assertThat(requested().plan().isSettled()).isFalse();
    }

    @Test
    void isDrainedOnlyWithoutShardsAndWithTheFilter() {
        assertThat(drained().node(NODE).message())
                .startsWith("ReplaceVolume: other nodes have all of its data")
                .contains("kubectl delete pvc --wait=false data-es-data-0");
        assertThat(drained().node(NODE).toStatus().drained()).isTrue();
        assertThat(drained().plan().actions()).isEmpty();
        assertThat(drained().steps()).isEmpty();
        assertThat(Set.of(
                        drained().answers(a -> a.draining()),
                        drained().answers(a -> a.shards("logs/0: es-data-0>es-data-1")),
                        drained().answers(a -> a.shards("logs/0: -")),
                        drained().failing(FailureKind.TIMED_OUT)))
                .noneMatch(
                        scene -> Boolean.TRUE.equals(scene.node(NODE).toStatus().drained()))
                .allSatisfy(scene -> assertThat(scene.node(NODE).message()).startsWith("ReplaceVolume: "));
    }

    @Test
    void theStatusShowsThatADrainHasBegunOnlyWhenNothingIsAgainstIt() {
        assertThat(requested().node(NODE).toStatus().drained()).isFalse();
        assertThat(Set.of(
                        requested().answers(a -> a.shards("logs/0: es-data-0 es-data-1 es-data-2")),
                        requested().away("es-data-1"),
                        requested().failing(FailureKind.TIMED_OUT)))
                .allMatch(scene -> scene.node(NODE).toStatus().drained() == null);
    }

    @Test
    void staysDrainedUntilItsPodIsReplaced() {
        Scene scene = drained().world(w -> w.deleteClaim(NODE));
        assertThat(scene.steps()).isEmpty();
        assertThat(scene.replaced()).containsExactly(NODE);
    }

    @Test
    void getsNoNewIndexWhileItStopsWithItsVolume() {
        Scene scene = drained()
                .world(w -> w.deleteClaim(NODE))
                .pod(NODE, pod -> pod.ready().leaving())
                .answers(a -> a.shards("new/0: -"));
        assertThat(scene.steps()).noneMatch(Drain.class::isInstance);
    }

    @Test
    void theDrainEndsWithoutTheAnnotation() {
        assertThat(Scene.running("master 3 master", "data 3 data")
                        .answers(a -> a.draining(NODE))
                        .steps())
                .containsExactly(new Drain(Set.of()));
    }

    @Test
    void aDrainThatCannotFinishIsRefused() {
        Scene scene = requested().answers(a -> a.shards("logs/0: es-data-0 es-data-1 es-data-2"));
        assertThat(scene.steps()).isEmpty();
        assertThat(refusal(scene, NODE)).contains(ConditionReason.NoRoomForShards);
    }

    @Test
    void theOnlyMasterIsRefused() {
        assertThat(refusal(request(Scene.running("master 1 master", "data 2 data"), "es-master-0"), "es-master-0"))
                .contains(ConditionReason.DataWouldBeLost);
        assertThat(request(Scene.running("master 3 master", "data 2 data"), "es-master-0")
                        .node("es-master-0")
                        .message())
                .startsWith("ReplaceVolume: other nodes have all of its data");
    }

    @Test
    void oneAtATimeAndNotBesideOtherChanges() {
        Scene second = request(requested(), "es-data-2").answers(a -> a.draining("es-data-2"));
        assertThat(second.steps()).isEmpty();
        assertThat(second.node(NODE).message()).contains("waits for es-data-2");
        assertThat(requested().away("es-data-1").steps()).isEmpty();
        assertThat(requested().wants("master 3 master", "data 2 data").steps())
                .containsExactly(new Drain(Set.of("es-data-2")));
    }
}
