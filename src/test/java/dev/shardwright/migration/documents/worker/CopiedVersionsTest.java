package dev.shardwright.migration.documents.worker;

import static dev.shardwright.migration.documents.worker.FakeDocuments.key;
import static dev.shardwright.migration.documents.worker.FakeJob.FROM;
import static dev.shardwright.migration.documents.worker.FakeJob.TO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.shardwright.migration.documents.order.CopyOrder.Task;
import dev.shardwright.migration.documents.order.CopyReport.State;
import dev.shardwright.migration.documents.worker.client.DocumentWrite;
import dev.shardwright.migration.documents.worker.client.DocumentsException;
import dev.shardwright.migration.documents.worker.client.DocumentsException.Cause;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy has the version of its original, and a late write does not change that. */
class CopiedVersionsTest {
    private final FakeJob job = new FakeJob(1, 2, 1);

    @AfterEach
    void stop() {
        job.close();
    }

    private List<DocumentWrite> recordWrites() {
        List<DocumentWrite> sent = new CopyOnWriteArrayList<>();
        job.target.beforeBulk = (index, writes) -> sent.addAll(index.equals(TO) ? writes : List.of());
        return sent;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachDocumentKeepsItsVersion(boolean tracksChanges) {
        job.tracksChanges = tracksChanges;
        List.of(0L, 1L, 1007L, 1L << 62).forEach(version -> job.source.put(FROM, key("v" + version), "{}", version));

        job.order(Task.Compare).done().assertEqual();
    }

    /** A version stays with external_gte. It falls if the document is created again after index.gc_deletes. */
    @ParameterizedTest
    @CsvSource({"1001, 2", "1001, 1", "1000, 2", "999, 2", "999, 1", "0, 2"})
    void aLaterRoundBringsAHigherAnEqualAndALowerVersion(long version, int content) {
        for (boolean tracksChanges : List.of(true, false)) {
            job.tracksChanges = tracksChanges;
            job.source.put(FROM, key("a"), "{\"n\":1}", 1000);
            job.order(Task.Finish).done().assertEqual();

            job.source.put(FROM, key("a"), "{\"n\":" + content + "}", version);
            job.order(Task.Finish).done().assertEqual();
        }
    }

    @Test
    void aDocumentThatOneRoundHasDeletedComesBackWithALowerVersion() {
        job.source.put(FROM, key("a"), "{}", 1000);
        job.order(Task.Compare).done();
        job.source.delete(FROM, key("a"));
        job.order(Task.Copy).done();
        job.source.put(FROM, key("a"), "{}", 0);

        job.order(Task.Finish).done().assertEqual();
    }

    @Test
    void aTargetThatRemembersDeletionsForLongIsNamedWithItsSetting() {
        job.target.remembersDeletions = Integer.MAX_VALUE;
        job.source.put(FROM, key("a"), "{}", 1000);
        job.order(Task.Compare).done();
        job.source.put(FROM, key("a"), "{}", 5);

        assertThat(job.order(Task.Copy).problem(State.Waiting)).contains("document \"a\"", "index.gc_deletes");

        job.target.remembersDeletions = 0;
        job.done().assertEqual();
    }

    @Test
    void theFirstCopyWritesEachDocumentOnceAndDoesNotAskTheTargetForIt() {
        IntStream.range(0, 3000).forEach(i -> job.source.put(FROM, key("d" + i), "{}", i));
        List<DocumentWrite> sent = recordWrites();
        AtomicInteger gets = new AtomicInteger();
        job.target.before = (request, index) -> gets.addAndGet(request.equals("get") && index.equals(TO) ? 1 : 0);

        job.order(Task.Compare).done().assertEqual();

        assertThat(sent).hasSize(3000);
        assertThat(gets).hasValue(0);
    }

    @ParameterizedTest
    @EnumSource(names = {"Compare", "Copy"})
    void aHigherVersionDoesNotHideAnotherDocumentWithTheSameId(Task task) {
        job.source.put(FROM, key("same", "a"), "{}", 1);
        if (task == Task.Copy) {
            job.order(Task.Compare).done();
        }
        job.source.put(FROM, key("same", "b"), "{}", 2);

        assertThat(job.order(task).problem(State.Refused)).contains("the same ID");
    }

    /** Earlier programs let the target count the versions, and stored their comparison under these IDs. */
    @Test
    void aCopyThatWasComparedWithoutVersionsGetsThem() {
        IntStream.range(0, 3000).forEach(i -> job.source.put(FROM, key("d" + i), "{}", i % 3));
        job.order(Task.Compare).done();
        job.target.content(TO).keySet().forEach(key -> job.target.put(TO, key, "{}", 1));
        String pair = job.source.uuidOf(FROM) + "-" + job.target.uuidOf(TO);
        job.target.put(FakeJob.CONTROL, key(pair + "-0-compared-0"), "{\"upTo\":5999,\"doubts\":{}}");
        job.target.put(FakeJob.CONTROL, key(pair + "-equal-0"), "{\"source\":[1499,1499],\"target\":[5999]}");

        job.order(Task.Copy).done().assertEqual();
        job.order(Task.Finish).done().assertEqual();
    }

    @Test
    void writesThatArriveAfterTheSwitchChangeNothingThatTheApplicationHasWritten() {
        List<DocumentWrite> sent = recordWrites();
        for (int version : List.of(5, 5, 7)) {
            for (String id : List.of("untouched", "updated", "same", "deleted")) {
                job.source.put(FROM, key(id), "{\"after\":" + sent.size() + "}", version);
            }
            job.order(Task.Finish).done();
        }
        job.target.remembersDeletions = Integer.MAX_VALUE;
        for (var side : List.of(job.source, job.target)) {
            String index = side == job.source ? FROM : TO;
            side.put(index, key("updated"), "{}");
            side.put(index, key("same"), "{}", 7);
            side.delete(index, key("deleted"));
        }

        job.target.write(TO, List.copyOf(sent));

        job.assertEqual();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLateWriteOfADocumentThatWasDeletedSinceStopsTheLastOrder(boolean isCreatedAgain) {
        List<DocumentWrite> sent = recordWrites();
        job.source.put(FROM, key("a"), "{\"old\":true}", 1000);
        job.order(Task.Compare).done();
        DocumentWrite late = sent.getFirst();
        job.source.delete(FROM, key("a"));
        if (isCreatedAgain) {
            job.source.put(FROM, key("a"), "{}", 1);
        }
        job.order(Task.Copy).done();
        job.target.remembersDeletions = 0;
        job.target.write(TO, List.of(late));

        assertThat(job.order(Task.Finish).problem(State.Altered)).contains("document \"a\"", "late write");

        job.target.delete(TO, key("a"));
        job.done().assertEqual();
    }

    /** Its host was cut off, and its successor has finished the order. */
    @Test
    void aPodThatHasNotSeenTheNextOrderYetDoesNotRepeatItsWrite() {
        job.fill(1);
        AtomicBoolean isCutOff = new AtomicBoolean();
        job.target.before = (request, index) -> {
            if (request.equals("write") && index.equals(TO) && !isCutOff.getAndSet(true)) {
                job.holdPolls();
                job.order(Task.Copy, List.of());
                throw new DocumentsException(Cause.OTHER, "no route to host");
            }
        };

        job.order(Task.Compare);

        await().dontCatchUncaughtExceptions()
                .until(() -> job.log.contains("Order 1 is left.")
                        || !job.target.content(TO).isEmpty());
        assertThat(job.target.content(TO)).isEmpty();
    }
}
