package dev.shardwright.content.plan.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.content.ContentWorld;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster settings of a ClusterContent. */
class ContentSettingsTest {
    private static final String TWO = "clusterSettings: {a.b: 1, c: 2}";

    @Test
    void takesFlatAndNestedKeysNumbersAndLists() {
        ContentWorld world =
                new ContentWorld("clusterSettings: {a.b: 1, a: {c: {d: 0.5}, e: [x, 2]}, f: true, unset: null, g: []}");
        world.settle();
        assertThat(world.content.persistent)
                .hasToString("{a.b=\"1\", a.c.d=\"0.5\", a.e=[\"x\",\"2\"], f=\"true\", g=[]}");
        world.assertIdle();
    }

    @Test
    void repairsAChangedAndAResetSetting() {
        ContentWorld world = new ContentWorld(TWO);
        world.settle();
        world.content.persistent.put("a.b", TextNode.valueOf("7"));
        world.content.persistent.remove("c");
        assertThat(world.settle()).containsExactly("settings {a.b=1, c=2}");
        assertThat(world.events.getLast()).startsWith("DriftRepaired");
    }

    @Test
    void resetsARemovedSettingAndNoOther() {
        ContentWorld world = new ContentWorld(TWO);
        world.content.persistent.put("theirs", TextNode.valueOf("7"));
        world.settle();
        assertThat(world.edit("clusterSettings: {c: 2}").settle()).containsExactly("settings {a.b=null}");
        assertThat(world.status().settings()).containsExactly("c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "record", "resource"})
    void resetsARemovedSettingAfterALoss(String lost) {
        ContentWorld world = new ContentWorld(TWO);
        world.settle();
        switch (lost) {
            case "status" -> world.comeBack();
            case "record" -> world.cluster.marks.clear();
            default -> {
                world.delete();
                world.comeBack();
            }
        }
        assertThat(world.edit("clusterSettings: {c: 2}").settle()).containsExactly("settings {a.b=null}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster.*", "*", "cluster.routing.allocation.enable", "cluster.blocks.read_only"})
    void aForgedRecordResetsNoSettingThatNoSpecCanHave(String name) {
        ContentWorld world = new ContentWorld(TWO);
        world.settle();
        world.content.persistent.put(name, TextNode.valueOf("true"));
        ContentRecord forged = ContentRecord.in(world.cluster.marks)
                .getFirst()
                .including(List.of(Section.Settings.named(name)), ContentRecord.Entry.APPLIED);
        world.cluster.marks.put(ContentRecord.markName(forged.owner()), forged.text());
        world.comeBack();
        assertThat(world.settle()).isEmpty();
        assertThat(world.content.persistent).containsKey(name);
    }

    @Test
    void aSettingOfOthersIsRefusedUntilItIsAdopted() {
        ContentWorld world = new ContentWorld(TWO);
        world.content.persistent.put("c", TextNode.valueOf("7"));
        assertThat(world.settle()).containsExactly("settings {a.b=1}");
        assertThat(world.problems()).containsExactly("NameTaken clusterSettings/c");
        assertThat(world.edit("clusterSettings: {a.b: 1}").settle()).isEmpty();
        assertThat(world.edit(TWO + "\nexisting: Adopt").settle()).containsExactly("settings {c=2}");
    }

    @Test
    void aRefusedSettingStopsNoOtherAlsoIfTheseAreValidOnlyTogether() {
        ContentWorld world =
                new ContentWorld("clusterSettings: {disk.watermark: {low: 9gb, high: 8gb}, disk: 1, disk.nope: 1}");
        assertThat(world.settle())
                .containsExactly("settings {disk=1, disk.watermark.high=\"8gb\", disk.watermark.low=\"9gb\"}");
        assertThat(world.state())
                .endsWith(
                        "clusterSettings/disk.nope: illegal_argument_exception: persistent setting [disk.nope], not recognized");
        world.edit("clusterSettings: {disk.watermark: {low: 9gb, high: 8gb}, disk: 1}")
                .settle();
        assertThat(world.state()).startsWith("Ready=True");
    }

    @Test
    void findsARefusedSettingThatTheAnswerDoesNotName() {
        ContentWorld world = new ContentWorld("clusterSettings: {first: nope, second: 1}");
        assertThat(world.settle()).containsExactly("settings {second=1}");
        assertThat(world.problems()).containsExactly("ObjectRefused clusterSettings/first");
    }

    @Test
    void aSettingThatElasticsearchDoesNotShowIsWrittenOnceAndResetOnce() {
        ContentWorld world = new ContentWorld("clusterSettings: {xpack.notification.a: 1}");
        assertThat(world.settle()).hasSize(1);
        assertThat(world.edit("").settle()).containsExactly("settings {xpack.notification.a=null}");
    }

    @Test
    void theSettingOfARestartIsNotReportedBecauseItGivesWay() {
        ContentWorld world = new ContentWorld("clusterSettings: {" + PartialResults.SEARCH + ": true}");
        world.content.temporary.put(PartialResults.SEARCH, TextNode.valueOf("false"));
        world.content.temporary.put(Holder.RESTART.key(), TextNode.valueOf(PartialResults.SEARCH));
        assertThat(world.settle()).hasSize(1);
        assertThat(world.problems()).isEmpty();
    }

    @Test
    void thePersistentSettingOfARestartHasNoOtherOwner() {
        ContentWorld world = new ContentWorld("clusterSettings: {" + PartialResults.SEARCH + ": true}");
        world.content.persistent.put(PartialResults.SEARCH, TextNode.valueOf("false"));
        world.content.persistent.put(Holder.RESTART.key(), TextNode.valueOf(PartialResults.SEARCH));
        assertThat(world.settle()).hasSize(1);
        assertThat(world.problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"_restart", "_swap_Restore_a", ".held.cluster.routing.allocation.enable", ".saved.a"})
    void theKeysOfHoldsCannotBeDeclared(String key) {
        ContentWorld world = new ContentWorld("clusterSettings: {cluster.metadata.shardwright" + key + ": none}");
        assertThat(world.settle()).isEmpty();
        assertThat(world.problems()).singleElement().asString().contains("Reserved");
    }

    @Test
    void aTransientSettingThatTakesPrecedenceIsReported() {
        ContentWorld world = new ContentWorld(TWO);
        world.content.temporary.put("c", TextNode.valueOf("7"));
        world.settle();
        assertThat(world.problems()).containsExactly("Shadowed clusterSettings/c");
    }
}
