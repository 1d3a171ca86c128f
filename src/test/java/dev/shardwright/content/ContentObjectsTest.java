package dev.shardwright.content;

import static dev.shardwright.fakes.FakeContent.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.content.ContentKind;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Templates, pipelines, policies and roles of a ClusterContent. */
class ContentObjectsTest {
    private static final String PIPELINE = "ingestPipelines: {p: {processors: []}}\n";

    @Test
    void appliesInTheOrderOfDependenciesAndThenWritesNothing() {
        ContentWorld world = new ContentWorld(ContentWorld.ALL);
        assertThat(world.settle())
                .containsExactly(
                        "settings {action.auto_create_index=false, search.max_buckets=20000}",
                        "put LifecyclePolicy hot",
                        "put Pipeline z-inner",
                        "put Pipeline a-outer",
                        "put ComponentTemplate base",
                        "put IndexTemplate logs",
                        "create logs-000001",
                        "put Role reader",
                        "put RoleMapping readers");
        assertThat(world.state()).startsWith("Ready=True Applied");
        assertThat(world.status().applied())
                .isEqualTo(10)
                .isEqualTo(world.status().declared());
        assertThat(world.events).singleElement().asString().startsWith("ContentChanged Create: clusterSettings/");
        world.assertIdle();
    }

    @Test
    void passesBodiesOnUnchangedExceptForTheMark() {
        ContentWorld world = new ContentWorld(
                "ingestPipelines: {p: {z: null, future: [9007199254740993, 0.1, '', {}], _meta: {b: 1, a: null}, a: x}}");
        world.settle();
        assertThat(world.content.of(ContentKind.Pipeline).get("p")).hasToString("""
                {"z":null,"future":[9007199254740993,0.1,"",{}],"_meta":{"b":1,"a":null,"shardwright_owner":"ns/first"},"a":"x"}""");
    }

    @Test
    void repairsWhatOthersHaveChangedReplacedOrDeleted() {
        ContentWorld world = new ContentWorld(ContentWorld.ALL);
        world.settle();
        ((ObjectNode) world.content.of(ContentKind.Role).get("reader"))
                .withArray("run_as")
                .add("elastic");
        world.content.of(ContentKind.ComponentTemplate).put("base", json("template: {}"));
        world.content.of(ContentKind.Pipeline).remove("z-inner");

        assertThat(world.settle())
                .containsExactly("put Pipeline z-inner", "put ComponentTemplate base", "put Role reader");
        assertThat(world.events.getLast())
                .isEqualTo(
                        "DriftRepaired Create: ingestPipelines/z-inner; Update: componentTemplates/base, roles/reader");
        world.assertIdle();
    }

    @Test
    void aNewDefaultAfterAnUpgradeCausesOneWriteAtMost() {
        ContentWorld world = new ContentWorld(PIPELINE);
        world.settle();
        Runnable addDefault = () ->
                ((ObjectNode) world.content.of(ContentKind.Pipeline).get("p")).put("field_access_pattern", "classic");
        world.operator.before("objects", addDefault);
        assertThat(world.settle()).containsExactly("put Pipeline p");
        world.assertIdle();
    }

    @Test
    void aChangeOfOnlyTheTypeOfAValueIsApplied() {
        ContentWorld world = new ContentWorld("ingestPipelines: {p: {processors: [{set: {value: 1}}]}}");
        world.settle();
        assertThat(world.edit("ingestPipelines: {p: {processors: [{set: {value: '1'}}]}}")
                        .settle())
                .containsExactly("put Pipeline p");
    }

    @Test
    void oneRefusedObjectIsNamedAndTheOthersAreApplied() {
        ContentWorld world = new ContentWorld("ingestPipelines: {a: {nope: 1}, b: {}}\nroles: {r: {}}");
        assertThat(world.settle()).containsExactly("put Pipeline b", "put Role r");
        assertThat(world.state())
                .isEqualTo(
                        "Ready=False Stalled ObjectRefused: ingestPipelines/a: parse_exception: [a] is invalid; caused by"
                                + " parse_exception: unknown key [nope]");
        assertThat(world.status().applied()).isEqualTo(2);
        int statuses = world.written.size();
        int sent = world.sent;
        world.runFor(Duration.ofMinutes(20));
        assertThat(world.written).as("no status for a retry").hasSize(statuses);
        assertThat(world.sent - sent).isBetween(1, 11);

        assertThat(world.edit("ingestPipelines: {a: {}, b: {}}\nroles: {r: {}}").settle())
                .containsExactly("put Pipeline a");
        assertThat(world.state()).startsWith("Ready=True");
    }

    @Test
    void aSectionThatTheClusterDoesNotOfferStopsNoOther() {
        ContentWorld world = new ContentWorld("lifecyclePolicies: {a: {phases: {}}}\n" + PIPELINE);
        world.content.notOffered.add(ContentKind.LifecyclePolicy);
        assertThat(world.settle()).containsExactly("put Pipeline p");
        assertThat(world.state()).contains("lifecyclePolicies/a: the cluster has no API for lifecyclePolicies");
    }

    @Test
    void aRefusedListDoesNotMeanThatNothingIsLeftToRemove() {
        ContentWorld world = new ContentWorld(PIPELINE + "deletionPolicy: Delete");
        world.settle();
        world.content.notListed.add(ContentKind.Pipeline);
        world.edit("deletionPolicy: Delete").settle();
        assertThat(world.problems()).containsExactly("ObjectRefused ingestPipelines/p");
        world.delete();
        assertThat(world.events.getLast()).startsWith("ContentLeft").contains("ingestPipelines/p", "not now");
    }

    @Test
    void anObjectOfOthersIsRefusedUntilItIsAdopted() {
        ContentWorld world = new ContentWorld(PIPELINE + "deletionPolicy: Delete");
        world.content.of(ContentKind.Pipeline).put("p", json("description: theirs"));
        assertThat(world.settle()).isEmpty();
        assertThat(world.state())
                .startsWith("Ready=False Stalled NameTaken: ingestPipelines/p")
                .contains("existing: Adopt");
        world.delete();
        assertThat(world.content.writes).isEmpty();

        assertThat(world.comeBack().edit(PIPELINE + "existing: Adopt").settle()).containsExactly("put Pipeline p");
        world.edit(PIPELINE).settle();
        assertThat(world.state()).startsWith("Ready=True");
    }

    @Test
    void whatLeavesTheSpecStaysAlsoIfThePolicyChangesLater() {
        ContentWorld world = new ContentWorld(PIPELINE);
        world.settle();
        assertThat(world.edit("").settle()).isEmpty();
        assertThat(world.edit("deletionPolicy: Delete").settle()).isEmpty();
        assertThat(world.content.of(ContentKind.Pipeline)).containsKey("p");
    }

    @Test
    void removesInReverseOrderAndNeverAnIndex() {
        ContentWorld world = new ContentWorld(ContentWorld.ALL + "deletionPolicy: Delete");
        world.settle();
        assertThat(world.edit("deletionPolicy: Delete").settle())
                .containsExactly(
                        "settings {action.auto_create_index=null, search.max_buckets=null}",
                        "delete RoleMapping readers",
                        "delete Role reader",
                        "delete IndexTemplate logs",
                        "delete ComponentTemplate base",
                        "delete Pipeline a-outer",
                        "delete Pipeline z-inner",
                        "delete LifecyclePolicy hot");
        assertThat(world.content.indices).containsKey("logs-000001");
        assertThat(world.cluster.marks).isEmpty();
        world.assertIdle();
    }

    @Test
    void aBodyThatBecomesInvalidIsNotRemoved() {
        ContentWorld world = new ContentWorld(PIPELINE + "deletionPolicy: Delete");
        world.settle();
        assertThat(world.edit("ingestPipelines: {p: {_meta: text}}\ndeletionPolicy: Delete")
                        .settle())
                .isEmpty();
        assertThat(world.state()).endsWith("InvalidSpec: ingestPipelines/p: _meta must be an object");
    }

    @Test
    void aDryRunListsTheChangesAndWritesNothing() {
        ContentWorld world = new ContentWorld("deletionPolicy: Delete\ningestPipelines: {gone: {}, p: {a: 1}}");
        world.settle();
        world.content.of(ContentKind.Role).put("theirs", json("cluster: []"));
        int sent = world.sent;
        world.edit(
                        PIPELINE
                                + "deletionPolicy: Delete\ndryRun: true\nexisting: Adopt\nindices: {i: {}}\nroles: {theirs: {}}")
                .settle();
        assertThat(world.status().changes())
                .extracting(change -> change.action() + " " + change.object())
                .containsExactly(
                        "Update ingestPipelines/p",
                        "Create indices/i",
                        "Adopt roles/theirs",
                        "Delete ingestPipelines/gone");
        assertThat(world.state()).startsWith("Ready=True DryRun");
        assertThat(world.sent).isEqualTo(sent);
        world.delete();
        assertThat(world.content.of(ContentKind.Pipeline)).containsOnlyKeys("gone", "p");
    }

    @Test
    void rolesThatWouldHaveNoEffectAreRefusedAlsoWithAdopt() {
        ContentWorld world =
                new ContentWorld("existing: Adopt\nroles: {viewer: {}, in-file: {}, shardwright_operator: {}}");
        world.kubernetes.roles = "in-file: {}";
        assertThat(world.settle()).isEmpty();
        assertThat(world.problems())
                .containsExactly(
                        "Shadowed roles/in-file", "Reserved roles/shardwright_operator", "Reserved roles/viewer");
    }

    @Test
    void warnsAboutADeletePhaseThatWaitsForNoSnapshot() {
        ContentWorld world = new ContentWorld("""
                lifecyclePolicies:
                  risky: {phases: {delete: {min_age: 30d, actions: {delete: {}}}}}
                  safe: {phases: {delete: {actions: {wait_for_snapshot: {policy: nightly}, delete: {}}}}}
                """);
        world.settle();
        assertThat(world.warnings()).containsExactly("DeletesIndices lifecyclePolicies/risky");
        assertThat(world.state()).startsWith("Ready=True").endsWith("See status.warnings for lifecyclePolicies/risky");
    }

    @Test
    void fiveHundredTemplatesNeedOneRequestEachAndAlmostNoneWhenIdle() {
        ContentWorld world = new ContentWorld(templates(500, "a"));
        assertThat(world.runFor(Duration.ofSeconds(1))).hasSize(500);
        assertThat(world.state()).startsWith("Ready=True");
        assertThat(world.operator.requests).isLessThanOrEqualTo(508);
        assertThat(world.written).hasSize(2);

        int requests = world.operator.requests;
        world.assertIdle();
        assertThat(world.operator.requests - requests).as("in ten minutes").isLessThanOrEqualTo(12);
    }

    @Test
    void theStatusStaysSmallIfAllObjectsAreRefused() {
        ContentWorld world = new ContentWorld(templates(500, "nope"));
        world.runFor(Duration.ofSeconds(1));
        assertThat(world.state()).endsWith("and 494 more");
        assertThat(Serialization.asJson(world.status())).hasSizeLessThan(20_000);
    }

    @Test
    void moreThanTheLimitsIsRefusedWithoutARequest() {
        Map.of(
                        templates(501, "a"), "spec has 501 objects, and the limit is 500",
                        templates(110, "a".repeat(10_000)), "and the limit is 1 MB",
                        IntStream.range(0, 501)
                                        .mapToObj(i -> "s" + i + ": 1")
                                        .collect(Collectors.joining(", ", "clusterSettings: {a: {", "}}")),
                                "spec.clusterSettings has 501 settings")
                .forEach((spec, message) -> {
                    ContentWorld world = new ContentWorld(spec);
                    world.settle();
                    assertThat(world.state())
                            .startsWith("Ready=False Stalled InvalidSpec")
                            .contains(message);
                    assertThat(world.operator.requests).isZero();
                });
    }

    @Test
    void missingPrivilegesAreAWaitAndStalledOnlyIfTheyLast() {
        ContentWorld world = new ContentWorld(PIPELINE);
        world.operator.problems = List.of(FailureKind.FORBIDDEN);
        world.operator.lose("putObject");
        world.settle();
        assertThat(world.state()).startsWith("Ready=Unknown Reconciling Unauthorized");
        world.runFor(Duration.ofMinutes(11));
        assertThat(world.state()).startsWith("Ready=Unknown Stalled Unauthorized");
        world.operator.disturb(0);
        assertThat(world.runFor(Duration.ofSeconds(11))).containsExactly("put Pipeline p");
        assertThat(world.state()).startsWith("Ready=True Applied");
    }

    private static String templates(int count, String text) {
        return IntStream.range(0, count)
                .mapToObj(i -> "  t%d: {index_patterns: [t%d-*], _meta: {text: %s}}\n".formatted(i, i, text))
                .collect(Collectors.joining("", "indexTemplates:\n", ""));
    }
}
