package dev.shardwright.snapshot.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.LeftOut;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.cluster.AllocationFilters;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.snapshot.recovery.plan.DispensableRule;
import dev.shardwright.snapshot.recovery.plan.RecoveryRecord;
import dev.shardwright.snapshot.restore.RestoreEvidence;
import dev.shardwright.snapshot.restore.RestoreStarter;
import dev.shardwright.snapshot.restore.RestoredIndices;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.select.DependentPipelines;
import dev.shardwright.snapshot.restore.plan.select.Features;
import dev.shardwright.snapshot.steps.TransferProgress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Restores the global state and the features of a recovery in one request. Nodes build pipelines and deploy models as soon as the
 * global state arrives, and do not try again when the indices of these follow. Each step can be repeated.
 */
final class RecoveredFeatures {
    static final String BUILT_TOO_EARLY = "the nodes may have built its pipelines before its indices were back";

    private static final String BEING_RESTORED =
            "a refresh of this standby has not restored this pipeline: put it again";

    private final AttemptRun at;
    private final SnapshotInfo snapshot;
    private final RestoreRecord nothing;

    /** The features that are not left out, with their indices. */
    private final Map<String, List<String>> features = new TreeMap<>();

    private final Set<String> repeated = new HashSet<>();
    private RecoveryRecord changes = RecoveryRecord.NONE;

    RecoveredFeatures(AttemptRun at, SnapshotInfo snapshot) {
        this.at = at;
        this.snapshot = snapshot;
        this.nothing = RestoreRecord.withoutIndices(at.place());
        Features.of(at.spec())
                .forEach(feature ->
                        features.put(feature, snapshot.indicesByFeature().getOrDefault(feature, List.of())));
    }

    /**
     * Starts the restore of the global state and the features. A refusal need not name its cause, so after one each
     * dispensable feature is tried alone, before the global state. None is requested twice: version 7.17 refuses a
     * system data stream that exists.
     */
    void start() {
        boolean global = at.spec().includeGlobalState();
        if (global && features.containsKey(Features.ENRICH) && !removeEnrichingPipelines()) {
            changes = changes.with(LeftOut.ofFeature(Features.ENRICH, BUILT_TOO_EARLY));
        }
        if (send(global, features.keySet()).isEmpty()) {
            return;
        }
        Set<String> needed = new TreeSet<>();
        for (String feature : List.copyOf(features.keySet())) {
            if (isDispensable(feature)) {
                restoreAlone(feature);
            } else {
                needed.add(feature);
            }
        }
        RestoreStarter.requireUnless(at, nothing, request(global, needed), why -> false);
    }

    /**
     * Removes the pipelines that enrich documents, and returns whether none is left. A node builds a pipeline again
     * only if its definition changes, so those of an earlier attempt must go before the global state brings them back.
     * One that an index of a standby uses cannot be deleted, and gets another definition.
     */
    private boolean removeEnrichingPipelines() {
        Optional<Map<String, JsonNode>> all = at.cluster().attempt(DataApi::pipelines);
        boolean areGone = all.isPresent();
        for (String name : new DependentPipelines(all.orElse(Map.of())).enriching()) {
            areGone &= at.cluster()
                    .attempt(api -> TargetCluster.logDeletion(
                            "pipeline " + name,
                            "the recovery restores it with its enrich index",
                            api.deletePipeline(name)))
                    .or(() -> at.standby().isPresent()
                            ? at.cluster().attempt(api -> api.putFailingPipeline(name, BEING_RESTORED))
                            : Optional.empty())
                    .isPresent();
        }
        return areGone;
    }

    /** Waits for the shards, so that the synonyms are there before the first index that reads them. */
    RecoveryRecord await() {
        String since = Timestamps.text(at.run().now());
        Set<String> open = new TreeSet<>(features.keySet());
        while (!open.isEmpty()) {
            List<String> indices = open.stream()
                    .flatMap(feature -> features.get(feature).stream())
                    .toList();
            RestoreProgress all =
                    new RestoreProgress(at.cluster().ask(api -> api.existingShardStates(indices)), List.of());
            open.removeIf(feature -> hasEnded(feature, all.only(features.get(feature)::contains)));
            if (!open.isEmpty()) {
                at.run()
                        .progress(at.report()
                                .waiting(
                                        RestoreReason.Checking,
                                        "restoring the features " + ShortList.of(open) + " before the indices"));
                at.run().sleep(TransferProgress.pollInterval(since, at.run().now()));
            }
        }
        return changes.toBuilder().features(features).build();
    }

    /**
     * Whether the restore of a feature has ended. A failed one may be started again here, or be left out. If a feature
     * that is needed has failed, the progress of the whole restore shows that.
     */
    private boolean hasEnded(String feature, RestoreProgress progress) {
        if (!progress.copying().isEmpty()) {
            return false;
        }
        Optional<String> failure = progress.firstFailure();
        if (failure.isEmpty() || (progress.error().isPresent() && !isDispensable(feature))) {
            return true;
        }
        // A cluster setting that has blocked the first try is gone by now.
        if (at.awaitNodes() || repeated.add(feature) || findsBlockingSettings(progress.refused())) {
            return !restoreAlone(feature);
        }
        boolean isForNextAttempt = progress.error()
                .filter(error -> DispensableRule.isForNextAttempt(error.origin(), at.restore(), changes))
                .isPresent();
        if (isDispensable(feature) && !isForNextAttempt) {
            progress.error().ifPresent(error -> evidence()
                    .unreadable(error.origin(), snapshot, progress.unfinished(), error.text()));
            leaveOut(
                    feature,
                    progress.error().map(RestoreProgress.ShardError::text).orElse(failure.get()) + ". "
                            + afterFailure(feature, progress));
        }
        return true;
    }

    private boolean findsBlockingSettings(Set<String> refused) {
        BlockingSettingsRule rule = new BlockingSettingsRule(at.cluster().ask(DataApi::featuresOfNodes));
        Map<String, Map<String, String>> before = changes.removed();
        for (IndexDetails index : new RestoredIndices(at.cluster()).read(refused)) {
            Map<String, String> found = rule.ofRefused(index);
            changes = found.isEmpty() ? changes : changes.without(index.name(), found);
        }
        return !changes.removed().equals(before);
    }

    /**
     * Starts the failed shards of a feature empty, and returns a sentence about their state. The operator may not
     * delete system indices, and a red one would spoil each later snapshot. Those of enrich stay red: its pipelines
     * would otherwise accept documents, and add nothing to them.
     */
    private String afterFailure(String feature, RestoreProgress progress) {
        Optional<String> node = at.cluster()
                .ask(DataApi::featuresOfNodes)
                .nodesFor(Map.of(AllocationFilters.TIERS, "data_content"))
                .map(holder -> holder.attributes().get("_name"))
                .findFirst();
        boolean areEmpty = node.isPresent()
                && !feature.equals(Features.ENRICH)
                && progress.inactive().stream().allMatch(shard -> at.cluster()
                        .attempt(api ->
                                api.startEmptyShard(shard.index(), shard.copy().shard(), node.get()))
                        .isPresent());
        return "The failed shards of " + ShortList.of(progress.unfinished(), 3)
                + (areEmpty ? " are empty now" : " stay red");
    }

    /**
     * Restores one feature, or leaves it out if that is refused. Returns whether it has started. Elasticsearch replaces
     * the indices of a feature in one step, so no pipeline is built without them.
     */
    private boolean restoreAlone(String feature) {
        Optional<ErrorResponse> refusal = send(false, Set.of(feature));
        if (refusal.isPresent()) {
            evidence().refusedPart(refusal.get(), snapshot, Set.copyOf(features.get(feature)));
            leaveOut(feature, "Elasticsearch refused it: " + ErrorText.of(refusal.get()));
        }
        return refusal.isEmpty();
    }

    /**
     * Sends the request for these features. Returns a refusal if a dispensable feature among them may have caused it,
     * and throws for any other.
     */
    private Optional<ErrorResponse> send(boolean global, Set<String> some) {
        boolean mayLeaveOut = some.stream().anyMatch(this::isDispensable);
        return RestoreStarter.requireUnless(
                at, nothing, request(global, some), why -> mayLeaveOut && DispensableRule.mayBeOfData(why));
    }

    private NewRestore request(boolean global, Set<String> some) {
        Set<String> blocking = changes.removedKeys(some.stream().flatMap(feature -> features.get(feature).stream()));
        return at.request(List.of(), blocking).withState(global, List.copyOf(some));
    }

    private void leaveOut(String feature, String why) {
        features.remove(feature);
        changes = changes.with(LeftOut.ofFeature(feature, why));
    }

    /**
     * Whether the recovery may go on without this feature. A drill may not, because it must prove the whole snapshot.
     */
    private boolean isDispensable(String feature) {
        return !at.terms().isIsolated() && DispensableRule.isFeature(feature);
    }

    private RestoreEvidence evidence() {
        return new RestoreEvidence(at, nothing);
    }
}
