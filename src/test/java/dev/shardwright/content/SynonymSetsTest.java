package dev.shardwright.content;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.content.ContentKind;
import dev.shardwright.cli.validation.ContentSpecCheck;
import dev.shardwright.fakes.FakeContent;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SynonymSetsTest {
    private static final String INDEX = "indices: {goods: {settings: {analysis.filter.f.synonyms_set: words}}}\n";
    private static final String GOOD = "tv, television";
    private static final String STOP_WORD = "the, a";

    private static String set(String rule) {
        return "synonymSets: {words: {synonyms_set: [{synonyms: '" + rule + "'}]}}\n";
    }

    private static ContentWorld applied(String more) {
        ContentWorld world = new ContentWorld(set(GOOD) + INDEX + more);
        assertThat(world.settle()).containsSubsequence("put SynonymSet words", "create goods");
        assertThat(world.state()).startsWith("Ready=True");
        return world;
    }

    private static Map<String, JsonNode> sets(ContentWorld world) {
        return world.content.of(ContentKind.SynonymSet);
    }

    private static void assertRules(ContentWorld world, String... rules) {
        assertThat(sets(world)).containsOnlyKeys("words");
        assertThat(sets(world).get("words").findValuesAsText("synonyms")).containsExactly(rules);
    }

    @Test
    void aSetIsAppliedBeforeItsIndexAndRepaired() {
        ContentWorld world = applied("");
        world.assertIdle();
        sets(world).put("words", FakeContent.json("{count: 1, synonyms_set: [{id: x, synonyms: 'a, b'}]}"));
        world.settle();
        assertRules(world, GOOD);
        assertThat(world.events).last().asString().startsWith("DriftRepaired");
        world.assertIdle();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            the, a             | the index goods cannot load these rules
            fridge => => cooler | More than one explicit mapping
            """)
    void rulesThatCannotBeLoadedAreTakenBackOnce(String rule, String cause) {
        ContentWorld world = applied("");
        world.edit(set(rule) + INDEX).settle();
        assertRules(world, GOOD);
        assertThat(world.state())
                .contains("Stalled ObjectRefused: synonymSets/words", cause, "keeps its earlier rules");
        world.assertIdle();
        assertThat(world.comeBack().settle()).isEmpty();
        assertThat(world.state()).contains(cause);

        world.edit(set("sofa, couch") + INDEX).settle();
        assertRules(world, "sofa, couch");
        assertThat(world.state()).startsWith("Ready=True");
    }

    @Test
    void refusedRulesAreTriedAgainAfterAnEditOfAnotherObject() {
        ContentWorld world = applied("");
        world.edit(set(STOP_WORD) + INDEX).settle();
        world.content.deleteIndex("goods");
        world.edit(set(STOP_WORD)).settle();
        assertRules(world, STOP_WORD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stays", "is reverted", "leaves the spec", "is deleted"})
    void theEarlierRulesComeBackWhereverTheOperatorIsKilled(String then) {
        int caught = 0;
        for (int requests = 0; requests < 25; requests++) {
            ContentWorld world = applied("");
            int last = world.operator.requests + requests;
            world.operator.outcomes =
                    receiver -> world.operator.requests > last ? RequestOutcome.KilledBefore : RequestOutcome.Answered;
            world.edit(set(STOP_WORD) + INDEX).runOnce();
            caught += sets(world).get("words").toString().contains(STOP_WORD) ? 1 : 0;
            world.operator.outcomes = receiver -> RequestOutcome.Answered;
            switch (then) {
                case "is reverted" -> world.edit(set(GOOD) + INDEX).settle();
                case "leaves the spec" -> world.edit(INDEX).settle();
                case "is deleted" -> world.delete();
                default -> world.settle();
            }
            assertRules(world, GOOD);
        }
        assertThat(caught).as("kills while the broken rules were stored").isPositive();
    }

    @Test
    void aBlockThatRefusesTheReloadChangesNothingUntilItEnds() {
        ContentWorld world = applied("");
        world.content.indices.get("goods").set("index.blocks.read_only", "true");
        world.edit(set("sofa, couch") + INDEX);
        assertThat(world.settle()).doesNotContain("put SynonymSet words");
        assertThat(world.state()).contains("cluster_block_exception");
        world.content.indices.get("goods").settings.remove("index.blocks.read_only");
        world.settle();
        assertRules(world, "sofa, couch");
    }

    @Test
    void aSetOfSomebodyElseNeedsAdoptAndItsIndexWaits() {
        ContentWorld world = new ContentWorld(set(GOOD) + INDEX);
        sets(world).put("words", FakeContent.json("{count: 1, synonyms_set: [{id: x, synonyms: 'a, b'}]}"));
        assertThat(world.settle()).isEmpty();
        assertThat(world.problems())
                .containsExactly("NameTaken synonymSets/words", "DependencyNotApplied indices/goods");
        world.edit(set(GOOD) + INDEX + "existing: Adopt").settle();
        assertRules(world, GOOD);

        ContentWorld second = world.sibling("second", set(GOOD) + "existing: Adopt");
        second.settle();
        assertThat(second.problems()).containsExactly("NameTaken synonymSets/words");
    }

    @Test
    void aSetThatCannotBeReadCompletelyIsNotReplaced() {
        ContentWorld world = new ContentWorld(set(GOOD) + "existing: Adopt");
        sets(world).put("words", FakeContent.json("{count: 10001, synonyms_set: [{id: x, synonyms: 'a, b'}]}"));
        assertThat(world.settle()).isEmpty();
        assertThat(world.state()).contains("more rules than can be read");
    }

    @Test
    void aResourceThatComesBackWithNewerRulesContinues() {
        ContentWorld world = applied("");
        world.delete();
        world.comeBack().edit(set("sofa, couch") + INDEX).settle();
        assertRules(world, "sofa, couch");
    }

    @Test
    void aSetIsDeletedOnlyAfterAllThatNamesIt() {
        String delete = "deletionPolicy: Delete";
        ContentWorld world = applied(delete);
        assertThat(world.edit(INDEX + delete).settle()).isEmpty();
        assertThat(world.state()).contains("stays while indices/goods names it");
        world.content.indices.get("goods").isOpen = false;
        assertThat(world.edit(delete).settle()).isEmpty();
        assertThat(world.state()).contains("would not start again without it: goods");
        world.content.deleteIndex("goods");
        assertThat(world.settle()).containsExactly("delete SynonymSet words");
    }

    @Test
    void anEarlierVersionGetsAClearRefusal() {
        ContentWorld world = new ContentWorld(set(GOOD) + "roles: {r: {}}");
        world.content.notOffered.add(ContentKind.SynonymSet);
        assertThat(world.settle()).containsExactly("put Role r");
        assertThat(world.state()).contains("Stalled ObjectRefused", "need Elasticsearch 8.10");
        assertThat(ContentSpecCheck.ofVersion(world.resource.getSpec(), "8.9.2"))
                .isPresent();
        assertThat(ContentSpecCheck.ofVersion(world.resource.getSpec(), "8.10.0"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            s: {synonyms: [a]}                                              | only the list synonyms_set
            s: {synonyms_set: [a => b]}                                     | synonyms_set[0] must have the text
            s: {synonyms_set: [{synonyms: a, b: null}]}                     | synonyms_set[0] must have the text
            s: {synonyms_set: [{id: 1, synonyms: a}, {id: 1, synonyms: b}]} | synonyms_set[1] has the id
            s: {synonyms_set: [MANY]}                                       | it has 10001 rules
            shardwright-s: {synonyms_set: []}                               | belong to the operator
            """)
    void badInputIsRefusedWithoutARequest(String sets, String message) {
        String spec = "synonymSets: {" + sets.replace("MANY", "{synonyms: a},".repeat(10_001)) + "}";
        assertThat(ContentSpecCheck.problems(ContentWorld.spec(spec), Optional::empty))
                .singleElement()
                .matches(problem -> problem.message().contains(message));
    }
}
