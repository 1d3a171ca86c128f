package dev.shardwright.server.content;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.api.content.ContentFinding;
import dev.shardwright.server.IndicesInUse;
import dev.shardwright.server.ServerClient;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import dev.shardwright.times.SuiteShare;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One story. The server from Maven Central has only a stand-in for the API of ILM. */
@ServerTest
@WholeCluster
@Tag(SuiteShare.FULL)
@Tag(ServerTest.EACH_MAJOR)
@DisplayName("ClusterContent")
class ClusterContentTest {
    private static final String NAME = "shop";

    private static final String OBJECTS = """
            clusterRef: {name: es}
            deletionPolicy: Delete
            lifecyclePolicies:
              shop: {policy: {phases: {hot: {actions: {set_priority: {priority: 50}}}}}}
            ingestPipelines:
              shop: {processors: [{set_security_user: {field: user}}]}
            componentTemplates:
              shop-base: {template: {settings: {number_of_replicas: 0}}}
            indices:
              shop-000001:
                settings: {refresh_interval: 5s}
                mappings: {properties: {name: {type: text, index: true}}}
                aliases: {shop: {is_write_index: true}}
              shop-old: {}
            roles:
              shop-reader: {indices: [{names: ["shop-*"], privileges: [read]}]}
            roleMappings:
              shop-readers: {enabled: true, roles: [shop-reader], rules: {field: {groups: shop}}}
            indexTemplates:
              shop: {index_patterns: ["shop-*"], composed_of: [shop-base]}
            """;
    private static final String SETTINGS = "clusterSettings: {search.max_buckets: 20000}\n";

    private Site site;
    private ServerClient elastic;

    @Test
    @DisplayName("applied, repaired, refused, killed, put back, deleted")
    void story(Site given) {
        site = given;
        elastic = site.elastic();
        apply(SETTINGS + OBJECTS);

        everythingIsApplied();
        eachIndexOfAClusterInUseCanBeAdopted();
        driftIsRepaired();
        refusalsAreNamedAndTheRestIsApplied();
        aKilledOperatorContinues();
        backWithoutStatusItRepeatsNothing();

        site.delete(ClusterContent.class, NAME);
        assertThat(elastic.get("/_component_template").findValuesAsText("name")).doesNotContain("shop-base");
        assertThat(elastic.get("/_security/role").has("shop-reader")).isFalse();
        assertThat(elastic.get("/_ilm/policy").has("shop")).isFalse();
        assertThat(elastic.count("shop-000001")).isEqualTo(3);
    }

    private void everythingIsApplied() {
        assertThat(await("Applied").applied()).isEqualTo(9);
        assertThat(maxBuckets()).isEqualTo("20000");
        assertThat(elastic.get("/_ilm/policy/shop")
                        .at("/shop/policy/phases/hot/min_age")
                        .asText())
                .isEqualTo("0ms");
        assertThat(elastic.get("/_ingest/pipeline/shop").at("/shop/processors")).hasSize(1);
        assertThat(elastic.get("/_security/role_mapping/shop-readers").has("shop-readers"))
                .isTrue();
        assertThat(indexSetting("number_of_replicas")).as("from the template").isEqualTo("0");
        elastic.index("shop-000001", 3);
    }

    private void eachIndexOfAClusterInUseCanBeAdopted() {
        site.addIndicesInUse();
        site.apply("ClusterContent", "in-use", """
                clusterRef: {name: es}
                existing: Adopt
                indices:
                  %s: {settings: {refresh_interval: 7s}, mappings: {properties: {added: {type: long}}}}
                  %s: {settings: {refresh_interval: 7s}, aliases: {past: {}}}
                  %s: {settings: {refresh_interval: 7s}, aliases: {archive: {}}}
                  %s: {settings: {refresh_interval: 7s}}
                  %s: {}
                  .security-7: {}
                """.formatted(
                        IndicesInUse.SHRUNK,
                        IndicesInUse.HIDDEN,
                        IndicesInUse.CLOSED,
                        IndicesInUse.LOCKED,
                        IndicesInUse.STREAM));
        site.await(ClusterContent.class, "in-use", "Ready", "False", "InvalidSpec");
        ClusterContentStatus status = site.get(ClusterContent.class, "in-use").getStatus();
        assertThat(Stream.concat(status.problems().stream(), status.warnings().stream()))
                .extracting(finding -> finding.reason() + " " + finding.object())
                .containsExactly(
                        "InvalidSpec indices/.security-7",
                        "ObjectRefused indices/" + IndicesInUse.STREAM,
                        "LeftAlone indices/" + IndicesInUse.CLOSED,
                        "LeftAlone indices/" + IndicesInUse.LOCKED);
        assertThat(elastic.get("/" + IndicesInUse.SHRUNK + "," + IndicesInUse.HIDDEN + "/_settings")
                        .findValuesAsText("refresh_interval"))
                .containsExactly("7s", "7s");
        site.delete(ClusterContent.class, "in-use");
    }

    private void driftIsRepaired() {
        elastic.send("DELETE", "/shop-old", null);
        elastic.send("POST", "/shop/_rollover", null);
        elastic.send("PUT", "/_cluster/settings", "{\"persistent\": {\"search.max_buckets\": 5}}");
        elastic.send("PUT", "/shop-000001/_settings", "{\"refresh_interval\": \"9s\"}");
        elastic.send("DELETE", "/_ingest/pipeline/shop", null);
        elastic.send("PUT", "/_security/role/shop-reader", "{\"cluster\": [\"all\"]}");

        site.until(
                "drift repaired",
                () -> maxBuckets().equals("20000")
                        && indexSetting("refresh_interval").equals("5s")
                        && elastic.get("/_ingest/pipeline/shop").has("shop")
                        && elastic.get("/_security/role/shop-reader")
                                .at("/shop-reader/cluster")
                                .isEmpty());
        deletionAndRolloverAreNotUndone();
    }

    private void refusalsAreNamedAndTheRestIsApplied() {
        apply(SETTINGS
                + OBJECTS.replace("refresh_interval: 5s", "refresh_interval: 7s, codec: best_compression")
                + "  broken: {index_patterns: [broken], composed_of: [missing]}\n");
        ClusterContentStatus status = await("ObjectRefused");
        assertThat(status.problems())
                .extracting(problem -> problem.reason() + " " + problem.object())
                .containsExactly("ObjectRefused indexTemplates/broken", "NeedsNewIndex indices/shop-000001");
        assertThat(status.problems().getFirst().message()).contains("[missing]");
        assertThat(indexSetting("refresh_interval")).isEqualTo("7s");
    }

    private void aKilledOperatorContinues() {
        String many = IntStream.range(0, 100)
                .mapToObj(i -> "  many-%d: {index_patterns: [many-%d-*]}\n".formatted(i, i))
                .collect(Collectors.joining());
        apply(SETTINGS + OBJECTS + many);
        site.killOperatorAfter(60);
        site.until("the kill", () -> site.kills() == 1);
        assertThat(templates()).isBetween(1L, 99L);
        assertThat(await("Applied").applied()).isEqualTo(109);
        assertThat(templates()).isEqualTo(100);
    }

    /** It comes back from a commit that no longer has the setting and the many templates. */
    private void backWithoutStatusItRepeatsNothing() {
        JsonNode policy = elastic.get("/_ilm/policy/shop").at("/shop/version");
        // With dryRun, the deletion removes nothing.
        site.patch(ClusterContent.class, NAME, "dryRun: true");
        site.delete(ClusterContent.class, NAME);
        apply(OBJECTS);

        ClusterContentStatus status = await("Applied");
        assertThat(status.warnings()).extracting(ContentFinding::object).contains("indices/shop-old");
        assertThat(maxBuckets()).isEmpty();
        assertThat(templates()).isZero();
        assertThat(elastic.get("/_ilm/policy/shop").at("/shop/version")).isEqualTo(policy);
        deletionAndRolloverAreNotUndone();
    }

    private void deletionAndRolloverAreNotUndone() {
        JsonNode indices = elastic.get("/shop-*/_alias");
        assertThat(indices.has("shop-old")).isFalse();
        assertThat(indices.at("/shop-000001/aliases/shop/is_write_index").asText())
                .isEqualTo("false");
        assertThat(indices.at("/shop-000002/aliases/shop/is_write_index").asText())
                .isEqualTo("true");
    }

    private void apply(String spec) {
        site.apply("ClusterContent", NAME, spec);
    }

    private ClusterContentStatus await(String reason) {
        return Contents.await(site, NAME, reason);
    }

    private String maxBuckets() {
        return elastic.get("/_cluster/settings")
                .at("/persistent/search/max_buckets")
                .asText();
    }

    private String indexSetting(String name) {
        return elastic.get("/shop-000001/_settings")
                .at("/shop-000001/settings/index/" + name)
                .asText();
    }

    private long templates() {
        return elastic.get("/_index_template").findValuesAsText("name").stream()
                .filter(name -> name.startsWith("many-"))
                .count();
    }
}
