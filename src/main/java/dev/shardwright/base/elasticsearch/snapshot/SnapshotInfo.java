package dev.shardwright.base.elasticsearch.snapshot;

import dev.shardwright.base.elasticsearch.answer.ErrorOrigin;
import dev.shardwright.base.elasticsearch.answer.OriginRule;
import dev.shardwright.base.elasticsearch.answer.PlainText;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A snapshot in a repository.
 *
 * @param uuid          its identity
 * @param reason        why it failed, in one line of at most 1,000 characters; empty if not reported
 * @param indices       names of the indices in it, including backing indices of data streams
 * @param dataStreams   names of the data streams in it
 * @param featureStates names of the features whose state is in it
 * @param featureIndices names of the system indices of these features
 * @param globalState   whether it contains the global state; empty if not reported
 * @param version       version of the server that took it; empty if not reported
 * @param start         when it began; empty if not reported
 * @param end           when it ended; empty while it is in progress
 * @param shards        the numbers of shards; all are zero until the server has counted them
 * @param failures      the missing shards
 * @param metadata      the texts that were stored with it
 * @param indicesByFeature the system indices of each feature. Recent versions include those of its data streams
 */
public record SnapshotInfo(
        String name,
        String uuid,
        State state,
        String reason,
        List<String> indices,
        List<String> dataStreams,
        List<String> featureStates,
        List<String> featureIndices,
        Optional<Boolean> globalState,
        Optional<String> version,
        Optional<Instant> start,
        Optional<Instant> end,
        Shards shards,
        List<FailedShard> failures,
        Map<String, String> metadata,
        Map<String, List<String>> indicesByFeature) {

    public enum State {
        IN_PROGRESS,
        SUCCESS,
        /** Some shards are missing. */
        PARTIAL,
        /** Nothing can be restored from it, for example because it was cancelled. */
        FAILED,
        /** Taken by a version that this server cannot read. */
        INCOMPATIBLE
    }

    /** Numbers of shards. */
    public record Shards(int total, int successful, int failed) {}

    /**
     * A shard that is missing in a snapshot.
     *
     * @param shard  its number
     * @param node   ID of the node that failed; empty if the shard was not assigned
     * @param reason the message of the server, in one line of at most 1,000 characters
     */
    public record FailedShard(String index, int shard, Optional<String> node, String reason, ErrorOrigin origin) {
        /** Takes the whole message of the server. */
        public FailedShard(String index, int shard, Optional<String> node, String reason) {
            this(index, shard, node, PlainText.of(reason), OriginRule.ofSnapshot(reason));
        }
    }
}
