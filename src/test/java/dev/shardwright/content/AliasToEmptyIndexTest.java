package dev.shardwright.content;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.util.Json;
import dev.shardwright.fakes.FakeContent;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An alias does not leave an index with documents for one that was never written to. */
class AliasToEmptyIndexTest {
    private static final String OLD = "goods-1: {aliases: {goods: {}}}";
    private static final String NEW = "goods-2: {mappings: {properties: {price: {type: long}}}, aliases: {goods: {}}}";
    private static final String WITHOUT_ALIAS = NEW.replace("goods: {}", "");

    private ContentWorld world = new ContentWorld("indices: {" + OLD + "}");

    @BeforeEach
    void fillTheOldIndex() {
        world.settle();
        index("goods-1").operations = 10;
    }

    private List<String> declare(String... bodies) {
        return world.edit("indices: {" + String.join(", ", bodies) + "}").settle();
    }

    private FakeContent.Index index(String name) {
        return world.content.indices.get(name);
    }

    private List<String> holders() {
        return world.content.indices.keySet().stream()
                .filter(name -> index(name).aliases.containsKey("goods"))
                .toList();
    }

    private void sendThePrintedRequests() {
        for (Remedy remedy : world.status().remedies()) {
            List<String> words = remedy.command();
            int method = Math.max(words.indexOf("PUT"), words.indexOf("POST"));
            JsonNode body = Json.parse(words.get(method + 2)).orElseThrow();
            if (words.get(method).equals("PUT")) {
                world.content.createIndex(words.get(method + 1).substring(1), (ObjectNode) body);
            } else {
                world.content.changeAlias(
                        "goods",
                        Map.of(body.at("/actions/1/add/index").asText(), FakeContent.json("{}")),
                        List.of(body.at("/actions/0/remove/index").asText()));
            }
        }
        world.settle();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                NEW,
                "goods-1: {}, " + NEW,
                "goods-2: {aliases: {goods: {is_write_index: true}}}",
                "goods-2: {aliases: {free: {}, goods: {}}}"
            })
    void forgottenCopyFromCreatesNothingAndCanBeReverted(String spec) {
        assertThat(declare(spec)).isEmpty();
        assertThat(world.state()).contains("Stalled ReindexNeeded", "Add copyFrom: goods-1");
        world.assertIdle();

        assertThat(declare(OLD)).isEmpty();
        assertThat(world.state()).startsWith("Ready=True Applied");
    }

    @Test
    void offeredCopyBegins() {
        declare(NEW);

        declare(NEW.replace("{mappings", "{copyFrom: goods-1, mappings"));

        assertThat(world.problems()).containsExactly("Copying indices/goods-2");
        assertThat(world.kubernetes.all(Migration.class)).hasSize(1);
    }

    @Test
    void emptyIndexThatExistsIsOfferedACopyWithAFreeName() {
        declare(OLD, WITHOUT_ALIAS);
        declare(NEW);
        assertThat(holders()).containsExactly("goods-1");
        assertThat(world.state()).contains("Stalled ReindexNeeded", "goods-3 with copyFrom: goods-1");

        declare("goods-3: {copyFrom: goods-1, aliases: {goods: {}}}");

        assertThat(world.problems()).containsExactly("Copying indices/goods-3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void personCanBeginEmpty(boolean exists) {
        if (exists) {
            declare(OLD, WITHOUT_ALIAS);
        }
        declare(NEW);
        assertThat(holders()).containsExactly("goods-1");

        sendThePrintedRequests();

        assertThat(holders()).containsExactly("goods-2");
        assertThat(index("goods-2").mappings.at("/properties/price/type").asText())
                .isEqualTo("long");
        assertThat(world.state()).startsWith("Ready=True Applied");
        assertThat(world.warnings()).isEmpty();
        world.assertIdle();
    }

    @Test
    void externalClusterIsOfferedNoCopy() {
        String external = "external: {url: 'https://es:9200'}\nindices: {%s}";
        world = new ContentWorld(external.formatted(OLD));
        fillTheOldIndex();

        assertThat(world.edit(external.formatted(NEW)).settle()).isEmpty();

        assertThat(world.state()).contains("ReindexNeeded", "PUT /goods-2").doesNotContain("copyFrom");
    }

    @Test
    void applicationCanFillTheIndexFirstAlsoAfterARefusal() {
        declare(NEW);
        declare(WITHOUT_ALIAS);
        index("goods-2").operations = 1;

        declare(NEW);

        assertThat(holders()).containsExactly("goods-2");
        assertThat(world.state()).startsWith("Ready=True Applied");
    }

    @Test
    void aliasLeavesAnIndexWithoutWrites() {
        index("goods-1").operations = 0;

        declare(NEW);

        assertThat(holders()).containsExactly("goods-2");
        assertThat(world.state()).startsWith("Ready=True Applied");
    }

    @Test
    void definitionThatElasticsearchRefusesKeepsItsReason() {
        index("goods-1").operations = 0;

        declare(NEW.replace("long", "nope"));

        assertThat(world.problems()).containsExactly("ObjectRefused indices/goods-2");
    }

    @Test
    void newClusterGetsTheIndex() {
        assertThat(new ContentWorld("indices: {" + NEW + "}").settle()).containsExactly("create goods-2");
    }

    @Test
    void emptyIndexJoinsAnAliasThatStaysOnTheOldOne() {
        declare(OLD, "goods-2: {aliases: {goods: {is_write_index: true}}}");

        assertThat(holders()).containsExactly("goods-1", "goods-2");
        assertThat(world.state()).startsWith("Ready=True Applied");
    }

    @Test
    void emptyIndexBecomesTheWriteIndexOfASeries() {
        declare("goods-1: {aliases: {goods: {is_write_index: true}}}");
        world.content.rollOver("goods", "goods-1", "goods-000002");
        index("goods-000002").operations = 10;

        declare("goods-next: {aliases: {goods: {is_write_index: true}}}");

        assertThat(holders()).containsExactly("goods-000002", "goods-1", "goods-next");
        assertThat(world.state()).startsWith("Ready=True Applied");
    }
}
