package dev.shardwright.snapshot.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.snapshot.FakeMarks;
import dev.shardwright.snapshot.StoredSamples;
import dev.shardwright.snapshot.verification.PackedJson;
import java.util.Collections;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MarksTest {
    private final FakeElasticsearch cluster = new FakeElasticsearch();
    private final Marks marks = new Marks(FakeMarks.in(cluster));

    @ParameterizedTest
    @MethodSource("dev.shardwright.snapshot.FakeMarks#junk")
    void unreadableRestoreMayHaveOverwrittenWhatTheOthersBroughtBack(String junk) {
        cluster.marks.put(StoredSamples.text("restore.name.recovery"), StoredSamples.text("restore.mark.allIndices"));
        cluster.marks.put("restore-x", junk);

        assertThat(marks.restores()).singleElement().matches(restore -> !restore.isRecovery() && !restore.allIndices());
        assertThat(marks.unreadableRestore().orElseThrow())
                .endsWith("DELETE /_component_template/shardwright-restore-x");
    }

    @Test
    void nameStaysOneWordOfTheAdvice() {
        assertThat(Mark.deletion("a\nb c,*")).isEqualTo("DELETE /_component_template/shardwright-a%0Ab%20c%2C");
    }

    @Test
    void manyMarksShareALimitAndSmallOnesComeFirst() {
        String large = PackedJson.pack(
                Map.of("snapshot", "large", "succeeded", true, "record", Collections.nCopies(1_900_000, 0)));
        IntStream.range(0, 12).forEach(i -> cluster.marks.put("restore-" + i, large));
        cluster.marks.put("restore-z", StoredSamples.text("restore.mark.succeeded"));

        assertThat(marks.restores())
                .hasSize(9)
                .extracting(Marks.Restored::snapshot)
                .contains("nightly-0f3a9c1e");
    }
}
