package dev.shardwright.snapshot.restore.plan.preflight;

import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.base.elasticsearch.index.IndexApi.Documents;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.simulation.VirtualClock;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.Identity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;

/** A cluster with one snapshot. It records forbidden changes by a Restore, and which documents were compared. */
public class CheckedCluster extends FakeElasticsearch {
    public static final String SNAPSHOT = "s";

    /** The indices in the snapshot. */
    public final Map<String, FakeIndex> stored =
            addSnapshot(SNAPSHOT, "2026-05-01T11:00:00Z", SnapshotInfo.State.SUCCESS).indices;

    public final List<String> violations = new ArrayList<>();
    /** The indices that can be closed and overwritten, and that are opened again in the end, by name. */
    public final Map<String, Identity> replaceable = new HashMap<>();
    /** Indices that a restore of this snapshot has created. */
    public final Set<Identity> made = new HashSet<>();
    /** Whether the documents that were counted and read last are those of the snapshot, by the name of the index. */
    public final Map<String, Boolean> matchesSnapshot = new TreeMap<>();
    /** Whether the status records the planned changes. */
    public BooleanSupplier mayChange = () -> true;

    /** The names of the indices that the last restore has created or overwritten. */
    public final Set<String> created = new TreeSet<>();

    public int restores;
    private final Map<String, Identity> listed = new HashMap<>(); // from the last listing

    public CheckedCluster() {
        repositories.put("r", new RepositoryInfo("fs", Optional.empty(), Map.of()));
    }

    public final FakeSnapshot addSnapshot(String name, String start, SnapshotInfo.State state) {
        Instant end = state == SnapshotInfo.State.IN_PROGRESS
                ? VirtualClock.START.plus(Duration.ofDays(1))
                : Instant.parse(start);
        FakeSnapshot snapshot = new FakeSnapshot(name, new TreeMap<>(), Instant.parse(start), end);
        snapshot.outcome = state;
        snapshots.put(name, snapshot);
        return snapshot;
    }

    public static Identity identity(FakeIndex index) {
        return new Identity(index.uuid, index.settings.get(FakeIndex.HISTORY));
    }

    public final boolean isMade(FakeIndex index) {
        return made.contains(identity(index));
    }

    public final boolean isReplaceable(FakeIndex index) {
        return identity(index).equals(replaceable.get(index.name));
    }

    @Override
    protected void change(String what) {
        super.change(what);
        if (!mayChange.getAsBoolean()) {
            violations.add(what + ", and the status does not contain it");
        }
    }

    /** Elasticsearch changes indices by name, so the operator cannot know that one was replaced since it was listed. */
    private boolean isListed(FakeIndex index) {
        return identity(index).equals(listed.get(index.name));
    }

    /** The clients of an overwritten index may write to it before it is counted. */
    private boolean isInUseAgain(FakeIndex index) {
        return replaceable.containsKey(index.name)
                && index.operations > stored.get(index.source.orElseThrow().index()).operations;
    }

    private FakeIndex require(String name, BiPredicate<CheckedCluster, FakeIndex> isAllowed, String what) {
        FakeIndex index = indices.get(name);
        if (index != null && !isAllowed.test(this, index) && isListed(index)) {
            violations.add("index " + name + " of another client was " + what);
        }
        return index;
    }

    @Override
    public Reply<Outcome<IndexList>> listIndices() {
        listed.clear();
        indices.values().forEach(index -> listed.put(index.name, identity(index)));
        return super.listIndices();
    }

    @Override
    public Reply<Outcome<Done>> startRestore(String repository, String name, NewRestore restore) {
        Map<String, FakeIndex> before = new TreeMap<>(indices);
        Reply<Outcome<Done>> reply = super.startRestore(repository, name, restore);
        List<FakeIndex> restored = indices.values().stream()
                .filter(index -> index != before.get(index.name))
                .toList();
        if (!restored.isEmpty()) {
            created.clear();
            restored.forEach(index -> created.add(index.name));
            restores++;
            if (before.values().stream().anyMatch(this::isMade)) {
                violations.add("a second restore, although there are indices of the first");
            }
        }
        for (FakeIndex index : restored) {
            FakeIndex old = before.get(index.name);
            if (old != null && !old.system && !isReplaceable(old) && isListed(old)) {
                violations.add("index " + index.name + " of another client was overwritten");
            }
            made.add(identity(index));
        }
        return reply;
    }

    @Override
    public Reply<Outcome<Done>> putSettings(String name, Map<String, Optional<String>> settings) {
        boolean onlyBlocks = settings.keySet().stream().allMatch(key -> key.startsWith("index.blocks."));
        require(
                name,
                (cluster, index) -> cluster.isMade(index) || (onlyBlocks && cluster.isReplaceable(index)),
                "changed");
        return super.putSettings(name, settings);
    }

    @Override
    public Reply<Outcome<Done>> close(String name) {
        require(name, CheckedCluster::isReplaceable, "closed");
        return super.close(name);
    }

    @Override
    public Reply<Outcome<Done>> open(String name) {
        require(name, CheckedCluster::isReplaceable, "opened");
        return super.open(name);
    }

    @Override
    public Reply<Outcome<Long>> count(String name) {
        Reply<Outcome<Long>> reply = super.count(name);
        if (reply instanceof Reply.Answer<Outcome<Long>>(Outcome.Accepted<Long>(var documents))) {
            indices.get(name)
                    .source
                    .ifPresent(s -> matchesSnapshot.put(
                            name,
                            stored.get(s.index()).documents.size() == documents || isInUseAgain(indices.get(name))));
        }
        return reply;
    }

    @Override
    public Reply<Outcome<Documents>> documents(String name, List<DocumentKey> keys) {
        Optional.ofNullable(indices.get(name))
                .ifPresent(index -> index.source.ifPresent(s -> matchesSnapshot.merge(
                        name,
                        stored.get(s.index()).documents.equals(index.documents) || isInUseAgain(index),
                        Boolean::logicalAnd)));
        return super.documents(name, keys);
    }
}
