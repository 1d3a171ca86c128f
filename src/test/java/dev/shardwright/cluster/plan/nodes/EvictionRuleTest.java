package dev.shardwright.cluster.plan.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.Scene;
import org.junit.jupiter.api.Test;

class EvictionRuleTest {
    /** Elasticsearch lists a stopped node for some time, and a budget does not miss the only pod of a pool. */
    @Test
    void noPodIsEvictedWhileAListedNodeHasNoPod() {
        Scene scene = Scene.running("master 3 master", "hot 2 data", "cold 1 data");
        assertThat(scene.plan().evictionsAllowed()).contains(true);

        assertThat(scene.podless("es-cold-0").plan().evictionsAllowed()).contains(false);
    }
}
