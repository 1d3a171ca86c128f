package dev.shardwright.e2e.application;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.shardwright.e2e.application.Server.StatusException;
import dev.shardwright.e2e.application.Tally.Count;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A count of zero faults means something only if the application finds each kind of fault. */
class AnswerChecksTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @ParameterizedTest
    @CsvSource({"500, 0, 20, 0", "499, 0, 20, 1", "500, 0, 13, 1", "500, 1, 21, 1"})
    void totalAndHitsAreChecked(int total, int from, int to, int wrong) throws InterruptedException {
        Tally tally = Tally.empty(Style.Advised);

        new Products(answering(hits(total, IntStream.range(from, to))), tally).search(0);

        assertThat(tally.of(Count.WrongSearches)).isEqualTo(wrong);
    }

    @ParameterizedTest
    @CsvSource({
        "Plain,   502, node_disconnected_exception,      1",
        "Advised, 502, node_disconnected_exception,      0",
        "Advised, 404, search_context_missing_exception, 0",
        "Advised, 404, index_not_found_exception,        1"
    })
    void onlyTemporaryErrorsAreRepeated(Style style, int status, String type, int failed) throws InterruptedException {
        Tally tally = Tally.empty(style);

        new Products(answering(new StatusException(status, type), hits(500, IntStream.range(0, 20))), tally).search(0);

        assertThat(tally.of(Count.FailedSearches)).isEqualTo(failed);
    }

    @ParameterizedTest
    @CsvSource({"500, 0", "499, 1"})
    void exportMustBeComplete(int documents, int broken) throws InterruptedException {
        Tally tally = Tally.empty(Style.Advised);
        Server server = answering(hits(500, IntStream.range(0, documents)), hits(500, IntStream.empty()));

        new Products(server, tally).export(Duration.ZERO);

        assertThat(tally.of(Count.BrokenExports)).isEqualTo(broken);
    }

    @Test
    void lostDoubledAndUnconfirmedDocumentsAreFound() throws IOException, InterruptedException {
        Tally tally = Tally.empty(Style.Plain);
        JsonNode bulk = items(IntStream.range(0, Orders.BULK).map(number -> number == 5 ? 409 : 201));
        JsonNode stored = hits(0, IntStream.concat(IntStream.range(3, Orders.BULK), IntStream.of(7, 8)));
        Orders orders = new Orders(answering(bulk, JSON.createObjectNode(), stored), tally);

        orders.write();
        orders.readBack();

        assertThat(tally.counts())
                .containsEntry(Count.FailedBulks, 1)
                .containsEntry(Count.LostDocuments, 3)
                .containsEntry(Count.DoubledDocuments, 2)
                .containsEntry(Count.UnconfirmedDocuments, 1);
    }

    @Test
    void onlyTheRefusedDocumentIsRepeatedAndAConflictConfirmsIt() throws InterruptedException {
        Tally tally = Tally.empty(Style.Advised);
        JsonNode first = items(IntStream.range(0, Orders.BULK).map(number -> number == 5 ? 503 : 201));

        new Orders(answering(first, items(IntStream.of(409))), tally).write();

        assertThat(tally.counts()).containsEntry(Count.Retries, 1).doesNotContainKey(Count.FailedBulks);
    }

    private static Server answering(Object... answersAndErrors) {
        Iterator<Object> remaining = List.of(answersAndErrors).iterator();
        return (method, path, body) -> {
            Object next = remaining.next();
            if (next instanceof IOException error) {
                throw error;
            }
            return (JsonNode) next;
        };
    }

    private static JsonNode hits(int total, IntStream numbers) {
        List<?> hits = numbers.mapToObj(number -> Map.of("_source", Map.of("number", number)))
                .toList();
        return JSON.valueToTree(Map.of("hits", Map.of("total", Map.of("value", total), "hits", hits)));
    }

    private static JsonNode items(IntStream statuses) {
        List<?> items = statuses.mapToObj(status -> Map.of("create", Map.of("status", status)))
                .toList();
        return JSON.valueToTree(Map.of("items", items));
    }
}
