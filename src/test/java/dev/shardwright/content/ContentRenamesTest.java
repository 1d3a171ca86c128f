package dev.shardwright.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.content.ContentKind;
import dev.shardwright.fakes.FakeContent;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With deletionPolicy Delete, one edit removes an object and adds its successor. */
class ContentRenamesTest {
    private static final String DELETE = "deletionPolicy: Delete\n";
    private static final String OLD = "indexTemplates: {old: {index_patterns: [a], priority: 10}}";
    private static final String NEW = OLD.replace("old", "new");
    private static final String WRONG = NEW.replace("10", "10, template: {mappings: nope}");

    private static ContentWorld applied(String spec) {
        ContentWorld world = new ContentWorld(DELETE + spec);
        world.settle();
        return world;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            roles              | {cluster: [monitor]}  | {cluster: [nope]}                     | ObjectRefused
            roleMappings       | {roles: [r]}          | {roles: [r], rules: nope}             | ObjectRefused
            ingestPipelines    | {processors: []}      | {processors: [nope]}                  | ObjectRefused
            ingestPipelines    | {processors: []}      | {_meta: text}                         | InvalidSpec
            lifecyclePolicies  | {policy: {}}          | {policy: {phases: nope}}              | ObjectRefused
            componentTemplates | {template: {}}        | {template: {mappings: nope}}          | ObjectRefused
            indexTemplates     | {index_patterns: [a]} | {index_patterns: [a], template: nope} | ObjectRefused
            indexTemplates     | {index_patterns: [a]} | {index_patterns: [b], template: nope} | ObjectRefused
            """)
    void oldObjectStaysUntilItsSuccessorIsApplied(String section, String body, String wrong, String reason) {
        ContentWorld world = applied(section + ": {a-old: " + body + "}");

        assertThat(world.edit(DELETE + section + ": {new: " + wrong + "}").settle())
                .isEmpty();
        assertThat(world.state())
                .startsWith("Ready=False Stalled " + reason + ": " + section + "/new")
                .doesNotContain("priority");
        assertThat(world.problems()).contains("DependencyNotApplied " + section + "/a-old");

        assertThat(world.edit(DELETE + section + ": {new: " + body + "}").settle())
                .anyMatch(write -> write.matches("delete \\w+ a-old"));
        assertThat(world.state()).startsWith("Ready=True");
    }

    @Test
    void oldObjectStaysIfTheNameOfItsSuccessorIsTaken() {
        ContentWorld world = applied("roles: {old: {}}");
        world.content.of(ContentKind.Role).put("new", FakeContent.json("cluster: []"));
        assertThat(world.edit(DELETE + "roles: {new: {}}").settle()).isEmpty();
    }

    @Test
    void whatAnOldTemplateUsesStaysWithIt() {
        ContentWorld world = applied(OLD + "\ningestPipelines: {p1: {}}");
        assertThat(world.edit(DELETE + WRONG + "\ningestPipelines: {p2: {}}").settle())
                .containsExactly("put Pipeline p2");
    }

    @Test
    void templateIsNotReplacedWhileThePipelineOfItsSuccessorIsRefused() {
        ContentWorld world = applied(OLD + "\ningestPipelines: {p1: {}}");
        assertThat(world.edit(DELETE + NEW + "\ningestPipelines: {p2: {processors: nope}}")
                        .settle())
                .isEmpty();
    }

    @Test
    void refusedTemplateOrIndexKeepsNoRole() {
        ContentWorld world = applied(OLD + "\nroles: {r: {}}");
        assertThat(world.edit(DELETE + WRONG + "\nindices: {i: {settings: {nope: 1}}}")
                        .settle())
                .containsExactly("delete Role r");
    }

    /** The neighbours have the priorities that the successor would get first. */
    @ParameterizedTest
    @ValueSource(strings = {"", "11", "9 11", "9 11 12"})
    void correctRenameOfATemplateNeedsOneEdit(String neighbours) {
        ContentWorld world = applied(OLD);
        for (String priority : neighbours.isEmpty() ? List.<String>of() : List.of(neighbours.split(" ", -1))) {
            world.content
                    .of(ContentKind.IndexTemplate)
                    .put("other-" + priority, FakeContent.json("{index_patterns: [a], priority: " + priority + "}"));
        }
        assertThat(world.edit(DELETE + NEW + "\nindices: {a: {}}").runFor(Duration.ofSeconds(1)))
                .containsExactly(
                        "put IndexTemplate new", "delete IndexTemplate old", "put IndexTemplate new", "create a");
        assertThat(priorityOf("new", world)).isEqualTo(10);
        assertThat(world.state()).startsWith("Ready=True");
        assertThat(world.events.getLast()).contains("Create: indexTemplates/new", "Delete: indexTemplates/old");
        world.assertIdle();
    }

    @Test
    void twoTemplatesAreRenamedInOneEdit() {
        String spec = "indexTemplates: {a1: {index_patterns: [a]}, b1: {index_patterns: [b]}}";
        ContentWorld world = applied(spec);
        world.edit(DELETE + spec.replace('1', '2')).runFor(Duration.ofSeconds(1));
        assertThat(world.content.of(ContentKind.IndexTemplate)).containsOnlyKeys("a2", "b2");
        assertThat(world.state()).startsWith("Ready=True");
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void correctRenameIsFinishedBesideAWrongOne(String correct, String wrong) {
        String spec = "indexTemplates: {a1: {index_patterns: [a]}, b1: {index_patterns: [b]}}";
        ContentWorld world = applied(spec);
        world.edit(DELETE + spec.replace('1', '2').replace(wrong + "]", wrong + "], template: {mappings: nope}"))
                .settle();
        assertThat(world.content.of(ContentKind.IndexTemplate)).containsOnlyKeys(correct + "2", wrong + "1");
        assertThat(priorityOf(correct + "2", world)).isZero();
        assertThat(world.state())
                .contains("ObjectRefused: indexTemplates/" + wrong + "2")
                .doesNotContain("priority");
        assertThat(world.runFor(Duration.ofHours(1))).isEmpty();
    }

    @Test
    void templateIsNotSplitWhileOnePartIsRefused() {
        ContentWorld world = applied("indexTemplates: {old: {index_patterns: [a, b]}, other: {index_patterns: [c]}}");
        world.edit(DELETE + "indexTemplates: {a: {index_patterns: [a, c]}, b: {index_patterns: [b], template: nope}}")
                .settle();
        assertThat(world.content.of(ContentKind.IndexTemplate)).containsOnlyKeys("old", "other");
    }

    @Test
    void templateThatAlsoOverlapsOneThatStaysReplacesNothing() {
        ContentWorld world = applied(OLD);
        world.content
                .of(ContentKind.IndexTemplate)
                .put("theirs", FakeContent.json("{index_patterns: [b], priority: 10}"));
        assertThat(world.edit(DELETE + NEW.replace("[a]", "[a, b]")).settle()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"KilledBefore, true", "KilledAfter, true", "KilledBefore, false", "KilledAfter, false"})
    void killedAtEachRequestATemplateAlwaysMatches(RequestOutcome how, boolean isCorrect) {
        String next = isCorrect ? NEW : WRONG;
        for (boolean isReverted : List.of(false, true)) {
            int request = 1;
            for (ContentWorld world = applied(OLD);
                    ContentSimulationTest.killAt(world.edit(DELETE + next), request, how);
                    world = applied(OLD), request++) {
                assertThat(world.content.of(ContentKind.IndexTemplate))
                        .as("request %d", request)
                        .isNotEmpty();

                world.edit(DELETE + (isReverted ? OLD : next)).settle();
                String left = isCorrect && !isReverted ? "new" : "old";
                assertThat(world.content.of(ContentKind.IndexTemplate))
                        .as("request %d", request)
                        .containsOnlyKeys(left);
                assertThat(priorityOf(left, world)).isEqualTo(10);
            }
            assertThat(request).isGreaterThan(5);
        }
    }

    private static int priorityOf(String template, ContentWorld world) {
        return world.content
                .of(ContentKind.IndexTemplate)
                .get(template)
                .path("priority")
                .asInt();
    }
}
