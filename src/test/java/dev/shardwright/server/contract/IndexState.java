package dev.shardwright.server.contract;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What an index can be like when a request arrives. */
enum IndexState {
    MISSING,
    OPEN,
    CLOSED,
    WRITE,
    READ,
    READ_ONLY,
    READ_ONLY_ALLOW_DELETE,
    METADATA;

    /** Creates an index in this state. The last five are blocks. */
    void create(Node node, String index) {
        if (this == MISSING) {
            return;
        }
        node.create(index, 1);
        if (this == CLOSED) {
            Node.require(node.api().close(index));
            node.awaitShards(index);
        } else if (this != OPEN) {
            Node.require(node.api().putSettings(index, Map.of(block(), Optional.of("true"))));
        }
    }

    String block() {
        return "index.blocks." + word();
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
