package dev.shardwright.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.base.elasticsearch.layout.CopyMarkers;
import dev.shardwright.base.util.Json;
import dev.shardwright.fakes.FakeContent;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What remains of a copy that an edit of the ClusterContent ends before its switch. */
class EndedCopyTest {
    private static final String NEW = "indices: {goods-2: {%s aliases: {goods: {}}}}";

    private final ContentWorld world = new ContentWorld("indices: {goods-1: {aliases: {goods: {}}}}");

    @BeforeEach
    void beginCopy() {
        world.kubernetes.onDelete = copy -> world.kubernetes
                .stored(Migration.class)
                .remove(copy.getMetadata().getName());
        world.settle();
        world.edit(NEW.formatted("copyFrom: goods-1,")).settle();
    }

    private FakeContent.Index index(String name) {
        return world.content.indices.get(name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "drop: [settings.index.default_pipeline],",
                "settings: {default_pipeline: _none},",
                "mappings: {properties: {price: {type: long}}},"
            })
    void noStatusAfterTheEditHasTheObstacleOfTheEarlierDefinition(String addition) {
        String status = """
                phase: Waiting
                conditions: [{type: Succeeded, status: Unknown, reason: CannotCopy}, {type: Stalled, status: 'True'}]""";
        world.kubernetes
                .all(Migration.class)
                .forEach(copy -> copy.setStatus(Json.convert(FakeContent.json(status), MigrationStatus.class)));
        world.settle();
        assertThat(world.state()).contains("Stalled CannotCopy");
        world.written.clear();

        world.edit(NEW.formatted("copyFrom: goods-1, " + addition)).settle();

        assertThat(world.written).allSatisfy(written -> assertThat(written.conditions())
                .noneMatch(condition -> "CannotCopy".equals(condition.getReason())));
        assertThat(world.problems()).containsExactly("Copying indices/goods-2");
        assertThat(world.kubernetes.all(Migration.class)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            settings: {},                 |
            settings: {gc_deletes: 1h},   | 1h
            """)
    void unfinishedCopyThatIsPutToUseRemembersDeletionsAgain(String settings, String time) {
        Migration copy = world.kubernetes.all(Migration.class).findFirst().orElseThrow();
        world.content.createIndex(
                "goods-2",
                FakeContent.json(copy.getSpec().newIndex().definition()).without("aliases"));
        Map.of(CopyMarkers.COPY_FROM, "goods-1", CopyMarkers.HIDDEN, "true", "index.gc_deletes", "0ms")
                .forEach(index("goods-2")::set);
        index("goods-2").aliases.put("goods", index("goods-1").aliases.remove("goods"));

        world.edit(NEW.formatted(settings)).settle();

        assertThat(world.state()).startsWith("Ready=True Applied");
        assertThat(Json.tree(index("goods-2").settings).path("index.gc_deletes").textValue())
                .isEqualTo(time);
    }
}
