package dev.shardwright.elasticsearch.cluster;

import java.util.List;

/** The nodes that are registered to stop or restart. */
public sealed interface Shutdowns {

    /** The server has no node-shutdown API. */
    record Unsupported() implements Shutdowns {}

    record Registered(List<Entry> entries) implements Shutdowns {}

    /**
     * A registered node.
     *
     * @param type restart, remove, replace or sigterm
     * @param reason the text of the client that registered it
     */
    record Entry(String nodeId, String type, String reason) {}
}
