package dev.shardwright.server;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.IntFunction;

/** Sends requests to a cluster as its administrator, on pods or without them. */
public interface ElasticRequests {
    int BULK_SIZE = 5000;
    int BULK_BYTES = 6_000_000;

    /** The body of a successful response. A body of null stands for none. */
    JsonNode send(String method, String path, String body);

    /** The error of a request that must be refused. */
    String refusal(String method, String path, String body);

    default JsonNode get(String path) {
        return send("GET", path, null);
    }

    /** Indexes this number of documents. If the index does not exist, Elasticsearch creates it with one replica. */
    default void index(String index, int documents) {
        index(index, documents, i -> "{\"n\":" + i + "}");
    }

    /** Indexes the documents that the function returns. The argument of the function is the document id. */
    default void index(String index, int documents, IntFunction<String> document) {
        for (int next = 0; next < documents; ) {
            StringBuilder body = new StringBuilder();
            for (int end = Math.min(documents, next + BULK_SIZE); next < end && body.length() < BULK_BYTES; next++) {
                body.append("{\"index\":{\"_id\":\"" + next + "\"}}\n" + document.apply(next) + "\n");
            }
            JsonNode answer = send("POST", "/" + index + "/_bulk", body.toString());
            if (answer.path("errors").asBoolean(true)) {
                throw new IllegalStateException("bulk request failed: "
                        + answer.findValues("error").stream().findFirst());
            }
        }
        send("POST", "/" + index + "/_refresh", null);
    }

    default long count(String index) {
        send("POST", "/" + index + "/_refresh", null);
        return get("/" + index + "/_count").path("count").asLong(-1);
    }

    /** The cluster settings for the disk watermarks, for example 97%. For null, the default applies again. */
    static String diskWatermarks(String low, String high, String floodStage) {
        return """
                {"persistent": {"cluster.routing.allocation.disk.watermark.low": %s,
                                "cluster.routing.allocation.disk.watermark.high": %s,
                                "cluster.routing.allocation.disk.watermark.flood_stage": %s}}
                """.formatted(quoted(low), quoted(high), quoted(floodStage));
    }

    private static String quoted(String value) {
        return value == null ? "null" : "\"" + value + "\"";
    }
}
