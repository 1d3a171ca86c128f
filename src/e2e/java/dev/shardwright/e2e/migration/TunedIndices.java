package dev.shardwright.e2e.migration;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Elastic;

/** Indices with index settings that a restore must keep. */
final class TunedIndices {
    private TunedIndices() {}

    static void createIndex(Elastic api, String index, int documents) {
        api.send("PUT", "/" + index, "{\"settings\":{\"number_of_replicas\":0,\"refresh_interval\":\"7s\"}}");
        api.index(index, documents);
    }

    /** The number of replicas and the refresh interval. */
    static String settings(Elastic api, String index) {
        JsonNode settings =
                api.get("/" + index + "/_settings").path(index).path("settings").path("index");
        return settings.path("number_of_replicas").asText() + " "
                + settings.path("refresh_interval").asText("null");
    }
}
