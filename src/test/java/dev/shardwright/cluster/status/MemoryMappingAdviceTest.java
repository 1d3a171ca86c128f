package dev.shardwright.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.Pods;
import dev.shardwright.cluster.Scene;
import io.fabric8.kubernetes.api.model.Condition;
import org.junit.jupiter.api.Test;

/** What the status says about pods without privilege. */
class MemoryMappingAdviceTest {
    private final Scene scene =
            Scene.running("all 3 master,data").pod("es-all-0", pod -> prepared(pod.onHost("tuned"), ""));

    @Test
    void namesOnlyTheHostsThatLackTheSetting() {
        scene.pod("es-all-1", pod -> prepared(pod.onHost("plain"), ",\"mmap\":false"));

        assertThat(stalled().getReason()).isEqualTo("ActionRecommended");
        assertThat(stalled().getMessage())
                .contains("on plain,", "hybridfs", "InitContainer", "shardwright restart es")
                .doesNotContain("tuned");
    }

    @Test
    void saysNothingIfAllHaveIt() {
        assertThat(stalled().getMessage()).doesNotContain("max_map_count");
    }

    private static Pods prepared(Pods pod, String more) {
        return pod.prepared(0, "{\"data\":\"present\",\"offer\":\"none\"" + more + "}")
                .ready();
    }

    private Condition stalled() {
        return new Findings(Reports.of(scene)).stalled().condition();
    }
}
