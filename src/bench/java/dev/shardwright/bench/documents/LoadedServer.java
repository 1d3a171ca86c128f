package dev.shardwright.bench.documents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.http.ClusterClient;
import dev.shardwright.base.elasticsearch.http.Request;
import dev.shardwright.base.util.Json;
import dev.shardwright.bench.FastWaiting;
import java.io.InputStream;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** The source or the target, with the simplest fast way to write and to read all documents. */
record LoadedServer(ClusterClient client) {
    static final int DIMENSIONS = 128;

    private static final int THREADS = 3;
    private static final int PAGE = 2500;
    private static final int DOCUMENT_BYTES = 1000;
    private static final int WORDS = 12;

    private static final String INDEX = """
            {"settings": %s,
             "mappings": {"properties": {"time": {"type": "date"}, "customer": {"type": "keyword"},
               "amount": {"type": "long"}, "text": {"type": "text"}, "payload": {"type": "binary"}}}}""";

    byte[] send(String method, String path, String body) {
        Optional<byte[]> bytes = body.isEmpty() ? Optional.empty() : Optional.of(body.getBytes(UTF_8));
        Reply<byte[]> reply = client.ask(Request.raw(method, path, bytes, InputStream::readAllBytes));
        return reply.asOptional().orElseThrow(() -> new IllegalStateException(method + " " + path + ": " + reply));
    }

    JsonNode json(String method, String path, String body) {
        return Json.parse(new String(send(method, path, body), UTF_8)).orElseThrow();
    }

    void create(String index) {
        send("PUT", "/" + index, INDEX.formatted("{\"number_of_replicas\": 0, \"refresh_interval\": \"1s\"}"));
    }

    /** The defaults are one shard and one replica. */
    void createWithDefaults(String index) {
        send("PUT", "/" + index, INDEX.formatted("{}"));
    }

    /** Creates an index whose vectors have the defaults of the server, and fills it. */
    void createWithVectors(String index, int count) {
        create(index);
        send(
                "PUT",
                "/" + index + "/_mapping",
                "{\"properties\": {\"vector\": {\"type\": \"dense_vector\", \"dims\": " + DIMENSIONS + "}}}");
        SplittableRandom random = new SplittableRandom(1);
        StringBuilder lines = new StringBuilder();
        for (int number = 1; number <= count; number++) {
            lines.append("{\"index\":{\"_id\":\"")
                    .append(id(number))
                    .append("\"}}\n{\"vector\":")
                    .append(random.doubles(DIMENSIONS)
                            .mapToObj(value -> (float) value)
                            .toList())
                    .append("}\n");
            if (number % PAGE == 0 || number == count) {
                bulk(index, lines.toString());
                lines.setLength(0);
            }
        }
    }

    boolean hasModule(String name) {
        return json("GET", "/_nodes/plugins?filter_path=nodes.*.modules.name", "")
                .findValuesAsText("name")
                .contains(name);
    }

    void reindex(String from, String to) {
        String body = "{\"source\": {\"index\": \"%s\", \"size\": %d}, \"dest\": {\"index\": \"%s\"}}"
                .formatted(from, PAGE, to);
        String task = json("POST", "/_reindex?wait_for_completion=false", body)
                .required("task")
                .asText();
        FastWaiting.until(
                "_reindex",
                () -> json("GET", "/_tasks/" + task, "").required("completed").asBoolean());
    }

    boolean isGreenWithReplica(String index) {
        JsonNode health = json("GET", "/_cluster/health/" + index, "");
        return health.path("status").asText().equals("green")
                && health.path("active_shards").asInt() == 2;
    }

    /** The documents that the primaries have indexed. It needs no refresh. */
    long written(String index) {
        return json("GET", "/" + index + "/_stats/indexing?filter_path=_all.primaries", "")
                .at("/_all/primaries/indexing/index_total")
                .asLong();
    }

    void awaitMerges(String index) {
        FastWaiting.until(
                "the end of the merges",
                () -> json("GET", "/" + index + "/_stats/merge", "")
                                .requiredAt("/_all/total/merges/current")
                                .asInt()
                        == 0);
    }

    /** Its merges would slow down what is measured next. */
    void delete(String index) {
        send("DELETE", "/" + index, "");
    }

    String uuid(String index) {
        return json("GET", "/" + index + "/_settings", "").findValue("uuid").asText();
    }

    long count(String index) {
        send("POST", "/" + index + "/_refresh", "");
        return json("GET", "/" + index + "/_count", "").required("count").asLong();
    }

    void bulk(String index, String lines) {
        assertThat(json("POST", "/" + index + "/_bulk?filter_path=errors", lines)
                        .required("errors")
                        .asBoolean())
                .as("errors of a bulk request")
                .isFalse();
    }

    /** Writes the documents with these numbers. Each revision has other content. */
    void write(String index, int[] numbers, int revision) {
        inThreads(thread -> {
            for (int from = thread * PAGE; from < numbers.length; from += THREADS * PAGE) {
                StringBuilder lines = new StringBuilder(PAGE * (DOCUMENT_BYTES + 50));
                for (int i = from; i < Math.min(numbers.length, from + PAGE); i++) {
                    lines.append("{\"index\":{\"_id\":\"")
                            .append(id(numbers[i]))
                            .append("\"}}\n");
                    appendDocument(lines, numbers[i], revision);
                }
                bulk(index, lines.toString());
            }
        });
    }

    static String id(int number) {
        return "order-" + number;
    }

    private static void appendDocument(StringBuilder lines, int number, int revision) {
        SplittableRandom random = new SplittableRandom(((long) revision << 32) + number);
        int start = lines.length();
        lines.append("{\"time\":").append(1_700_000_000_000L + 1000L * number);
        lines.append(",\"customer\":\"c").append(random.nextInt(10_000));
        lines.append("\",\"amount\":").append(random.nextInt(100_000)).append(",\"text\":\"");
        for (int word = 0; word < WORDS; word++) {
            lines.append("word").append(random.nextInt(5000)).append(' ');
        }
        lines.append("\",\"payload\":\"");
        byte[] payload = new byte[(DOCUMENT_BYTES - (lines.length() - start)) / 4 * 3];
        random.nextBytes(payload);
        lines.append(Base64.getEncoder().encodeToString(payload)).append("\"}\n");
    }

    /** Receives all documents by one scroll, and parses none. */
    void read(String index) {
        byte[] page = send("POST", "/" + index + "/_search?scroll=5m", "{\"size\":" + PAGE + ",\"sort\":[\"_doc\"]}");
        while (page.length > DOCUMENT_BYTES) {
            String scroll = new String(page, 0, DOCUMENT_BYTES, UTF_8).split("\"", -1)[3];
            page = send("POST", "/_search/scroll", "{\"scroll\":\"5m\",\"scroll_id\":\"" + scroll + "\"}");
        }
    }

    private static void inThreads(IntConsumer work) {
        List<CompletableFuture<Void>> threads = IntStream.range(0, THREADS)
                .mapToObj(thread -> CompletableFuture.runAsync(() -> work.accept(thread), Thread.ofPlatform()::start))
                .toList();
        threads.forEach(CompletableFuture::join);
    }
}
