package dev.shardwright.e2e.restart;

import static dev.shardwright.e2e.harness.Changes.A_FEW_NODES;
import static dev.shardwright.e2e.harness.Changes.EVERY_NODE;
import static dev.shardwright.e2e.harness.Changes.podNames;
import static dev.shardwright.e2e.harness.Changes.renamed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The only node is broken, and the edit that corrects it also renames its pool. */
@EndToEnd
@DisplayName("A broken pool leaves the spec")
@Tag("full")
class BrokenRemovedPoolTest {
    private static final int DOCUMENTS = 100;

    /** Its minimum is what the manifest requests for Elasticsearch. */
    private static final String LIMIT_RANGE = """
            apiVersion: v1
            kind: LimitRange
            metadata: {name: least}
            spec: {limits: [{type: Container, min: {cpu: 100m, memory: 600Mi}}]}
            """;

    @Test
    @DisplayName("under a LimitRange: the old node gets the corrected config, and its documents move to the new pool")
    void correctedAndRenamedInOneEdit(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("removed-pool");
        namespace.apply(LIMIT_RANGE);
        ClusterManifest good = ClusterManifest.load("single").withoutTrial();
        Cluster cluster = namespace.apply(good).awaitSettled(A_FEW_NODES);
        cluster.elastic().send("PUT", "/books", "{\"settings\": {\"number_of_replicas\": 0}}");
        cluster.elastic().index("books", DOCUMENTS);

        namespace.apply(good.put("/config", "{no.such.setting: x}"));
        cluster.awaitStalledMessage("unknown setting [no.such.setting]", A_FEW_NODES);
        assertThat(cluster.status().orElseThrow().lastRestart().fields())
                .containsExactly("spec.config[no.such.setting]: (not set) -> x");

        namespace.apply(renamed(good, "node", "new"));
        cluster.awaitSettled(EVERY_NODE);

        assertThat(podNames(cluster)).containsExactly("single-new-0");
        assertThat(cluster.elastic().count("books")).isEqualTo(DOCUMENTS);
        assertThat(cluster.events())
                .filteredOn(event -> event.contains(" RestartingNodes: "))
                .singleElement()
                .asString()
                .contains("spec.config[no.such.setting]");
    }
}
