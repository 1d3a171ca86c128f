package dev.shardwright.e2e.recovery;

import dev.shardwright.e2e.harness.NodeClient;
import java.util.List;

/** Adds to an inventory what only changes can show: where writes go, and what is in closed and blocked indices. */
record Probes(NodeClient node, Inventory inventory) {
    private static final String DOCUMENT = "{\"@timestamp\": \"2026-02-02\", \"number\": 3}";

    void run() {
        Blocks blocks = new Blocks(node);
        blocks.liftFromCluster();
        endIncident();
        List<Subject> indices = inventory.withDocuments().stream()
                .filter(subject -> subject.is(Subject.INDEX))
                .toList();
        // Elasticsearch removes this block by itself, at any moment.
        blocks.liftFromIndices("read_only_allow_delete");
        inventory.withDocuments().forEach(this::write);
        write(new Subject("new index", "past-composed-new"));
        blocks.liftAll();
        for (Subject index : indices) {
            if (inventory.about(index).get("state").equals("close")) {
                node.require("POST /" + index.name() + "/_open?wait_for_active_shards=1");
            }
            inventory.readDocuments(node, index, "content after the writes");
        }
    }

    /** The inventory has these settings already. With them, each write would fail for the same reason. */
    private void endIncident() {
        node.require("PUT /_cluster/settings", """
                {"persistent": {"cluster.routing.allocation.*": null, "cluster.max_shards_per_node": null},
                 "transient": {"*": null}}""");
    }

    private void write(Subject subject) {
        NodeClient.Answer answer = node.send("PUT /%1$s/_create/to-%1$s".formatted(subject.name()), DOCUMENT);
        inventory.put(
                subject,
                "write",
                answer.isOk() ? "into " + answer.json().path("_index").asText() : answer.outcome());
    }
}
