package dev.shardwright.operator.lease;

import co.elastic.clients.elasticsearch.indices.update_aliases.Action;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a waiting replica when to read the lease again. While the watch shows renewals, there is no need to. If it is
 * silent, the holder is gone or the watch does not work, and the replica reads the lease at short intervals.
 */
final class LeaseWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseWatch.class);
    private static final Duration REOPEN = Duration.ofMinutes(1);

    private enum Event {
        HELD,
        FREE,
        WATCH_ENDED
    }

    private final LeaseClient client;
    private final LeaseTimes times;
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private Watch watch;
    private long nextOpening = System.nanoTime();

    LeaseWatch(LeaseClient client, LeaseTimes times) {
        this.client = client;
        this.times = times;
    }

    /** Returns when the lease may be free. */
    void awaitPossiblyFree() throws InterruptedException {
        openIfDue();
        Event event = events.poll(times.retry().toMillis(), TimeUnit.MILLISECONDS);
        while (event == Event.HELD) {
            event = events.poll(times.longestSilence().toMillis(), TimeUnit.MILLISECONDS);
        }
        if (event == Event.WATCH_ENDED) {
            watch = null;
        }
    }

    private void openIfDue() {
        if (watch != null || System.nanoTime() - nextOpening < 0) {
            return;
        }
        nextOpening = System.nanoTime() + REOPEN.toNanos();
        try {
            watch = client.watch(new Listener());
        } catch (KubernetesClientException e) {
            LOG.warn("the lease cannot be watched, so it is read every second: {}", e.getMessage());
        }
    }

    @Override
    public void close() {
        if (watch != null) {
            watch.close();
        }
    }

    private final class Listener implements Watcher<Lease> {
        @Override
        public void eventReceived(Action action, Lease lease) {
            events.add(action != Action.DELETED && LeaseRules.hasHolder(lease) ? Event.HELD : Event.FREE);
        }

        @Override
        public void onClose(WatcherException cause) {
            events.add(Event.WATCH_ENDED);
        }
    }
}
