package dev.shardwright.e2e.recovery;

import dev.shardwright.e2e.harness.NodeClient;
import java.util.List;

/** Adds to an inventory what only changes can show: where writes go, and what is in closed and blocked indices. */
record Probes(NodeClient node, Inventory inventory) {
    private static final String DOCUMENT = "{\"@timestamp\": \"2026-02-02\", \"number\": 3}";

    void run() {
        endIncident();
        List<Subject> indices = inventory.withDocuments().stream()
                .filter(subject -> subject.is(Subject.INDEX))
                .toList();
        // Elasticsearch removes this block by itself, at any moment.
        indices.forEach(index -> lift(index, "read_only_allow_delete"));
        inventory.withDocuments().forEach(this::write);
        write(new Subject("new index", "past-composed-new"));
        for (Subject index : indices) {
            List.of("metadata", "read_only", "read").forEach(block -> lift(index, block));
            if (inventory.about(index).get("state").equals("close")) {
                node.require("POST /" + index.name() + "/_open?wait_for_active_shards=1");
            }
            inventory.readDocuments(node, index, "content after the writes");
        }
    }

    /** The inventory has these settings already. With them, each write would fail for the same reason. */
    private void endIncident() {
        String blocks = "{\"cluster.blocks.read_only\": null, \"cluster.blocks.read_only_allow_delete\": null}";
        node.require("PUT /_cluster/settings", "{\"persistent\": %1$s, \"transient\": %1$s}".formatted(blocks));
        node.require("PUT /_cluster/settings", """
                {"persistent": {"cluster.routing.allocation.*": null, "cluster.max_shards_per_node": null},
                 "transient": {"*": null}}""");
    }

    private void lift(Subject index, String block) {
        if (inventory.about(index).containsKey("/settings/index.blocks." + block)) {
            node.require("PUT /" + index.name() + "/_settings", "{\"index.blocks." + block + "\": false}");
        }
    }

    private void write(Subject subject) {
        NodeClient.Answer answer = node.send("PUT /%1$s/_create/to-%1$s".formatted(subject.name()), DOCUMENT);
        inventory.put(subject, "write", answer.isOk() ? "into " + answer.json().path("_index").asText() : answer.outcome());
    }
}
