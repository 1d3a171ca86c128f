package dev.shardwright.simulation;

import static java.util.stream.Collectors.joining;

import dev.shardwright.fakes.StoredMessages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The log of a story. Lines are recorded only on request: a failed seed is run again to record them. */
public final class Trace {
    private final VirtualClock clock;
    private final boolean kept;
    private final List<String> lines = new ArrayList<>();
    private final Map<Enum<?>, Integer> counts = new HashMap<>();

    public Trace(VirtualClock clock, boolean kept) {
        this.clock = clock;
        this.kept = kept;
    }

    /** Adds a line with the actor and the concatenated parts of the message. */
    public void log(String who, Object... what) {
        StoredMessages.request(clock.now(), who, what);
        if (kept) {
            Duration at = Duration.ofMillis(clock.now());
            lines.add("%3d:%02d.%03d %-13s ".formatted(at.toMinutes(), at.toSecondsPart(), at.toMillisPart(), who)
                    + Stream.of(what).map(String::valueOf).collect(joining()));
        }
    }

    /** Counts a fault or a user's edit. */
    public void count(Enum<?> what) {
        counts.merge(what, 1, Integer::sum);
    }

    /** How often each fault and each edit has occurred. */
    public Map<Enum<?>, Integer> counts() {
        return Map.copyOf(counts);
    }

    /** Whether lines are recorded. If not, callers can skip building expensive messages. */
    public boolean isKept() {
        return kept;
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }
}
