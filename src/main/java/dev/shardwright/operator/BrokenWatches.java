package dev.shardwright.operator;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells a watch that is broken from one that reconnects. The client ends each watch after five to ten minutes, and opens
 * the next one a second later. No event is lost in between.
 */
final class BrokenWatches {
    static final Duration RECONNECT = Duration.ofSeconds(10);

    private final Map<String, Instant> closedSince = new HashMap<>();

    /** Takes the watches that are closed now, and returns those that have been closed for too long, by name. */
    synchronized List<String> among(Set<String> closed, Instant now) {
        closedSince.keySet().retainAll(closed);
        closed.forEach(watch -> closedSince.putIfAbsent(watch, now));
        return closed.stream()
                .filter(watch -> !now.isBefore(closedSince.get(watch).plus(RECONNECT)))
                .sorted()
                .toList();
    }
}
