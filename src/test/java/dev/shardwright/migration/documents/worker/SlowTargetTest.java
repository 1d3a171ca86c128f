package dev.shardwright.migration.documents.worker;

import static dev.shardwright.migration.documents.worker.FakeJob.TO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.migration.documents.order.CopyOrder.Task;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The size of a bulk request follows the time that the target needs, as with inference for each document. */
class SlowTargetTest {
    /** Copies to a target that needs this long for a request and for each document. Returns the sizes of the requests. */
    private static List<Integer> copy(int documents, Duration ofRequest, Duration ofDocument) {
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        try (FakeJob job = new FakeJob(1, 1, 1)) {
            job.fill(documents);
            job.target.beforeBulk = (index, writes) -> {
                if (index.equals(TO)) {
                    sizes.add(writes.size());
                    job.takes(ofDocument.multipliedBy(writes.size()).plus(ofRequest));
                }
            };
            job.order(Task.Compare).done().assertEqual();
        }
        return sizes;
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 120, 1000, 12_000})
    void noRequestComesNearTheTimeLimitAndNoDocumentIsSentTwice(int millisOfDocument) {
        List<Integer> sizes = copy(5000, Duration.ZERO, Duration.ofMillis(millisOfDocument));

        assertThat(sizes).allMatch(size -> size <= 8 || size * millisOfDocument <= 30_000);
        assertThat(sizes.stream().mapToInt(size -> size).sum()).isEqualTo(5000);
    }

    @ParameterizedTest
    @CsvSource({"0", "50", "2000"})
    void aTargetThatIsFastOrFarAwayGetsWholePages(int millisOfRequest) {
        assertThat(copy(20_000, Duration.ofMillis(millisOfRequest), Duration.ofNanos(100_000)))
                .contains(Batch.FOR_CONTENT)
                .hasSizeLessThan(60);
    }
}
