package dev.shardwright.simulation.elasticsearch;

import dev.shardwright.elasticsearch.cluster.Shutdowns;
import java.util.List;
import java.util.Map;

/** The node shutdown API. */
public final class Registrations {
    private final Map<String, Shutdowns.Entry> records;

    Registrations(Map<String, Shutdowns.Entry> records) {
        this.records = records;
    }

    Shutdowns read() {
        return new Shutdowns.Registered(List.copyOf(records.values()));
    }

    boolean put(String nodeId, String type, String reason) {
        records.put(nodeId, new Shutdowns.Entry(nodeId, type, reason));
        return true;
    }

    boolean remove(String nodeId) {
        records.remove(nodeId);
        return true;
    }
}
