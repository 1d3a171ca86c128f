package dev.shardwright.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The published figures match the measured figures. */
@DisplayName("Published figures")
class PublishedFiguresTest {
    private static final Report MEASURED = Report.read(PublishedFiles.FIGURES);

    @TestFactory
    @DisplayName("the tables match docs/bench.json")
    Stream<DynamicTest> filesShowWhatWasMeasured() {
        return PublishedFiles.of(MEASURED).entrySet().stream()
                .sorted(Comparator.comparing(e -> e.getKey()))
                .map(file ->
                        DynamicTest.dynamicTest(file.getKey().toString(), () -> same(file.getKey(), file.getValue())));
    }

    private static void same(Path file, String wanted) throws IOException {
        if (Boolean.getBoolean("bench.write")) {
            Files.writeString(file, wanted);
        }
        assertThat(Files.exists(file) ? Files.readString(file) : "")
                .as(
                        "%s shows other figures than docs/bench.json: run make test with -Dbench.write=true, or make bench",
                        file)
                .isEqualTo(wanted);
    }

    @Test
    @DisplayName("a measured section has every line that a page shows of it")
    void headlinesExist() {
        assertThat(Stream.of(Headline.OF_README, Headline.BESIDE_ECK).flatMap(List::stream))
                .filteredOn(headline -> MEASURED.part(headline.section()).isPresent())
                .isNotEmpty()
                .allSatisfy(headline -> assertThat(headline.in(MEASURED)).isPresent());
    }

    @Test
    @DisplayName("there are no figures of sections that no longer exist")
    void everySectionExists() {
        assertThat(MEASURED.parts()).extracting(Report.Part::section).isSubsetOf(Sections.names());
    }

    @Test
    @DisplayName("every section has its date and machine")
    void everySectionHasDateAndMachine() {
        assertThat(MEASURED.parts()).isNotEmpty().allSatisfy(part -> {
            assertThat(part.date()).matches("20[0-9]{2}-[01][0-9]-[0-3][0-9]");
            assertThat(part.machine())
                    .contains("cores", "GB", "JDK", "Kubernetes")
                    .doesNotContain("/");
            assertThat(part.lines()).isNotEmpty();
        });
    }
}
