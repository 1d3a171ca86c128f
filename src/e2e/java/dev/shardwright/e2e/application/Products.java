package dev.shardwright.e2e.application;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.application.Tally.Count;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads an index that never changes, so the right answer to each request is known. */
record Products(Server server, Tally tally) {
    static final String INDEX = "products";
    static final int DOCUMENTS = 500;
    static final int HITS = 20;
    private static final int PAGE = 100;

    /** The body of the bulk request that fills the index. */
    static String all() {
        return IntStream.range(0, DOCUMENTS)
                .mapToObj(number -> "{\"index\": {}}\n{\"number\": " + number + "}\n")
                .collect(Collectors.joining());
    }

    /** Searches the products from this number on. */
    void search(int first) throws InterruptedException {
        tally.add(Count.Searches, 1);
        try {
            JsonNode answer = find("""
                    {"size": %d, "sort": "number", "query": {"range": {"number": {"gte": %d}}}}""".formatted(HITS, first));
            int total = answer.at("/hits/total/value").asInt();
            List<Integer> hits = numbers(answer);
            if (total != DOCUMENTS - first || !hits.equals(range(first, first + HITS))) {
                tally.fault(
                        Count.WrongSearches,
                        "total %d of %d, %d hits, %s"
                                .formatted(total, DOCUMENTS - first, hits.size(), answer.path("_shards")));
            }
        } catch (IOException e) {
            tally.fault(Count.FailedSearches, e.toString());
        }
    }

    /** Reads all products, with this pause after each page. */
    void export(Duration pause) throws InterruptedException {
        tally.add(Count.Exports, 1);
        List<Integer> read = new ArrayList<>();
        try {
            JsonNode page = firstPage();
            while (!numbers(page).isEmpty()) {
                read.addAll(numbers(page));
                Thread.sleep(pause.toMillis());
                page = pageAfter(page);
            }
            if (!read.equals(range(0, DOCUMENTS))) {
                tally.fault(Count.BrokenExports, read.size() + " documents, " + page.path("_shards"));
            }
        } catch (IOException e) {
            tally.fault(Count.BrokenExports, e.toString());
        }
    }

    private JsonNode firstPage() throws IOException, InterruptedException {
        String query = "{\"size\": %d, \"sort\": \"number\"}".formatted(PAGE);
        return tally.style() == Style.Plain
                ? server.send("POST", "/" + INDEX + "/_search?scroll=1m", query)
                : find(query);
    }

    private JsonNode pageAfter(JsonNode page) throws IOException, InterruptedException {
        if (tally.style() == Style.Plain) {
            return server.send(
                    "POST", "/_search/scroll", "{\"scroll\": \"1m\", \"scroll_id\": " + page.path("_scroll_id") + "}");
        }
        JsonNode hits = page.at("/hits/hits");
        return find("{\"size\": %d, \"sort\": \"number\", \"search_after\": %s}"
                .formatted(PAGE, hits.get(hits.size() - 1).path("sort")));
    }

    private JsonNode find(String query) throws IOException, InterruptedException {
        return Retries.of(tally, () -> server.send("POST", "/" + INDEX + "/_search", query));
    }

    static List<Integer> numbers(JsonNode answer) {
        return answer.at("/hits/hits")
                .valueStream()
                .map(hit -> hit.at("/_source/number").asInt(-1))
                .toList();
    }

    private static List<Integer> range(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }
}
