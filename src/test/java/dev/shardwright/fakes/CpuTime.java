package dev.shardwright.fakes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;

/** Limits the CPU time of a computation. Unlike the elapsed time, it does not depend on the load of the machine. */
public final class CpuTime {
    /** The timeout for a computation that never ends. */
    private static final Duration ENDLESS = Duration.ofMinutes(5);

    private CpuTime() {}

    public static void assertCpuTimeBelow(Duration limit, Runnable computation) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        assertTimeoutPreemptively(ENDLESS, () -> {
            long before = threads.getCurrentThreadCpuTime();
            computation.run();
            assertThat(Duration.ofNanos(threads.getCurrentThreadCpuTime() - before))
                    .as("CPU time")
                    .isLessThan(limit);
        });
    }
}
