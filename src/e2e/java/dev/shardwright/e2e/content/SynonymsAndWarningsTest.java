package dev.shardwright.e2e.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.versions.NeedsModules;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A ClusterContent with a synonym set, and with a template of which Elasticsearch warns. */
@EndToEnd
@Tag("full")
@DisplayName("Synonym sets and warnings")
class SynonymsAndWarningsTest {
    private static final String NAME = "shop";
    private static final Duration LIMIT = Duration.ofMinutes(3);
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

    private Resources resources;

    @Test
    @DisplayName("a template that switches off a legacy one gets the warning of Elasticsearch")
    void warning(TestNamespaces namespaces, Operator operator) {
        Elastic elastic = start(namespaces.open("warned"), operator);
        elastic.send("PUT", "/_template/app", "{\"index_patterns\": [\"flow_v1*\"]}");
        assertThat(apply("indexTemplates: {defaults: {index_patterns: ['flow_*']}}", "Applied")
                        .warnings())
                .singleElement()
                .matches(warning -> warning.message().contains("older templates [app]"));
    }

    @Test
    @NeedsModules({"analysis-common", "reindex", "mapper-extras"})
    @DisplayName("searches use new rules, and keep the earlier ones if the index cannot load the new")
    void synonyms(TestNamespaces namespaces, Operator operator) {
        Elastic elastic = start(namespaces.open("synonym-sets"), operator);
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
    private static int found(Elastic elastic) {
        return elastic.get("/goods/_search?size=0&q=name:tv")
                .at("/hits/total/value")
                .asInt();
    }

    /** The resource comes before its cluster, so that the node starts with the privileges that it needs. */
    private Elastic start(TestNamespace namespace, Operator operator) {
        operator.awaitReady();
        resources = new Resources(namespace);
        resources.apply("ClusterContent", NAME, "clusterRef: {name: single}\nroles: {reader: {}}");
        return namespace.apply(ClusterManifest.load("single")).awaitGreen().elastic();
    }

    private ClusterContentStatus apply(String spec, String reason) {
        resources.apply("ClusterContent", NAME, "clusterRef: {name: single}\n" + spec);
        Waiting.until(reason, LIMIT, () -> resources.state(ClusterContent.class, NAME, ""), () -> {
            ClusterContent content = resources.get(ClusterContent.class, NAME);
            return content.getStatus() != null
                    && content.getMetadata()
                            .getGeneration()
                            .equals(content.getStatus().observedGeneration())
                    && content.getStatus().conditions().getFirst().getReason().equals(reason);
        });
        return resources.get(ClusterContent.class, NAME).getStatus();
    }
}
