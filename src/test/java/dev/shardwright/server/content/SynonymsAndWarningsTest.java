package dev.shardwright.server.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.server.NeedsModules;
import dev.shardwright.server.ServerClient;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import dev.shardwright.times.SuiteShare;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A ClusterContent with a synonym set, and with a template of which Elasticsearch warns. */
@ServerTest
@WholeCluster
@Tag(SuiteShare.FULL)
@DisplayName("Synonym sets and warnings")
class SynonymsAndWarningsTest {
    private static final String NAME = "shop";
    private static final String SYNONYMS = """
            synonymSets: {shop: {synonyms_set: [{synonyms: '%s'}]}}
            indices:
              goods:
                settings:
                  number_of_replicas: 0
                  analysis:
                    filter: {words: {type: synonym_graph, synonyms_set: shop, updateable: true, lenient: false}}
                    analyzer: {search: {tokenizer: standard, filter: [stop, words]}}
                mappings: {properties: {name: {type: text, analyzer: standard, search_analyzer: search}}}
            """;

    private Site site;

    @Test
    @DisplayName("a template that switches off a legacy one gets the warning of Elasticsearch")
    void warning(Site given) {
        site = given;
        ServerClient elastic = site.elastic();
        elastic.send("PUT", "/_template/app", "{\"index_patterns\": [\"flow_v1*\"]}");
        assertThat(apply("indexTemplates: {defaults: {index_patterns: ['flow_*']}}", "Applied")
                        .warnings())
                .singleElement()
                .matches(warning -> warning.message().contains("older templates [app]"));
    }

    @Test
    @NeedsModules({"analysis-common", "reindex", "mapper-extras"})
    @DisplayName("searches use new rules, and keep the earlier ones if the index cannot load the new")
    void synonyms(Site given) {
        site = given;
        ServerClient elastic = site.elastic();
        apply(SYNONYMS.formatted("sofa, couch"), "Applied");
        elastic.send("POST", "/goods/_doc?refresh=true", "{\"name\": \"television\"}");
        assertThat(found(elastic)).isZero();
        apply(SYNONYMS.formatted("tv, television"), "Applied");
        assertThat(found(elastic)).isOne();

        assertThat(apply(SYNONYMS.formatted("the, a"), "ObjectRefused").problems())
                .singleElement()
                .matches(problem -> problem.message().contains("the index goods cannot load these rules"));
        assertThat(elastic.get("/_synonyms").findValuesAsText("synonyms_set")).containsExactly("shop");
        elastic.send("POST", "/goods/_close", null);
        elastic.send("POST", "/goods/_open", null);
        assertThat(found(elastic)).isOne();
    }

    /** Elasticsearch caches the result of this search. */
    private static int found(ServerClient elastic) {
        return elastic.get("/goods/_search?size=0&q=name:tv")
                .at("/hits/total/value")
                .asInt();
    }

    private ClusterContentStatus apply(String spec, String reason) {
        site.apply("ClusterContent", NAME, "clusterRef: {name: es}\n" + spec);
        return Contents.await(site, NAME, reason);
    }
}
