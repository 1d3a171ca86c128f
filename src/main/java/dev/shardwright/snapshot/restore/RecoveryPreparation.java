package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.connection.TargetCluster;
import dev.shardwright.elasticsearch.cluster.ClusterFeatures;
import dev.shardwright.elasticsearch.content.StoredSettings;
import dev.shardwright.elasticsearch.data.DataApi;
import dev.shardwright.elasticsearch.snapshot.NewRestore;
import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.kubernetes.ShortText;
import dev.shardwright.recovery.Isolation;
import dev.shardwright.recovery.LostSettings;
import dev.shardwright.recovery.RecoveryPause;
import dev.shardwright.snapshot.repository.DoubtMarks;
import dev.shardwright.snapshot.steps.Marks;
import dev.shardwright.snapshot.steps.SnapshotNotes;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.Mount;
import dev.shardwright.workflow.FailedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The beginning of each attempt of a recovery. It removes what failed ones have left, and restores the global state alone, so that
 * its settings can be read before they decide about a shard. The cluster serves no client, so each step can be repeated.
 */
record RecoveryPreparation(RestoreRun at, boolean isIsolated) {
    /** A node reads the synonyms of an index once, before the first shard. */
    static final String SYNONYMS = "synonyms";

    RestoreRun.Checked run() {
        requireAwaited();
        Map<String, String> marks = new Marks(cluster()).all();
        Optional<SnapshotInfo> snapshot = cluster()
                .require(api -> api.snapshot(at.place().repository(), at.place().snapshot()));
        if (RestoreMark.showsSuccess(at.restore(), marks) || snapshot.isEmpty()) {
            return at.check(Set.of()); // The Restore ends with that, and the indices stay.
        }
        at.awaitNodes();
        new LostSettings(cluster()).removeBlocking();
        new FailedAttempts(at).remove(marks, snapshot.get());
        RecoveryPause.begin(cluster());
        RestoreRun.Checked first = check(SnapshotNotes.NONE);
        if (!first.hasPassed()) {
            return first;
        }

        List<String> overridden = at.spec().includeGlobalState() ? restoreGlobalState(marks) : List.of();
        Optional<SnapshotNotes> found = SnapshotNotes.in(snapshot.get().metadata(), new Marks(cluster()).all());
        SnapshotNotes notes = found.orElse(SnapshotNotes.NONE);
        awaitMounts(notes, first.result().record());
        restoreSynonyms(snapshot.get());
        RestoreRun.Checked checked = check(notes);
        ClusterTuning tuning = tuning();
        return checked.with(coverage -> coverage.tuning(tuning.with(RecoveryPause.ONLY_PRIMARIES))
                .recovery(new RecoveryChanges(
                        overridden,
                        Map.of(),
                        notes.closed().stream()
                                .filter(checked.result().record().targets()::containsKey)
                                .toList(),
                        remark(found, checked.facts()))));
    }

    /** The rate of the lost cluster protected clients, which this one does not have yet. */
    private ClusterTuning tuning() {
        StoredSettings stored = cluster().require(DataApi::storedSettings);
        return ClusterTuning.of(at, new StoredSettings(Map.of(), stored.temporary()), true);
    }

    private void requireAwaited() {
        if (!at.references().isAwaited(at.restore())) {
            throw new FailedException(
                    SnapshotReason.PutBack,
                    "its cluster no longer waits for this Restore. No index was restored. Delete it");
        }
    }

    /** Filters are removed later, and mounts are awaited. */
    private RestoreRun.Checked check(SnapshotNotes notes) {
        RestoreRun.Checked checked = at.check(notes.mounts().keySet());
        return checked.with(checked.result().obstacles().stream()
                .filter(why -> why.reason() != SnapshotReason.NoMatchingNode
                        && why.reason() != SnapshotReason.MountedSnapshotMissing)
                .toList());
    }

    /** It replaces all marks. Only doubts are newer than those in the snapshot. */
    private List<String> restoreGlobalState(Map<String, String> marks) {
        if (isIsolated) {
            Isolation.SETTINGS.forEach(
                    (key, value) -> cluster().ask(api -> api.putTransientSettings(Map.of(key, Optional.of(value)))));
        }
        restoreState(true, List.of());
        List<String> overridden = new LostSettings(cluster()).override(tuning().changedRate());
        if (isIsolated) {
            cluster()
                    .require(api -> api.resetPersistentSettings(Isolation.REMOVED.stream()
                            .map(prefix -> prefix + "*")
                            .collect(Collectors.toSet())));
        }
        marks.keySet().stream()
                .filter(name -> name.startsWith(DoubtMarks.PREFIX))
                .forEach(name -> new Marks(cluster()).write(name, marks.get(name)));
        return overridden;
    }

    private void restoreState(boolean global, List<String> features) {
        NewRestore request = NewRestore.of(at.spec(), List.of()).withState(global, features);
        new RestoreStarter(at, RestoreRecord.withoutIndices(at.place())).require(request);
    }

    /** Without its license or its repository, a mounted index gets no node. */
    private void awaitMounts(SnapshotNotes notes, RestoreRecord record) {
        Map<String, Mount> mounts =
                new TreeMap<>(at.counts().map(Counts::mounts).orElse(notes.mounts()));
        mounts.keySet().retainAll(record.targets().keySet());
        while (!mounts.isEmpty() && at.spec().mountedIndices() != RestoreSpec.MountedIndices.Skip) {
            List<String> problems = new MountCheck(mounts)
                    .problems(cluster().ask(DataApi::features).license(), MountCheck.Repositories.of(cluster()));
            if (problems.isEmpty()) {
                return;
            }
            at.waitFor(
                    new Obstacle(
                            SnapshotReason.MountedSnapshotMissing,
                            problems.getFirst()
                                    + ". To do without these indices, remove spec.restoreFrom, and restore the others by hand"));
            requireAwaited();
            RecoveryPause.begin(cluster()); // The nodes can be restarted meanwhile.
        }
    }

    /** If a shard fails, the progress of the whole restore shows that. */
    private void restoreSynonyms(SnapshotInfo snapshot) {
        if (at.spec().featureStates().contains(SYNONYMS)) {
            restoreState(false, List.of(SYNONYMS));
            List<String> indices = snapshot.indicesByFeature().getOrDefault(SYNONYMS, List.of());
            while (!new RestoreProgress(cluster().ask(api -> api.existingShardStates(indices)), List.of())
                    .copying()
                    .isEmpty()) {
                at.waitFor(new Obstacle(
                        SnapshotReason.Checking, "restoring the synonyms before the indices that use them"));
            }
        }
    }

    private static String remark(Optional<SnapshotNotes> notes, RestoreFacts facts) {
        if (notes.isEmpty()) {
            return "It is not known which indices were closed: all are open now";
        }
        return Optional.ofNullable(notes.get().license())
                .filter(any -> facts.features()
                        .flatMap(ClusterFeatures::license)
                        .orElse("basic")
                        .equals("basic"))
                .map(type -> "The license (" + ShortText.of(type, 20) + ") is in no snapshot: install it again")
                .orElse(null);
    }

    private TargetCluster cluster() {
        return at.cluster();
    }
}
