package dev.shardwright.snapshot.restore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.definition.MatchingTemplates;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.restore.plan.lifecycle.LifecycleReport;
import dev.shardwright.snapshot.restore.plan.preflight.MissingShards;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.select.IndexRenaming;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The data streams of a restore as the cluster shows them. Only this shows for certain which indices Elasticsearch has
 * restored with them.
 *
 * @param record the record with these indices
 * @param found the data streams that exist under the new names
 */
public record RestoredStreams(RestoreRecord record, List<DataStreamInfo> found) {

    /**
     * Reads the restored data streams, and corrects the indices in the record by their members. It sends no request for
     * a restore without data streams.
     */
    static RestoredStreams read(RestoreRun at, RestoreRecord record, NewRestore request) {
        IndexRenaming renamed = new IndexRenaming(Optional.ofNullable(at.spec().rename()));
        Set<String> names = record.streams().stream().map(renamed::of).collect(Collectors.toSet());
        List<DataStreamInfo> found = names.isEmpty()
                ? List.of()
                : at.cluster().ask(DataApi::dataStreams).stream()
                        .filter(stream -> names.contains(stream.name()))
                        .toList();
        if (found.isEmpty()) {
            return new RestoredStreams(record, found);
        }
        Set<String> members = found.stream().flatMap(s -> s.all().stream()).collect(Collectors.toSet());
        Map<String, String> targets = new TreeMap<>(record.targets());
        Map<String, List<Integer>> missing = new TreeMap<>(record.missing());
        Map<String, String> skipped = new TreeMap<>(record.coverage().skipped());
        if (record.coverage().guessed()) {
            Set<String> requested = Set.copyOf(request.indices());
            record.targets().forEach((source, target) -> {
                if (!requested.contains(source) && !members.contains(target)) {
                    targets.remove(source);
                    skipped.put(source, "it is not in the restored data stream: restore it alone, by its name");
                }
            });
        }
        if (!Set.copyOf(targets.values()).containsAll(members)) {
            SnapshotInfo snapshot = snapshot(at.cluster(), record.place());
            // A member that the snapshot does not have comes from a later rollover.
            snapshot.indices().stream()
                    .filter(index -> members.contains(renamed.ofMember(index)))
                    .filter(index -> !record.targets().containsValue(renamed.ofMember(index))
                            && !snapshot.featureIndices().contains(index))
                    .forEach(index -> targets.put(index, renamed.ofMember(index)));
            missing.putAll(MissingShards.of(targets::containsKey, snapshot));
            skipped.keySet().removeAll(targets.keySet());
        }
        List<String> lifecycles = found.stream()
                .filter(stream ->
                        stream.managed() && at.spec().lifecyclePolicies() == RestoreSpec.LifecyclePolicies.Remove)
                .map(DataStreamInfo::name)
                .toList();
        return new RestoredStreams(
                record.withIndices(record.names(), targets, missing)
                        .with(coverage ->
                                coverage.skipped(skipped).possible(List.of()).lifecycles(lifecycles)),
                found);
    }

    /** Reports the data streams with one of these restored indices that cannot roll over, for lack of a template. */
    public static void reportMissingTemplates(
            TargetCluster cluster, List<DataStreamInfo> streams, Set<String> restored, LifecycleReport report) {
        List<String> names = streams.stream()
                .filter(stream -> !stream.system() && stream.indices().stream().anyMatch(restored::contains))
                .map(DataStreamInfo::name)
                .toList();
        if (names.isEmpty()) {
            return;
        }
        Optional<Map<String, JsonNode>> templates = cluster.ask(DataApi::indexTemplates);
        for (String stream : names) {
            if (templates.isEmpty()) {
                report.templateUnknown(stream);
            } else if (!MatchingTemplates.allowDataStream(templates.get(), stream)) {
                report.lacksTemplate(stream);
            }
        }
    }

    private static SnapshotInfo snapshot(TargetCluster cluster, RestoreRecord.SnapshotLocation place) {
        return cluster.require(api -> api.snapshot(place.repository(), place.snapshot()))
                .orElseThrow(() -> new FailedException(
                        RestoreReason.SnapshotMissing,
                        "snapshot " + place.snapshot() + " was deleted, so it is not known which indices of the data"
                                + " streams come from it: check them yourself"));
    }

    /**
     * Disables the lifecycles in a record. Without their ILM policies, these would also manage the indices that ILM has
     * kept. A server without the request does not run lifecycles either.
     *
     * @return the record with the lifecycles that are disabled
     */
    static RestoreRecord disableLifecycles(TargetCluster cluster, RestoreRecord record) {
        List<String> disabled = new ArrayList<>();
        for (String stream : record.coverage().lifecycles()) {
            if (!(cluster.ask(api -> api.enableStreamLifecycle(stream, false))
                    instanceof Outcome.Refused<Done>(var why))) {
                disabled.add(stream);
            } else if (!why.isUnknownRequest()) {
                throw new WaitingException(
                        ConnectionReason.Refused,
                        "the lifecycle of data stream " + stream + " could not be disabled, and may delete restored"
                                + " indices: " + ErrorText.of(why)
                                + " To continue, remove it: DELETE /_data_stream/" + UrlText.of(stream)
                                + "/_lifecycle");
            }
        }
        return record.with(coverage -> coverage.lifecycles(disabled));
    }
}
