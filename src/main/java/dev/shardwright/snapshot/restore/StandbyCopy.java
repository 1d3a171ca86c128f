package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasAction;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.snapshot.recovery.StandbyPause;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.UnchangedStandbyRule;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import dev.shardwright.snapshot.restore.plan.preflight.StandbyCopyRule;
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
 * {@link StandbyCopyRule}, and each can be repeated.
 */
record StandbyCopy(RestoreRun at) {
    private static final String WHY = "the standby follows a snapshot that does not have it in this form";

    /** The name of the mark with the digest of the copies after the last refresh. */
    private static final String FINGERPRINT = "standby-indices";

    static Optional<StandbyCopy> of(RestoreRun at) {
        return at.restore().belongsToStandby() ? Optional.of(new StandbyCopy(at)) : Optional.empty();
    }

    /**
     * Whether the cluster has served no client. Only it can show that: new claims can be bound to old volumes, and
     * Kubernetes can be set back to a time before the promotion.
     */
    boolean hasOnlyOwnData() {
        return StandbyPause.isHeld(cluster()) || rule().facts().hasNoUserData();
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
                cluster().require(api -> api.shardCounts(at.place().repository(), snapshot.name()));
        if (rule().needsResetOfFeatures(StandbyPause.features(cluster()), Features.of(at.spec()), snapshot)) {
            new FailedAttempts(at).resetFeaturesFor(snapshot);
        }
        holdPause();
        mark(new RestoreMark(snapshot.name(), null, false, null, null, null, null));
        StandbyCopyRule rule = rule();
        List<DataStreamInfo> streams = rule.streamsInTheWay(snapshot, shards);
        List<String> indices = rule.indicesInTheWay(snapshot, shards);
        rule.copies().stream()
                .filter(index -> indices.contains(index.name())
                        || streams.stream().anyMatch(stream -> stream.all().contains(index.name())))
                .forEach(new RestoredIndices(cluster())::unblock);
        streams.forEach(stream -> cluster().deleteDataStream(stream.name(), WHY));
        indices.forEach(index -> cluster().deleteIndex(index, WHY));
        if (at.spec().includeGlobalState()) {
            cluster().delete("the legacy templates", WHY, DataApi::deleteLegacyTemplates);
        }
    }

    /** Removes the blocks and aliases that are in the way. It runs just before the request that brings them back. */
    void removeBlocksAndAliases(SnapshotInfo snapshot) {
        StandbyCopyRule rule = rule();
        rule.copies().forEach(new RestoredIndices(cluster())::unblock);
        List<AliasAction> aliases = rule.aliasesInTheWay(snapshot);
        if (!aliases.isEmpty()) {
            cluster().require(api -> api.changeAliases(aliases));
        }
    }

    /**
     * Closes the copies that the restore overwrites, with few requests. Those that stay open then get a request each,
     * which shows the cause.
     */
    void closeTogether(Set<String> indices) {
        cluster().attempt(api -> api.closeAll(indices.stream().sorted().toList()));
    }

    /**
     * Waits until no index is being restored. Elasticsearch goes on after a Restore has failed or was deleted, and
     * closes no index that it still copies.
     */
    private void awaitEarlierCopy() {
        List<String> names = rule().copies().stream().map(IndexDetails::name).toList();
        while (!names.isEmpty()) {
            Set<String> copying =
                    new RestoreProgress(cluster().ask(api -> api.existingShardStates(names)), List.of()).copying();
            if (copying.isEmpty()) {
                return;
            }
            at.waitFor(new Obstacle(
                    RestoreReason.Checking, "an earlier restore still copies " + ShortList.of(copying, 3)));
        }
    }

    /** Holds the pause, and stops Watcher in a refresh: a watch would call the same systems as at the first site. */
    void holdPause() {
        if (at.restore().refreshesStandby()) {
            cluster().require(api -> api.runWatches(false));
        }
        StandbyPause.hold(cluster(), Features.of(at.spec()));
    }

    void removeOthersThan(RestoreRecord record) {
        List<IndexDetails> left = rule().leftOver(record.targets().keySet());
        if (!left.isEmpty()) {
            requireOwnData();
            new RestoredIndices(cluster()).delete(left, WHY);
        }
    }

    /** Records in the cluster which backup it has, and its indices, for a promotion without another restore. */
    void markAsComplete(RestoreRecord record) {
        fingerprint(new UnchangedStandbyRule(rule().copies()))
                .ifPresent(digest -> new Marks(cluster()).write(FINGERPRINT, digest));
        mark(new RestoreMark(
                record.place().snapshot(),
                at.restore().getStatus().startedAt(),
                true,
                null,
                true,
                true,
                record.leftOut().isEmpty() ? null : true));
    }

    /** Writes the one mark that all refreshes share. */
    private void mark(RestoreMark mark) {
        new Marks(cluster()).write(markName(), PackedJson.pack(mark));
    }

    /** Whether the cluster is as this refresh has left it, and has all primary shards. It changes nothing. */
    boolean isUnchangedSince(Restore refresh, RestoreRecord record) {
        Map<String, String> marks = new Marks(cluster()).all();
        boolean isLast = Mark.named(marks, markName(), RestoreMark.class)
                .content()
                .known()
                .filter(mark -> Boolean.TRUE.equals(mark.succeeded())
                        && refresh.getSpec().snapshot().equals(mark.snapshot())
                        && refresh.getStatus().startedAt().equals(mark.startedAt()))
                .isPresent();
        if (!isLast || !StandbyPause.isHeld(cluster())) {
            return false;
        }
        UnchangedStandbyRule rule = new UnchangedStandbyRule(rule().copies());
        List<String> all = Stream.concat(
                        rule.copies().stream().map(IndexDetails::name), record.coverage().system().stream())
                .toList();
        return rule.canServe(record, new RestoreProgress(cluster().ask(api -> api.existingShardStates(all)), List.of()))
                && fingerprint(rule)
                        .filter(digest -> digest.equals(marks.get(FINGERPRINT)))
                        .isPresent();
    }

    /** The digest of the copies; empty if Elasticsearch does not report their operations. */
    private Optional<String> fingerprint(UnchangedStandbyRule rule) {
        List<String> readable = rule.copies().stream()
                .filter(index -> index.open() && !RestoredIndices.blocks(index).contains(RestoredIndices.METADATA))
                .map(IndexDetails::name)
                .toList();
        return readable.isEmpty()
                ? Optional.of(rule.fingerprint(Map.of()))
                : cluster().attempt(api -> api.operations(readable)).map(rule::fingerprint);
    }

    private String markName() {
        return "restore-" + Restore.recoveryPrefix(clusterName()) + "refresh";
    }

    private StandbyCopyRule rule() {
        return new StandbyCopyRule(RestoreFactsReader.ofCluster(cluster()));
    }

    private String clusterName() {
        return at.spec().clusterRef().name();
    }

    private TargetCluster cluster() {
        return at.cluster();
    }
}
