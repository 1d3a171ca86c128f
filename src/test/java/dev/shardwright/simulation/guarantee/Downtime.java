package dev.shardwright.simulation.guarantee;

import dev.shardwright.simulation.World;
import dev.shardwright.simulation.elasticsearch.EsNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The members that the operator has stopped for a restart and that have not rejoined yet. */
final class Downtime {
    private final Map<String, EsNode> ended = new HashMap<>(); // the stopped process, by node name

    void begins(EsNode process) {
        ended.put(process.name(), process);
    }

    /** Removes the nodes that have rejoined with a new process. */
    void update(World world) {
        ended.entrySet().removeIf(e -> world.member(e.getKey())
                .filter(now -> now != e.getValue() && world.elasticsearch().isReady(now))
                .isPresent());
    }

    /** The stopped processes. */
    Stream<EsNode> processes() {
        return ended.values().stream();
    }

    Set<String> nodes() {
        return ended.keySet();
    }
}
