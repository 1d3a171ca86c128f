package dev.shardwright.snapshot.recovery;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasAction;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.kubernetes.DecisionLog;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.cluster.recovery.plan.AttemptKind;
import dev.shardwright.snapshot.recovery.plan.RecoveryRecord;
import dev.shardwright.snapshot.recovery.plan.StandbyIndicesRule;
import dev.shardwright.snapshot.restore.RestoreFactsReader;
import dev.shardwright.snapshot.restore.RestoredIndices;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.select.Features;
import dev.shardwright.snapshot.steps.Mark;
import dev.shardwright.snapshot.steps.Marks;
import dev.shardwright.snapshot.verification.PackedJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The steps in which a Restore of a standby differs from another attempt of a recovery. They follow the
 * {@link StandbyIndicesRule}, and each can be repeated.
 */
record StandbyIndices(AttemptRun at) {
    private static final String WHY = "the standby follows a snapshot that does not have it in this form";

    /** The name of the mark with the digest of the restored indices after the last refresh. */
    private static final String FINGERPRINT = "standby-indices";

    /**
     * Whether the cluster has served no client. Only it can show that: new claims can be bound to old volumes, and
     * Kubernetes can be set back to a time before the promotion.
     */
    boolean hasOnlyOwnData() {
        return StandbyPause.isHeld(at.cluster()) || rule().facts().hasNoUserData();
    }

    void requireOwnData() {
        if (!hasOnlyOwnData()) {
            Remedies remedies = new Remedies(at.restore().getMetadata().getNamespace(), clusterName());
            throw new FailedException(
                    RestoreReason.IndexConflict,
                    new Message(
                            "this cluster has indices that may have writes of clients, so nothing was changed",
                            "To serve them, remove spec.restoreFrom, and set readOnly: true in the repository. To lose them, run both commands, and apply the cluster again",
                            remedies.deletionWithClaims("To lose them")));
        }
    }

    /**
     * Deletes what a restore of this snapshot cannot replace. It runs after the checks, so a snapshot that cannot be
     * restored leaves the data as it is.
     */
    void prepareFor(SnapshotInfo snapshot) {
        awaitEarlierCopy();
        Map<String, Integer> shards =
                at.cluster().require(api -> api.shardCounts(at.place().repository(), snapshot.name()));
        if (rule().needsResetOfFeatures(StandbyPause.features(at.cluster()), Features.of(at.spec()), snapshot)) {
            new FailedAttempts(at).resetFeaturesFor(snapshot);
        }
        holdPause();
        mark(new RestoreMark(snapshot.name(), null, false, null, null, null, null));
        StandbyIndicesRule rule = rule();
        List<DataStreamInfo> streams = rule.streamsInTheWay(snapshot, shards);
        List<String> indices = rule.indicesInTheWay(snapshot, shards);
        rule.restored().stream()
                .filter(index -> indices.contains(index.name())
                        || streams.stream().anyMatch(stream -> stream.all().contains(index.name())))
                .forEach(new RestoredIndices(at.cluster())::unblock);
        streams.forEach(stream -> at.cluster().deleteDataStream(stream.name(), WHY));
        indices.forEach(index -> at.cluster().deleteIndex(index, WHY));
        if (at.spec().includeGlobalState()) {
            at.cluster().delete("the legacy templates", WHY, DataApi::deleteLegacyTemplates);
        }
    }

    /** Removes the blocks and aliases that are in the way. It runs just before the request that brings them back. */
    void removeBlocksAndAliases(SnapshotInfo snapshot) {
        StandbyIndicesRule rule = rule();
        rule.restored().forEach(new RestoredIndices(at.cluster())::unblock);
        List<AliasAction> aliases = rule.aliasesInTheWay(snapshot);
        if (!aliases.isEmpty()) {
            at.cluster().require(api -> api.changeAliases(aliases));
        }
    }

    /**
     * Waits until no index is being restored. Elasticsearch goes on after a Restore has failed or was deleted, and
     * closes no index that it still copies.
     */
    private void awaitEarlierCopy() {
        List<String> names = rule().restored().stream().map(IndexDetails::name).toList();
        while (!names.isEmpty()) {
            Set<String> copying =
                    new RestoreProgress(at.cluster().ask(api -> api.existingShardStates(names)), List.of()).copying();
            if (copying.isEmpty()) {
                return;
            }
            at.waitFor(new Obstacle(
                    RestoreReason.Checking, "an earlier restore still copies " + ShortList.of(copying, 3)));
        }
    }

    /** Holds the pause, and stops Watcher in a refresh: a watch would call the same systems as at the first site. */
    void holdPause() {
        if (at.kind() == AttemptKind.REFRESH) {
            at.cluster().require(api -> api.runWatches(false));
        }
        StandbyPause.hold(at.cluster(), Features.of(at.spec()));
    }

    void removeOthersThan(Set<String> restored) {
        List<IndexDetails> left = rule().leftOver(restored);
        if (!left.isEmpty()) {
            requireOwnData();
            new RestoredIndices(at.cluster()).delete(left, WHY);
        }
    }

    /** Records in the cluster which backup it has, and its indices, for a promotion without another restore. */
    void markAsComplete(RestoreRecord record) {
        fingerprint(rule()).ifPresent(digest -> new Marks(at.cluster()).write(FINGERPRINT, digest));
        mark(new RestoreMark(
                record.place().snapshot(),
                at.status().startedAt(),
                true,
                null,
                true,
                true,
                RecoveryRecord.in(record).leftOut().isEmpty() ? null : true));
    }

    /** Writes the one mark that all refreshes share. */
    private void mark(RestoreMark mark) {
        new Marks(at.cluster()).write(markName(), PackedJson.pack(mark));
    }

    /** Lets a promotion skip to its last step if the refresh that it names has restored the same, and nothing has changed. */
    void continueUnchangedRefresh() {
        String namespace = at.restore().getMetadata().getNamespace();
        Optional<Restore> refresh = Labels.annotation(at.restore(), Restore.CONTINUES)
                .flatMap(name -> at.references().kubernetes().live(Restore.class, namespace, name))
                .filter(found -> found.hasFinished() && found.getSpec().equals(at.spec()));
        if (refresh.isEmpty()) {
            return;
        }
        String name = "Restore " + refresh.get().getMetadata().getName();
        Optional<RestoreRecord> record = RestoreRecord.of(refresh.get().getStatus());
        record.map(RestoreRecord::place).ifPresent(at::choose);
        if (record.isPresent() && at.isAwaited() && isUnchangedSince(refresh.get(), record.get())) {
            DecisionLog.write("continues " + name, "the indices of the standby have not changed since");
            at.run().write(at.report().continuing(refresh.get().getStatus(), "the standby already has this snapshot"));
        } else {
            DecisionLog.write(
                    "restores the snapshot of " + name + " again",
                    "an index of the standby has changed since, lacks a shard, or is mounted");
        }
    }

    /** Whether the cluster is as this refresh has left it, and has all primary shards. It changes nothing. */
    private boolean isUnchangedSince(Restore refresh, RestoreRecord record) {
        Map<String, String> marks = new Marks(at.cluster()).all();
        boolean isLast = Mark.named(marks, markName(), RestoreMark.class)
                .content()
                .known()
                .filter(mark -> Boolean.TRUE.equals(mark.succeeded())
                        && refresh.getSpec().snapshot().equals(mark.snapshot())
                        && refresh.getStatus().startedAt().equals(mark.startedAt()))
                .isPresent();
        if (!isLast || !StandbyPause.isHeld(at.cluster())) {
            return false;
        }
        StandbyIndicesRule rule = rule();
        List<String> all = Stream.concat(
                        rule.restored().stream().map(IndexDetails::name), record.coverage().system().stream())
                .toList();
        return rule.canServe(
                        record, new RestoreProgress(at.cluster().ask(api -> api.existingShardStates(all)), List.of()))
                && fingerprint(rule)
                        .filter(digest -> digest.equals(marks.get(FINGERPRINT)))
                        .isPresent();
    }

    /** The digest of the restored indices; empty if Elasticsearch does not report their operations. */
    private Optional<String> fingerprint(StandbyIndicesRule rule) {
        List<String> readable = rule.restored().stream()
                .filter(index -> index.open() && !RestoredIndices.blocks(index).contains(RestoredIndices.METADATA))
                .map(IndexDetails::name)
                .toList();
        return readable.isEmpty()
                ? Optional.of(rule.fingerprint(Map.of()))
                : at.cluster().attempt(api -> api.operations(readable)).map(rule::fingerprint);
    }

    private String markName() {
        return "restore-" + Restore.recoveryPrefix(clusterName()) + "refresh";
    }

    private StandbyIndicesRule rule() {
        return new StandbyIndicesRule(RestoreFactsReader.ofCluster(at.cluster()));
    }

    private String clusterName() {
        return at.spec().clusterRef().name();
    }
}
