package dev.shardwright.e2e.application;

import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** What the application has seen in one style. */
public record Tally(Style style, Map<Count, Integer> counts) {
    public enum Count {
        Searches,
        /** The status was 200, and the total or the hits were not those of the index. */
        WrongSearches,
        FailedSearches,
        Exports,
        /** An export ended with an error, or without each document once. */
        BrokenExports,
        Bulks,
        /** At least one document was not confirmed. */
        FailedBulks,
        Documents,
        /** Confirmed, and not in the index. */
        LostDocuments,
        DoubledDocuments,
        /** In the index, although the write was reported as failed. */
        UnconfirmedDocuments,
        Retries
    }

    static Tally empty(Style style) {
        return new Tally(style, new ConcurrentSkipListMap<>());
    }

    public int of(Count count) {
        return counts.getOrDefault(count, 0);
    }

    void add(Count count, int number) {
        counts.merge(count, number, Integer::sum);
    }

    /** Counts a fault, and writes its cause to the log. */
    void fault(Count count, String cause) {
        add(count, 1);
        System.out.printf("%s %s %s: %.600s%n", Instant.now(), style, count, cause.replace('\n', ' '));
    }
}
