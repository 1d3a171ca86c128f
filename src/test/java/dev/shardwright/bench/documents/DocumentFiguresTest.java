package dev.shardwright.bench.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.bench.Line;
import dev.shardwright.bench.documents.DocumentFigures.Block;
import dev.shardwright.bench.documents.DocumentFigures.OfPod;
import dev.shardwright.bench.documents.DocumentFigures.SourceCpu;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each goal of the section documents, just met and just missed. */
class DocumentFiguresTest {
    /** Their median is 4 s. */
    private static final List<Block> OF_TWO = List.of(new Block(9, 5), new Block(3, 5), new Block(4, 5));

    private static List<Line> sameSettings(double copied, double cpuOfComparison) {
        return DocumentFigures.sameSettings(
                new OfPod(copied, 50, 4, 280, new SourceCpu(10, cpuOfComparison)), 280, 10, 20);
    }

    private static Line line(List<Line> lines, String id) {
        return lines.stream().filter(line -> line.id().equals(id)).findFirst().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"34, true", "35, false"})
    void copyIsJudgedAgainstReadingAndWritingTogether(double copied, boolean met) {
        assertThat(line(sameSettings(copied, 10), "to-servers").met()).isEqualTo(met);
    }

    @ParameterizedTest
    @CsvSource({"15, true", "15.1, false"})
    void comparisonIsJudgedAgainstTheCopy(double cpu, boolean met) {
        assertThat(line(sameSettings(30, cpu), "cpu-ratio").met()).isEqualTo(met);
    }

    @Test
    void onlyTheGreenIndexIsComparedWithElasticdump() {
        Line ratio = line(DocumentFigures.withReplica(20, 50, 100, List.of()), "to-elasticdump");

        assertThat(ratio.figure()).isEqualByComparingTo("0.5");
        assertThat(ratio.met()).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "12, 6, true, true",
        "12.1, 7, false, true",
        "12, 5, true, false",
        "2, 0, true, true",
        "2.1, 0, true, false"
    })
    void blockIsJudgedAgainstTheMedianAndTheAnnouncement(
            double seconds, long announced, boolean againstTwo, boolean againstAnnounced) {
        List<Line> lines = DocumentFigures.blocks(OF_TWO, new Block(seconds, announced), 200);

        assertThat(line(lines, "block-ratio").met()).isEqualTo(againstTwo);
        assertThat(line(lines, "to-announced").met()).isEqualTo(againstAnnounced);
    }

    @Test
    void eachLineHasItsOwnId() {
        assertThat(Stream.of(
                                sameSettings(30, 10),
                                DocumentFigures.withReplica(20, 50, 100, List.of()),
                                DocumentFigures.blocks(OF_TWO, new Block(8, 5), 200))
                        .flatMap(List::stream))
                .extracting(Line::id)
                .doesNotHaveDuplicates();
    }
}
