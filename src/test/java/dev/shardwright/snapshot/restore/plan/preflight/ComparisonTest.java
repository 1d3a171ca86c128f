package dev.shardwright.snapshot.restore.plan.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Mismatch;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.snapshot.restore.RestoreFixtures;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.verification.Counted;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** An index that was not compared never counts as a match. */
class ComparisonTest {
    private static final IndexCount SOME = new IndexCount("x", 1, 4L, 4L, 3L, 6L, null, null);

    private static Counted of(String uuid, long documents) {
        return new Counted.Of(RestoreFixtures.documentCount(uuid, documents));
    }

    private static Comparison compare(IndexCount expectedCount, Counted found) {
        Map<String, IndexCount> expected = new HashMap<>(Map.of("b", RestoreFixtures.exactly(5)));
        Map<String, Counted> all = new HashMap<>(Map.of("b", of("b1", 5)));
        if (expectedCount != null) {
            expected.put("a", expectedCount);
        }
        if (found != null) {
            all.put("a", found);
        }
        return Comparison.of(RestoreFixtures.made(), new Counts("s", List.of(), expected), all, Map.of());
    }

    static Stream<Arguments> cases() {
        return Stream.of(
                Arguments.of("as many", SOME, of("a1", 4), null),
                Arguments.of("fewest", SOME, of("a1", 3), null),
                Arguments.of("most", SOME, of("a1", 6), null),
                Arguments.of("too few", SOME, of("a1", 2), new Mismatch("a", "3 to 6", 2L, null)),
                Arguments.of("too many", SOME, of("a1", 7), new Mismatch("a", "3 to 6", 7L, null)),
                Arguments.of("one missing", RestoreFixtures.exactly(3), of("a1", 2), new Mismatch("a", "3", 2L, null)),
                Arguments.of("none", RestoreFixtures.exactly(3), of("a1", 0), new Mismatch("a", "3", 0L, null)),
                Arguments.of("not counted", SOME, null, new Mismatch("a", "3 to 6", null, "it was not counted")),
                Arguments.of(
                        "not to be counted",
                        SOME,
                        new Counted.Not("closed"),
                        new Mismatch("a", "3 to 6", null, "closed")),
                Arguments.of(
                        "another index",
                        SOME,
                        of("a2", 4),
                        new Mismatch("a", "3 to 6", 4L, "it is not the index that was restored")),
                Arguments.of(
                        "nothing known",
                        null,
                        of("a1", 4),
                        new Mismatch("a", null, 4L, "the expected number of documents is not known")),
                Arguments.of(
                        "not counted before",
                        IndexCount.uncounted("it is closed"),
                        of("a1", 4),
                        new Mismatch("a", null, 4L, "the expected number of documents is not known: it is closed")),
                Arguments.of(
                        "counted before only",
                        IndexCount.before(1, RestoreFixtures.documentCount("x", 4)),
                        of("a1", 4),
                        new Mismatch("a", null, 4L, "the expected number of documents is not known")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void anIndexMatchesOnlyAKnownExpectedCount(
            String name, IndexCount expectedCount, Counted found, Mismatch mismatch) {
        Comparison comparison = compare(expectedCount, found);
        assertThat(comparison.agrees()).isEqualTo(mismatch == null);
        assertThat(comparison.mismatches()).isEqualTo(mismatch == null ? List.of() : List.of(mismatch));
        assertThat(comparison.result("x").differing()).isEqualTo(mismatch == null ? 0 : 1);
    }

    /** Indices that cannot be compared are named, and the result is that of the others. */
    @Test
    void indicesThatCannotBeComparedAreExcluded() {
        Map<String, IndexCount> expected =
                Map.of("a", IndexCount.uncounted("it is closed"), "b", RestoreFixtures.exactly(5));
        Counts counts = new Counts("s", List.of(), expected);
        Map<String, String> closed = Comparison.exceptions(List.of("a", "b"), Map.of(), counts);
        assertThat(closed).isEqualTo(Map.of("a", "it is closed"));
        Comparison fine =
                Comparison.of(RestoreFixtures.made(), counts, Map.of("a", of("a1", 4), "b", of("b1", 5)), closed);
        assertThat(fine.agrees()).isTrue();
        assertThat(fine.result("x").notCompared()).containsExactly(new Mismatch("a", null, 4L, "it is closed"));
        assertThat(Comparison.of(RestoreFixtures.made(), counts, Map.of("a", of("a1", 4), "b", of("b1", 4)), closed)
                        .reason())
                .isEqualTo(RestoreReason.CountMismatch);
    }

    @Test
    void theComparisonFailsIfNoIndexWasCompared() {
        Map<String, String> both = Comparison.exceptions(
                List.of("a", "b"), Map.of("a", List.of(0), "b", List.of(1, 2)), RestoreFixtures.counts());
        assertThat(both.values())
                .containsExactly("the snapshot lacks shard 0 of it", "the snapshot lacks shards 1, 2 of it");
        Comparison comparison = Comparison.of(
                RestoreFixtures.made(), RestoreFixtures.counts(), Map.of("a", of("a1", 3), "b", of("b1", 5)), both);
        assertThat(comparison.agrees()).isFalse();
        assertThat(comparison.reason()).isEqualTo(RestoreReason.NotCounted);
    }

    @Test
    void countMismatchesAreReportedFirst() {
        Comparison comparison = Comparison.of(
                RestoreFixtures.made(),
                RestoreFixtures.counts(),
                Map.of("a", new Counted.Not("closed"), "b", of("b1", 4)),
                Map.of());
        assertThat(comparison.reason()).isEqualTo(RestoreReason.CountMismatch);
        assertThat(comparison.describe())
                .isEqualTo("index b has 4 documents and should have 5, and 1 more: see status.verification");
    }

    @Test
    void theStatusListsTheFirstTwentyMismatches() {
        Map<String, String> targets = new TreeMap<>();
        for (int i = 0; i < 30; i++) {
            targets.put("i" + i, "i" + i);
        }
        RestoreRecord record = new RestoreRecord(
                RestoreFixtures.PLACE, List.of(), targets, Map.of(), List.of(), Map.of(), Map.of(), null, null);
        Comparison comparison = Comparison.of(record, RestoreFixtures.counts(), Map.of(), Map.of());
        assertThat(comparison.result("file").mismatches()).hasSize(20);
        assertThat(comparison.result("file").differing()).isEqualTo(30);
        assertThat(comparison.result("file").mismatchesConfigMap()).isEqualTo("file");
        assertThat(compare(SOME, of("a1", 1)).result("file").mismatchesConfigMap())
                .isNull();
    }
}
