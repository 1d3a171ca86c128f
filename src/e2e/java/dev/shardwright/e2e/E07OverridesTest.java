package dev.shardwright.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Space;
import dev.shardwright.e2e.harness.Spaces;
import dev.shardwright.e2e.harness.Waiting;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What only pods can show of settings that the operator owns; what is refused before is in A8. */
@EndToEnd
@DisplayName("E7 What the operator relies on cannot be overridden by accident")
class E07OverridesTest {
    private static final ClusterManifest SINGLE = ClusterManifest.load("single");
    private static final String VARIABLES = """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: variables}
            data: {TIER: hot%s}
            """;

    @Test
    @DisplayName("E7 envFrom with cluster.name: the node does not start and says why, and starts when it is taken out")
    void envFrom(Spaces spaces) {
        Space space = spaces.open("e7");
        space.apply(VARIABLES.formatted(", cluster.name: docker-cluster"));
        Cluster cluster = space.apply(SINGLE.putInPool(
                "node",
                "podTemplate",
                "spec: {containers: [{name: elasticsearch, envFrom: [{configMapRef: {name: variables}}]}]}"));

        assertThat(cluster.await("Stalled", "True", Duration.ofMinutes(3)).getMessage())
                .contains("envFrom", "cluster.name")
                .doesNotContain("TIER");

        space.apply(VARIABLES.formatted(""));
        cluster.awaitGreen();
    }

    @Test
    @Tag("full")
    @DisplayName("E7 TLS of the HTTP port is switched off while the cluster hibernates")
    void tls(Spaces spaces) {
        Space space = spaces.open("e7");
        Cluster cluster = space.apply(SINGLE).awaitGreen();
        String uuid = cluster.uuid();

        space.apply(SINGLE.put("/hibernate", "true"));
        Waiting.until("no node runs", Duration.ofMinutes(4), cluster::progress, () -> cluster.condition("Ready")
                .filter(c -> c.getReason().equals("Hibernated"))
                .isPresent());
        ClusterManifest plain = SINGLE.put("/http", "tls: {disabled: true}");
        space.apply(plain.put("/hibernate", "true"));
        space.apply(plain);

        cluster.awaitGreen();
        assertThat(cluster.uuid()).isEqualTo(uuid);
    }
}
