package dev.shardwright.simulation.elasticsearch;

import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.simulation.SeededRandom;
import dev.shardwright.simulation.VirtualClock;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The node shutdown API. The status of a record is not in the cluster state: the master finds it for each request. */
public final class Registrations {
    /** The percentage of shutdowns for which a plugin has work to move. */
    private static final int BUSY = 10;

    private final VirtualClock clock;
    private final SeededRandom random;
    private final SimElasticsearch cluster;
    private final Map<String, Shutdowns.Entry> records = new LinkedHashMap<>(); // by node id
    private final Map<String, Long> busyUntil = new HashMap<>(); // by node id
    private Optional<Long> pluginTime = Optional.empty();
    private boolean readOnly;

    Registrations(VirtualClock clock, SeededRandom random, SimElasticsearch cluster) {
        this.clock = clock;
        this.random = random;
        this.cluster = cluster;
    }

    /** From now on, plugins need this number of milliseconds for each shutdown. */
    public void letPluginsTake(long time) {
        pluginTime = Optional.of(time);
    }

    /** While the cluster is read-only, all requests of this API are refused. */
    public void setReadOnly(boolean blocked) {
        readOnly = blocked;
        cluster.touched();
    }

    public boolean isReadOnly() {
        return readOnly;
    }

    Map<String, Shutdowns.Entry> records() {
        return records;
    }

    Shutdowns read() {
        if (readOnly) {
            return new Shutdowns.Blocked();
        }
        return new Shutdowns.Registered(records.values().stream()
                .map(r -> new Shutdowns.Entry(
                        r.nodeId(),
                        r.type(),
                        r.reason(),
                        r.since(),
                        !arePluginsBusy(r.nodeId()) && !hasShardsToMove(r)))
                .toList());
    }

    /** Whether a plugin still moves work away from a registered node. */
    public boolean arePluginsBusy(String nodeId) {
        return clock.now() < busyUntil.getOrDefault(nodeId, 0L);
    }

    private boolean hasShardsToMove(Shutdowns.Entry record) {
        return record.isRemoval()
                && cluster.members().stream()
                        .filter(node -> node.id().equals(record.nodeId()))
                        .anyMatch(node -> cluster.routing().shards().stream().anyMatch(shard -> shard.isOn(node)));
    }

    /** Whether a node is registered to leave for good. It may then neither get nor keep shards. */
    boolean isRemoved(EsNode node) {
        Shutdowns.Entry record = records.get(node.id());
        return record != null && record.isRemoval();
    }

    boolean put(String nodeId, String type, String reason) {
        if (readOnly) {
            return false;
        }
        Shutdowns.Entry record = new Shutdowns.Entry(nodeId, type, reason, clock.instant(), false);
        if (records.put(nodeId, record) == null) {
            long time = pluginTime.orElseGet(() -> random.percent(BUSY) ? (long) random.between(1_000, 30_000) : 0L);
            busyUntil.put(nodeId, clock.now() + time);
        }
        return true;
    }

    boolean remove(String nodeId) {
        if (readOnly) {
            return false;
        }
        records.remove(nodeId);
        busyUntil.remove(nodeId);
        return true;
    }
}
