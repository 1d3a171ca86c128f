package dev.shardwright.migration.documents.worker;

import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.migration.documents.order.CopyReport.State;
import dev.shardwright.migration.documents.order.Histories;
import dev.shardwright.migration.documents.worker.client.DocumentsApi;
import dev.shardwright.migration.documents.worker.client.DocumentsApi.Checkpoints;
import dev.shardwright.migration.documents.worker.client.DocumentsException;
import dev.shardwright.migration.documents.worker.client.StoredDocument;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * An index of the source or of the target.
 *
 * @param history see {@link Histories}; null if the order does not say it
 * @param shards how many shards it has; 0 if the order does not say it
 */
record IndexSide(PatientCluster cluster, String name, String uuid, String history, int shards, Pauses pauses) {
    private static final Duration POLL = Duration.ofMillis(50);

    /**
     * How often the global checkpoint is read before the wait for it fails. With asynchronous translogs, it follows
     * only after five seconds.
     */
    private static final int POLLS = 200;

    <T> T ask(Function<DocumentsApi, T> request) {
        return cluster.ask(name, request);
    }

    List<Optional<StoredDocument>> get(List<DocumentKey> keys, int mostBytes) {
        return ask(api -> api.get(name, keys, mostBytes));
    }

    void requireSameIndex() {
        requireSameUuid();
        requireSameHistory();
    }

    void requireSameHistory() {
        if (history != null) {
            lastOperations();
        }
    }

    private void requireSameUuid() {
        if (!ask(api -> api.uuid(name)).equals(uuid)) {
            throw new CopyProblem(
                    State.Outdated, "Index " + name + " of the " + cluster.side() + " was deleted and created again.");
        }
    }

    /** The sequence number of the last operation of each shard. */
    List<Long> lastOperations() {
        return ask(this::checkpoints).stream().map(Checkpoints::highest).toList();
    }

    /** Waits until no failover can take back these operations, and makes them visible to searches. */
    void settle(List<Long> operations) {
        ask(api -> {
            for (int polls = 0; polls < POLLS; polls++) {
                List<Checkpoints> now = checkpoints(api);
                if (now.size() != operations.size()
                        || IntStream.range(0, now.size())
                                .anyMatch(i -> now.get(i).highest() < operations.get(i))) {
                    throw new CopyProblem(State.Waiting, cluster.about(name, "a primary shard has changed."));
                }
                if (IntStream.range(0, now.size()).allMatch(i -> now.get(i).global() >= operations.get(i))) {
                    return true;
                }
                pauses.pause(POLL);
            }
            throw new DocumentsException(
                    DocumentsException.Cause.OTHER, "Not all copies of its shards have stored the last writes.");
        });
        refresh();
    }

    private List<Checkpoints> checkpoints(DocumentsApi api) {
        List<Checkpoints> all = api.checkpoints(name);
        if (all.size() < shards) {
            requireSameUuid();
            throw new DocumentsException(DocumentsException.Cause.OTHER, "Not all of its shards have answered.");
        }
        if (Histories.differ(history, Checkpoints.historyOf(all))) {
            throw new CopyProblem(
                    State.Outdated, cluster.about(name, "it has another history, for example after a restore."));
        }
        return all;
    }

    void refresh() {
        ask(api -> {
            api.refresh(name);
            return true;
        });
    }

    long count() {
        refresh();
        return ask(api -> api.count(name));
    }
}
