package dev.shardwright.e2e.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.SharedFolder;
import io.fabric8.kubernetes.api.model.Event;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Objects of a ClusterContent get other names, and its index gets another UUID. */
@EndToEnd
@Tag("full")
@DisplayName("Renamed and restored content")
class RenamedAndRestoredTest {
    private static final String NAME = "shop";
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private static final String SPEC = """
            clusterRef: {name: single}
            deletionPolicy: Delete
            indexTemplates:
              daily-v%1$d: {index_patterns: ["daily-*"], priority: 10, template: {mappings: {properties: {ip: {type: %2$s}}}}}
            roles:
              reader-v%1$d: {indices: [{names: ["daily-*"], privileges: [%3$s]}]}
            indices:
              goods-1: {settings: {number_of_replicas: 0}, mappings: {%4$s}}
            """;

    /** Elasticsearch stores all of these in another form. */
    private static final String DEFAULT = "properties: {name: {type: keyword, index: true}}";

    private static final String SCRIPT = ", runtime: {one: {type: long, script: 'emit(1)'}}";

    private Resources resources;
    private String mappings;

    @Test
    @DisplayName("a refused rename removes nothing, a correct one needs one edit, and a restore is no drift")
    void story(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("renamed");
        resources = new Resources(namespace);
        // Applied before its cluster, so that the node starts with the privileges that it needs.
        resources.apply("ClusterContent", NAME, "clusterRef: {name: single}\nroles: {reader-v1: {}}");
        Elastic elastic = namespace
                .apply(SharedFolder.in(namespace).mountedBy(ClusterManifest.load("single")))
                .awaitGreen()
                .elastic();
        boolean hasScripts =
                elastic.get("/_nodes/plugins").findValuesAsText("name").contains("lang-painless");
        mappings = hasScripts ? DEFAULT + SCRIPT : DEFAULT;
        apply(1, "ip", "read", "Applied");

        apply(2, "ipv4", "view_metadata", "ObjectRefused");
        assertThat(resources.state(ClusterContent.class, NAME, "Stalled"))
                .contains("ipv4", "indexTemplates/daily-v1", "roles/reader-v1");
        assertThat(elastic.get("/_security/role").has("reader-v1")).isTrue();
        elastic.send("PUT", "/daily-1", "{\"settings\": {\"number_of_replicas\": 0}}");
        assertThat(elastic.get("/daily-1/_mapping").findValuesAsText("type")).containsExactly("ip");

        elastic.send(
                "PUT",
                "/_snapshot/own",
                "{\"type\": \"fs\", \"settings\": {\"location\": \"" + SharedFolder.PATH + "/own\"}}");
        elastic.send("PUT", "/_snapshot/own/goods?wait_for_completion=true", "{\"indices\": \"goods-1\"}");
        elastic.send("DELETE", "/goods-1", null);
        elastic.send("POST", "/_snapshot/own/goods/_restore?wait_for_completion=true", "{\"indices\": \"goods-1\"}");

        apply(2, "ip", "read", "Applied");
        assertThat(elastic.get("/_index_template/daily-*").findValuesAsText("name"))
                .containsExactly("daily-v2");
        assertThat(elastic.get("/_index_template/daily-v2").findValuesAsText("priority"))
                .containsExactly("10");
        assertThat(elastic.get("/_security/role").has("reader-v1")).isFalse();
        assertThat(namespace
                        .client()
                        .v1()
                        .events()
                        .inNamespace(namespace.name())
                        .list()
                        .getItems())
                .extracting(Event::getReason)
                .contains("ContentChanged")
                .doesNotContain("DriftRepaired");
    }

    private void apply(int version, String type, String privilege, String reason) {
        resources.apply("ClusterContent", NAME, SPEC.formatted(version, type, privilege, mappings));
        Waiting.until(reason, LIMIT, () -> resources.state(ClusterContent.class, NAME, ""), () -> {
            ClusterContent content = resources.get(ClusterContent.class, NAME);
            return content.getStatus() != null
                    && content.getMetadata()
                            .getGeneration()
                            .equals(content.getStatus().observedGeneration())
                    && content.getStatus().conditions().getFirst().getReason().equals(reason);
        });
    }
}
