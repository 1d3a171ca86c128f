package dev.shardwright.cluster.plan.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.util.Digest;
import dev.shardwright.cluster.Scene;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Existing pods and volume claims follow spec.metadata without a restart. */
@DisplayName("labels of existing pods and claims")
class MetadataPlannerTest {
    private static final String TEAM = "metadata: {labels: {team: search}, annotations: {example.com/owner: jo}}";

    private static Scene scene() {
        return Scene.running("all 2 master,data");
    }

    private static List<KubernetesAction.ChangeMetadata> changes(Scene scene) {
        return scene.plan().actions().stream()
                .filter(KubernetesAction.ChangeMetadata.class::isInstance)
                .map(KubernetesAction.ChangeMetadata.class::cast)
                .toList();
    }

    @Test
    void withoutMetadataNothingIsWritten() {
        assertThat(changes(scene())).isEmpty();
    }

    @Test
    void podsAndClaimsGetThemAndNothingRestarts() {
        Scene scene = scene().wantsWith(TEAM);
        assertThat(changes(scene))
                .extracting(c -> c.object().getMetadata().getName())
                .containsExactlyInAnyOrder("es-all-0", "es-all-1", "data-es-all-0", "data-es-all-1");
        assertThat(changes(scene)).allSatisfy(c -> {
            assertThat(c.change().labels()).isEqualTo(Map.of("team", "search"));
            assertThat(c.change().annotations())
                    .isEqualTo(Map.of(
                            "example.com/owner",
                            "jo",
                            Labels.SPEC_LABELS,
                            record("team", "search"),
                            Labels.SPEC_ANNOTATIONS,
                            record("example.com/owner", "jo")));
        });
        assertThat(scene.replaced()).isEmpty();
    }

    @Test
    void thoseOfStorageReachOnlyTheExistingClaims() {
        Scene scene = scene().storage("metadata: {labels: {velero.io/exclude-from-backup: 'true'}}");

        assertThat(changes(scene))
                .allMatch(c -> c.change().labels().equals(Map.of("velero.io/exclude-from-backup", "true")))
                .extracting(c -> c.object().getMetadata().getName())
                .containsExactlyInAnyOrder("data-es-all-0", "data-es-all-1");
        assertThat(scene.replaced()).isEmpty();
    }

    @Test
    void claimOfARemovedPoolKeepsWhatItHas() {
        Scene scene = Scene.running("all 2 master,data", "old 1 data")
                .wants("all 2 master,data")
                .world(w -> w.changeClaim("es-old-0", c -> {
                    c.getMetadata().getLabels().put("backup", "never");
                    c.getMetadata()
                            .setAnnotations(new HashMap<>(Map.of(Labels.SPEC_LABELS, record("backup", "never"))));
                }));

        assertThat(changes(scene)).isEmpty();
    }

    @Test
    void labelsThatTheSpecNoLongerHasAreRemovedAndThoseOfOthersStay() {
        Scene scene = scene().world(w -> w.changeClaim("es-all-0", c -> {
            Map<String, String> labels = new HashMap<>(c.getMetadata().getLabels());
            labels.putAll(Map.of("team", "search", "cost", "1", "mine", "x"));
            c.getMetadata().setLabels(labels);
            c.getMetadata()
                    .setAnnotations(new HashMap<>(
                            Map.of(Labels.SPEC_LABELS, record("cost", "1") + "," + record("team", "search"))));
        }));
        assertThat(changes(scene)).singleElement().satisfies(c -> {
            assertThat(c.change().labels())
                    .hasSize(2)
                    .containsEntry("team", null)
                    .containsEntry("cost", null);
            assertThat(c.change().annotations()).hasSize(1).containsEntry(Labels.SPEC_LABELS, null);
        });
        assertThat(changes(scene.wantsWith("metadata: {labels: {team: logs, mine: y}}")))
                .filteredOn(c -> c.object().getMetadata().getName().equals("data-es-all-0"))
                .singleElement()
                .satisfies(c -> {
                    assertThat(c.change().labels())
                            .hasSize(2)
                            .containsEntry("team", "logs")
                            .containsEntry("cost", null);
                    assertThat(c.change().annotations()).isEqualTo(Map.of(Labels.SPEC_LABELS, record("team", "logs")));
                });
    }

    /** Otherwise each reconcile would set it again. */
    @Test
    void labelThatAnAdmissionPolicyHasChangedStays() {
        Scene scene = scene().wantsWith("metadata: {labels: {team: search}}")
                .world(w -> w.changeClaim("es-all-0", c -> {
                    c.getMetadata().getLabels().put("team", "set-by-policy");
                    c.getMetadata().setAnnotations(new HashMap<>(Map.of(Labels.SPEC_LABELS, record("team", "search"))));
                }));
        assertThat(changes(scene))
                .filteredOn(c -> c.object().getMetadata().getName().equals("data-es-all-0"))
                .singleElement()
                .satisfies(c -> {
                    assertThat(c.change().labels()).isEmpty();
                    assertThat(c.change().annotations()).hasSize(1).containsEntry(Labels.SPEC_LABELS, null);
                });
        scene.world(w -> w.changeClaim("es-all-0", c -> c.getMetadata().setAnnotations(new HashMap<>())));
        assertThat(changes(scene))
                .noneMatch(c -> c.object().getMetadata().getName().equals("data-es-all-0"));
    }

    private static String record(String key, String value) {
        return key + "=" + Digest.shortOf(value);
    }

    /** The delete request has the resourceVersion from the plan as a precondition. */
    @Test
    void podThatIsReplacedIsNotChangedBefore() {
        Scene scene = scene().changed().wantsWith(TEAM);
        assertThat(scene.replaced()).hasSize(1);
        assertThat(changes(scene)).hasSize(3).noneMatch(c -> scene.replaced()
                .contains(c.object().getMetadata().getName()));
    }

    @Test
    void pausedClusterIsNotChanged() {
        assertThat(changes(scene().wantsWith(TEAM).wantsWith("paused: true"))).isEmpty();
    }
}
