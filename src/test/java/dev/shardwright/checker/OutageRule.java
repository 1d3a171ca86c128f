package dev.shardwright.checker;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Clients never fail for more than two minutes while the status says that no action is needed. */
public final class OutageRule {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** So an outage also goes on while only some of the nodes behind a Service fail. */
    private static final int SUCCESSES_THAT_END_IT = 10;

    /** After this time without a reading, the API server counts as down, and nobody can write a status. */
    private static final Duration OLDEST_READING = Duration.ofSeconds(10);

    public record Request(Instant ended, boolean succeeded) {}

    public record Reading(Instant at, boolean saysNoActionNeeded) {}

    /** @param denied the sum of its times in which the status said that no action is needed */
    public record Outage(Instant from, Instant to, Duration denied) {

        public boolean breaksTheRule() {
            return denied.compareTo(LIMIT) > 0;
        }
    }

    private OutageRule() {}

    /**
     * Another reason of Stalled=False only asks the user to wait, so it says the same unless something is under way. A
     * condition for an earlier generation counts, because it is what a user reads.
     */
    public static boolean saysNoActionNeeded(JsonNode cluster, boolean isUnderWay) {
        return cluster.at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().equals("Stalled"))
                .filter(stalled -> stalled.path("status").asText().equals("False"))
                .anyMatch(stalled -> stalled.path("reason").asText().equals("NoActionNeeded") || !isUnderWay);
    }

    /** The outage that was denied for the longest time. Both lists are in the order of time. */
    public static Optional<Outage> worst(List<Request> requests, List<Reading> readings) {
        List<List<Instant>> outages = new ArrayList<>();
        int successes = SUCCESSES_THAT_END_IT;
        for (Request request : requests) {
            if (request.succeeded()) {
                successes++;
                continue;
            }
            if (successes >= SUCCESSES_THAT_END_IT) {
                outages.add(new ArrayList<>());
            }
            outages.getLast().add(request.ended());
            successes = 0;
        }
        return outages.stream()
                .map(failures -> outage(failures.getFirst(), failures.getLast(), readings))
                .max(Comparator.comparing(Outage::denied));
    }

    private static Outage outage(Instant from, Instant to, List<Reading> readings) {
        Duration denied = Duration.ZERO;
        Instant next = to;
        for (Reading reading : readings.reversed()) {
            Instant start = Collections.max(List.of(from, reading.at()));
            Instant end = Collections.min(List.of(to, next, reading.at().plus(OLDEST_READING)));
            if (reading.saysNoActionNeeded() && start.isBefore(end)) {
                denied = denied.plus(Duration.between(start, end));
            }
            next = reading.at();
        }
        return new Outage(from, to, denied);
    }
}
