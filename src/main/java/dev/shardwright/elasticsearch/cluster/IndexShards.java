package dev.shardwright.elasticsearch.cluster;

import java.util.List;
import java.util.Optional;

/**
 * The shards of an index according to the master.
 *
 * @param index  its name
 * @param copies all copies of all of its shards, by number, the primary first
 */
public record IndexShards(String index, List<Copy> copies) {
    /**
     * A copy of a shard.
     *
     * @param shard      its number
     * @param unassigned why it is, or was, unassigned; empty if it has been started
     * @param source     the snapshot from which it will be restored; empty if it is restored or has another source
     */
    public record Copy(
            int shard,
            boolean primary,
            ShardCopy.State state,
            Optional<Unassigned> unassigned,
            Optional<ShardRecovery.Source> source) {}

    /**
     * Why no node has a copy.
     *
     * @param reason     as the server reports it: {@code NEW_INDEX_RESTORED}, {@code ALLOCATION_FAILED} and so on
     * @param details    the text of the server, for example the last error, in one line of at most 1,000 characters;
     *     can be empty
     * @param failures   the number of successive failures; by default, the server stops after 5
     * @param allocation the result of the last allocation: {@code no_attempt}, {@code deciders_no} and so on
     */
    public record Unassigned(String reason, String details, int failures, String allocation) {}
}
