package dev.shardwright.migration.documents.worker;

import static dev.shardwright.migration.documents.worker.FakeJob.TO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.migration.documents.order.CopyOrder.Task;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The size of a bulk request follows the time that the target needs, as with inference for each document. */
class SlowTargetTest {
    @ParameterizedTest
    @ValueSource(ints = {80, 120, 1000, 12_000})
    void noRequestComesNearTheTimeLimitAndNoDocumentIsSentTwice(int millisOfDocument) {
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        try (FakeJob job = new FakeJob(1, 1, 1)) {
            job.fill(600);
            job.target.beforeBulk = (index, writes) -> {
                if (index.equals(TO)) {
                    sizes.add(writes.size());
                    job.takes(Duration.ofMillis(millisOfDocument).multipliedBy(writes.size()));
                }
            };
            job.order(Task.Compare).done().assertEqual();
        }

        assertThat(sizes).allMatch(size -> size <= 8 || size * millisOfDocument <= 30_000);
        assertThat(sizes.stream().mapToInt(size -> size).sum()).isEqualTo(600);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 50, 2000})
    void aTargetThatIsFastOrFarAwaySoonGetsWholePages(int millisOfRequest) {
        WriteSize size = new WriteSize();
        Duration ofRequest = Duration.ofMillis(millisOfRequest);
        for (int requests = 0; requests < 4; requests++) {
            size.saw(size.documents(), ofRequest.plusMillis(size.documents() / 10));
        }
        size.saw(1, ofRequest);

        assertThat(size.documents()).isGreaterThanOrEqualTo(Batch.FOR_CONTENT);
    }

    @Test
    void afterATimeOutTheNextRequestsAreSmall() {
        WriteSize size = new WriteSize();
        size.saw(Batch.FOR_CONTENT, Duration.ofSeconds(1));

        size.saw(Batch.FOR_CONTENT, Duration.ofMinutes(5));

        assertThat(size.documents()).isBetween(1, 100);
    }
}
