package dev.shardwright.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.IndexSeries;
import dev.shardwright.e2e.harness.external.SharedFolder;
import dev.shardwright.e2e.harness.versions.NeedsModules;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Migrates between two ElasticClusters, so the operator's own user reads and creates the definitions. */
@EndToEnd
@Tag("full")
@DisplayName("Migration of pipelines, templates and policies")
class PreparedTargetTest {
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final String SPEC = """
            source: {clusterRef: {name: old}}
            target: {clusterRef: {name: new}}
            repository: {fs: {location: %s/move}}
            cutover: {move: %s, service: {name: search}}
            %s
            """;

    private TestNamespace namespace;
    private Resources resources;
    private Elastic from;
    private Elastic to;
    private IndexSeries series;

    private void startClusters(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        namespace = namespaces.open("prepared");
        resources = new Resources(namespace);
        SharedFolder folder = SharedFolder.in(namespace);
        ClusterManifest old = folder.mountedBy(single("old")).putInPool("node", "config", "{node.attr.box: hot}");
        Cluster before = namespace.apply(old);
        Cluster after = namespace.apply(folder.mountedBy(single("new")));
        from = before.awaitGreen().elastic();
        to = after.awaitGreen().elastic();
        series = new IndexSeries("app").install(from);
    }

    private static ClusterManifest single(String name) {
        return ClusterManifest.load("single").named(name);
    }

    private void migrate(String move, String more) {
        resources.apply("Migration", "move", SPEC.formatted(SharedFolder.PATH, move, more));
    }

    private void awaitSwitch() {
        resources.await(Migration.class, "move", "Succeeded", "True", "Switched", SOON);
        assertThat(namespace.externalName("search"))
                .isEqualTo(namespace.cluster("new").serviceName());
    }

    @Test
    @DisplayName("migration: a template that differs and a filter without a node are named before any block")
    void whatDiffersIsNamed(TestNamespaces namespaces, Operator operator) {
        startClusters(namespaces, operator);
        from.send("PUT", "/app-1", "{\"settings\": {\"index.routing.allocation.require.box\": \"hot\"}}");
        from.index("app-1", 100);
        to.send("PUT", "/_component_template/app", "{\"template\": {\"settings\": {\"refresh_interval\": \"9s\"}}}");

        migrate("Proceed", "");
        assertThat(resources
                        .await(Migration.class, "move", "Stalled", "True", "TargetNotPrepared", SOON)
                        .getMessage())
                .contains("ComponentTemplate/app differs", "[index.routing.allocation.require.box]");
        assertThat(to.get("/_component_template/app").findValuesAsText("refresh_interval"))
                .containsExactly("9s");
        from.send("PUT", "/app-1/_doc/late", "{}");

        to.send("DELETE", "/_component_template/app", null);
        migrate("Proceed", "ignoreIndexSettings: [index.routing.allocation.require.box]");
        awaitSwitch();
        assertThat(to.count("app-1")).isEqualTo(101);
        to.send("PUT", "/app-1/_settings", "{\"number_of_replicas\": 1}");
        series.assertWorks(to, "app-1");
    }

    @Test
    @DisplayName("migration: ILM rolls the copy over after the switch, and not before")
    @NeedsModules("x-pack-ilm")
    void policiesStartAfterTheSwitch(TestNamespaces namespaces, Operator operator) {
        startClusters(namespaces, operator);
        from.send("POST", "/_ilm/stop", null);
        to.send("PUT", "/_cluster/settings", "{\"persistent\": {\"indices.lifecycle.poll_interval\": \"1s\"}}");
        from.send("PUT", "/_ilm/policy/app", """
                {"policy": {"phases": {"hot": {"actions": {"rollover": {"max_docs": 100}}}}}}""");
        from.send("PUT", "/app-000001", """
                {"settings": {"lifecycle.name": "app", "lifecycle.rollover_alias": "app"},
                 "aliases": {"app": {"is_write_index": true}}}""");
        from.index("app-000001", 100);

        migrate("Wait", "");
        resources.await(Migration.class, "move", "Succeeded", "Unknown", "Waiting", SOON);
        assertThat(to.get("/_ilm/policy/app").has("app")).isTrue();
        assertThat(to.get("/app-000001/_ilm/explain").findValuesAsText("managed"))
                .containsExactly("false");

        migrate("Proceed", "");
        awaitSwitch();
        Waiting.until(
                "the rollover", SOON, () -> to.get("/app-000001/_ilm/explain").toString(), () -> to.get("/_alias/app")
                        .has("app-000002"));
        series.assertWorks(to, "app");
    }
}
