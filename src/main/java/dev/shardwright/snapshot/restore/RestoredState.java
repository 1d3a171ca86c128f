package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.cluster.ShardRecovery;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.select.Features;
import dev.shardwright.snapshot.steps.Mark;
import dev.shardwright.snapshot.steps.Marks;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What the cluster shows about a restore of features and of the global state. Elasticsearch accepts such a restore any
 * number of times, and each time the changes since the last one are lost.
 */
public record RestoredState(RestoreRun at, RestoreRecord record) {

    /** Whether the cluster has the mark of this run of the Restore. A restore of the global state removes it. */
    boolean hasMark() {
        Mark<RestoreMark> own = RestoreMark.of(at.restore(), new Marks(at.cluster()).all());
        if (own.isUnreadable()) {
            throw new FailedException(
                    RestoreReason.MarkUnreadable,
                    own.problem()
                            + ", so it is not known whether the global state was restored. Check the templates and settings."
                            + " To restore, create a Restore with another name");
        }
        return own.content()
                .known()
                .filter(mark -> at.status().startedAt().equals(mark.startedAt()))
                .isPresent();
    }

    /** Whether the system indices were restored. Elasticsearch replaces all of them in one step, with new UUIDs. */
    boolean hasSystemIndices() {
        List<String> replaced = replaced(record.coverage().system());
        if (replaced.isEmpty()) {
            return false;
        }
        if (comeFromSnapshot(replaced)) {
            return true;
        }
        if (replaced.size() < record.coverage().system().size()) {
            return false;
        }
        Obstacle unknown = new Obstacle(
                        RestoreReason.IndexOriginUnknown,
                        "system index " + replaced.getFirst()
                                + " is new since the check, but Elasticsearch does not say whether"
                                + " it comes from this snapshot. The restore is not repeated: check the feature")
                .specAdvice(", and create a new Restore if it has not been restored");
        throw new FailedException(unknown.reason(), at.terms().advising(unknown).explanation());
    }

    /** Whether Elasticsearch says that a system index was restored from this snapshot since the check. */
    public boolean showsRestoredSystemIndex() {
        List<String> replaced = replaced(record.coverage().system());
        return !replaced.isEmpty() && comeFromSnapshot(replaced);
    }

    private boolean comeFromSnapshot(List<String> indices) {
        return comeFrom(
                indices,
                source -> source.repository().equals(record.place().repository())
                        && source.snapshot().equals(record.place().snapshot()));
    }

    /** Whether Elasticsearch says that one of these system indices was restored from such a snapshot. */
    public boolean comeFrom(List<String> indices, Predicate<ShardRecovery.Source> snapshot) {
        boolean isCopying = at.cluster().ask(api -> api.existingShardStates(indices)).stream()
                .flatMap(index -> index.copies().stream())
                .anyMatch(copy -> copy.source().filter(snapshot).isPresent());
        return isCopying || indices.stream().anyMatch(index -> wasRecovered(index, snapshot));
    }

    /** Elasticsearch refuses every request that names one of some system indices. */
    private boolean wasRecovered(String index, Predicate<ShardRecovery.Source> snapshot) {
        return at.cluster().ask(api -> api.recoveries(List.of(index)))
                        instanceof Outcome.Accepted<List<ShardRecovery>>(var recoveries)
                && recoveries.stream()
                        .anyMatch(shard -> shard.source().filter(snapshot).isPresent());
    }

    private List<String> replaced(List<String> names) {
        return names.isEmpty()
                ? names
                : at.cluster().require(api -> IndexList.of(api, names::contains)).stream()
                        .filter(index -> names.contains(index.name())
                                && !index.uuid()
                                        .equals(record.coverage().systemBefore().get(index.name())))
                        .map(IndexDetails::name)
                        .toList();
    }

    /** The record with the indices of the restored system data streams, which older versions do not list by feature. */
    RestoreRecord withSystemStreams() {
        if (Features.of(at.spec()).isEmpty()) {
            return record;
        }
        Set<String> system = new TreeSet<>(record.coverage().system());
        Map<String, String> skipped = new TreeMap<>(record.coverage().skipped());
        for (DataStreamInfo stream : at.cluster().ask(DataApi::dataStreams)) {
            if (stream.system() && system.addAll(replaced(stream.all()))) {
                skipped.remove(stream.name());
            }
        }
        return record.with(coverage -> coverage.system(List.copyOf(system)).skipped(skipped));
    }
}
