package dev.shardwright.server.content;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ContentFinding;
import dev.shardwright.fakes.FakeContent;
import dev.shardwright.server.NeedsModules;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import org.junit.jupiter.api.Test;

/** A copy with copyFrom loses nothing of the definition of the old index, unless the spec drops it. */
@ServerTest
class OldDefinitionTest {
    private static void put(Site site, String path, String yaml) {
        site.elastic().send("PUT", path, FakeContent.json(yaml).toString());
    }

    private static void declare(Site site, String name, String indices) {
        site.apply("ClusterContent", name, "clusterRef: {name: es}\nindices:\n" + indices.indent(2));
    }

    private static JsonNode mappings(Site site, String index) {
        ObjectNode mappings =
                (ObjectNode) site.elastic().get("/" + index + "/_mapping").at("/" + index + "/mappings");
        return mappings.without("_meta");
    }

    @Test
    void forgottenEntriesStopTheCopyAndThePrintedEditHasThem(Site site) {
        String goods = site.name("goods");
        put(site, "/_ingest/pipeline/" + goods, "processors: []");
        put(site, "/" + goods + "-1", """
                settings: {default_pipeline: %1$s, max_terms_count: 9, analysis: {analyzer: {default: {type: standard, stopwords: [the]}}}}
                mappings:
                  dynamic: strict
                  dynamic_templates: [{ids: {match: '*_id', mapping: {type: keyword}}}]
                  properties:
                    name: {type: text, copy_to: all, fields: {raw: {type: keyword}}}
                    all: {type: text}
                    title: {type: alias, path: name}
                    parts: {type: nested, properties: {sku: {type: keyword}, count: {type: short}}}
                aliases: {%1$s: {}}""".formatted(goods));
        put(site, "/" + goods + "/_doc/1?refresh", "name: Red Shoe");

        declare(site, goods, """
                %1$s-2:
                  copyFrom: %1$s-1
                  drop: [settings.index.max_terms_count]
                  settings: {number_of_shards: 2}
                  mappings: {dynamic: strict, properties: {name: {type: text}, all: {type: text}, parts.sku: {type: keyword}}}
                  aliases: {%1$s: {}}""".formatted(goods));
        site.await(ClusterContent.class, goods, "Ready", "False", "CannotCopy");

        ContentFinding problem =
                site.get(ClusterContent.class, goods).getStatus().problems().getFirst();
        assertThat(problem.message())
                .contains("name.fields.raw", "name.copy_to", "properties.title", "parts.type", "dynamic_templates.ids")
                .contains("index.default_pipeline", "index.analysis.analyzer.default")
                .doesNotContain("max_terms_count", "number_of", "_tier_preference");

        declare(site, goods, problem.edit());
        site.await(ClusterContent.class, goods, "Ready", "True", "Applied");

        assertThat(mappings(site, goods + "-2")).isEqualTo(mappings(site, goods + "-1"));
        assertThat(site.elastic()
                        .get("/" + goods + "/_settings")
                        .at("/" + goods + "-2/settings/index")
                        .fieldNames())
                .toIterable()
                .contains("default_pipeline", "analysis")
                .doesNotContain("max_terms_count");
    }

    @Test
    void dynamicFieldsAndDefaultsOfTheServerNeedNoDeclaration(Site site) {
        String notes = site.name("notes");
        String mappings = """
                {dynamic_templates: [{ids: {match: '*_id', mapping: {type: keyword, index: true}}}],
                  properties: {hint: {type: completion}, sized: {type: dense_vector, dims: 2}, open: {type: dense_vector},
                    live: {type: object, dynamic: runtime}, parts: {type: nested}}}""";
        put(site, "/%s-1".formatted(notes), "{mappings: %s, aliases: {%s: {}}}".formatted(mappings, notes));
        put(site, "/" + notes + "/_doc/1", """
                {weight: 1.5, gone: true, open: [1.0, 0.0], text: x, owner_id: a, at: '2027-01-01', day: 2027/01/01,
                  live: {n: 1, word: w}, parts: [{size: {cm: 3}}]}""");
        // A copy of this document alone would make the weight a long, and would not map the other fields.
        put(site, "/" + notes + "/_doc/1?refresh", "weight: 2");

        declare(
                site,
                notes,
                "%1$s-2: {copyFrom: %1$s-1, mappings: %2$s, aliases: {%1$s: {}}}".formatted(notes, mappings));
        site.await(ClusterContent.class, notes, "Ready", "True", "Applied");

        assertThat(mappings(site, notes + "-2")).isEqualTo(mappings(site, notes + "-1"));
    }

    @Test
    @NeedsModules("logsdb")
    void templateForLogsdbGivesNoPrivateSetting(Site site) {
        String events = site.name("events");
        put(site, "/_index_template/" + events, """
                index_patterns: [%s-*]
                template:
                  settings: {mode: logsdb, mapping.source.mode: stored, sort.field: ['@timestamp']}
                  mappings: {properties: {'@timestamp': {type: date}}}""".formatted(events));
        put(site, "/%s-1".formatted(events), "aliases: {%s: {}}".formatted(events));
        put(site, "/" + events + "/_doc/1?refresh", "{'@timestamp': '2027-01-01', text: x}");

        declare(site, events, "%1$s-2: {copyFrom: %1$s-1, aliases: {%1$s: {}}}".formatted(events));
        site.await(ClusterContent.class, events, "Ready", "True", "Applied");

        assertThat(mappings(site, events + "-2")).isEqualTo(mappings(site, events + "-1"));
    }
}
