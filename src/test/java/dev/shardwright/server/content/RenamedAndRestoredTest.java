package dev.shardwright.server.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.server.ServerClient;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import dev.shardwright.times.SuiteShare;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Objects of a ClusterContent get other names, and its index gets another UUID. */
@ServerTest
@WholeCluster
@Tag(SuiteShare.FULL)
@DisplayName("Renamed and restored content")
class RenamedAndRestoredTest {
    private static final String NAME = "shop";

    private static final String SPEC = """
            clusterRef: {name: es}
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

    private Site site;
    private String mappings;

    @Test
    @DisplayName("a refused rename removes nothing, a correct one needs one edit, and a restore is no drift")
    void story(Site given) {
        site = given;
        ServerClient elastic = site.elastic();
        mappings = elastic.hasModule("lang-painless") ? DEFAULT + SCRIPT : DEFAULT;
        apply(1, "ip", "read", "Applied");

        apply(2, "ipv4", "view_metadata", "ObjectRefused");
        assertThat(site.state(ClusterContent.class, NAME, "Stalled"))
                .contains("ipv4", "indexTemplates/daily-v1", "roles/reader-v1");
        assertThat(elastic.get("/_security/role").has("reader-v1")).isTrue();
        elastic.send("PUT", "/daily-1", "{\"settings\": {\"number_of_replicas\": 0}}");
        assertThat(elastic.get("/daily-1/_mapping").findValuesAsText("type")).containsExactly("ip");

        elastic.send(
                "PUT",
                "/_snapshot/own",
                "{\"type\": \"fs\", \"settings\": {\"location\": \"" + site.folder("own") + "\"}}");
        elastic.send("PUT", "/_snapshot/own/goods?wait_for_completion=true", "{\"indices\": \"goods-1\"}");
        elastic.send("DELETE", "/goods-1", null);
        elastic.send("POST", "/_snapshot/own/goods/_restore?wait_for_completion=true", "{\"indices\": \"goods-1\"}");

        apply(2, "ip", "read", "Applied");
        assertThat(elastic.get("/_index_template/daily-*").findValuesAsText("name"))
                .containsExactly("daily-v2");
        assertThat(elastic.get("/_index_template/daily-v2").findValuesAsText("priority"))
                .containsExactly("10");
        assertThat(elastic.get("/_security/role").has("reader-v1")).isFalse();
        assertThat(site.events())
                .extracting(Site.Event::reason)
                .contains("ContentChanged")
                .doesNotContain("DriftRepaired");
    }

    private void apply(int version, String type, String privilege, String reason) {
        site.apply("ClusterContent", NAME, SPEC.formatted(version, type, privilege, mappings));
        Contents.await(site, NAME, reason);
    }
}
