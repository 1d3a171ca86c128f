package dev.shardwright.content;

import static dev.shardwright.fakes.FakeContent.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.api.content.ClusterContentStatusBuilder;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.elasticsearch.content.Primaries;
import dev.shardwright.fakes.FakeContent;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The indices of a ClusterContent, and what it leaves to restores, rollovers and lifecycles. */
class ContentIndicesTest {
    private static final String PRODUCTS = "indices: {p: {settings: {refresh_interval: 5s}}}";

    private static ContentWorld applied(String spec) {
        ContentWorld world = new ContentWorld(spec);
        world.settle();
        assertThat(world.state()).startsWith("Ready=True");
        return world;
    }

    @Test
    void addsAliasesAndDynamicSettings() {
        ContentWorld world = applied(PRODUCTS);
        assertThat(world.edit("""
                indices:
                  p:
                    settings: {index: {refresh_interval: 9s}}
                    aliases: {products: {routing: 1}}
                """).settle())
                .containsExactly("settings of p {index.refresh_interval=\"9s\"}", "alias products of p");
        world.assertIdle();
    }

    @Test
    void repairsSettingsAndAliases() {
        ContentWorld world =
                applied("indices: {p: {settings: {refresh_interval: 5s},  aliases: {a: {}, b: {filter: {x: 1}}}}}");
        FakeContent.Index index = world.content.indices.get("p");
        index.set("index.refresh_interval", "-1");
        index.aliases.remove("a");
        index.aliases.put("b", json("{}"));
        assertThat(world.settle())
                .containsExactly("settings of p {index.refresh_interval=\"5s\"}", "alias a of p", "alias b of p");
        assertThat(world.events.getLast()).isEqualTo("DriftRepaired Update: indices/p");
    }

    @Test
    void anAliasMovesOnlyWhenTheNewIndexCanTakeWrites() {
        ContentWorld world = applied("indices: {p-1: {aliases: {p: {}}}, p-2: {}}");
        world.content.indices.get("p-2").primaries = Primaries.Starting;
        assertThat(world.edit("indices: {p-2: {aliases: {p: {}}}}").settle()).isEmpty();
        assertThat(world.state()).startsWith("Ready=False Reconciling Applying");
        world.content.indices.get("p-2").primaries = Primaries.Unassigned;
        assertThat(world.settle()).isEmpty();
        assertThat(world.state()).contains("DependencyNotApplied", "has all primary shards");
        world.content.indices.get("p-2").primaries = Primaries.Started;
        assertThat(world.settle()).containsExactly("alias p of p-2 from p-1");
        world.assertIdle();
    }

    @Test
    void aSettingThatWasAcceptedAndStillDiffersIsAProblemAndIsNotSentAgain() {
        ContentWorld world = applied(PRODUCTS);
        world.content.persistent.put("c", TextNode.valueOf("7"));
        for (String read : List.of("openIndexSettings", "indices")) {
            world.operator.before(read, () -> world.content.indices.get("p").set("index.refresh_interval", "5s"));
        }
        world.operator.before("clusterSettings", () -> world.content.persistent.put("c", TextNode.valueOf("7")));
        assertThat(world.edit(PRODUCTS.replace("5s", "9s") + "\nclusterSettings: {c: 8}\nexisting: Adopt")
                        .settle())
                .hasSize(2);
        assertThat(world.problems()).containsExactly("NotInEffect clusterSettings/c", "NotInEffect indices/p");
        assertThat(world.status().problems().getLast().message())
                .contains("accepted \"9s\" for index.refresh_interval, and shows \"5s\"");
        world.assertIdle();
    }

    @Test
    void anIndexOfOthersIsRefusedUntilItIsAdopted() {
        ContentWorld world = new ContentWorld(PRODUCTS);
        world.content.indices.put("p", new FakeContent.Index());
        assertThat(world.settle()).isEmpty();
        assertThat(world.problems()).containsExactly("NameTaken indices/p");
        assertThat(world.edit(PRODUCTS + "\nexisting: Adopt").settle())
                .containsExactly("settings of p {index.refresh_interval=\"5s\"}");
        world.comeBack().edit(PRODUCTS).settle();
        assertThat(world.state()).startsWith("Ready=True");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "status", "record", "resource"})
    void aDeletedIndexIsNotCreatedAgainAfterALoss(String lost) {
        ContentWorld world = applied(PRODUCTS + "\ndeletionPolicy: Delete");
        world.content.deleteIndex("p");
        if (lost.equals("resource")) {
            world.delete();
        }
        if (lost.equals("record")) {
            world.cluster.marks.clear();
        } else if (!lost.equals("nothing")) {
            world.comeBack();
        }
        assertThat(world.settle()).isEmpty();
        assertThat(world.warnings()).containsExactly("IndexGone indices/p");
        world.assertIdle();

        world.edit("").settle();
        assertThat(world.edit(PRODUCTS).settle()).containsExactly("create p");
    }

    @Test
    void aNewClusterGetsTheIndexAgain() {
        ClusterContentStatus old = applied(PRODUCTS).status();
        ContentWorld world = new ContentWorld(PRODUCTS);
        world.resource.setStatus(
                ClusterContentStatusBuilder.builder(old).clusterUUID("earlier").build());
        assertThat(world.settle()).containsExactly("create p");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{is_write_index: true}"})
    void aRolloverIsNeverUndone(String alias) {
        String spec = "existing: Adopt\nindices: {logs-000001: {aliases: {logs: " + alias + "}}}";
        ContentWorld world = applied(spec);
        world.content.rollOver("logs", "logs-000001", "logs-000002");
        assertThat(world.settle()).isEmpty();

        world.cluster.marks.clear();
        assertThat(world.comeBack().settle()).isEmpty();
        world.content.deleteIndex("logs-000001");
        world.cluster.marks.clear();
        assertThat(world.comeBack().settle()).isEmpty();
        assertThat(world.state()).startsWith("Ready=True");
        assertThat(world.status().warnings().getFirst().message()).contains("rolled over to logs-000002");
        world.assertIdle();
    }

    @Test
    void anAliasThatAPersonHasMovedStaysThere() {
        ContentWorld world = applied("indices: {blue: {aliases: {shop: {}}}}");
        world.content.rollOver("shop", "blue", "green");
        assertThat(world.settle()).isEmpty();
        assertThat(world.warnings()).containsExactly("LeftAlone indices/blue");
    }

    @Test
    void theSpecCanMoveTheWriteIndex() {
        String spec = "indices: {p-1: {aliases: {p: {is_write_index: %s}}}, p-2: {aliases: {p: {is_write_index: %s}}}}";
        assertThat(applied(spec.formatted(false, true))
                        .edit(spec.formatted(true, false))
                        .settle())
                .containsExactly("alias p of p-1, p-2");
    }

    @Test
    void leavesBlocksClosedIndicesAndTheWorkOfPoliciesAlone() {
        ContentWorld world = applied("""
                indices:
                  blocked: {settings: {blocks.write: false}}
                  closed: {settings: {refresh_interval: 5s}}
                  restored: {settings: {lifecycle.name: deletes}}
                  warm: {settings: {lifecycle.name: cools, number_of_replicas: 1}}
                """);
        world.content.indices.get("blocked").set("index.blocks.write", "true");
        world.content.indices.get("closed").isOpen = false;
        world.content.indices.get("closed").set("index.refresh_interval", "1s");
        world.content.indices.get("restored").settings.remove("index.lifecycle.name");
        world.content.indices.get("warm").set("index.number_of_replicas", "0");
        assertThat(world.settle()).isEmpty();
        assertThat(world.warnings()).hasSize(4).allMatch(warning -> warning.startsWith("LeftAlone"));
        world.assertIdle();
    }

    @Test
    void anIndexIsNotCreatedWithoutItsTemplate() {
        String spec = "indexTemplates: {t: {index_patterns: ['p*'], %s: 1}}\nindices: {p: {}, other: {}}";
        ContentWorld world = new ContentWorld(spec.formatted("nope"));
        assertThat(world.settle()).containsExactly("create other");
        assertThat(world.problems())
                .containsExactly("ObjectRefused indexTemplates/t", "DependencyNotApplied indices/p");
        assertThat(world.edit(spec.formatted("priority")).settle()).containsExactly("put IndexTemplate t", "create p");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            spec: {clusterRef: {name: es}}                                                       | 0
            spec: {}^status: {cluster: es}                                                       | 0
            spec: {}                                                                             | 1
            spec: {clusterRef: {name: es}}^status: {conditions: [{type: Stalled, status: "True"}]} | 1
            spec: {clusterRef: {name: es}}^status: {finishedAt: then}                            | 2
            spec: {clusterRef: {name: es}, dryRun: true}                                         | 2
            spec: {clusterRef: {name: other}}                                                    | 2
            """)
    void waitsForARestoreIntoTheCluster(String restore, int writes) {
        ContentWorld world = new ContentWorld(PRODUCTS + "\nroles: {r: {}}");
        world.restores.add(Serialization.unmarshal(
                "metadata: {name: back, namespace: ns}\n" + restore.replace('^', '\n'), Restore.class));
        assertThat(world.settle()).hasSize(writes);
        assertThat(world.content.indices).hasSize(writes / 2);
        assertThat(world.state())
                .startsWith(writes == 2 ? "Ready=True" : "Ready=False Reconciling WaitingForRestore: Restore back");
        world.assertIdle();
        world.restores.clear();
        assertThat(world.runFor(Duration.ofSeconds(11))).hasSize(2 - writes);
    }

    @ParameterizedTest
    @CsvSource({"IndexLifecycle, 2", "SnapshotSchedule, 2", "Migration, 0"})
    void doesNotWaitForATestRestore(String owner, int writes) {
        ContentWorld world = new ContentWorld(PRODUCTS + "\nroles: {r: {}}");
        world.restores.add(Serialization.unmarshal("""
                metadata:
                  name: test
                  namespace: ns
                  ownerReferences: [{apiVersion: shardwright.dev/v1alpha1, kind: %s, name: o, uid: u, controller: true}]
                spec: {clusterRef: {name: es}}
                """.formatted(owner), Restore.class));
        assertThat(world.settle()).hasSize(writes);
    }

    @Test
    void waitsForAMigrationIntoTheClusterAndNotForOneOutOfIt() {
        String yaml =
                "metadata: {name: move, namespace: ns}\nspec: {source: {clusterRef: {name: %s}}, target: {clusterRef: {name: %s}}}";
        ContentWorld world = new ContentWorld(PRODUCTS);
        world.migrations.add(Serialization.unmarshal(yaml.formatted("old", "es"), Migration.class));
        assertThat(world.settle()).isEmpty();
        assertThat(world.state()).contains("Migration move has not finished");
        world.migrations.set(0, Serialization.unmarshal(yaml.formatted("es", "new"), Migration.class));
        assertThat(world.settle()).containsExactly("create p");
    }

    @Test
    void aRestoreThatBeginsDuringTheChangesStillComesFirst() {
        ContentWorld world = new ContentWorld(PRODUCTS + "\ningestPipelines: {p: {}}");
        world.operator.before(
                "putObject",
                () -> world.restores.add(Serialization.unmarshal(
                        "metadata: {name: back, namespace: ns}\nspec: {clusterRef: {name: es}}", Restore.class)));
        assertThat(world.settle()).containsExactly("put Pipeline p");
    }
}
