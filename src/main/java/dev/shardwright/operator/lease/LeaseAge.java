package dev.shardwright.operator.lease;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/** Knows whether the lease may have expired. It sends no request, so a request that hangs cannot delay its answer. */
final class LeaseAge {
    private final InstantSource clock;
    private final LongSupplier nanos;
    private final Duration longest;
    private volatile Moment renewed;

    /** A time by the wall clock and by a monotonic clock. */
    record Moment(Instant time, long nanos) {}

    /**
     * The lease counts as renewed now.
     *
     * @param nanos a monotonic clock: {@link System#nanoTime()}
     * @param longest for how long after a renewal the holder may work
     */
    LeaseAge(InstantSource clock, LongSupplier nanos, Duration longest) {
        this.clock = clock;
        this.nanos = nanos;
        this.longest = longest;
        this.renewed = now();
    }

    Moment now() {
        return new Moment(clock.instant(), nanos.getAsLong());
    }

    /** Records a renewal that the API server has confirmed. It counts from when the request was sent. */
    void renewedAt(Moment sent) {
        renewed = sent;
    }

    boolean mayHaveExpired() {
        return get().compareTo(longest) > 0;
    }

    /** The maximum of two clocks: one may be set back, and the other one stops while the machine is suspended. */
    Duration get() {
        Moment last = renewed;
        Duration byWallClock = Duration.between(last.time(), clock.instant());
        Duration byMonotonicClock = Duration.ofNanos(nanos.getAsLong() - last.nanos());
        return byWallClock.compareTo(byMonotonicClock) > 0 ? byWallClock : byMonotonicClock;
    }
}
