package dev.shardwright.e2e.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Looks at a cluster every second. */
final class StatePoller implements AutoCloseable {
    private final List<ObservedState> moments = new ArrayList<>();
    private final Elastic elastic;
    private final StateReader look;
    private final Repeatedly looking;

    private StatePoller(Cluster cluster) {
        this.elastic = cluster.keptOpen();
        this.look = new StateReader(cluster, elastic);
        this.looking = Repeatedly.every("watch", Duration.ofSeconds(1), this::look);
    }

    static StatePoller start(Cluster cluster) {
        return new StatePoller(cluster);
    }

    private void look() {
        ObservedState moment = look.now();
        synchronized (moments) {
            moments.add(moment);
        }
    }

    /** What it has seen so far. */
    StateHistory seen() {
        synchronized (moments) {
            return new StateHistory(moments);
        }
    }

    @Override
    public void close() {
        looking.close();
        elastic.close();
    }
}
