package dev.shardwright.base.elasticsearch.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.ElasticVersion;

/** What one data stream can have in place of the values of its template, apart from its lifecycle. */
public enum StreamPart {
    /** Whether the failure store is enabled, and its retention. */
    OPTIONS,
    SETTINGS,
    MAPPINGS;

    /** Whether a server has the request for this part. */
    public boolean isKnownTo(ElasticVersion server) {
        return this == OPTIONS
                ? server.atLeast(9, 1) || (server.major() == 8 && server.minor() >= 19)
                : server.atLeast(9, 2);
    }

    /**
     * The body of the request that gives another data stream this part. It is empty if the server shows none.
     *
     * @param stream an answer of {@link LayoutApi#dataStream}
     */
    public ObjectNode of(JsonNode stream) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        if (this != OPTIONS) {
            return stream.get(this == SETTINGS ? "settings" : "mappings") instanceof ObjectNode own ? own : body;
        }
        if (stream.get("failure_store") instanceof ObjectNode store) {
            ObjectNode options = body.putObject("failure_store")
                    .put("enabled", store.path("enabled").asBoolean());
            // Without a retention of its own, the default of its cluster applies, and another cluster can have a
            // shorter one.
            if (store.get("lifecycle") instanceof ObjectNode lifecycle) {
                ObjectNode own = lifecycle.deepCopy().retain("enabled", "data_retention");
                if (!own.has("data_retention") && lifecycle.has("effective_retention")) {
                    own.set("data_retention", lifecycle.get("effective_retention"));
                }
                options.set("lifecycle", own);
            }
        }
        return body;
    }
}
