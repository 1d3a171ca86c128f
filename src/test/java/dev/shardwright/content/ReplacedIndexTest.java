package dev.shardwright.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.Remedy;
import dev.shardwright.base.elasticsearch.layout.CopyMarkers;
import dev.shardwright.fakes.FakeContent;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of the name goods-1, after the copy goods-2 has taken the place of that index. */
class ReplacedIndexTest {
    private static final String NEW =
            "goods-2: {copyFrom: goods-1, mappings: {properties: {price: {type: long}}}, aliases: {goods: {}}}";
    private static final String WITHOUT_FIELD =
            "goods-2: {mappings: {properties: {price: {type: long}}}, aliases: {goods: {}}}";
    private static final long BEFORE_COPY = 1000;
    private static final long AFTER_COPY = 3000;

    private final ContentWorld world = new ContentWorld("indices: {" + NEW + "}");

    @BeforeEach
    void switchToTheCopy() {
        world.settle();
        FakeContent.Index copy = world.content.indices.get("goods-2");
        copy.set("index.creation_date", "2000");
        copy.mappings.withObject("/_meta").putArray(CopyMarkers.EARLIER).add("goods-1");
        FakeContent.Index old = create(BEFORE_COPY, 10);
        old.set(CopyMarkers.COPY_TO, "goods-2");
        old.set(CopyMarkers.HIDDEN, "true");
        world.settle();
    }

    private FakeContent.Index create(long time, long writes) {
        world.content.deleteIndex("goods-1");
        FakeContent.Index index = new FakeContent.Index();
        index.set("index.creation_date", Long.toString(time));
        index.operations = writes;
        world.content.indices.put("goods-1", index);
        return index;
    }

    @Test
    void adviceToDeleteNamesItsConsequenceAndEndsWithTheIndex() {
        assertThat(world.status().warnings().getFirst().message()).contains("creates it again", "DELETE /goods-1");
        world.runOnce();

        world.content.deleteIndex("goods-1");
        world.runFor(Duration.ofSeconds(11));

        assertThat(world.warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {NEW, "goods-1: {aliases: {goods: {}}}, " + NEW, WITHOUT_FIELD})
    void writeToTheDeletedIndexIsAProblemUntilThatIsGone(String spec) {
        world.edit("indices: {" + spec + "}").settle();
        create(AFTER_COPY, 1);

        assertThat(world.settle()).isEmpty();

        assertThat(world.state()).contains("Stalled OldIndexWritten: indices/goods-2: goods-1 exists again");
        assertThat(world.status().remedies())
                .extracting(Remedy::sentence)
                .satisfiesExactly(copy -> assertThat(copy).contains("POST /_reindex"), deletion -> assertThat(deletion)
                        .contains("DELETE /goods-1"));
        world.assertIdle();

        world.content.deleteIndex("goods-1");
        world.settle();
        assertThat(world.state()).startsWith("Ready=True Applied");
    }

    @Test
    void documentsAreNeverSentToACopyThatWasReplacedItself() {
        world.edit("indices: {" + NEW + ", goods-3: {copyFrom: goods-2, aliases: {goods: {}}}}");
        FakeContent.Index replaced = world.content.indices.get("goods-2");
        replaced.set(CopyMarkers.COPY_TO, "goods-3");
        FakeContent.Index copy = new FakeContent.Index();
        copy.set("index.creation_date", "2500");
        copy.mappings.setAll(replaced.mappings.deepCopy());
        copy.mappings.withArray("/_meta/" + CopyMarkers.EARLIER).add("goods-2");
        copy.aliases.putAll(replaced.aliases);
        replaced.aliases.clear();
        world.content.indices.put("goods-3", copy);
        create(AFTER_COPY, 1);

        world.settle();

        assertThat(world.status().problems()).singleElement().asString().contains("goods-3", "goods-1 exists again");
    }

    @Test
    void restoredIndexIsNoProblem() {
        create(BEFORE_COPY, 10);

        world.settle();

        assertThat(world.state()).startsWith("Ready=True Applied");
    }

    @Test
    void cloneWithWhichARestoreReplacesItIsNoProblem() {
        create(AFTER_COPY, 10).set("index.routing_partition_size", "1");

        world.settle();

        assertThat(world.state()).startsWith("Ready=True Applied");
    }

    @Test
    void indexWithoutWritesIsNoProblem() {
        create(AFTER_COPY, 0);

        world.settle();

        assertThat(world.state()).startsWith("Ready=True Applied");
    }

    @Test
    void nameCanBeDeclaredForAnotherUse() {
        create(AFTER_COPY, 1);

        world.edit("existing: Adopt\nindices: {goods-1: {}, " + WITHOUT_FIELD + "}")
                .settle();

        assertThat(world.state()).startsWith("Ready=True Applied");
    }
}
