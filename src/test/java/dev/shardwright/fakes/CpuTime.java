package dev.shardwright.fakes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;

/** Limits what a computation costs. Unlike the elapsed time, that does not depend on the load of the machine. */
public final class CpuTime {
    /** Ends the test of a computation that never ends. */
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
