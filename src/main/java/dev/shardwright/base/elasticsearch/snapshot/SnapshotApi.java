package dev.shardwright.base.elasticsearch.snapshot;

import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Requests about repositories and snapshots, to any Elasticsearch since 7.10 or OpenSearch. A call never throws. It
 * blocks for at most 5 seconds, 30 where other nodes or a repository take part, or 60 for a list of snapshots.
 *
 * <p>A name identifies exactly one thing. With a pattern, a list, or a special name such as {@code _all}, nothing is sent
 * and the call fails with UNEXPECTED.
 */
public interface SnapshotApi {

    /** Name, version and distribution of the server. */
    Reply<ServerIdentity> identity();

    /**
     * Registers a repository or changes its registration. No node checks whether it can use it.
     *
     * @param type {@code s3}, {@code fs} and so on
     */
    Reply<Outcome<Done>> putRepository(String name, String type, Map<String, String> settings);

    /** The registration of a repository; empty when there is none. */
    Reply<Optional<RepositoryInfo>> repository(String name);

    /** All registrations, by name. */
    Reply<Map<String, RepositoryInfo>> repositories();

    /** Removes the registration of a repository, if there is one. Its content stays. */
    Reply<Outcome<Done>> deleteRepository(String name);

    /** Makes every node that needs the repository use it. The request is refused when one of them cannot. */
    Reply<Outcome<List<VerifiedNode>>> verifyRepository(String name);

    /** Starts a snapshot, and does not wait for its end. */
    Reply<Outcome<Done>> startSnapshot(String repository, String name, NewSnapshot snapshot);

    /** A snapshot, complete or in progress; empty when there is none of this name. */
    Reply<Outcome<Optional<SnapshotInfo>>> snapshot(String repository, String name);

    /** All snapshots of a repository, also those in progress. It reads only the repository's list, and no file of a snapshot. */
    Reply<Outcome<List<ListedSnapshot>>> listSnapshots(String repository);

    /** The UUIDs of all snapshots that {@link #listSnapshots} lists. */
    Reply<Outcome<Set<String>>> snapshotUuids(String repository);

    /** Reads one file for each of these snapshots. One that is missing or cannot be read is left out. */
    Reply<Outcome<List<SnapshotSummary>>> snapshotSummaries(String repository, List<String> names);

    /**
     * The UUIDs of the snapshots that began at this time or later. It is refused if one of these cannot be read: the list
     * of the repository has the times, so older files are not opened. Only Elasticsearch since 7.16 has this request.
     */
    Reply<Outcome<Set<String>>> snapshotUuidsSince(String repository, Instant start);

    /** The absolute paths in path.repo, by the name of each node that has some. */
    Reply<Map<String, List<String>>> repositoryPaths();

    /** The progress of a snapshot; empty when there is none of this name. Expensive when the snapshot is complete. */
    Reply<Outcome<Optional<SnapshotProgress>>> progress(String repository, String name);

    /** The bytes of each index in a snapshot. An index whose size the server does not know is missing. */
    Reply<Outcome<Map<String, Long>>> indexSizes(String repository, String name);

    /** The number of primary shards of each index in a snapshot. An index that lacks a shard can be missing. */
    Reply<Outcome<Map<String, Integer>>> shardCounts(String repository, String name);

    /** Deletes a snapshot, if it exists. One in progress is cancelled. */
    Reply<Outcome<Done>> deleteSnapshot(String repository, String name);

    /** Starts a restore, and does not wait for its end. Nothing is restored unless all of it can start. */
    Reply<Outcome<Done>> startRestore(String repository, String snapshot, NewRestore restore);

    /** Sets all of these transient cluster settings, or none. An empty value resets one. */
    default Reply<Outcome<Done>> putTransientSettings(Map<String, Optional<String>> settings) {
        return updateSettings(new SettingsUpdate(Map.of(), settings));
    }

    /** Changes persistent and transient cluster settings in one request. */
    Reply<Outcome<Done>> updateSettings(SettingsUpdate update);

    /** Resets all of these persistent cluster settings, or none. A key can end with {@code *}. */
    Reply<Outcome<Done>> resetPersistentSettings(Set<String> keys);

    /** Deletes all legacy index templates, except the {@link #standbyMark}. Elasticsearch creates its own again. */
    Reply<Outcome<Done>> deleteLegacyTemplates();

    /** Deletes the system indices of all features. */
    Reply<Outcome<Done>> resetFeatures();

    /** Starts an unassigned primary shard on a node, without documents. The request is refused if the shard has a node. */
    Reply<Outcome<Done>> startEmptyShard(String index, int shard, String node);

    /** Starts or stops ILM, if the server has it. */
    Reply<Outcome<Done>> runLifecyclePolicies(boolean run);

    /** Starts or stops SLM, if the server has it. */
    Reply<Outcome<Done>> runSnapshotPolicies(boolean run);

    /** Starts or stops Watcher, if the server has it. */
    Reply<Outcome<Done>> runWatches(boolean run);

    /** The texts that {@link #putMark} has stored, by name. */
    Reply<Outcome<Map<String, String>>> marks();

    /** Stores a text in the cluster state, or replaces it. A restore of the global state replaces all of them. */
    Reply<Outcome<Done>> putMark(String name, String text);

    /** The names of features that {@link #putStandbyMark} has stored; empty if the cluster has no such mark. */
    Reply<Outcome<Optional<Set<String>>>> standbyMark();

    /** Stores a mark that outlasts both a restart of all nodes and a restore of the global state. An empty value removes it. */
    Reply<Outcome<Done>> putStandbyMark(Optional<Set<String>> features);

    /** A node that has shown that it can use a repository. */
    record VerifiedNode(String id, String name) {}
}
