package dev.shardwright.migration.documents.worker;

import static dev.shardwright.migration.documents.worker.FakeDocuments.key;
import static dev.shardwright.migration.documents.worker.FakeJob.FROM;
import static dev.shardwright.migration.documents.worker.FakeJob.TO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.shardwright.base.util.Json;
import dev.shardwright.migration.documents.order.CopyOrder.IndexCopy;
import dev.shardwright.migration.documents.order.CopyOrder.Task;
import dev.shardwright.migration.documents.order.CopyReport;
import dev.shardwright.migration.documents.order.CopyReport.State;
import dev.shardwright.migration.documents.worker.client.DocumentWrite;
import dev.shardwright.migration.documents.worker.client.DocumentsApi;
import dev.shardwright.migration.documents.worker.client.DocumentsException;
import dev.shardwright.migration.documents.worker.client.DocumentsException.Cause;
import dev.shardwright.migration.documents.worker.client.WriteResult;
import dev.shardwright.migration.documents.worker.client.WriteResult.Effect;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the pods do with one fault or one kind of change. */
class CopyPodTest {
    private FakeJob job;

    private void start(int pods, int sourceShards, int targetShards, int documents) {
        job = new FakeJob(pods, sourceShards, targetShards);
        job.fill(documents);
    }

    @AfterEach
    void stop() {
        job.close();
    }

    /** Acts once, just before a request with this name. */
    private static BiConsumer<String, String> atFirst(String name, Runnable action) {
        AtomicBoolean first = new AtomicBoolean(true);
        return (request, index) -> {
            if (request.equals(name) && first.getAndSet(false)) {
                action.run();
            }
        };
    }

    @Test
    void podsShareOneShardAndEachDocumentIsCopiedAndComparedOnce() {
        start(3, 1, 2, 6000);
        job.order(Task.Compare).done().assertEqual();
        assertThat(job.reports()).allMatch(report -> report.copied() > 1000);
        assertThat(job.sum(CopyReport::copied)).isEqualTo(6000);
        assertThat(job.sum(CopyReport::compared)).isEqualTo(6000);
    }

    @Test
    void aLaterOrderReadsOnlyWhatHasChanged() {
        start(2, 2, 3, 5000);
        job.order(Task.Compare).done();
        job.source.documentsRead.set(0);
        job.source.put(FROM, key("d7"), "{\"n\":-1}");
        job.source.put(FROM, key("new"), "{}");
        job.source.delete(FROM, key("d4000"));
        job.order(Task.Finish).done().assertEqual();
        assertThat(job.sum(CopyReport::copied)).isEqualTo(2);
        assertThat(job.sum(CopyReport::deleted)).isEqualTo(1);
        assertThat(job.source.documentsRead).hasValueLessThan(10);
    }

    /** With 30 shards, the first pages end within one sequence number. */
    @ParameterizedTest
    @CsvSource({"1, 2", "2, 5", "1, 30"})
    void documentsOfAShrunkIndexShareTheirSequenceNumbers(int pods, int shardsBefore) {
        start(pods, shardsBefore, 1, 12_000);
        job.source.shrink(FROM);
        job.order(Task.Copy).done().assertEqual();

        job.source.delete(FROM, key("d7"));
        job.source.put(FROM, key("d8"), "{}");
        job.order(Task.Copy).done().assertEqual();
        job.source.delete(FROM, key("d8"));
        job.order(Task.Finish).done().assertEqual();
        assertThat(job.log).noneMatch(line -> line.contains("compared again"));
    }

    @Test
    void anEmptyIndexAndOneWithGapsOfMillionsAreCopied() {
        start(2, 1, 1, 0);
        job.order(Task.Finish).done();
        job.fill(3);
        job.source.skip(FROM, 5 * Batch.REGION);
        job.source.put(FROM, key("late"), "{}");
        job.order(Task.Copy).done().assertEqual();
        job.source.content(FROM).keySet().forEach(key -> job.source.delete(FROM, key));
        job.order(Task.Copy).done();
        assertThat(job.target.content(TO)).isEmpty();
    }

    @Test
    void aDocumentThatIsUpdatedDuringARoundAndThenDeletedIsDeleted() {
        start(1, 1, 1, 10);
        job.order(Task.Copy).done();
        job.source.put(FROM, key("other"), "{}");
        job.source.before = atFirst("read", () -> job.source.put(FROM, key("d1"), "{\"n\":-1}"));
        job.order(Task.Copy).done();
        job.source.delete(FROM, key("d1"));
        job.order(Task.Copy).done().assertEqual();
    }

    @ParameterizedTest
    @EnumSource(names = {"Copy", "Compare"})
    void anOrderEndsAlthoughMostDocumentsKeepChanging(Task task) {
        int hot = 30_000;
        start(1, 1, 1, hot);
        AtomicInteger changes = new AtomicInteger();
        job.target.before = (request, index) -> {
            if (request.equals("refresh") && index.equals(TO)) {
                String content = "{\"changed\":" + changes.incrementAndGet() + "}";
                IntStream.range(0, hot).forEach(i -> job.source.put(FROM, key("d" + i), content));
            }
        };
        job.order(task).doneWithin(10, changes::get);
        assertThat(changes).hasPositiveValue();

        job.target.before = (request, index) -> {};
        job.order(Task.Finish).done().assertEqual();
    }

    @Test
    void withoutSequenceNumbersOnlyTheLastOrderScansAgain() {
        start(1, 1, 1, 100);
        job.tracksChanges = false;
        job.order(Task.Compare).done();
        job.source.documentsRead.set(0);
        job.source.put(FROM, key("d7"), "{}");

        job.order(Task.Compare).done();
        assertThat(job.source.documentsRead).hasValue(0);

        job.order(Task.Finish).done().assertEqual();
    }

    @Test
    void compareBringsADocumentThatHasChangedBeforeItWasRead() {
        start(1, 1, 1, 10);
        job.source.before = atFirst("read", () -> {
            job.source.put(FROM, key("d9"), "{\"n\":-1}");
            job.source.show(FROM);
        });
        job.order(Task.Compare).done().assertEqual();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aDocumentThatChangesOnlyItsRoutingIsMoved(int targetShards) {
        start(2, 2, targetShards, 0);
        List<String> routings = List.of("a", "b", "c", "d");
        routings.forEach(id -> job.source.put(FROM, key(id, "a"), "{}"));
        job.order(Task.Compare).done();
        for (String id : routings) {
            job.source.delete(FROM, key(id, "a"));
            job.source.put(FROM, key(id, id), "{}");
        }
        job.order(Task.Copy).done().assertEqual();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void twoDocumentsWithOneIdThatMeetInAShardAreRefusedUntilOneIsDeleted(boolean tracksChanges) {
        start(1, 2, 1, 0);
        job.tracksChanges = tracksChanges;
        job.source.put(FROM, key("same", "a"), "{}");
        job.source.put(FROM, key("same", "b"), "{}");
        assertThat(job.order(Task.Compare).problem(State.Refused))
                .contains("document \"same\" with routing \"a\"", "with routing \"b\"", "the same ID");
        job.source.delete(FROM, key("same", "b"));
        job.done().assertEqual();
    }

    @Test
    void twoDocumentsWithOneIdInTwoShardsAreBothKept() {
        start(1, 2, 2, 0);
        job.source.put(FROM, key("same", "a"), "{}");
        job.source.put(FROM, key("same", "b"), "{}");
        job.order(Task.Finish).done().assertEqual();
    }

    @Test
    void aRefusedDocumentStopsTheOrderUntilTheTargetAcceptsIt() {
        start(2, 1, 1, 3000);
        job.target.answer = write -> write.key().id().equals("d2500")
                ? Optional.of(new WriteResult(Effect.REFUSED, "document_parsing_exception: field [n]"))
                : Optional.empty();
        assertThat(job.order(Task.Copy).problem(State.Refused))
                .startsWith("Index copy of the target refuses document \"d2500\": document_parsing_exception");
        assertThat(job.reports()).noneMatch(report -> report.state() == State.Done);
        job.target.answer = write -> Optional.empty();
        job.done().assertEqual();
    }

    @Test
    void onlyTheWritesThatABusyTargetHasRejectedAreSentAgain() {
        start(1, 1, 1, 100);
        List<String> sent = new CopyOnWriteArrayList<>();
        AtomicBoolean busy = new AtomicBoolean(true);
        job.target.answer = write -> {
            sent.add(write.key().id());
            return write.key().id().equals("d5") && busy.get()
                    ? Optional.of(new WriteResult(Effect.LATER, "es_rejected_execution_exception"))
                    : Optional.empty();
        };
        assertThat(job.order(Task.Copy).problem(State.Waiting)).contains("es_rejected_execution_exception");
        busy.set(false);
        job.done().assertEqual();
        assertThat(sent).containsOnlyOnce("d4", "d6");
    }

    private static final WriteResult NO_MEMORY = new WriteResult(
            Effect.LATER,
            "es_rejected_execution_exception: rejected execution of primary operation [max_primary_bytes=9]");

    private void addLarge() {
        job.source.put(FROM, key("large"), "{\"x\":\"" + "y".repeat(2 << 20) + "\"}");
    }

    private void answer(String id, WriteResult result) {
        job.target.answer = write -> write.key().id().equals(id) ? Optional.of(result) : Optional.empty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDocumentForWhichTheTargetLacksMemoryIsNamedAndBothWaysOutWork(boolean isDeleted) {
        start(1, 1, 1, 50);
        addLarge();
        answer("large", NO_MEMORY);

        assertThat(job.order(Task.Compare).problem(State.Refused)).contains("document \"large\"", "heap", "delete");

        if (isDeleted) {
            job.source.delete(FROM, key("large"));
        } else {
            job.target.answer = write -> Optional.empty();
        }
        job.done().assertEqual();
    }

    @ParameterizedTest
    @CsvSource({
        "d5, es_rejected_execution_exception: max_primary_bytes=9",
        "large, cluster_block_exception: flood stage"
    })
    void aBusyOrFullTargetIsNotBlamedOnADocument(String id, String error) {
        start(1, 1, 1, 50);
        addLarge();
        answer(id, new WriteResult(Effect.LATER, error));

        job.order(Task.Copy).problem(State.Waiting);
        job.awaitRequests(500);

        assertThat(job.log).noneMatch(line -> line.contains("Refused"));
    }

    @Test
    void aDocumentAtWhichTheTargetFailsIsNamedUntilItIsDeleted() {
        start(1, 1, 1, 50);
        answer("d5", new WriteResult(Effect.FAILED, "exception: inference has failed"));
        job.order(Task.Copy);

        await().dontCatchUncaughtExceptions()
                .until(() -> job.log.stream().anyMatch(line -> line.contains("fails to write document \"d5\"")));

        job.source.delete(FROM, key("d5"));
        job.done().assertEqual();
    }

    @Test
    void aRefusalStaysInTheReportWhileOtherShardsAdvance() {
        start(1, 2, 1, 50);
        answer("d1", new WriteResult(Effect.REFUSED, "document_parsing_exception"));
        job.order(Task.Copy).problem(State.Refused);
        Set<State> states = ConcurrentHashMap.newKeySet();
        AtomicInteger attempts = new AtomicInteger();
        job.source.before = (request, index) -> {
            // These are the first request of an attempt, and the last one before the refusal.
            if (request.equals("uuid")) {
                job.source.put(FROM, key("d0"), "{\"attempt\":" + attempts.incrementAndGet() + "}");
            } else if (request.equals("read") && attempts.get() <= 3) {
                job.awaitRequests(10);
                states.add(job.reports().getFirst().state());
            }
        };

        await().dontCatchUncaughtExceptions().until(() -> attempts.get() > 3);

        assertThat(states).containsOnly(State.Refused);
    }

    @Test
    void anIndexThatWasFoundEqualNeedsNoRequestOfItsOwnUntilASideChanges() {
        start(2, 2, 1, 10);
        job.order(Task.Compare).done();
        job.source.put(FROM, key("d1"), "{}");
        job.order(Task.Copy).done();
        Set<String> requests = ConcurrentHashMap.newKeySet();
        job.source.before = (request, index) -> requests.add(request);

        job.order(Task.Finish).done().assertEqual();
        assertThat(requests).containsOnly("statistics");

        job.target.delete(TO, key("d2"));
        job.order(Task.Finish).done().assertEqual();
        job.source.delete(FROM, key("d3"));
        job.order(Task.Finish).done().assertEqual();
    }

    @Test
    void theComparisonGetsOnlyDocumentsThatASearchDoesNotConfirm() {
        start(1, 3, 2, 9000);
        AtomicInteger gets = new AtomicInteger();
        job.source.before = (request, index) -> gets.addAndGet(request.equals("get") ? 1 : 0);

        job.order(Task.Compare).done();

        assertThat(job.sum(CopyReport::compared)).isEqualTo(9000);
        assertThat(gets).hasValue(0);
    }

    @Test
    void aTargetThatAcceptsOnlySmallRequestsGetsThem() {
        start(1, 1, 1, 500);
        job.target.mostWrites = 100;
        job.order(Task.Copy).done().assertEqual();
    }

    @Test
    void nothingIsReadWhileAReplicaLacksTheLastWrites() {
        start(1, 1, 1, 10);
        job.source.lag = 1;
        assertThat(job.order(Task.Copy).problem(State.Waiting)).contains("Not all copies of its shards");
        assertThat(job.target.content(TO)).isEmpty();
        job.source.lag = 0;
        job.done().assertEqual();
    }

    @Test
    void aDocumentThatOnlySearchesLackIsNotDeleted() {
        start(1, 1, 1, 10);
        job.order(Task.Copy).done();
        job.source.put(FROM, key("other"), "{}");
        job.source.before = (request, index) -> job.source.hide(FROM, key("d1"));
        job.order(Task.Copy).done().assertEqual();
    }

    @Test
    void nothingIsDeletedWhileTheSourceAnswersNoGet() {
        start(1, 1, 1, 10);
        job.order(Task.Copy).done();
        job.source.delete(FROM, key("d1"));
        job.source.before = (request, index) -> {
            if (request.equals("get")) {
                throw new DocumentsException(Cause.OTHER, "no_shard_available_action_exception");
            }
        };
        assertThat(job.order(Task.Copy).problem(State.Waiting)).contains("no_shard_available");
        assertThat(job.target.content(TO)).hasSize(10);
    }

    @Test
    void theCopyOfAnIndexThatIsCreatedAgainDuringARoundIsKept() {
        start(1, 1, 1, 10);
        job.order(Task.Copy).done();
        job.source.delete(FROM, key("d1"));
        job.source.before = atFirst("locate", () -> job.source.create(FROM, 1));
        assertThat(job.order(Task.Copy).problem(State.Outdated)).contains("orders", "created again");
        assertThat(job.target.content(TO)).hasSize(10);
    }

    @Test
    void aDeletedIndexNeedsANewOrder() {
        start(1, 1, 1, 10);
        job.source.before = atFirst("read", () -> job.source.drop(FROM));
        assertThat(job.order(Task.Copy).problem(State.Outdated)).isEqualTo("Index orders of the source is gone.");
        job.order(Task.Copy, List.of()).done();
    }

    /** Each document says which mappings it needs, and nearly each request to the source is followed by new ones. */
    @ParameterizedTest
    @CsvSource({"true, Compare", "true, Copy", "false, Compare"})
    void noDocumentIsWrittenBeforeItsMappingsHoweverOftenTheyChange(boolean tracksChanges, Task task) {
        start(2, 2, 1, 0);
        job.tracksChanges = tracksChanges;
        IntStream.range(0, 100).forEach(i -> job.source.put(FROM, key("d" + i), "0"));
        job.source.before = (request, index) -> {
            int mappings = job.source.mappings.incrementAndGet();
            job.source.put(FROM, key("d" + mappings % 100), String.valueOf(mappings));
        };
        List<Boolean> inTime = new CopyOnWriteArrayList<>();
        job.target.answer = write -> {
            if (write instanceof DocumentWrite.Versioned copy
                    && copy.key().id().matches("d[0-9]+")
                    && !copy.source().text().equals("0")) {
                inTime.add(Integer.parseInt(copy.source().text()) <= job.target.mappings.get());
            }
            return Optional.empty();
        };

        job.order(task).done();

        assertThat(inTime).containsOnly(true);
    }

    /** That is how _update_by_query makes old documents searchable by a new field. */
    @ParameterizedTest
    @CsvSource({"Copy, false", "Compare, false", "Finish, false", "Copy, true"})
    void aDocumentThatIsIndexedAgainWithTheSameContentIsWrittenAgain(Task task, boolean wasDeleted) {
        start(2, 2, 1, 0);
        List.of("a", "b").forEach(id -> job.source.put(FROM, key(id), "{}"));
        job.order(Task.Compare).done();
        job.source.mappings.incrementAndGet();
        if (wasDeleted) {
            job.source.delete(FROM, key("a"));
        }
        job.source.put(FROM, key("a"), "{}");
        List<String> written = new CopyOnWriteArrayList<>();
        job.target.answer = write -> {
            if (write instanceof DocumentWrite.Versioned && write.key().id().matches("[ab]")) {
                written.add(write.key().id() + " under " + job.target.mappings);
            }
            return Optional.empty();
        };

        job.order(task).done();

        assertThat(written).containsExactly("a under 1");
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "1, 0", ", 0"})
    void aCopyWithItsOwnMappingsAsksOnlyIfItsOrderHasAnEarlierRevision(String revision, int taken) {
        start(1, 1, 1, 10);
        job.source.mappings.set(1);
        IndexCopy index =
                new IndexCopy(FROM, job.source.uuidOf(FROM), 1, true, TO, job.target.uuidOf(TO), true, revision, null);

        job.order(Task.Compare, List.of(index)).done().assertEqual();

        assertThat(job.target.mappings).hasValue(taken);
    }

    @Test
    void anOrderWithoutRevisionAndHistoriesContinuesTheCopyAndAsksForTheMappings() {
        start(1, 1, 1, 1000);
        job.order(Task.Compare).done();
        job.source.documentsRead.set(0);
        job.source.mappings.incrementAndGet();
        job.source.put(FROM, key("new"), "{}");
        String stored = """
                {"source": "orders", "sourceUuid": "%s", "shards": 1, "tracksChanges": true, "target": "copy", "targetUuid": "%s"}""".formatted(job.source.uuidOf(FROM), job.target.uuidOf(TO));

        job.order(Task.Finish, List.of(Json.read(stored, IndexCopy.class).orElseThrow()))
                .done()
                .assertEqual();

        assertThat(job.target.mappings).hasValue(1);
        assertThat(job.source.documentsRead).hasValue(2);
    }

    @Test
    void aSourceThatWasRestoredInPlaceIsAnotherIndexAlsoAfterFurtherWrites() {
        start(1, 1, 1, 100);
        Runnable restore = job.source.snapshot(FROM);
        IntStream.range(0, 10).forEach(i -> job.source.put(FROM, key("d" + i), "{\"n\":0}"));
        job.order(Task.Compare).done();
        restore.run();
        IntStream.range(50, 70).forEach(i -> job.source.put(FROM, key("d" + i), "{}"));

        assertThat(job.order(Task.Finish).problem(State.Outdated)).contains("orders of the source", "another history");
    }

    @Test
    void aRestoreDuringALongCopyIsReportedBeforeItsEnd() {
        start(1, 1, 1, 40_000);
        job.source.before = atFirst("read", () -> {
            job.source.snapshot(FROM).run();
            job.source.show(FROM);
        });

        assertThat(job.order(Task.Compare).problem(State.Outdated)).contains("another history");
        assertThat(job.target.content(TO)).hasSizeLessThan(20_000);
    }

    @Test
    void aTargetThatWasRestoredInPlaceIsAnotherIndex() {
        start(1, 1, 1, 10);
        job.order(Task.Compare).done();
        Runnable restore = job.target.snapshot(TO);
        job.source.put(FROM, key("d1"), "{}");
        job.order(Task.Copy).done();
        restore.run();

        assertThat(job.order(Task.Finish).problem(State.Outdated)).contains("copy of the target", "another history");
    }

    @Test
    void aSourceThatGoesBackIsReported() {
        start(1, 1, 1, 10);
        job.order(Task.Copy).done();
        job.source.skip(FROM, -1);
        assertThat(job.order(Task.Copy).problem(State.Differs)).contains("has lost writes");
    }

    @Test
    void aWriteToTheSourceDuringFinishNeedsANewOrder() {
        start(2, 1, 1, 10);
        job.source.before = atFirst("read", () -> job.source.put(FROM, key("late"), "{}"));
        assertThat(job.order(Task.Finish).problem(State.Outdated)).contains("has changed during the last copy");
        job.order(Task.Finish).done().assertEqual();
    }

    @ParameterizedTest
    @ValueSource(strings = {"d3", "foreign"})
    void aDocumentOfAnotherWriterIsReportedAndKeptUntilTheUserDeletesIt(String id) {
        start(2, 1, 2, 10);
        job.order(Task.Compare).done();
        job.target.put(TO, key(id), "{\"by\":\"other\"}");
        job.order(Task.Copy).done();
        assertThat(job.order(Task.Finish).problem(State.Altered)).contains("has document \"" + id + "\"");
        assertThat(job.target.content(TO)).containsEntry(key(id), "{\"by\":\"other\"}");
        job.target.delete(TO, key(id));
        job.done().assertEqual();
    }

    @Test
    void documentsOfAnotherWriterAreStillReportedWhenTheSourceIsBusyAgain() {
        start(1, 1, 1, 10);
        job.order(Task.Compare).done();
        job.target.put(TO, key("first"), "{}");
        job.target.put(TO, key("second"), "{}");
        assertThat(job.order(Task.Finish).problem(State.Altered)).contains("\"first\"", "at least 1 more");

        job.source.before = (request, index) -> job.source.put(FROM, key("busy"), "{}");
        job.target.delete(TO, key("first"));
        assertThat(job.order(Task.Copy).problem(State.Altered)).contains("\"second\"");
        job.target.delete(TO, key("second"));
        job.done();

        job.source.before = (request, index) -> {};
        job.order(Task.Finish).done().assertEqual();
    }

    @Test
    void aTargetThatChangesEveryDocumentIsReportedBeforeAllAreRead() {
        start(1, 1, 1, 30_000);
        job.target.answer = write -> {
            if (write.key().id().matches("d[0-9]+")) {
                job.target.put(TO, write.key(), "{}");
                return Optional.of(WriteResult.WRITTEN);
            }
            return Optional.empty();
        };
        assertThat(job.order(Task.Copy).problem(State.Altered)).contains("with other content than the source");
        // The copy reads each document once, and the comparison reads one that differs twice.
        assertThat(job.source.documentsRead).hasValueLessThan(3 * 30_000);
    }

    @Test
    void aDeletionOnTheTargetIsNotHiddenByOneOnTheSource() {
        start(2, 1, 1, 10);
        job.order(Task.Compare).done();
        job.target.delete(TO, key("d1"));
        job.source.delete(FROM, key("d2"));
        job.order(Task.Finish).done().assertEqual();
    }

    @Test
    void compareFindsAMissingDocumentWhileWritersRun() {
        start(1, 1, 1, 10);
        job.order(Task.Copy).done();
        job.target.delete(TO, key("d1"));
        job.source.before = (request, index) -> job.source.put(FROM, key("busy"), "{}");
        job.order(Task.Compare).done();
        assertThat(job.target.content(TO)).containsKey(key("d1"));
    }

    @Test
    void writesThatArriveAgainMuchLaterChangeNothingWhileVersionsRise() {
        start(1, 1, 1, 3);
        job.source.remembersDeletions = Integer.MAX_VALUE;
        List<DocumentWrite> sent = new CopyOnWriteArrayList<>();
        job.target.beforeBulk = (index, writes) -> sent.addAll(index.equals(TO) ? writes : List.of());
        for (int round = 0; round < 3; round++) {
            job.source.put(FROM, key("d0"), "{\"round\":" + round + "}");
            if (round == 1) {
                job.source.delete(FROM, key("d1"));
            } else {
                job.source.put(FROM, key("d1"), "{\"round\":" + round + "}");
            }
            job.order(Task.Copy).done();
        }
        assertThat(sent).hasAtLeastOneElementOfType(DocumentWrite.Delete.class);
        job.target.write(TO, List.copyOf(sent).reversed());
        job.assertEqual();
    }

    @Test
    void aKilledPodRepeatsLittle() {
        start(1, 1, 1, 40_000);
        AtomicBoolean fails = new AtomicBoolean(true);
        job.target.answer = write -> write.key().id().equals("d30000") && fails.get()
                ? Optional.of(new WriteResult(Effect.LATER, "busy"))
                : Optional.empty();
        job.order(Task.Copy).problem(State.Waiting);
        job.kill(0);
        job.source.documentsRead.set(0);
        fails.set(false);
        job.done().assertEqual();
        int comparison = 40_000;
        assertThat(job.source.documentsRead).hasValueLessThan(comparison + 25_000);
    }

    @Test
    void largeDocumentsAmongSmallOnesAreCopiedAndOneThatIsTooLargeIsRefused() {
        start(1, 1, 1, 100);
        String large = "{\"x\":\"" + "y".repeat(13 << 20) + "\"}";
        job.source.put(FROM, key("large"), large);
        job.fill(50);
        job.order(Task.Finish).done();
        assertThat(job.target.content(TO).equals(job.source.content(FROM))).isTrue();
        job.source.put(FROM, key("huge"), " ".repeat(DocumentsApi.LARGEST_ANSWER));
        assertThat(job.order(Task.Copy).problem(State.Refused)).contains("document \"huge\"", "too large");
    }

    @Test
    void withoutSequenceNumbersAnExpiredScrollIsRepeatedAndDeletionsAreFound() {
        start(2, 1, 3, 2000);
        job.tracksChanges = false;
        AtomicInteger pages = new AtomicInteger();
        job.source.before = (request, index) -> {
            assertThat(request).isNotIn("checkpoints", "histogram", "read", "locate");
            if (request.equals("nextKeys") && pages.incrementAndGet() == 3) {
                job.source.expireScrolls();
            }
        };
        job.order(Task.Compare).done().assertEqual();
        job.source.delete(FROM, key("d1"));
        job.source.put(FROM, key("d2"), "{}");
        job.order(Task.Finish).done().assertEqual();
    }
}
