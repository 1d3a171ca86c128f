package dev.shardwright.content;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.content.ClusterContentSpec;
import dev.shardwright.api.content.ContentFinding;
import dev.shardwright.base.elasticsearch.answer.ServerWarnings;
import dev.shardwright.base.elasticsearch.content.ContentKind;
import dev.shardwright.base.elasticsearch.content.Primaries;
import dev.shardwright.cli.validation.ContentSpecCheck;
import dev.shardwright.content.plan.effect.RefusalAdvice;
import dev.shardwright.fakes.FakeContent;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A ClusterContent is judged by what it does to those who use the cluster. */
class ContentEffectTest {
    private static final String TEMPLATE = "indexTemplates: {defaults: {index_patterns: [flow_*], priority: %d}}";
    private static final String LEGACY = "index template [defaults] has index patterns [flow_*] matching patterns from"
            + " existing older templates [app]";
    private static final String TWO = "{set: {field: day, value: x}, date: {field: day}}";

    @Test
    void aWarningStaysUntilItsObjectIsWrittenWithoutIt() {
        ContentWorld world = new ContentWorld(TEMPLATE.formatted(1));
        world.content.warnings.put("IndexTemplate defaults", LEGACY);
        world.settle();
        assertThat(world.state()).startsWith("Ready=True").endsWith("See status.warnings for indexTemplates/defaults");
        assertThat(world.status().warnings())
                .containsExactly(new ContentFinding("indexTemplates/defaults", ServerWarnings.REASON, LEGACY, null));
        world.assertIdle();

        world.cluster.isUnreachable = true;
        world.settle();
        world.cluster.isUnreachable = false;
        world.edit(TEMPLATE.formatted(1) + "\nroles: {r: {}}").settle();
        assertThat(world.warnings()).containsExactly("ElasticsearchWarning indexTemplates/defaults");

        world.content.warnings.clear();
        world.edit(TEMPLATE.formatted(2)).settle();
        assertThat(world.warnings()).isEmpty();
    }

    @Test
    void aWarningLeavesWithItsObjectAndBelongsToTheSettingThatItNames() {
        ContentWorld world = new ContentWorld("clusterSettings: {a.old: 1, a.new: 2}\nindices: {i: {}}");
        world.content.warnings.put("a.old", "[a.old] setting was deprecated");
        world.content.warnings.put("create i", "[index.soft_deletes.enabled] is deprecated");
        world.settle();
        assertThat(world.warnings())
                .containsExactly("ElasticsearchWarning clusterSettings/a.old", "ElasticsearchWarning indices/i");
        world.edit("clusterSettings: {a.new: 2}\nindices: {i: {aliases: {b: {}}}}")
                .settle();
        assertThat(world.warnings()).containsExactly("ElasticsearchWarning indices/i");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {processors: [{drop: {}}, TWO]}                             | processors[1]
            {processors: [], on_failure: [TWO]}                         | on_failure[0]
            {processors: [{grok: {on_failure: [TWO]}}]}                 | processors[0].grok.on_failure[0]
            {processors: [{foreach: {processor: TWO}}]}                 | processors[0].foreach.processor
            {processors: [{foreach: {processor: {a: {on_failure: [TWO]}}}}]} | processors[0].foreach.processor.a.on_failure[0]
            """)
    void anItemWithSeveralProcessorsIsRefused(String body, String place) {
        ContentWorld world = new ContentWorld("ingestPipelines: {p: " + body.replace("TWO", TWO) + "}");
        assertThat(world.settle()).isEmpty();
        assertThat(world.state()).contains("Stalled InvalidSpec", place + " has several processors (date, set)");
        assertThat(ContentSpecCheck.problems(world.resource.getSpec(), Optional::empty))
                .singleElement()
                .matches(problem -> problem.message().startsWith("spec.ingestPipelines.p: " + place));
    }

    @Test
    void suchAnItemKeepsWorkingIfThisResourceHasAppliedIt() {
        String spec = "ingestPipelines: {p: {processors: [%s]}}\nexisting: Adopt";
        ContentWorld world = new ContentWorld(spec.formatted(TWO));
        Map<String, JsonNode> pipelines = world.content.of(ContentKind.Pipeline);
        pipelines.put("p", FakeContent.json("{processors: [" + TWO + "]}"));
        assertThat(world.settle()).as("written by hand, in another order").isEmpty();
        assertThat(world.problems()).containsExactly("InvalidSpec ingestPipelines/p");

        pipelines.put("p", FakeContent.json("{processors: [" + TWO + "], _meta: {shardwright_owner: ns/first}}"));
        assertThat(world.settle()).isEmpty();
        assertThat(world.state()).startsWith("Ready=True");
        pipelines.remove("p");
        assertThat(world.settle()).containsExactly("put Pipeline p");
        ClusterContentSpec applied = world.resource.getSpec();

        assertThat(world.edit(spec.formatted("{drop: {}}, " + TWO)).settle()).containsExactly("put Pipeline p");
        assertThat(ContentSpecCheck.problems(world.resource.getSpec(), () -> Optional.of(applied)))
                .isEmpty();

        assertThat(world.edit(spec.formatted(TWO.replace("x", "z"))).settle()).isEmpty();
        assertThat(world.problems()).containsExactly("InvalidSpec ingestPipelines/p");
        assertThat(ContentSpecCheck.problems(world.resource.getSpec(), () -> Optional.of(applied)))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            indexTemplates: {t: {order: 0, index_patterns: [x-*], mappings: {}}} | move mappings below template, and write priority for order
            componentTemplates: {t: {settings: {}, aliases: {}}}                 | move settings, aliases below template
            indexTemplates: {t: {name: t, index_template: {}}}                   | keep only the content of index_template
            lifecyclePolicies: {p: {version: 1, policy: {phases: {}}}}           | keep only the field policy
            """)
    void theFormOfAnotherRequestIsNamedBeforeItIsSent(String spec, String advice) {
        assertThat(ContentSpecCheck.problems(ContentWorld.spec(spec), Optional::empty))
                .singleElement()
                .matches(problem -> problem.message().contains(advice));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            index template [b] has index patterns [x*] matching patterns from existing templates [a] with patterns | another priority
            index template [t] specifies component templates [c] that do not exist              | Declare them
            persistent setting [http.max_content_length], not dynamically updateable            | spec.config
            The mapping definition cannot be nested under a type                                | no type
            Root mapping definition has unsupported parameters:  [_doc : {properties={}}]       | no type
            unknown setting [index.provided_name] please check that any required plugins        | remove them
            No processor type exists with name [gork]                                           | spec.plugins
            [1:32] [index_template] unknown field [pattern]                                     | unknown field [pattern]
            """)
    void adviceFitsTheRefusal(String answer, String advice) {
        assertThat(RefusalAdvice.added(answer)).contains(advice).doesNotContain("[1:32]");
    }

    @Test
    void aRedIndexIsNotReady() {
        ContentWorld world = new ContentWorld("indices: {a: {}, b: {}}");
        world.settle();
        world.content.indices.put("other", new FakeContent.Index());
        world.content.indices.get("other").primaries = Primaries.Unassigned;
        world.assertIdle();

        world.content.indices.get("a").primaries = Primaries.Starting;
        world.runFor(Duration.ofHours(2));
        assertThat(world.state()).startsWith("Ready=False Reconciling IndexStarting");
        world.content.indices.get("b").primaries = Primaries.Unassigned;
        world.runFor(Duration.ofHours(1));
        assertThat(world.state()).startsWith("Ready=False Stalled NotUsable: indices/b");
        world.content.indices.values().forEach(index -> index.primaries = Primaries.Started);
        assertThat(world.settle()).isEmpty();
        assertThat(world.state()).startsWith("Ready=True");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            indices: {a: {settings: {default_pipeline: p}}}                                          | true
            indexTemplates: {a: {template: {settings: {index: {final_pipeline: p}}}}}                | true
            ingestPipelines: {a: {processors: [{pipeline: {name: p}}]}}                              | true
            ingestPipelines: {a: {processors: [{pipeline: {name: p, ignore_missing_pipeline: true}}]}} | false
            ingestPipelines: {a: {processors: [{pipeline: {name: '{{p}}'}}]}}                        | false
            indices: {a: {settings: {default_pipeline: _none}}}                                      | false
            """)
    void aMissingPipelineIsNotReady(String spec, boolean isNeeded) {
        ContentWorld world = new ContentWorld(spec);
        world.settle();
        assertThat(world.state()).contains(isNeeded ? "names the pipeline p, which does not exist" : "Ready=True");
        world.content.of(ContentKind.Pipeline).put("p", FakeContent.json("{processors: []}"));
        world.settle();
        assertThat(world.state()).startsWith("Ready=True");
    }
}
