package dev.shardwright.cluster.status;

import static dev.shardwright.cluster.status.Reports.ago;
import static dev.shardwright.cluster.status.Reports.stalled;
import static dev.shardwright.cluster.status.Reports.text;
import static dev.shardwright.cluster.status.Reports.warning;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.World;
import dev.shardwright.cluster.observation.VolumeClaims;
import dev.shardwright.cluster.plan.objects.KubernetesAction;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimConditionBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A larger storage.size is done when the volumes have it, and can be taken back until then. */
class GrowingVolumesTest {
    private static final String NODE = "es-data-0";
    private static final String OTHER = "es-data-1";
    private static final String REQUESTED = "shardwright.dev/requested-size";

    private static Scene scene(String size, String requested, String capacity) {
        Scene scene = Scene.running("master 3 master", "data 2 data")
                .world(w -> w.volume(NODE, requested, capacity).volume(OTHER, requested, capacity));
        scene.grown("data", size);
        return scene;
    }

    private static Consumer<World> condition(String type, String message, int age) {
        return w -> w.changeClaim(NODE, c -> c.getStatus()
                .getConditions()
                .add(new PersistentVolumeClaimConditionBuilder()
                        .withType(type)
                        .withStatus("True")
                        .withMessage(message)
                        .withLastTransitionTime(ago(age))
                        .build()));
    }

    private static List<String> requests(Scene scene) {
        return scene.plan().actions().stream()
                .filter(KubernetesAction.UpdateClaim.class::isInstance)
                .map(action -> ((KubernetesAction.UpdateClaim) action).desired())
                .map(claim -> claim.getMetadata().getName() + " " + VolumeClaims.requested(claim))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"1Gi,True ChangesPending", "2Gi,False Done", "2048Mi,False Done", "4Gi,False Done"})
    void reconcilingUntilTheCapacityIsReached(String capacity, String expected) {
        Scene scene = scene("2Gi", "2Gi", capacity);
        assertThat(text(Reports.of(scene), "Reconciling")).startsWith(expected);
        assertThat(stalled(scene)).startsWith("False");
    }

    @ParameterizedTest
    @CsvSource({
        "ControllerResizeError,119,False",
        "ControllerResizeError,121,True VolumeResizeFailed",
        "NodeResizeError,121,True VolumeResizeFailed"
    })
    void errorOfTheDriverIsQuoted(String type, int age, String expected) {
        Scene scene = scene("2Gi", "2Gi", "1Gi").world(condition(type, "quota exceeded", age));
        assertThat(stalled(scene)).startsWith(expected).contains("quota exceeded");
        assertThat(text(Reports.of(scene), "Reconciling")).contains("data-" + NODE, "1Gi", "2Gi", "quota exceeded");
    }

    @Test
    void infeasibleSizeStallsAtOnce() {
        Scene scene = scene("100Ti", "100Ti", "1Gi")
                .world(condition("ControllerResizeError", "larger than 16 TiB", 1))
                .world(w -> w.changeClaim(NODE, c -> c.getStatus()
                        .setAllocatedResourceStatuses(Map.of("storage", "ControllerResizeInfeasible"))));
        assertThat(stalled(scene)).startsWith("True VolumeResizeFailed").contains("larger than 16 TiB", "back");
    }

    @Test
    void driverThatEnlargesOnlyDetachedVolumes() {
        Scene scene = scene("2Gi", "2Gi", "1Gi")
                .world(condition("Resizing", null, 200))
                .world(w -> w.claimEvent(NODE, warning("VolumeResizeFailed", "only supports offline expansion", 5)));
        assertThat(stalled(scene)).startsWith("True VolumeResizeFailed").contains("offline expansion", "hibernate");
    }

    @Test
    void errorOfAnEarlierAttemptIsOver() {
        Scene scene = scene("2Gi", "2Gi", "1Gi")
                .world(condition("FileSystemResizePending", "waiting", 150))
                .world(w -> w.claimEvent(NODE, warning("VolumeResizeFailed", "the object has been modified", 200)));
        assertThat(stalled(scene)).startsWith("False NoActionNeeded");
    }

    @Test
    void failedResizeIsTakenBackToASmallerOne() {
        Scene scene = scene("2Gi", "100Ti", "1Gi").world(condition("ControllerResizeError", "too large", 500));
        assertThat(requests(scene)).containsExactly("data-" + NODE + " 2Gi");
    }

    /** Kubernetes refuses a request that is not above the capacity. */
    @Test
    void failedResizeIsTakenBackCompletely() {
        Scene scene = scene("1Gi", "100Ti", "1Gi")
                .world(condition("ControllerResizeError", "too large", 500))
                .world(w -> w.annotateClaim(NODE, REQUESTED, "100Ti").annotateClaim(OTHER, REQUESTED, "100Ti"));
        assertThat(requests(scene)).isEmpty();
        assertThat(stalled(scene)).startsWith("False");
        assertThat(text(Reports.of(scene), "Reconciling")).startsWith("False Done");
    }

    @Test
    void resizeOfSomeVolumesCanBeTakenBack() {
        Scene scene = scene("1Gi", "2Gi", "2Gi").world(w -> w.volume(NODE, "2Gi", "1Gi")
                .annotateClaim(NODE, REQUESTED, "2Gi")
                .annotateClaim(OTHER, REQUESTED, "2Gi"));
        assertThat(stalled(scene)).startsWith("False");
    }

    @Test
    void sizeBelowWhatTheVolumesHaveReachedIsRefusedAndBlocksNothing() {
        Scene scene = scene("1Gi", "2Gi", "2Gi").changed().world(w -> w.annotateClaim(NODE, REQUESTED, "2Gi")
                .annotateClaim(OTHER, REQUESTED, "2Gi"));
        assertThat(stalled(scene))
                .startsWith("True InvalidSpec")
                .contains("spec.nodePools[data].storage.size cannot shrink from 2Gi to 1Gi");
        assertThat(requests(scene)).isEmpty();
        assertThat(scene.replaced()).hasSize(1);
    }

    @Test
    void sizeBelowThatOfTheFirstClaimsIsRefused() {
        Scene scene = scene("512Mi", "1Gi", "1Gi").behind("data");
        assertThat(stalled(scene)).startsWith("True InvalidSpec").contains("from 1Gi to 512Mi");
    }

    @ParameterizedTest(name = "requested {0}, capacity {1}")
    @CsvSource({"1Gi,4Gi", "5Gi,5Gi", "5Gi,1Gi"})
    void volumesThatWereRoundedUpOrEnlargedByHandAreNoProblem(String requested, String capacity) {
        Scene scene = scene("1Gi", requested, capacity);
        assertThat(stalled(scene)).startsWith("False NoActionNeeded");
        assertThat(requests(scene)).isEmpty();
    }

    @Test
    void labelDoesNotDependOnTheSize() {
        assertThat(requests(scene("2Gi", "1Gi", "1Gi").unlabelled(NODE)))
                .containsExactly("data-" + NODE + " 1Gi", "data-" + NODE + " 2Gi", "data-" + OTHER + " 2Gi");
    }

    @Test
    void keptVolumeWithoutANodeIsNotWaitedFor() {
        Scene scene = scene("2Gi", "2Gi", "2Gi")
                .world(w -> w.claim("data", 7, Optional.of(Fixtures.UUID)).volume("es-data-7", "2Gi", "1Gi"));
        assertThat(text(Reports.of(scene), "Reconciling")).startsWith("False Done");
    }
}
