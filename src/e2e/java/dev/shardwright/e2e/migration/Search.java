package dev.shardwright.e2e.migration;

import com.fasterxml.jackson.databind.JsonNode;

/** The API of one server. A request that it refuses fails. */
@FunctionalInterface
interface Search {
    /** @param body null for none */
    JsonNode send(String method, String path, String body);

    default JsonNode get(String path) {
        return send("GET", path, null);
    }
}
