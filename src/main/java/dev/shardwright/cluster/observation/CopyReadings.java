package dev.shardwright.cluster.observation;

import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.cluster.CopyCounters;
import dev.shardwright.elasticsearch.cluster.CopyCounters.Task;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The last reading of how much the running snapshots and restores have copied. Not thread-safe. */
final class CopyReadings {
    private Optional<Instant> due = Optional.empty();
    private CopyCounters last = CopyCounters.NONE;

    /** A failure is not one of the poll: without counters, only finished shards show progress. */
    void update(List<Task> running, Function<List<Task>, Reply<CopyCounters>> read, Instant now) {
        if (running.isEmpty()) {
            due = Optional.of(now.plus(CopyCounters.INTERVAL));
            last = CopyCounters.NONE;
        } else if (due.filter(now::isBefore).isEmpty()) {
            // A new operator reads at once, because the progress in the status can be old.
            due = Optional.of(now.plus(CopyCounters.INTERVAL));
            last = read.apply(running).asOptional().orElse(last);
        }
    }

    CopyCounters last() {
        return last;
    }
}
