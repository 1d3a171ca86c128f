package dev.shardwright.snapshot.datadrop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.snapshot.verification.IndexCount;
import dev.shardwright.snapshot.verification.IndexOrigin;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Of an index and its copy by copyFrom, a snapshot counts the one that the application uses. */
class SecondCopyTest {
    @ParameterizedTest
    @CsvSource({"false,true,100", "true,true,100", "true,false,40", "false,false,140"})
    void onlyTheIndexInUseCounts(boolean isOldMarked, boolean isUnfinished, long documents) {
        Map<String, IndexCount> counts = Map.of(
                "goods-1", count(100, isOldMarked ? Map.of("exclude.shardwright_copy_to", "goods-2") : Map.of()),
                "goods-2", count(40, isUnfinished ? Map.of("exclude.shardwright_copy_from", "goods-1") : Map.of()));
        SnapshotInfo snapshot = new FakeSnapshot("s", Map.of(), Instant.EPOCH, Instant.EPOCH).info(Instant.EPOCH);

        assertThat(Amounts.of(snapshot, counts.keySet(), counts, Optional.empty())
                        .documents())
                .isEqualTo(documents);
    }

    private static IndexCount count(long documents, Map<String, String> filters) {
        return new IndexCount("uuid", 1, documents, documents, documents, documents, null, null)
                .from(new IndexOrigin(9_000_000, null, Map.of(), filters, false));
    }
}
