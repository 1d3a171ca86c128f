package dev.shardwright.simulation.elasticsearch;

import dev.shardwright.simulation.VirtualClock;
import java.util.List;
import java.util.Optional;

/**
 * A client that writes continuously. A document is acknowledged when every started copy has it. If the node of a copy
 * has just stopped, the write waits until the master removes that copy. Copies that are not started are no longer in
 * sync. Each in-sync copy has every document, so it is enough to count the documents.
 */
public final class Writer {
    private final VirtualClock clock;
    private final SimElasticsearch cluster;
    private final Volumes volumes;

    /** Starts to write. */
    public Writer(VirtualClock clock, SimElasticsearch cluster, Volumes volumes) {
        this.clock = clock;
        this.cluster = cluster;
        this.volumes = volumes;
        clock.after(1_700, this::write);
    }

    private void write() {
        if (cluster.master().isPresent()) {
            cluster.routing().shards().forEach(this::write);
        }
        clock.repeatAfter(1_700, this::write);
    }

    private void write(Shard shard) {
        List<Copy> taking = shard.active().toList();
        boolean answered =
                taking.stream().allMatch(c -> c.node().filter(cluster::isAlive).isPresent());
        if (!answered || taking.stream().noneMatch(Copy::isPrimary)) {
            return;
        }
        shard.acknowledge();
        shard.inSync().clear();
        for (Copy copy : taking) {
            shard.inSync().add(copy.allocation());
            copy.node()
                    .orElseThrow()
                    .volume()
                    .copies()
                    .put(shard, new Volume.Local(copy.allocation(), shard.acknowledged()));
        }
    }

    /** Returns a shard with an acknowledged document that no in-sync copy has any more. */
    public Optional<Shard> lost() {
        return cluster.routing().shards().stream()
                .filter(s -> !s.inSync().isEmpty())
                .filter(s -> volumes.all().stream()
                        .map(v -> v.copies().get(s))
                        .noneMatch(local -> local != null
                                && s.inSync().contains(local.allocation())
                                && local.documents() == s.acknowledged()))
                .findFirst();
    }
}
