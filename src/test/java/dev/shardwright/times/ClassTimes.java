package dev.shardwright.times;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Divides the processor time of a run among classes that run at the same time. A class has the time of the threads that
 * run its tests. Nothing tells for which class other threads and child processes work, so the running classes get equal
 * shares of that time.
 */
final class ClassTimes {
    private final Map<String, Duration> own = new HashMap<>();
    private final Map<String, Duration> shared = new HashMap<>();
    private final Set<String> running = new HashSet<>();
    private Duration divided = Duration.ZERO;

    void addOwn(String name, Duration time) {
        own.merge(name, time, Duration::plus);
    }

    /** @param others all time until now that no thread of a test has used */
    void started(String name, Duration others) {
        divide(others);
        running.add(name);
        own.putIfAbsent(name, Duration.ZERO);
        shared.putIfAbsent(name, Duration.ZERO);
    }

    /** @param others see {@link #started} */
    void finished(String name, Duration others) {
        divide(others);
        running.remove(name);
    }

    private void divide(Duration others) {
        // The reading is too low while a child process has ended, and its parent has not yet collected its time.
        if (others.compareTo(divided) > 0 && !running.isEmpty()) {
            Duration share = others.minus(divided).dividedBy(running.size());
            running.forEach(name -> shared.merge(name, share, Duration::plus));
            divided = others;
        }
    }

    /** A heading and one line for each class, the slowest first. */
    List<String> table() {
        Stream<String> rows = shared.keySet().stream()
                .sorted(Comparator.comparing(this::total).reversed().thenComparing(Comparator.naturalOrder()))
                .map(name -> seconds(total(name)) + seconds(own.get(name)) + seconds(shared.get(name)) + "  " + name);
        return Stream.concat(Stream.of("   total     own  shared  seconds of processor time"), rows)
                .toList();
    }

    private Duration total(String name) {
        return own.get(name).plus(shared.get(name));
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%8.1f", time.toMillis() / 1000.0);
    }
}
