package dev.shardwright.content;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.Cutover;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationSpec;
import dev.shardwright.api.snapshot.MigrationSpecBuilder;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.elasticsearch.layout.CopyMarkers;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.util.Digest;
import dev.shardwright.base.util.Json;
import dev.shardwright.content.plan.objects.Bodies;
import dev.shardwright.fakes.FakeContent;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a ClusterContent does before, during and after the Migration for an index with copyFrom. */
class CopyFromTest {
    private static final String OLD =
            "goods-1: {mappings: {properties: {price: {type: keyword}}}, aliases: {goods: {}}}";
    private static final String NEW =
            "goods-2: {copyFrom: goods-1, mappings: {properties: {price: {type: long}}}, aliases: {goods: {}}}";

    private final ContentWorld world = new ContentWorld(indices(OLD));

    private static String indices(String... bodies) {
        return "indices: {" + String.join(", ", bodies) + "}";
    }

    private List<String> declare(String... bodies) {
        return world.edit(indices(bodies)).settle();
    }

    @BeforeEach
    void applyTheOldIndex() {
        world.kubernetes.onDelete = copy -> world.kubernetes
                .stored(Migration.class)
                .remove(copy.getMetadata().getName());
        world.settle();
        index("goods-1").operations = 10;
    }

    private FakeContent.Index index(String name) {
        return world.content.indices.get(name);
    }

    private List<String> holders() {
        return world.content.indices.keySet().stream()
                .filter(name -> index(name).aliases.containsKey("goods"))
                .toList();
    }

    private List<Migration> copies() {
        return world.kubernetes.all(Migration.class).toList();
    }

    /** Does what the Migration does first. */
    private void beginCopy() {
        MigrationSpec spec = copies().getFirst().getSpec();
        ObjectNode body = (ObjectNode) Json.parse(spec.newIndex().definition()).orElseThrow();
        body.withObject("/mappings/_meta")
                .putArray(CopyMarkers.EARLIER)
                .add(spec.indices().getFirst());
        world.content.createIndex(spec.newIndex().name(), body.without("aliases"));
        index(spec.newIndex().name()).set(CopyMarkers.COPY_FROM, spec.indices().getFirst());
        index(spec.newIndex().name()).set(CopyMarkers.HIDDEN, "true");
        report(
                "{phase: Copying, startedAt: '2027-01-01T00:00:00Z', conditions: [{type: Succeeded, status: Unknown, message: 7 documents copied}]}");
    }

    private void report(String status) {
        copies().getFirst().setStatus(Json.convert(FakeContent.json(status), MigrationStatus.class));
    }

    private void copyAndSwitch() {
        copyAndSwitch(NEW);
    }

    private void copyAndSwitch(String spec) {
        declare(spec);
        beginCopy();
        world.settle();
        index("goods-2").aliases.put("goods", index("goods-1").aliases.remove("goods"));
        index("goods-2").settings.keySet().removeAll(Set.of(CopyMarkers.COPY_FROM, CopyMarkers.HIDDEN));
        Map.of(CopyMarkers.COPY_TO, "goods-2", CopyMarkers.HIDDEN, "true", "index.blocks.write", "true")
                .forEach(index("goods-1")::set);
        report("{phase: Switched}");
        world.settle();
    }

    /** Sends the request that the first problem prints. */
    private void overrule() {
        String message = world.status().problems().getFirst().message();
        JsonNode actions = Json.parse(message.replaceFirst("(?s).* es es POST /_aliases '(.*)' -n ns$", "$1"))
                .orElseThrow()
                .get("actions");
        world.content.changeAlias(
                "goods",
                Map.of(actions.at("/1/add/index").asText(), FakeContent.json("{}")),
                List.of(actions.at("/0/remove/index").asText()));
        world.settle();
    }

    @ParameterizedTest
    @ValueSource(strings = {NEW, OLD + ", " + NEW})
    void oneMigrationFillsTheIndexAndNothingElseIsWritten(String spec) {
        assertThat(declare(spec)).isEmpty();
        assertThat(copies()).singleElement().satisfies(copy -> assertThat(
                        copy.getSpec().newIndex().definition())
                .doesNotContain("copyFrom"));
        beginCopy();

        assertThat(world.settle()).isEmpty();
        assertThat(world.state())
                .isEqualTo(
                        "Ready=False Reconciling Copying: indices/goods-2: the copy from goods-1: 7 documents copied");
        world.assertIdle();
    }

    @Test
    void fieldStaysForYearsAndNeverCopiesAgain() {
        copyAndSwitch();
        assertThat(world.state()).startsWith("Ready=True Applied");
        assertThat(world.status().warnings().getFirst().message())
                .endsWith("kubectl shardwright es es DELETE /goods-1 -n ns");
        assertThat(world.status().remedies())
                .extracting(Remedy::sentence)
                .containsExactly("To delete it: kubectl shardwright es es DELETE /goods-1 -n ns");
        assertThat(declare(OLD, NEW)).isEmpty();

        world.content.deleteIndex("goods-1");
        world.cluster.marks.clear();
        assertThat(world.comeBack().settle()).isEmpty();

        assertThat(world.state()).startsWith("Ready=True Applied");
        assertThat(world.warnings()).isEmpty();
        assertThat(copies()).isEmpty();
        world.assertIdle();
    }

    @Test
    void newClusterGetsTheLastIndexOfTheSeriesEmpty() {
        ContentWorld staging = new ContentWorld(
                indices(OLD, NEW, NEW.replace("goods-2", "goods-3").replace("goods-1", "goods-2")));

        assertThat(staging.settle()).containsExactly("create goods-3");
        assertThat(staging.state()).startsWith("Ready=True Applied");
        assertThat(staging.warnings()).containsExactly("NotCopied indices/goods-3");
    }

    @Test
    void clusterThatHasMissedACopyBeginsWithTheIndexThatItHas() {
        declare(NEW, NEW.replace("goods-2", "goods-3").replace("goods-1", "goods-2"));

        assertThat(copies()).singleElement().satisfies(copy -> {
            assertThat(copy.getSpec().indices()).containsExactly("goods-1");
            assertThat(copy.getSpec().newIndex().name()).isEqualTo("goods-3");
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            goods-2: {copyFrom: good-1, aliases: {goods: {}}}        | CannotCopy  | Set copyFrom: goods-1
            goods-2: {copyFrom: goods}                               | CannotCopy  | is an alias or a data stream
            goods-1: {copyFrom: other}                               | CannotCopy  | fills only an index that the operator creates
            goods-2: {copyFrom: goods-1}, goods-3: {copyFrom: goods-1} | CannotCopy | only one can get its aliases
            goods-2: {copyFrom: goods-2}                             | InvalidSpec | leads back to this index
            goods-2: {copyFrom: 'goods-*'}                           | InvalidSpec | copyFrom is not valid
            goods-2: {copyFrom: [goods-1]}                           | InvalidSpec | the name of one index
            goods-2: {copyFrom: goods-1, drop: price}                | InvalidSpec | drop must be a list of paths
            goods-2: {copyFrom: goods-1, drop: [price]}              | InvalidSpec | drop must be a list of paths
            goods-2: {copyFrom: goods-1, mapping: {}}                | InvalidSpec | move or remove mapping
            """)
    void mistakeChangesNothing(String spec, String reason, String message) {
        world.content.indices.put("other", new FakeContent.Index());

        assertThat(declare(spec)).isEmpty();
        assertThat(world.state()).contains("Stalled " + reason, message);
        assertThat(copies()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void removedFieldEndsTheCopyAndMovesNoAlias(boolean hasBegun) {
        declare(NEW);
        if (hasBegun) {
            beginCopy();
        }

        assertThat(declare(NEW.replace("copyFrom: goods-1, ", ""))).isEmpty();
        assertThat(copies()).isEmpty();
        assertThat(world.problems()).containsExactly("ReindexNeeded indices/goods-2");

        assertThat(declare(OLD)).isEmpty();
        assertThat(world.state()).startsWith("Ready=True Applied");
    }

    @Test
    void personCanUseAnUnfinishedCopy() {
        declare(NEW);
        beginCopy();
        declare(NEW.replace("copyFrom: goods-1, ", ""));

        overrule();

        assertThat(world.state()).startsWith("Ready=True Applied");
        assertThat(holders()).containsExactly("goods-2");
        assertThat(index("goods-2").settings).doesNotContainKeys(CopyMarkers.COPY_FROM, CopyMarkers.HIDDEN);
    }

    @Test
    void changedDefinitionBeginsAgain() {
        declare(NEW);
        beginCopy();

        declare(NEW.replace("long", "double"));

        assertThat(copies()).singleElement().satisfies(copy -> assertThat(
                        copy.getSpec().newIndex().definition())
                .contains("double"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void revertMovesNothingAndOffersANewIndex(boolean isOldDeleted) {
        copyAndSwitch();
        if (isOldDeleted) {
            world.content.deleteIndex("goods-1");
        }

        assertThat(declare(OLD)).isEmpty();
        assertThat(world.problems()).containsExactly("ReindexNeeded indices/goods-1");
        world.assertIdle();

        world.edit("indices:\n" + world.status().problems().getFirst().edit().indent(2))
                .settle();
        assertThat(copies().getFirst().getSpec().indices()).containsExactly("goods-2");
        assertThat(copies().getFirst().getSpec().newIndex().definition()).contains("keyword");
    }

    @Test
    void personCanMoveTheAliasBack() {
        copyAndSwitch();
        declare(OLD);

        overrule();

        assertThat(world.state()).startsWith("Ready=True Applied");
        assertThat(index("goods-1").settings)
                .doesNotContainKeys(CopyMarkers.COPY_TO, CopyMarkers.HIDDEN, "index.blocks.write");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void copyThatAPersonHasLeftGetsTheAliasNoMore(boolean hasField) {
        copyAndSwitch();
        index("goods-2").operations = 10;
        declare(OLD);
        overrule();
        index("goods-1").operations++;

        assertThat(declare(hasField ? NEW : NEW.replace("copyFrom: goods-1, ", "")))
                .isEmpty();

        assertThat(world.problems()).containsExactly("ReindexNeeded indices/goods-2");
        assertThat(world.status().problems().getFirst().edit()).startsWith("goods-3:");
        world.assertIdle();
    }

    @Test
    void moveByHandTakesAllAliasesThatTheSwitchHasMoved() {
        copyAndSwitch();
        index("goods-2").aliases.put("goods-write", FakeContent.json("{is_write_index: true}"));

        declare(OLD);

        assertThat(world.state())
                .contains("{\"add\":{\"is_write_index\":true,\"index\":\"goods-1\",\"alias\":\"goods-write\"}}");
    }

    @Test
    void copyOfAnIndexThatHasRolledOverDoesNotTakeTheWrites() {
        String writes = "aliases: {goods: {is_write_index: true}}";
        declare("goods-1: {" + writes + "}");
        world.content.rollOver("goods", "goods-1", "goods-000007");

        copyAndSwitch("goods-1: {" + writes + "}, goods-2: {copyFrom: goods-1, " + writes + "}");

        assertThat(world.state()).startsWith("Ready=True Applied");
        assertThat(index("goods-000007")
                        .aliases
                        .get("goods")
                        .path("is_write_index")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void emptyStartHasTheAliasesThatTheOldIndexDeclares() {
        ContentWorld staging = new ContentWorld(indices(OLD.replace("goods: {}", "goods-write: {}"), NEW));

        staging.settle();

        assertThat(staging.content.indices.get("goods-2").aliases).containsOnlyKeys("goods", "goods-write");
        staging.assertIdle();
    }

    @Test
    void oneCopyRunsAtATimeAndADryRunEndsNone() {
        world.content.indices.put("orders-1", new FakeContent.Index());
        String spec = indices(NEW, "orders-2: {copyFrom: orders-1}");
        world.edit(spec).settle();
        Migration running = copies().getFirst();

        world.edit("dryRun: true\n" + spec).settle();
        world.edit(spec).settle();

        assertThat(copies()).containsExactly(running);
    }

    @Test
    void blockThatTookTooLongIsTriedAgainWithOneCommand() {
        declare(NEW);
        Migration copy = copies().getFirst();
        assertThat(copy.getSpec().cutover().maxBlockSeconds()).isEqualTo(20);
        report("{phase: Waiting, conditions: [{type: Succeeded, status: Unknown, reason: BlockTooLong}]}");
        world.settle();
        assertThat(world.state())
                .contains("Stalled CannotCopy", "patch escontent", "{\"copyJob\":{\"maxBlockSeconds\":40}}");

        world.edit("copyJob: {maxBlockSeconds: 40}\n" + indices(NEW)).settle();

        assertThat(copies()).singleElement().satisfies(same -> {
            assertThat(same.getStatus().phase()).isEqualTo(MigrationStatus.Phase.Waiting);
            assertThat(same.getSpec().cutover().maxBlockSeconds()).isEqualTo(40);
        });
        world.assertIdle();
    }

    @Test
    void copyOfAReleaseWithoutTheLimitGoesOnWithIt() {
        declare(NEW);
        beginCopy();
        Migration copy = copies().getFirst();
        copy.setSpec(MigrationSpecBuilder.builder(copy.getSpec())
                .cutover(new Cutover(Cutover.Move.Proceed, null, null, 600))
                .build());
        String revision = Digest.shortOf(List.of(
                "goods-2",
                "goods-1",
                Bodies.digest(Json.parse(copy.getSpec().newIndex().definition()).orElseThrow()),
                Bodies.digest(FakeContent.json("{maxBytesPerSec: null, podTemplate: null}")),
                false));
        copy.getMetadata().setAnnotations(Map.of(Labels.REVISION, revision));

        world.settle();

        assertThat(copies()).singleElement().satisfies(same -> {
            assertThat(same.getStatus().phase()).isEqualTo(MigrationStatus.Phase.Copying);
            assertThat(same.getSpec().cutover().maxBlockSeconds()).isEqualTo(20);
        });
    }

    @Test
    void replacedIndexIsNoSource() {
        copyAndSwitch();

        declare(NEW, "goods-3: {copyFrom: goods-1}");

        assertThat(world.state()).contains("goods-2 has taken the place of goods-1");
    }

    @Test
    void copyWaitsForItsTemplateAndForARestore() {
        String template = "indexTemplates: {goods: {index_patterns: [goods-*], template: {settings: {codec: %s}}}}\n";
        world.edit(template.formatted("nope") + indices(NEW)).settle();
        assertThat(copies()).isEmpty();

        world.restores.add(Serialization.unmarshal(
                "metadata: {name: back, namespace: ns}\nspec: {clusterRef: {name: es}}", Restore.class));
        declare(NEW);
        assertThat(world.state()).contains("WaitingForRestore");
        assertThat(copies()).isEmpty();

        world.restores.clear();
        world.edit(template.formatted("default") + indices(NEW)).settle();
        assertThat(copies()).hasSize(1);
    }

    @Test
    void dryRunReportsWhatTheChecksFind() {
        world.edit("dryRun: true\n" + indices(NEW)).settle();
        assertThat(copies().getFirst().getSpec().onlyChecks()).isTrue();
        assertThat(world.state()).startsWith("Ready=True DryRun");

        report("{checks: {obstacles: [No room.]}, conditions: [{type: Succeeded, status: Unknown}]}");
        world.settle();

        assertThat(world.state()).contains("CannotCopy", "No room");
    }

    @ParameterizedTest
    @ValueSource(strings = {"max_result_window: 5", "blocks.write: true", "refresh_interval: null", "priority: 3"})
    void printedDefinitionHasTheOtherChangesOfItsPass(String setting) {
        index("goods-1").set("index.refresh_interval", "9s");
        world.edit(indices("goods-1: {settings: {number_of_shards: 2, %s}}".formatted(setting)))
                .runOnce();
        String first = world.status().problems().getFirst().edit();

        world.settle();

        assertThat(world.problems()).containsExactly("NeedsNewIndex indices/goods-1");
        assertThat(world.status().problems().getFirst().edit()).isEqualTo(first);
    }

    @Test
    void changeThatNeedsANewIndexPrintsTheWholeDefinition() {
        index("goods-1").mappings.withObject("/properties/sku").put("type", "keyword");
        index("goods-1").set("index.analysis.analyzer.folded.tokenizer", "standard");
        index("goods-1").set("index.uuid", "u");

        declare(OLD.replace("keyword", "long"));

        assertThat(world.state())
                .endsWith("kubectl get escontent first -o 'jsonpath={.status.problems[0].edit}' -n ns");
        assertThat(FakeContent.json(world.status().problems().getFirst().edit()))
                .isEqualTo(FakeContent.json("""
                goods-2:
                  copyFrom: goods-1
                  settings: {index.analysis.analyzer.folded.tokenizer: standard, index.number_of_shards: "1"}
                  mappings: {properties: {price: {type: long}, sku: {type: keyword}}}
                  aliases: {goods: {}}
                """));
    }

    @ParameterizedTest
    @CsvSource({
        "app-000001, app-000002, app-000001-2",
        "app-000002, app-000001, app-000003",
        "app-1, app-2, app-3",
        "app, app-2, app-3"
    })
    void printedNameIsFreeAndNotThatOfTheNextRollover(String old, String other, String free) {
        declare(OLD.replace("goods-1", old).replace("goods:", "events:"));
        world.content.indices.put(other, new FakeContent.Index());

        declare(OLD.replace("goods-1", old).replace("goods:", "events:").replace("keyword", "long"));
        assertThat(printedEdit().fieldNames()).toIterable().containsExactly(free);

        pasteEdit();
        assertThat(world.problems()).containsExactly("Copying indices/" + free);
    }

    private JsonNode printedEdit() {
        return FakeContent.json(world.status().problems().getFirst().edit());
    }

    private void pasteEdit() {
        world.edit("indices:\n" + world.status().problems().getFirst().edit().indent(2))
                .settle();
    }

    @Test
    void editForACopyThatHasStoppedKeepsWhatIsDropped() {
        declare(NEW.replace("aliases:", "drop: [settings.index.final_pipeline], aliases:"));
        assertThat(copies().getFirst().getSpec().newIndex().definition()).contains("settings.index.final_pipeline");
        beginCopy();
        index("goods-1").set("index.final_pipeline", "old");
        index("goods-1").set("index.default_pipeline", "clean");
        report("""
                phase: Waiting
                conditions: [{type: Succeeded, status: Unknown, reason: CannotCopy}, {type: Stalled, status: 'True'}]""");

        world.settle();

        assertThat(printedEdit().at("/goods-2/drop"))
                .isEqualTo(FakeContent.json("drop: [settings.index.final_pipeline]")
                        .get("drop"));
        assertThat(printedEdit().at("/goods-2/settings").fieldNames())
                .toIterable()
                .containsExactly("index.default_pipeline", "index.number_of_shards");
    }

    /** With that alias, the switch deletes the old index. */
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void editMakesTheOldNameAnAliasOnlyIfTheIndexHasNone(boolean isCopyDeclared, boolean hasAlias) {
        String plain = "orders-1: {mappings: {properties: {price: {type: %s}}}}";
        declare(plain.formatted("keyword"));
        if (hasAlias) {
            index("orders-1").aliases.put("orders", FakeContent.json("{}"));
        }

        if (isCopyDeclared) {
            declare("orders-2: {copyFrom: orders-1}");
            report("""
                    checks: {obstacles: [It lacks entries.]}
                    conditions: [{type: Succeeded, status: Unknown}, {type: Stalled, status: 'True'}]""");
            world.settle();
        } else {
            declare(plain.formatted("long"));
        }

        assertThat(printedEdit().get("orders-2").path("aliases").has("orders-1"))
                .isEqualTo(!hasAlias);
    }

    @Test
    void wayBackDropsWhatOnlyTheLaterIndexHas() {
        copyAndSwitch();
        index("goods-2").set("index.default_pipeline", "clean");
        index("goods-2").mappings.withObject("/properties/sku").put("type", "keyword");

        declare(OLD);

        assertThat(printedEdit().at("/goods-3/drop").valueStream().map(JsonNode::asText))
                .containsExactly("settings.index.default_pipeline");
        assertThat(printedEdit().at("/goods-3/mappings/properties"))
                .isEqualTo(FakeContent.json("{price: {type: keyword}, sku: {type: keyword}}"));
    }

    @Test
    void newClusterIgnoresWhatIsDropped() {
        ContentWorld staging = new ContentWorld(indices(NEW.replace("aliases:", "drop: [mappings._meta], aliases:")));

        assertThat(staging.settle()).containsExactly("create goods-2");
        assertThat(staging.state()).startsWith("Ready=True Applied");
    }

    /** The application fills its indices itself. */
    @ParameterizedTest
    @CsvSource({"0,5,goods-2", "0,0,goods-1", "3,5,goods-1"})
    void aliasReturnsOnlyToAnIndexThatLacksNoWrite(int toOld, int toNew, String holder) {
        declare(OLD, "goods-2: {}");
        index("goods-2").operations = 10;
        declare("goods-2: {aliases: {goods: {}}}");
        assertThat(holders()).containsExactly("goods-2");
        index("goods-1").operations += toOld;
        index("goods-2").operations += toNew;

        declare(OLD);

        assertThat(holders()).containsExactly(holder);
        assertThat(world.state()).contains(holder.equals("goods-1") ? "Applied" : "Stalled ReindexNeeded");
        world.assertIdle();
    }

    @Test
    void aliasDoesNotReturnToADeletedIndexThatTheApplicationHadFilled() {
        declare(OLD, "goods-2: {}");
        index("goods-2").operations = 5;
        declare("goods-2: {aliases: {goods: {}}}");
        world.content.deleteIndex("goods-1");

        assertThat(declare(OLD)).isEmpty();

        assertThat(holders()).containsExactly("goods-2");
        assertThat(world.state()).contains("Stalled ReindexNeeded", "Add copyFrom: goods-2");
    }
}
