package dev.shardwright.base.elasticsearch.layout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecreatedStateTest {
    private static final String NAME = "app-2027.01.08-000009";

    private static OriginalIndex plain(String name, Map<String, String> settings) {
        return new OriginalIndex(name, name, settings, Map.of());
    }

    @Test
    void theManualHasARowForEachItem() throws IOException {
        assertThat(Files.readAllLines(Path.of("docs/recreated-state.md")).stream()
                        .filter(line -> line.startsWith("| ") && !line.startsWith("| state"))
                        .map(line -> line.substring(2, line.indexOf(" |"))))
                .containsExactlyElementsOf(Stream.of(RecreatedState.values())
                        .map(RecreatedState::title)
                        .toList());
    }

    @Test
    void anOrdinaryIndexHasNoRemarkAndEqualRemarksAreJoined() {
        List<OriginalIndex> ordinary = List.of(plain("a", Map.of("index.blocks.write", "false")));
        assertThat(RecreatedState.beforeCopy(ordinary, (goal, path) -> Message.of(path)))
                .isEmpty();
        assertThat(RecreatedState.beforeReplacement(ordinary, (goal, path) -> Message.of(path)))
                .isEmpty();

        assertThat(RecreatedState.beforeCopy(
                        List.of(
                                plain("a", Map.of("index.store.type", "snapshot")),
                                plain("b", Map.of("index.xpack.ccr.following_index", "true"))),
                        (goal, path) -> Message.of(path)))
                .singleElement()
                .asString()
                .startsWith("for a, b, the copy is an ordinary index");
    }

    @ParameterizedTest
    @CsvSource({
        "<app-{now/d}-000009>,       '',   roll, true,  <app-{now/d}-000010>,       true",
        "<app-{now/M{yyyy.MM}}-9>,   '',   roll, true,  <app-{now/M{yyyy.MM}}-000010>, true",
        "<app-{now/d}-000009>,       '',   roll,     ,  <app-{now/d}-000010>,       false",
        "<app-{now/d}-000009>,       '',   '',   true,  <app-{now/d}-000010>,       false",
        "<app-{now/d}-000009>,       old-, roll, true,  <old-app-{now/d}-000010>,   false",
        "<app-{now/d}-000009>,       '',   roll, false,                           , false",
        "app-2027.01.08-000009,      '',   roll, true,                            , false"
    })
    void onlyTheMarkedWriteIndexOfAPolicyRollsOverByItself(
            String provided, String prefix, String policy, Boolean writes, String next, boolean isAutomatic) {
        Map<String, String> settings = Map.of(
                "index.provided_name",
                provided,
                "index.lifecycle.name",
                policy,
                "index.lifecycle.rollover_alias",
                "app");

        assertThat(DatedSeries.of(
                        new OriginalIndex(NAME, prefix + NAME, settings, Map.of("app", Optional.ofNullable(writes)))))
                .isEqualTo(Optional.ofNullable(next)
                        .map(name -> new DatedSeries(prefix + NAME, "app", name, isAutomatic)));
    }

    @Test
    void aStoredSeriesIsReadWhole() {
        String stored = """
                {"index": "a-1", "alias": "a", "next": "<a-{now/d}-000002>", "isAutomatic": true}""";
        DatedSeries series = new DatedSeries("a-1", "a", "<a-{now/d}-000002>", true);

        assertThat(Json.convert(Json.parse(stored).orElseThrow(), DatedSeries.class))
                .isEqualTo(series);
        assertThat(Json.tree(series)).isEqualTo(Json.parse(stored).orElseThrow());
    }
}
