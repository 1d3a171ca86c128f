package dev.shardwright.simulation.elasticsearch;

import dev.shardwright.simulation.VirtualClock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The processes that do nothing for a while, as in a long garbage collection. Their connections stay open. */
public final class Pauses {

    /** Three checks of a follower or of the leader, each with a time-out of ten seconds and a pause of one. */
    private static final int CHECKS_FAIL = 33_000;

    /** Three probes, each with a time-out of four seconds. */
    private static final int PROBES_FAIL = 12_000;

    private static final int TICK = 1_000;

    private final VirtualClock clock;
    private final SimElasticsearch cluster;
    private final Map<EsNode, Pause> pauses = new LinkedHashMap<>();
    private boolean ticking;

    private static final class Pause {
        private final long since;

        /** For how long another node has checked it in vain. A node that pauses too checks nothing. */
        private long checked;

        Pause(long since) {
            this.since = since;
        }
    }

    Pauses(VirtualClock clock, SimElasticsearch cluster) {
        this.clock = clock;
        this.cluster = cluster;
    }

    /** The paused processes, in the order in which they have paused. */
    public List<EsNode> nodes() {
        return List.copyOf(pauses.keySet());
    }

    public boolean has(EsNode node) {
        return pauses.containsKey(node);
    }

    /** The process of a node, if it is paused. */
    public Optional<EsNode> of(String name) {
        return pauses.keySet().stream().filter(node -> node.name().equals(name)).findFirst();
    }

    /** When a paused process has paused. */
    public long since(EsNode node) {
        return pauses.get(node).since;
    }

    void begin(EsNode node) {
        pauses.put(node, new Pause(clock.now()));
        clock.after(PROBES_FAIL, cluster::reportReadiness);
        if (!ticking) {
            ticking = true;
            clock.after(TICK, this::check);
        }
    }

    /** Returns whether the process was paused. */
    boolean end(EsNode node) {
        return pauses.remove(node) != null;
    }

    /** Whether a process is paused, and the kubelet has not noticed that yet. */
    boolean isUnnoticedByProbe(EsNode node) {
        return has(node) && clock.now() < since(node) + PROBES_FAIL;
    }

    /** A new master begins its own checks. */
    void restartChecks() {
        pauses.values().forEach(pause -> pause.checked = 0);
    }

    private void check() {
        pauses.forEach((node, pause) -> {
            if (cluster.checks(node)) {
                pause.checked += TICK;
                if (pause.checked == CHECKS_FAIL) {
                    cluster.miss(node);
                }
            }
        });
        ticking = !pauses.isEmpty();
        if (ticking) {
            clock.after(TICK, this::check);
        }
    }
}
