package dev.shardwright.base.util;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** An end for all requests of a call, whatever their own limits are. It belongs to the thread that calls. */
public final class CallDeadline {
    /** By {@link System#nanoTime}. */
    private static final ThreadLocal<Long> END = new ThreadLocal<>();

    private CallDeadline() {}

    /** Makes a call whose requests time out after this time at the latest. Such calls cannot be nested. */
    public static <T> T within(Duration time, Supplier<T> call) {
        END.set(System.nanoTime() + time.toNanos());
        try {
            return call.get();
        } finally {
            END.remove();
        }
    }

    /** This time, or the time until the deadline if that is shorter. */
    public static Duration limit(Duration time) {
        return Optional.ofNullable(END.get())
                .map(end -> Duration.ofNanos(Math.max(0, end - System.nanoTime())))
                .filter(left -> left.compareTo(time) < 0)
                .orElse(time);
    }
}
