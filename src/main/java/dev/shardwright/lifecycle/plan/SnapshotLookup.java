package dev.shardwright.lifecycle.plan;

import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.integrity.FailedReadRule;
import dev.shardwright.base.integrity.SnapshotTrust;
import dev.shardwright.snapshot.repository.plan.Registration;
import dev.shardwright.snapshot.verification.Counts;
import java.time.Instant;
import java.util.Optional;

/** The snapshot that must have an index before it is deleted. */
public sealed interface SnapshotLookup {
    /**
     * The newest successful snapshot of the schedule.
     *
     * @param repository the name of its repository in Elasticsearch
     * @param counts the number of documents of each index in it
     * @param failedRead when a read of the repository failed, if that was not repeated yet
     */
    record Found(Snapshot snapshot, String repository, Counts counts, Optional<Instant> failedRead)
            implements SnapshotLookup {
        public String name() {
            return snapshot.getMetadata().getName();
        }
    }

    /**
     * There is none that can be used.
     *
     * @param why the reason, and what to do
     */
    record Missing(String why) implements SnapshotLookup {}

    /**
     * Checks the newest successful snapshot of a schedule.
     *
     * @param repository its SnapshotRepository, if it exists
     * @param counts its counts, if they are complete
     */
    static SnapshotLookup of(
            IndexLifecycle lifecycle,
            Optional<Snapshot> newest,
            Optional<SnapshotRepository> repository,
            Optional<Counts> counts) {
        String schedule =
                "SnapshotSchedule " + lifecycle.getSpec().requireSnapshot().scheduleName();
        if (newest.isEmpty()) {
            return new Missing(schedule + " has no successful snapshot: see its status, or create it");
        }
        String name = newest.get().getMetadata().getName();
        if (repository.isPresent()
                && !lifecycle.getSpec().sharesClusterWith(repository.get().getSpec())) {
            return new Missing(schedule + " takes snapshots of another cluster: correct requireSnapshot.scheduleName");
        }
        SnapshotTrust trust = SnapshotTrust.of(newest.get(), repository);
        if (!trust.isGood()) {
            return new Missing(trust.why());
        }
        // A proof repeats the read, and then the deletion relies on that.
        Optional<String> hold = repository.flatMap(FailedReadRule::hold);
        if (hold.isPresent() && !lifecycle.getSpec().requireSnapshot().readsBack()) {
            return new Missing(hold.get());
        }
        return counts.<SnapshotLookup>map(known -> new Found(
                        newest.get(),
                        Registration.name(repository.orElseThrow()),
                        known,
                        repository.flatMap(FailedReadRule::time)))
                .orElseGet(() -> new Missing("the document counts of Snapshot " + name
                        + " are missing or cannot be read: wait for the next snapshot"));
    }
}
