package dev.shardwright.operator;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the process if the lease may have expired. The elector also does this, but only between two attempts to renew
 * the lease, and an attempt with its retries can take longer than the lease is valid.
 */
public final class LeaseWatchdog {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseWatchdog.class);

    /** Another replica acquires the lease when it is fifteen seconds old. Requests in progress need time to end. */
    static final Duration LONGEST = Duration.ofSeconds(12);

    /** A lease that is renewed in time never has this age. Above it, the lease is read at every check. */
    static final Duration OVERDUE = Duration.ofSeconds(6);

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final int TICKS_PER_READ = 3;

    private final InstantSource clock;
    private final LongSupplier nanos;
    private final Supplier<Optional<Instant>> renewed;
    private final Executor reads;
    private final Runnable end;
    private long tick;
    private Seen last;

    /** When the lease was renewed, and when it was read by a monotonic clock. */
    private record Seen(Instant renewed, long nanos) {}

    /**
     * Creates a watchdog that does not check yet.
     *
     * @param nanos a monotonic clock: {@link System#nanoTime()}
     * @param renewed when the lease was last renewed according to the API server; empty if another replica has it; may
     *     throw an exception or take long
     * @param reads runs each check on its own thread, so that a check that does not end does not prevent others
     * @param end ends the process at once
     */
    public LeaseWatchdog(
            InstantSource clock,
            LongSupplier nanos,
            Supplier<Optional<Instant>> renewed,
            Executor reads,
            Runnable end) {
        this.clock = clock;
        this.nanos = nanos;
        this.renewed = renewed;
        this.reads = reads;
        this.end = end;
        this.last = new Seen(clock.instant(), nanos.getAsLong());
    }

    /** Starts the checks. The lease must have been acquired just now. */
    void start() {
        synchronized (this) {
            last = new Seen(clock.instant(), nanos.getAsLong());
        }
        Future<?> unused = Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("lease-watchdog").factory())
                .scheduleAtFixedRate(this::tick, TICK.toMillis(), TICK.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Called once a second. It must never throw an exception, because that would stop the calls. */
    public void tick() {
        try {
            Duration age = age();
            if (age.compareTo(LONGEST) > 0) {
                LOG.error(
                        "the last known renewal of the lease was {} s ago and another operator may become leader:"
                                + " the operator exits immediately",
                        age.toSeconds());
                end.run();
            } else if (tick++ % TICKS_PER_READ == 0 || age.compareTo(OVERDUE) > 0) {
                reads.execute(this::readLease);
            }
        } catch (RuntimeException e) {
            LOG.error("the lease cannot be monitored: the operator exits immediately", e);
            end.run();
        }
    }

    private void readLease() {
        long asked = nanos.getAsLong();
        try {
            renewed.get().ifPresent(at -> recordRenewal(new Seen(at, asked)));
        } catch (RuntimeException e) {
            LOG.debug("the lease could not be read", e);
        }
    }

    /** Any other renewal time is newer: the clock may have been set back. Answers can arrive in any order. */
    private synchronized void recordRenewal(Seen seen) {
        if (seen.nanos() - last.nanos() > 0 && !seen.renewed().equals(last.renewed())) {
            last = seen;
        }
    }

    /** The maximum of two clocks: one may be set back, and the other one stops while the machine is suspended. */
    private synchronized Duration age() {
        Duration byTheClock = Duration.between(last.renewed(), clock.instant());
        Duration byTime = Duration.ofNanos(nanos.getAsLong() - last.nanos());
        return byTheClock.compareTo(byTime) > 0 ? byTheClock : byTime;
    }
}
