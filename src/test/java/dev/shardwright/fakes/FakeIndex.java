package dev.shardwright.fakes;

import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.cluster.IndexShards;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.cluster.ShardRecovery;
import dev.shardwright.base.elasticsearch.index.Document;
import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.base.elasticsearch.index.IndexApi.IndexOperations;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An index of a fake Elasticsearch, or in a snapshot. */
public final class FakeIndex {
    public static final String HISTORY = "index.history.uuid";
    private static final String WRITE_BLOCK = "index.blocks.write";
    private static final Map<Shard, Shard> NEXT_OF_DAMAGED = Map.of(
            Shard.FAILING, Shard.BETWEEN_ATTEMPTS,
            Shard.BETWEEN_ATTEMPTS, Shard.LAST_ATTEMPT,
            Shard.LAST_ATTEMPT, Shard.ALLOCATION_FAILED);

    /** The state of a primary shard. */
    public enum Shard {
        WAITING,
        COPYING,
        STARTED,
        ALLOCATION_FAILED,
        /** No node may take it. */
        REFUSED,
        /** Its node tries to start it from damaged files, and will try once more. */
        FAILING,
        BETWEEN_ATTEMPTS,
        LAST_ATTEMPT,
        LOST
    }

    public final String name;
    public final String uuid;
    public final Map<String, String> settings = new TreeMap<>();
    public final Map<String, Document> documents = new TreeMap<>();
    public final List<Shard> shards = new ArrayList<>();
    /** Whether this index is the write index of each of its aliases, by their names. */
    public final Map<String, Boolean> aliases = new TreeMap<>();
    /** Writes that have started. A write block waits for them. */
    public final List<Runnable> writesInProgress = new ArrayList<>();

    public String failure =
            "failed shard on node [n1]: failed recovery, failure CorruptIndexException[a file is corrupt]";
    public boolean open = true;
    public int createdVersion = 8_190_021;
    public boolean hidden;
    /** Whether it is a system index of a feature. */
    public boolean system;
    /** The feature of a system index. */
    public String feature = "security";

    /** Why its documents cannot be read. */
    public Optional<FailureKind> problem = Optional.empty();

    /** Why its settings cannot be read. */
    public Optional<String> unreadable = Optional.empty();

    public long operations;
    /** The snapshot from which it was restored. */
    public Optional<ShardRecovery.Source> source = Optional.empty();
    /** Whether the recovery API still reports this source. The source is lost when the nodes restart. */
    public boolean remembered;
    /** The number of segments of each shard. */
    public int segments = 5;

    /** When an alias or a data stream got its next write index. */
    public Optional<Instant> rollover = Optional.empty();

    /** Where ILM stands with it. */
    public Optional<PolicyState> policyState = Optional.empty();

    /** Its policy in OpenSearch. */
    public Optional<String> policy = Optional.empty();

    /** The date of its newest document. */
    public Optional<Instant> newest = Optional.empty();

    /** Whether the first shard is missing, if this is the index in a snapshot. */
    public boolean lacking;

    /** Whether each restore of its first shard fails, if this is the index in a snapshot. */
    public boolean damaged;

    /** Why each request to restore it is refused, if this is the index in a snapshot. */
    public Optional<String> refusal = Optional.empty();

    public FakeIndex(String name, String uuid, int shards, Map<String, String> settings) {
        this.name = name;
        this.uuid = uuid;
        this.settings.putAll(settings);
        this.shards.addAll(Collections.nCopies(shards, Shard.STARTED));
    }

    /** A copy of its documents and metadata. */
    public FakeIndex copy(String copyName, String copyUuid) {
        FakeIndex copy = new FakeIndex(copyName, copyUuid, shards.size(), settings);
        copy.documents.putAll(documents);
        copy.aliases.putAll(aliases);
        copy.operations = operations;
        copy.system = system;
        copy.feature = feature;
        copy.lacking = lacking;
        copy.failure = failure;
        copy.policyState = policyState;
        copy.rollover = rollover;
        return copy;
    }

    public void write(String id, String content) {
        String hash = content.repeat(64).substring(0, 64);
        documents.put(id, new Document(new DocumentKey(id, Optional.empty()), operations++, 1, hash));
    }

    public void delete(String id) {
        if (documents.remove(id) != null) {
            operations++;
        }
    }

    /** Closing it makes Elasticsearch try a damaged shard again. */
    void close() {
        if (open && source.isEmpty()) {
            Collections.replaceAll(shards, Shard.ALLOCATION_FAILED, Shard.FAILING);
        }
        open = false;
    }

    void advanceAttempts() {
        shards.replaceAll(shard -> NEXT_OF_DAMAGED.getOrDefault(shard, shard));
    }

    /** A restore keeps the allocation ID of an attempt that is under way, so it gets the failure of that attempt. */
    void failAttemptsIn(FakeIndex restored) {
        for (int i = 0; i < shards.size(); i++) {
            if (NEXT_OF_DAMAGED.containsKey(shards.get(i))) {
                restored.shards.set(i, Shard.ALLOCATION_FAILED);
            }
        }
    }

    boolean isBeingRestored() {
        return source.isPresent() && (shards.contains(Shard.WAITING) || shards.contains(Shard.COPYING));
    }

    public boolean allShardsStarted() {
        return shards.stream().allMatch(s -> s == Shard.STARTED);
    }

    /** Whether the application can write to it. */
    public boolean isWritable() {
        return open && !isBlocked();
    }

    public boolean isBlocked() {
        return settings.containsKey(WRITE_BLOCK);
    }

    /** Blocks writes, or allows them. */
    public void block(boolean isBlocked) {
        if (isBlocked) {
            settings.put(WRITE_BLOCK, "true");
        } else {
            settings.remove(WRITE_BLOCK);
        }
    }

    public IndexDetails details() {
        return new IndexDetails(
                name,
                uuid,
                open,
                hidden,
                Optional.of(system),
                createdVersion,
                shards.size(),
                Integer.parseInt(settings.getOrDefault("index.number_of_replicas", "1")),
                List.copyOf(aliases.keySet()),
                settings);
    }

    IndexOperations counted() {
        int started = Collections.frequency(shards, Shard.STARTED);
        return new IndexOperations(uuid, started, operations);
    }

    IndexShards states() {
        List<IndexShards.Copy> copies = new ArrayList<>();
        for (int i = 0; i < shards.size(); i++) {
            copies.add(copy(i, shards.get(i)));
        }
        return new IndexShards(name, copies);
    }

    private IndexShards.Copy copy(int number, Shard shard) {
        return switch (shard) {
            case WAITING -> unassigned(number, "NEW_INDEX_RESTORED", "restore_source[r/s]", "no_attempt", source);
            case ALLOCATION_FAILED -> unassigned(number, "ALLOCATION_FAILED", failure, "deciders_no", source);
            case REFUSED -> unassigned(number, "NEW_INDEX_RESTORED", "restore_source[r/s]", "deciders_no", source);
            case LOST -> unassigned(number, "NODE_LEFT", "node_left [n1]", "no_valid_shard_copy", Optional.empty());
            case BETWEEN_ATTEMPTS -> unassigned(number, "ALLOCATION_FAILED", failure, "no_valid_shard_copy", source);
            case LAST_ATTEMPT ->
                new IndexShards.Copy(
                        number,
                        true,
                        ShardCopy.State.INITIALIZING,
                        Optional.of(new IndexShards.Unassigned("ALLOCATION_FAILED", failure, 1, "no_attempt")),
                        source);
            case COPYING, FAILING ->
                new IndexShards.Copy(number, true, ShardCopy.State.INITIALIZING, Optional.empty(), source);
            case STARTED ->
                new IndexShards.Copy(number, true, ShardCopy.State.STARTED, Optional.empty(), Optional.empty());
        };
    }

    private static IndexShards.Copy unassigned(
            int number, String reason, String details, String allocation, Optional<ShardRecovery.Source> from) {
        return new IndexShards.Copy(
                number,
                true,
                ShardCopy.State.UNASSIGNED,
                Optional.of(new IndexShards.Unassigned(reason, details, 0, allocation)),
                from);
    }

    List<ShardRecovery> recoveries(Instant now) {
        List<ShardRecovery> recoveries = new ArrayList<>();
        for (int i = 0; i < shards.size(); i++) {
            Shard shard = shards.get(i);
            if (shard == Shard.STARTED || shard == Shard.COPYING) {
                boolean isKnown = source.isPresent() && (remembered || shard == Shard.COPYING);
                ShardRecovery.Amount amount = new ShardRecovery.Amount(10, 0, shard == Shard.STARTED ? 10 : 3);
                recoveries.add(new ShardRecovery(
                        name,
                        i,
                        true,
                        isKnown ? "SNAPSHOT" : "EXISTING_STORE",
                        shard == Shard.STARTED ? "DONE" : "INDEX",
                        isKnown ? source : Optional.empty(),
                        amount,
                        amount,
                        Optional.of(now),
                        Optional.empty()));
            }
        }
        return recoveries;
    }
}
