package dev.shardwright.cluster.plan.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.Scene;
import org.junit.jupiter.api.Test;

/** An earlier operator gave pods of 8.2 to 8.6 a probe for a port that the kubelet cannot reach. */
class NeverReadyPodsTest {
    private static Scene scene(String version) {
        Scene scene = Scene.running("master 3 master", "data 3 data")
                .version(version, version)
                .answers(a -> a.shards("logs/0: es-data-0 es-data-1", "logs/1: es-data-1 es-data-2"));
        for (int i = 0; i < 3; i++) {
            scene.pod("es-data-" + i, p -> p.probedByPort().running());
            scene.pod("es-master-" + i, p -> p.probedByPort().running());
        }
        return scene;
    }

    @Test
    void changeOfTheSpecReplacesThemOneAtATime() {
        assertThat(scene("8.5.0").changed().replaced()).containsExactly("es-data-2");
    }

    @Test
    void messageHasTheWayOutAndNothingRestartsByItself() {
        assertThat(scene("8.5.0").replaced()).isEmpty();
        assertThat(scene("8.5.0").node("es-data-0").message()).contains("spec.update.restartTrigger");
    }

    @Test
    void unreadyPodsOfOtherVersionsAreStillWaitedFor() {
        assertThat(scene("8.7.0").changed().replaced()).isEmpty();
    }
}
