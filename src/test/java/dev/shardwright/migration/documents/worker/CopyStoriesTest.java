package dev.shardwright.migration.documents.worker;

import static dev.shardwright.migration.documents.worker.FakeDocuments.key;
import static dev.shardwright.migration.documents.worker.FakeJob.FROM;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.migration.documents.order.CopyOrder.Task;
import dev.shardwright.migration.documents.worker.client.DocumentsException;
import dev.shardwright.migration.documents.worker.client.DocumentsException.Cause;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An application changes documents between any two requests, requests fail, pods are killed, and orders replace each other.
 * The threads make each run different. {@code -Dcopy.stories=500} runs more.
 */
class CopyStoriesTest {
    private static final int IDS = 300;

    private boolean isBlocked;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("copy.stories", 8));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theLastOrderLeavesEqualDocumentsWithoutAScanOrAFalseAlarm(int seed) {
        Random random = new Random(seed);
        int pods = 1 + random.nextInt(3);
        try (FakeJob job = new FakeJob(pods, 1 + random.nextInt(3), 1 + random.nextInt(3))) {
            job.target.remembersDeletions = random.nextInt(8);
            Map<String, DocumentKey> stored = new HashMap<>();
            IntStream.range(0, IDS).forEach(i -> change(job.source, stored, random));
            job.target.before = (request, index) -> sometimesFail(random);
            job.source.before = (request, index) -> {
                change(job.source, stored, random);
                sometimesFail(random);
            };
            for (int order = 0; order < 5; order++) {
                job.order(random.nextBoolean() ? Task.Compare : Task.Copy);
                job.awaitRequests(random.nextInt(100));
                job.kill(random.nextInt(pods));
                if (random.nextInt(4) > 0) {
                    job.done();
                }
            }
            synchronized (job.source) {
                job.source.before = (request, index) -> sometimesFail(random);
                isBlocked = true;
            }
            job.order(Task.Finish).done().assertEqual();
            assertThat(job.log)
                    .noneMatch(line -> line.matches(".*(Altered|Differs|Refused|Outdated|internal|compared again).*"));
        }
    }

    private static void sometimesFail(Random random) {
        if (random.nextInt(40) == 0) {
            throw new DocumentsException(Cause.BUSY, "busy");
        }
    }

    private void change(FakeDocuments source, Map<String, DocumentKey> stored, Random random) {
        synchronized (source) {
            if (isBlocked) {
                return;
            }
            // A few documents change all the time.
            String id = "d" + random.nextInt(random.nextBoolean() ? 5 : IDS);
            DocumentKey old = stored.remove(id);
            int action = random.nextInt(4);
            if (old != null && action < 2) {
                source.delete(FROM, old);
            }
            if (action > 0) {
                DocumentKey next = old != null && action > 1 ? old : key(id, "r" + random.nextInt(4));
                stored.put(id, next);
                String content = "{\"n\":" + random.nextInt(3) + "}";
                if (random.nextBoolean()) {
                    source.put(FROM, next, content);
                } else {
                    // A version stays with external_gte, and can fall after a deletion.
                    source.put(FROM, next, content, random.nextInt(4));
                }
            }
            source.skip(FROM, random.nextInt(100));
            if (random.nextInt(5) == 0) {
                source.show(FROM);
            }
        }
    }
}
