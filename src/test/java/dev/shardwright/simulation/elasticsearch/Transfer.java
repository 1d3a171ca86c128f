package dev.shardwright.simulation.elasticsearch;

import dev.shardwright.simulation.VirtualClock;

/** A recovery or a snapshot that copies bytes at a constant rate. */
public final class Transfer {

    /** The default limit of a node for both, 40 MB each second. */
    private static final long BYTES_PER_MILLISECOND = 40_000;

    private final VirtualClock clock;
    private final long began;
    private long ends;
    private long standsStillFrom = Long.MAX_VALUE;

    /** Begins a transfer that takes this number of milliseconds. */
    public Transfer(VirtualClock clock, long takes) {
        this.clock = clock;
        this.began = clock.now();
        this.ends = began + takes;
    }

    public long bytes() {
        return (ends - began) * BYTES_PER_MILLISECOND;
    }

    public long copiedBytes() {
        return (Math.min(clock.now(), Math.min(ends, standsStillFrom)) - began) * BYTES_PER_MILLISECOND;
    }

    public boolean isDone() {
        return copiedBytes() == bytes();
    }

    public boolean standsStill() {
        return standsStillFrom != Long.MAX_VALUE;
    }

    /** From now on, no byte is copied. */
    public void standStill() {
        standsStillFrom = clock.now();
    }

    /** The rest is copied at once. */
    public void finish() {
        standsStillFrom = Long.MAX_VALUE;
        ends = clock.now();
    }
}
