package dev.shardwright.snapshot.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.snapshot.LeftOut;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.base.elasticsearch.cluster.ClusterFeatures;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.elasticsearch.content.StoredSettings;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.snapshot.recovery.plan.DispensableRule;
import dev.shardwright.snapshot.recovery.plan.ModuleIndices;
import dev.shardwright.snapshot.recovery.plan.RecoveryRecord;
import dev.shardwright.snapshot.recovery.plan.StandbyIndicesRule;
import dev.shardwright.snapshot.repository.DoubtMarks;
import dev.shardwright.snapshot.restore.RestoreFactsReader;
import dev.shardwright.snapshot.restore.TemporaryChanges;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.preflight.MountCheck;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import dev.shardwright.snapshot.restore.plan.preflight.PreflightCheck;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreFacts;
import dev.shardwright.snapshot.restore.plan.record.ClusterTuning;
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
record RecoveryPreparation(AttemptRun at) {
    PreflightCheck.Result run() {
        requireAwaited();
        Map<String, String> marks = new Marks(at.cluster()).all();
        Optional<SnapshotInfo> snapshot = at.cluster()
                .require(api -> api.snapshot(at.place().repository(), at.place().snapshot()));
        if (RestoreMark.showsSuccess(at.restore(), marks) || snapshot.isEmpty()) {
            return at.check(Set.of()); // The Restore ends with that, and the indices stay.
        }
        at.awaitNodes();
        Optional<StandbyIndices> standby = at.standby();
        standby.ifPresent(StandbyIndices::requireOwnData);
        new ClusterSettingOverrides(at.cluster()).removeBlocking();
        if (standby.isEmpty()) {
            new FailedAttempts(at).remove(marks, snapshot.get());
        }
        RecoveryPause.begin(at.cluster(), at.isBesideOriginal());
        PreflightCheck.Result first = check(SnapshotNotes.NONE, RecoveryRecord.NONE);
        if (!first.hasPassed()) {
            return first;
        }

        standby.ifPresent(own -> own.prepareFor(snapshot.get()));
        ClusterTuning tuning = tuning();
        if (!Features.of(at.spec()).isEmpty()) {
            TemporaryChanges.tune(at, tuning);
        }
        RecoveredFeatures features = new RecoveredFeatures(at, snapshot.get());
        List<String> overridden = restoreState(features, marks, tuning);
        standby.ifPresent(StandbyIndices::holdPause);
        RecoveryRecord restored = features.await();
        Optional<SnapshotNotes> found = SnapshotNotes.in(snapshot.get().metadata(), new Marks(at.cluster()).all());
        SnapshotNotes notes = found.orElse(SnapshotNotes.NONE);
        awaitMounts(notes, first.record());
        PreflightCheck.Result checked = check(notes, restored);
        standby.filter(own -> checked.hasPassed()).ifPresent(own -> own.removeBlocksAndAliases(snapshot.get()));
        RestoreRecord record = checked.record();
        RecoveryRecord recovery = RecoveryRecord.in(record).toBuilder()
                .cluster(overridden)
                .closed(notes.closed().stream()
                        .filter(record.targets()::containsKey)
                        .toList())
                .remark(remark(found, checked.facts()))
                .build();
        return checked.with(
                recovery.into(record).with(coverage -> coverage.tuning(tuning.with(RecoveryPause.ONLY_PRIMARIES))
                        .system(restored.features().values().stream()
                                .flatMap(List::stream)
                                .sorted()
                                .toList())
                        .systemBefore(first.record().coverage().systemBefore())));
    }

    /**
     * The cluster settings for the time of the copy. The limit on the recovery rate is lifted, because no client needs
     * protection yet. An earlier try can have lifted it before it had a record, so an unlimited transient rate is
     * treated as the operator's own, and is removed at the end.
     */
    private ClusterTuning tuning() {
        Map<String, JsonNode> temporary =
                new TreeMap<>(at.cluster().require(DataApi::storedSettings).temporary());
        temporary.remove(RecoveryRate.SETTING, new TextNode(RecoveryRate.UNLIMITED.text()));
        return TemporaryChanges.tuningFor(at, new StoredSettings(Map.of(), temporary), true);
    }

    private void requireAwaited() {
        if (!at.isAwaited()) {
            throw new FailedException(
                    RestoreReason.PutBack,
                    "its cluster no longer waits for this Restore. No index was restored. Delete it");
        }
    }

    /**
     * Runs the preflight check, and leaves out hidden data that an obstacle names. A message lists only some names, so
     * the check is repeated.
     */
    private PreflightCheck.Result check(SnapshotNotes notes, RecoveryRecord before) {
        RestoreFacts facts =
                RestoreFactsReader.read(at.cluster(), at.place(), notes.mounts().keySet());
        ModuleIndices ofModules = ModuleIndices.in(facts);
        Optional<StandbyIndicesRule> standby = at.standby().map(own -> new StandbyIndicesRule(facts));
        RestoreFacts others =
                standby.map(StandbyIndicesRule::ofNewCluster).orElse(facts).ignoring(ofModules.names());
        RecoveryRecord changes = before;
        Set<String> leftOut = new HashSet<>();
        while (true) {
            PreflightCheck.Result checked = withLastingObstacles(at.check(at.spec(), others.without(leftOut)));
            Map<String, String> hidden = dispensable(checked);
            int known = leftOut.size();
            for (Obstacle why : checked.obstacles()) {
                for (String name : DispensableRule.namedIn(why.message(), hidden)) {
                    leftOut.add(name);
                    changes = changes.with(LeftOut.ofData(name, why.message()));
                }
            }
            if (leftOut.size() == known) {
                RestoreRecord planned = checked.record();
                List<IndexDetails> overwritten =
                        standby.map(StandbyIndicesRule::restored).orElse(ofModules.indices()).stream()
                                .filter(index -> planned.targets().containsKey(index.name()))
                                .toList();
                RestoreRecord record =
                        changes.toBuilder().hidden(hidden).build().into(planned.overwriting(overwritten));
                return checked.with(at.terms().isIsolated() ? record : ModuleIndices.withSkippedLeftOut(record));
            }
        }
    }

    /**
     * Drops the obstacles that the recovery overcomes itself: it removes allocation filters later, and waits until
     * mounted indices can be mounted.
     */
    private static PreflightCheck.Result withLastingObstacles(PreflightCheck.Result checked) {
        return checked.with(checked.obstacles().stream()
                .filter(why -> why.reason() != RestoreReason.NoMatchingNode
                        && why.reason() != RestoreReason.MountedSnapshotMissing)
                .toList());
    }

    /**
     * The hidden indices that the recovery may leave out if they fail. A drill may leave out none, because it must
     * prove the whole snapshot.
     */
    private Map<String, String> dispensable(PreflightCheck.Result checked) {
        if (at.terms().isIsolated()) {
            return Map.of();
        }
        return checked.facts()
                .snapshot()
                .map(snapshot -> DispensableRule.hiddenData(
                        checked.record(), snapshot, new StreamMembers(snapshot, at.counts())))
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
        if (at.terms().isIsolated()) {
            Isolation.SETTINGS.forEach(
                    (key, value) -> at.cluster().ask(api -> api.putTransientSettings(Map.of(key, Optional.of(value)))));
        }
        features.start();
        List<String> overridden =
                new ClusterSettingOverrides(at.cluster()).override(tuning.changedRate(), at.isBesideOriginal());
        if (at.terms().isIsolated() || (at.isBesideOriginal() && !at.includesSecurity())) {
            overridden.addAll(new ClusterSettingOverrides(at.cluster()).removeAddresses());
        }
        Set<String> newer =
                at.standby().isPresent() ? new Marks(at.cluster()).all().keySet() : Set.of();
        marks.keySet().stream()
                .filter(name -> name.startsWith(DoubtMarks.PREFIX) && !newer.contains(name))
                .forEach(name -> new Marks(at.cluster()).write(name, marks.get(name)));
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
        mounts.keySet().removeAll(RecoveryRecord.in(record).hidden().keySet());
        while (!mounts.isEmpty() && at.spec().mountedIndices() != RestoreSpec.MountedIndices.Skip) {
            List<String> problems = new MountCheck(mounts)
                    .problems(
                            at.cluster().ask(DataApi::features).license(),
                            RestoreFactsReader.repositories(at.cluster()));
            if (problems.isEmpty()) {
                return;
            }
            at.waitFor(new Obstacle(
                    RestoreReason.MountedSnapshotMissing,
                    problems.getFirst()
                            + ". To do without these indices, remove spec.restoreFrom, set readOnly: true in the repository,"
                            + " and restore the others by hand"));
            requireAwaited();
            RecoveryPause.begin(at.cluster(), at.isBesideOriginal()); // The nodes can be restarted meanwhile.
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
}
