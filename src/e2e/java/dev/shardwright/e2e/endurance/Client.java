package dev.shardwright.e2e.endurance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.shardwright.checker.Ledger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** An application with the Secret of an ElasticUser. It uses the Service, and never repeats a request. */
final class Client {

    private static final Duration TIMEOUT = Duration.ofSeconds(8);
    private static final int WRITES_IN_A_REQUEST = 5;
    private static final double DELETIONS_AMONG_CHANGES = 0.4;

    /** With more, a snapshot would not end before the next one is due. */
    private static final int MOST_DOCUMENTS = 5000;

    private final String user;
    private final Installation shop;
    private final SplittableRandom random;

    /** A write without an answer can arrive at any later time, so its document is not written again. */
    private final List<String> changeable = new ArrayList<>();

    private long sequence;

    Client(String user, Installation shop, long seed) {
        this.user = user;
        this.shop = shop;
        this.random = new SplittableRandom(seed);
    }

    void write() {
        StringBuilder body = new StringBuilder();
        for (int i = 0; i < WRITES_IN_A_REQUEST; i++) {
            body.append(nextWrite());
        }
        Https.Answer answer = send(shop.https(), "POST /orders/_bulk?timeout=5s", body.toString());
        List<String> results = new ArrayList<>();
        int confirmed = 0;
        for (JsonNode item : answer.isOk() ? answer.json().path("items") : MissingNode.getInstance()) {
            JsonNode result = item.elements().next();
            String id = result.path("_id").asText();
            results.add(id + " "
                    + result.path("result").asText(result.at("/error/type").asText()));
            if (result.has("result")) {
                shop.ledger().confirm(id, Instant.now());
                changeable.add(id);
                confirmed++;
            }
        }
        note(
                "writes",
                confirmed == WRITES_IN_A_REQUEST,
                "up to " + sequence + " " + (answer.isOk() ? results : answer));
    }

    void search(Https https) {
        Https.Answer answer = send(
                https,
                "GET /orders/_search?size=1&sort=value:desc&allow_partial_search_results=false&filter_path=hits.hits._id",
                "");
        note("searches", answer.isOk(), answer.toString());
    }

    private String nextWrite() {
        long value = ++sequence;
        boolean isNew = changeable.isEmpty() || (changeable.size() < MOST_DOCUMENTS && random.nextBoolean());
        String id = isNew ? user + "-" + value : changeable.remove(random.nextInt(changeable.size()));
        if (!isNew && random.nextDouble() < DELETIONS_AMONG_CHANGES) {
            shop.ledger().begin(id, Ledger.ABSENT);
            return line("delete", id);
        }
        shop.ledger().begin(id, value);
        String document = "{\"value\": %d}".formatted(value);
        return isNew
                ? line("index", id) + document + "\n"
                : line("update", id) + "{\"doc_as_upsert\": true, \"doc\": " + document + "}\n";
    }

    private static String line(String operation, String id) {
        return "{\"" + operation + "\": {\"_id\": \"" + id + "\"}}\n";
    }

    private Https.Answer send(Https https, String request, String body) {
        return https.send(shop.observer().service(), Login.of(shop.observer().secret(user)), TIMEOUT, request, body);
    }

    private void note(String lane, boolean succeeded, String answer) {
        shop.history().log("answer " + user + " " + lane + " " + answer);
        shop.history().sample(lane, succeeded ? "green" : "red");
        shop.history().count(succeeded ? "requests answered" : "requests failed", 1);
    }
}
