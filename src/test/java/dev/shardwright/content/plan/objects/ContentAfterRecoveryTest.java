package dev.shardwright.content.plan.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.content.ClusterContentStatusBuilder;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.content.ContentSimulationTest;
import dev.shardwright.content.ContentWorld;
import dev.shardwright.fakes.FakeContent;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster has come back from a snapshot, and the spec is newer than that snapshot. */
class ContentAfterRecoveryTest {
    private static final String OLD = "indices: {g1: {aliases: {g: {}}}}\n";
    private static final String NEW = "indices: {g2: {aliases: {g: {}}}}\n";
    private static final String HELD = "Ready=False Stalled ReindexNeeded: indices/g2";

    private static ContentWorld recovered(String spec) {
        ContentWorld world = new ContentWorld(spec);
        world.settle();
        return recover(world);
    }

    /** The fake keeps its UUID, so the records and the status get another one. */
    private static ContentWorld recover(ContentWorld world) {
        String lost = "lost-" + world.instant();
        world.cluster.marks.replaceAll((name, text) -> text.replace(FakeElasticsearch.UUID, lost));
        world.cluster.marks.put("restore-es-recovery-0123456789-1-0123456789", "{}");
        world.resource.setStatus(ClusterContentStatusBuilder.builder(world.status())
                .clusterUUID(lost)
                .build());
        return world;
    }

    private static ContentWorld held() {
        ContentWorld world = recovered(OLD).comeBack().edit(NEW);
        assertThat(world.settle()).containsExactly("create g2");
        return world;
    }

    /** The stored forms are those of Elasticsearch 8.15. The fake refuses to be sent mappings. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            runtime: {r: {type: long, script: emit(1)}}                         | runtime: {r: {type: long, script: {source: emit(1), lang: painless}}}
            properties: {f: {type: rank_feature, positive_score_impact: true}}  | properties: {f: {type: rank_feature}}
            properties: {k: {type: keyword, index: true}}                       | properties: {k: {type: keyword}}
            properties: {d: {type: date, locale: de-DE}}                        | properties: {d: {type: date, locale: de_DE}}
            """)
    void anotherNotationIsNoDriftInARestoredIndex(String declared, String stored) {
        ContentWorld world = new ContentWorld("indices: {g1: {mappings: {" + declared + "}}}");
        world.operator.before("indices", () -> world.content.indices.values().forEach(index -> {
            index.mappings.setAll(FakeContent.json(stored));
            index.settings.putIfAbsent("index.uuid", TextNode.valueOf("lost"));
            index.set("index.creation_date", "1777000000000");
        }));
        world.settle();

        world.content.indices.get("g1").set("index.uuid", "restored");
        assertThat(recover(world).settle()).isEmpty();
        assertThat(world.state()).startsWith("Ready=True");
        assertThat(world.events).noneMatch(event -> event.startsWith("DriftRepaired"));
    }

    /** Up to 2330dbb3, a note had the UUID of the index where it now has the creation date. */
    @ParameterizedTest
    @CsvSource({"noted, 0", "created again, 1"})
    void noteOfAnEarlierReleaseCountsOnlyForItsIndex(String uuid, int writes) {
        String tier = "index.routing.allocation.include._tier_preference";
        ContentWorld world = new ContentWorld("indices: {g1: {settings: {" + tier + ": null}}}");
        Map<String, String> stored = new HashMap<>(Map.of(tier, "data_content", "index.creation_date", "noted"));
        Runnable store = () -> world.content.indices.values().forEach(index -> stored.forEach(index::set));
        world.operator.before("indices", store);
        world.operator.before("openIndexSettings", store);
        world.settle();

        stored.putAll(Map.of("index.uuid", uuid, "index.creation_date", "1777000000000"));
        assertThat(world.settle()).hasSize(writes);
        world.assertIdle();
    }

    @ParameterizedTest
    @ValueSource(strings = {"with status", "from Git", "other namespace"})
    void everythingButTheAliasFollowsTheSpec(String how) {
        ContentWorld lost = recovered(OLD + "clusterSettings: {changed: 1, removed: 1}\ningestPipelines: {old: {}}");
        String spec = NEW + "deletionPolicy: Delete\nclusterSettings: {changed: 2}\nroles: {r: {}}";
        ContentWorld world =
                switch (how) {
                    case "with status" -> lost.edit(spec);
                    case "from Git" -> lost.comeBack().edit(spec);
                    default -> lost.namesakeIn("other", spec);
                };

        assertThat(world.settle())
                .containsExactly(
                        "settings {changed=2, removed=null}", "create g2", "put Role r", "delete Pipeline old");
        assertThat(world.state())
                .startsWith(HELD)
                .contains("stays on g1", "a new index with copyFrom", "POST /_aliases");
        assertThat(world.status().clusterUUID()).isEqualTo(FakeElasticsearch.UUID);
        world.assertIdle();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            g1: {aliases: {g: {}}}, g2: {}                    | g1: {}, g2: {aliases: {g: {}}}
            g1: {aliases: {g: {is_write_index: true}}}        | g2: {aliases: {g: {is_write_index: true}}}
            g1: {aliases: {g: {filter: {term: {a: 1}}}}}      | g2: {aliases: {g: {filter: {term: {a: 1}}}}}
            g1: {aliases: {g: {}}}                            | g1: {aliases: {g: {filter: {term: {a: 1}}}}}, g2: {aliases: {g: {}}}
            g1: {aliases: {g: {}}}                            | g2: {aliases: {g: {}}}, g3: {aliases: {g: {}}}
            g1: {aliases: {g: {}, w: {is_write_index: true}}} | g1: {aliases: {w: {is_write_index: false}}}, g2: {aliases: {g: {}, w: {is_write_index: true}}}
            """)
    void aliasesStayAsTheyWereRestored(String before, String after) {
        ContentWorld world = recovered("indices: {" + before + "}").comeBack().edit("indices: {" + after + "}");
        assertThat(world.settle()).noneMatch(write -> write.startsWith("alias"));
        assertThat(world.state()).startsWith(HELD);
        world.assertIdle();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "g1: {aliases: {g: {is_write_index: false}}}, g2: {aliases: {g: {is_write_index: true}}}",
                "g1: {aliases: {g: {}}}, g2: {aliases: {g: {}}}",
                "g1: {aliases: {g: {filter: {term: {a: 1}}}}}"
            })
    void changesThatReplaceNoIndexAreMade(String after) {
        ContentWorld world = recovered(OLD).edit("indices: {" + after + "}");
        assertThat(world.settle()).anyMatch(write -> write.startsWith("alias g"));
        assertThat(world.state()).startsWith("Ready=True");
    }

    @Test
    void aliasMovesWhenItIsDeclaredAgain() {
        ContentWorld world = held();
        assertThat(world.edit("indices: {g2: {}}").settle()).isEmpty();
        assertThat(world.state()).startsWith("Ready=True");
        assertThat(world.edit(NEW).settle()).containsExactly("alias g of g2 from g1");
    }

    @Test
    void moveByHandEndsTheWaitAndLaterMovesNeedNoConfirmation() {
        ContentWorld world = held();
        world.content.changeAlias("g", Map.of("g2", Bodies.empty()), List.of("g1"));
        assertThat(world.settle()).isEmpty();
        assertThat(world.state()).startsWith("Ready=True");
        assertThat(world.cluster.marks.get("content-ns.first")).doesNotContain("guarded");
        assertThat(world.edit(NEW.replace("g2", "g3")).settle()).contains("alias g of g3 from g2");
    }

    @Test
    void nothingElseEndsTheWait() {
        ContentWorld world = held();
        recover(world).comeBack().settle();
        world.edit("indices: {g2: 5}").settle();
        world.edit("deletionPolicy: Delete\n" + NEW).delete();
        world.comeBack().settle();
        world.content.deleteIndex("g2");
        world.settle();
        world.content.indices.put("g2", new FakeContent.Index());
        world.settle();
        assertThat(world.state()).startsWith(HELD);
        world.edit(NEW.replace("g2", "g3")).settle();
        assertThat(world.content.writes).containsExactly("create g1", "create g2", "create g3");
    }

    @ParameterizedTest
    @CsvSource({"KilledBefore", "KilledAfter"})
    void killedAtEachRequestItKeepsTheAliasAndLosesNoRemoval(RequestOutcome how) {
        boolean wasKilled = true;
        for (int request = 1; wasKilled; request++) {
            ContentWorld world =
                    recovered(OLD + "clusterSettings: {removed: 1}").comeBack().edit(NEW);
            wasKilled = ContentSimulationTest.killAt(world, request, how);
            world.settle();
            assertThat(world.state()).as("request %d", request).startsWith(HELD);
            assertThat(world.content.persistent).as("request %d", request).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"indices: {}", "indices: {g1: {}}"})
    void resourceThatIsNewerThanTheSnapshotKeepsTheAlias(String specOfFirst) {
        ContentWorld first = recovered(OLD).edit(specOfFirst);
        first.settle();
        ContentWorld second = first.sibling("second", "existing: Adopt\n" + NEW);
        assertThat(second.settle()).containsExactly("create g2");
        assertThat(second.state()).startsWith(HELD);
    }

    @Test
    void settingThatHasMovedToAnotherResourceIsNotReset() {
        ContentWorld first = recovered("clusterSettings: {s: 1}").edit("clusterSettings: {}");
        first.sibling("second", "clusterSettings: {s: 1}").settle();
        assertThat(first.settle()).isEmpty();
    }

    @Test
    void indexThatTheSnapshotLacksIsCreatedUnlessItWasDeleted() {
        ContentWorld world = new ContentWorld("indices: {deleted: {}, excluded: {}}");
        world.settle();
        world.content.deleteIndex("deleted");
        world.settle();
        recover(world).content.deleteIndex("excluded");

        assertThat(world.settle()).containsExactly("create excluded");
        assertThat(world.warnings()).containsExactly("IndexGone indices/deleted");
    }

    @Test
    void resourceThatHasWorkedInTheClusterRemovesNothingOfARestoredRecord() {
        ContentWorld copy = recovered("clusterSettings: {s: 1}\ningestPipelines: {p: {}}")
                .namesakeIn("staging", "deletionPolicy: Delete");
        copy.resource.setStatus(ClusterContentStatusBuilder.builder()
                .clusterUUID(FakeElasticsearch.UUID)
                .build());
        assertThat(copy.settle()).isEmpty();
    }

    @Test
    void statusShowsASettingThatWasAdoptedAfterTheSnapshot() {
        ContentWorld world = recovered("clusterSettings: {s: 2}");
        world.cluster.marks.remove("content-ns.first");
        world.content.persistent.put("s", TextNode.valueOf("1"));
        assertThat(world.settle()).containsExactly("settings {s=2}");
    }

    @Test
    void dryRunAndAWaitForARestoreDoNotEndTheGuard() {
        ContentWorld world = recovered(OLD).edit("dryRun: true\n" + NEW);
        world.settle();
        assertThat(world.state()).startsWith(HELD);
        world.restores.add(Serialization.unmarshal("metadata: {name: back, namespace: ns}\nspec: {}", Restore.class));
        assertThat(world.edit(NEW).settle()).isEmpty();
        world.restores.clear();
        assertThat(world.settle()).containsExactly("create g2");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            true,  Reconciling, SnapshotMissing,    null, true
            true,  Stalled,     RepositoryMissing,  null, true
            true,  Stalled,     RepositoryNotReady, null, true
            true,  Reconciling, RepositoryNotReady, null, false
            true,  Stalled,     Unreachable,        then, false
            false, Reconciling, SnapshotMissing,    null, false
            false, Stalled,     SnapshotMissing,    null, true
            false, Stalled,     RepositoryNotReady, null, false
            """)
    void restoreThatCannotStartHoldsUpNoIndex(
            boolean isRecovered, String type, String reason, String startedAt, boolean creates) {
        ContentWorld world = isRecovered ? recovered("indices: {}").edit(NEW) : new ContentWorld(NEW);
        world.restores.add(Serialization.unmarshal("""
                metadata: {name: back, namespace: ns}
                spec: {}
                status:
                  startedAt: %s
                  conditions: [{type: Succeeded, status: Unknown, reason: %s}, {type: %s, status: "True"}]
                """.formatted(startedAt, reason, type), Restore.class));
        assertThat(world.settle()).hasSize(creates ? 1 : 0);
    }
}
