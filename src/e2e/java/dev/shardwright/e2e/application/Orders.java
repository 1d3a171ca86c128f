package dev.shardwright.e2e.application;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.application.Server.StatusException;
import dev.shardwright.e2e.application.Tally.Count;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes numbered documents, and at the end compares the index with what was confirmed. */
final class Orders {
    static final int BULK = 20;
    private static final int READ_AT_ONCE = 1000;

    private final Server server;
    private final Tally tally;
    private final String path;
    private final AtomicInteger next = new AtomicInteger();
    private final Set<Integer> confirmed = ConcurrentHashMap.newKeySet();

    Orders(Server server, Tally tally) {
        this.server = server;
        this.tally = tally;
        this.path = "/" + index(tally.style());
    }

    static String index(Style style) {
        return "orders-" + style.name().toLowerCase(Locale.ROOT);
    }

    void write() throws InterruptedException {
        int first = next.getAndAdd(BULK);
        tally.add(Count.Bulks, 1);
        tally.add(Count.Documents, BULK);
        try {
            Retries.of(tally, () -> sendUnconfirmed(first));
        } catch (IOException e) {
            tally.fault(Count.FailedBulks, e.toString());
        }
    }

    private JsonNode sendUnconfirmed(int first) throws IOException {
        List<Integer> numbers = IntStream.range(first, first + BULK)
                .filter(number -> !confirmed.contains(number))
                .boxed()
                .toList();
        JsonNode answer = server.send(
                "POST", path + "/_bulk", numbers.stream().map(this::action).collect(Collectors.joining()));
        JsonNode refused = null;
        for (int i = 0; i < numbers.size(); i++) {
            JsonNode item = answer.path("items").path(i).path("create");
            int status = item.path("status").asInt();
            if (status == 201 || (status == 409 && tally.style() == Style.Advised)) {
                confirmed.add(numbers.get(i));
            } else {
                refused = item;
            }
        }
        if (refused != null) {
            throw new StatusException(refused.path("status").asInt(), refused.toString());
        }
        return answer;
    }

    private String action(int number) {
        String id = tally.style() == Style.Advised ? "\"_id\": \"order-" + number + "\"" : "";
        return "{\"create\": {" + id + "}}\n{\"number\": " + number + "}\n";
    }

    void readBack() throws IOException {
        server.send("POST", path + "/_refresh", "");
        for (int first = 0; first < next.get(); first += READ_AT_ONCE) {
            int end = first + READ_AT_ONCE;
            String query = """
                    {"size": 10000, "query": {"range": {"number": {"gte": %d, "lt": %d}}}}""".formatted(first, end);
            List<Integer> stored =
                    Products.numbers(server.send("POST", path + "/_search?allow_partial_search_results=false", query));
            IntStream.range(first, end).forEach(number -> compare(number, Collections.frequency(stored, number)));
        }
    }

    private void compare(int number, int copies) {
        if (copies > 1) {
            tally.fault(Count.DoubledDocuments, "number " + number);
        } else if (copies == 0 && confirmed.contains(number)) {
            tally.fault(Count.LostDocuments, "number " + number);
        } else if (copies == 1 && !confirmed.contains(number)) {
            tally.add(Count.UnconfirmedDocuments, 1);
        }
    }
}
