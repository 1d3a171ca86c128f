package dev.shardwright.snapshot.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.snapshot.LeftOut;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.cluster.ClusterFeatures;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.elasticsearch.content.StoredSettings;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.snapshot.recovery.ClusterSettingOverrides;
import dev.shardwright.snapshot.recovery.Isolation;
import dev.shardwright.snapshot.recovery.RecoveryPause;
import dev.shardwright.snapshot.repository.DoubtMarks;
import dev.shardwright.snapshot.restore.plan.DispensableRule;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.preflight.ModuleIndices;
import dev.shardwright.snapshot.restore.plan.preflight.MountCheck;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreFacts;
import dev.shardwright.snapshot.restore.plan.preflight.StandbyCopyRule;
import dev.shardwright.snapshot.restore.plan.record.ClusterTuning;
import dev.shardwright.snapshot.restore.plan.record.RecoveryChanges;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.select.Features;
import dev.shardwright.snapshot.restore.plan.select.StreamMembers;
import dev.shardwright.snapshot.steps.Marks;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.Mount;
import dev.shardwright.snapshot.verification.SnapshotNotes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The beginning of each attempt of a recovery. It removes what failed ones have left, and restores the global state and the
 * features, so that the settings can be read before they decide about the data. The cluster serves no client, so each step can be
 * repeated.
 */
record RecoveryPreparation(RestoreRun at, boolean isIsolated) {
    RestoreRun.Checked run() {
        requireAwaited();
        Map<String, String> marks = new Marks(cluster()).all();
        Optional<SnapshotInfo> snapshot = cluster()
                .require(api -> api.snapshot(at.place().repository(), at.place().snapshot()));
        if (RestoreMark.showsSuccess(at.restore(), marks) || snapshot.isEmpty()) {
            return at.check(Set.of()); // The Restore ends with that, and the indices stay.
        }
        at.awaitNodes();
        Optional<StandbyCopy> standby = StandbyCopy.of(at);
        standby.ifPresent(StandbyCopy::requireOwnData);
        new ClusterSettingOverrides(cluster()).removeBlocking();
        if (standby.isEmpty()) {
            new FailedAttempts(at).remove(marks, snapshot.get());
        }
        RecoveryPause.begin(cluster(), at.isCopy());
        RestoreRun.Checked first = check(SnapshotNotes.NONE, RecoveryChanges.NONE);
        if (!first.hasPassed()) {
            return first;
        }

        standby.ifPresent(copy -> copy.prepareFor(snapshot.get()));
        ClusterTuning tuning = tuning();
        if (!Features.of(at.spec()).isEmpty()) {
            TemporaryChanges.tune(at, tuning);
        }
        RecoveredFeatures features = new RecoveredFeatures(at, snapshot.get());
        List<String> overridden = restoreState(features, marks, tuning);
        standby.ifPresent(StandbyCopy::holdPause);
        RecoveryChanges restored = features.await();
        Optional<SnapshotNotes> found = SnapshotNotes.in(snapshot.get().metadata(), new Marks(cluster()).all());
        SnapshotNotes notes = found.orElse(SnapshotNotes.NONE);
        awaitMounts(notes, first.result().record());
        RestoreRun.Checked checked = check(notes, restored);
        standby.filter(copy -> checked.hasPassed()).ifPresent(copy -> copy.removeBlocksAndAliases(snapshot.get()));
        RestoreRecord record = checked.result().record();
        return checked.with(coverage -> coverage.tuning(tuning.with(RecoveryPause.ONLY_PRIMARIES))
                .system(restored.features().values().stream()
                        .flatMap(List::stream)
                        .sorted()
                        .toList())
                .systemBefore(first.result().record().coverage().systemBefore())
                .recovery(record.coverage().recovery().toBuilder()
                        .cluster(overridden)
                        .closed(notes.closed().stream()
                                .filter(record.targets()::containsKey)
                                .toList())
                        .remark(remark(found, checked.facts()))
                        .build()));
    }

    /**
     * The cluster settings for the time of the copy. The limit on the recovery rate is lifted, because no client needs
     * protection yet. An earlier try can have lifted it before it had a record, so an unlimited transient rate is
     * treated as the operator's own, and is removed at the end.
     */
    private ClusterTuning tuning() {
        Map<String, JsonNode> temporary =
                new TreeMap<>(cluster().require(DataApi::storedSettings).temporary());
        temporary.remove(RecoveryRate.SETTING, new TextNode(RecoveryRate.UNLIMITED.text()));
        return TemporaryChanges.tuningFor(at, new StoredSettings(Map.of(), temporary), true);
    }

    private void requireAwaited() {
        if (!at.references().isAwaited(at.restore())) {
            throw new FailedException(
                    RestoreReason.PutBack,
                    "its cluster no longer waits for this Restore. No index was restored. Delete it");
        }
    }

    /**
     * Runs the preflight check, and leaves out hidden data that an obstacle names. A message lists only some names, so
     * the check is repeated.
     */
    private RestoreRun.Checked check(SnapshotNotes notes, RecoveryChanges before) {
        RestoreFacts facts =
                RestoreFactsReader.read(cluster(), at.place(), notes.mounts().keySet());
        ModuleIndices ofModules = ModuleIndices.in(facts);
        Optional<StandbyCopyRule> standby = StandbyCopy.of(at).map(copy -> new StandbyCopyRule(facts));
        RestoreFacts others =
                standby.map(StandbyCopyRule::withoutCopy).orElse(facts).ignoring(ofModules.names());
        RecoveryChanges changes = before;
        Set<String> leftOut = new HashSet<>();
        while (true) {
            RestoreRun.Checked checked = withLastingObstacles(at.check(others.without(leftOut)));
            Map<String, String> hidden = dispensable(checked);
            int known = leftOut.size();
            for (Obstacle why : checked.result().obstacles()) {
                for (String name : DispensableRule.namedIn(why.message(), hidden)) {
                    leftOut.add(name);
                    changes = changes.with(LeftOut.ofData(name, why.message()));
                }
            }
            if (leftOut.size() == known) {
                RestoreRecord planned = checked.result().record();
                RestoreRecord record = standby.map(rule -> rule.overwrittenBy(planned))
                        .orElseGet(() -> ofModules.overwrittenBy(planned))
                        .with(changes.toBuilder().hidden(hidden).build());
                return checked.with(isIsolated ? record : ModuleIndices.withSkippedLeftOut(record));
            }
        }
    }

    /**
     * Drops the obstacles that the recovery overcomes itself: it removes allocation filters later, and waits until
     * mounted indices can be mounted.
     */
    private static RestoreRun.Checked withLastingObstacles(RestoreRun.Checked checked) {
        return checked.with(checked.result().obstacles().stream()
                .filter(why -> why.reason() != RestoreReason.NoMatchingNode
                        && why.reason() != RestoreReason.MountedSnapshotMissing)
                .toList());
    }

    /**
     * The hidden indices that the recovery may leave out if they fail. A drill may leave out none, because it must
     * prove the whole snapshot.
     */
    private Map<String, String> dispensable(RestoreRun.Checked checked) {
        if (isIsolated) {
            return Map.of();
        }
        return checked.facts()
                .snapshot()
                .map(snapshot -> DispensableRule.hiddenData(
                        checked.result().record(), snapshot, new StreamMembers(snapshot, at.counts())))
                .orElse(Map.of());
    }

    /**
     * Restores the global state and the features, and returns the cluster settings that were overridden. The global
     * state replaces all {@link Marks}, so those about damaged snapshots are written again: only they are newer than
     * the snapshot. Those of a standby can come from an earlier snapshot, so they replace none.
     */
    private List<String> restoreState(RecoveredFeatures features, Map<String, String> marks, ClusterTuning tuning) {
        if (!at.spec().includeGlobalState()) {
            features.start();
            return List.of();
        }
        if (isIsolated) {
            Isolation.SETTINGS.forEach(
                    (key, value) -> cluster().ask(api -> api.putTransientSettings(Map.of(key, Optional.of(value)))));
        }
        features.start();
        List<String> overridden = new ClusterSettingOverrides(cluster()).override(tuning.changedRate(), at.isCopy());
        if (isIsolated || (at.isCopy() && !at.references().includesSecurity(at.restore()))) {
            overridden.addAll(new ClusterSettingOverrides(cluster()).removeAddresses());
        }
        Set<String> newer =
                at.restore().belongsToStandby() ? new Marks(cluster()).all().keySet() : Set.of();
        marks.keySet().stream()
                .filter(name -> name.startsWith(DoubtMarks.PREFIX) && !newer.contains(name))
                .forEach(name -> new Marks(cluster()).write(name, marks.get(name)));
        return overridden;
    }

    /**
     * Waits until the cluster has the license and the repositories that the mounted indices need. Without them, such an
     * index gets no node.
     */
    private void awaitMounts(SnapshotNotes notes, RestoreRecord record) {
        Map<String, Mount> mounts =
                new TreeMap<>(at.counts().map(Counts::mounts).orElse(notes.mounts()));
        mounts.keySet().retainAll(record.targets().keySet());
        mounts.keySet().removeAll(record.dispensable().keySet());
        while (!mounts.isEmpty() && at.spec().mountedIndices() != RestoreSpec.MountedIndices.Skip) {
            List<String> problems = new MountCheck(mounts)
                    .problems(cluster().ask(DataApi::features).license(), RestoreFactsReader.repositories(cluster()));
            if (problems.isEmpty()) {
                return;
            }
            at.waitFor(new Obstacle(
                    RestoreReason.MountedSnapshotMissing,
                    problems.getFirst()
                            + ". To do without these indices, remove spec.restoreFrom, set readOnly: true in the repository,"
                            + " and restore the others by hand"));
            requireAwaited();
            RecoveryPause.begin(cluster(), at.isCopy()); // The nodes can be restarted meanwhile.
        }
    }

    private static String remark(Optional<SnapshotNotes> notes, RestoreFacts facts) {
        if (notes.isEmpty()) {
            return "It is not known which indices were closed: all are open now";
        }
        String type = notes.get().license();
        if (type == null
                || !facts.features()
                        .flatMap(ClusterFeatures::license)
                        .orElse("basic")
                        .equals("basic")) {
            return null;
        }
        return "The license (" + ShortText.of(type, 20)
                + ") is in no snapshot: install it again, with spec.license.secretName";
    }

    private TargetCluster cluster() {
        return at.cluster();
    }
}
