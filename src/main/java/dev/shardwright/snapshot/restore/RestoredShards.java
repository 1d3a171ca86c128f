package dev.shardwright.snapshot.restore;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.Copies;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.ErrorOrigin;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.cluster.IndexShards;
import dev.shardwright.base.elasticsearch.cluster.ShardRecovery;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.record.TemporarySettings;
import dev.shardwright.snapshot.steps.Marks;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Waits while Elasticsearch copies the primary shards of a restore. */
public final class RestoredShards {
    private final RestoreRun at;
    private final Function<RestoreRecord, Set<String>> optional;
    private final BiFunction<RestoreRecord, RestoreProgress, Optional<Message>> failure;
    private final Set<ErrorOrigin> recordedErrors = EnumSet.noneOf(ErrorOrigin.class);

    /**
     * Creates the step for one run of a workflow.
     *
     * @param optional the indices without which the restore goes on
     * @param failure why the restore has failed; empty if it goes on
     */
    public RestoredShards(
            RestoreRun at,
            Function<RestoreRecord, Set<String>> optional,
            BiFunction<RestoreRecord, RestoreProgress, Optional<Message>> failure) {
        this.at = at;
        this.optional = optional;
        this.failure = failure;
    }

    /** The whole step, for a restore that only has to wait. */
    public void copy(RestoreRecord record) {
        writeMarks(record);
        end(record, await(record, progress -> false));
    }

    /** Writes the marks again, because a restore of the global state has replaced all of them. */
    public void writeMarks(RestoreRecord record) {
        if (record.made() == null) {
            throw new FailedException(
                    RestoreReason.RestoreFailed,
                    "status.record does not contain the restored indices: check them yourself");
        }
        Copies.of(record.marks()).forEach((name, text) -> {
            if (!name.equals(RestoreMark.name(at.restore()))) {
                new Marks(at.cluster()).write(name, text);
            }
        });
        at.mark(RestoreMark.running(at.status(), record));
    }

    /** Gives the indices their temporary settings, and waits until all shards are restored, or the caller can help. */
    public RestoreProgress await(RestoreRecord record, Predicate<RestoreProgress> needsHelp) {
        // The status can be outdated: if the restore has ended, the settings were already set back.
        if (!read(record).isDone()) {
            record.tuning().ifPresent(tuning -> TemporaryChanges.tune(at, tuning));
            // If the cluster refuses them, the restore only takes longer.
            new TemporaryChanges(at.cluster())
                    .apply(record.speedUp(TemporarySettings.of(at.spec().indexSettings())));
        }
        RestoreProgress progress = judge(record);
        while (!progress.isDone() && !needsHelp.test(progress)) {
            if (at.run().isProgressDue()) {
                at.run().write(at.report().copying(withRecoveries(progress, record), record.tuning()));
            }
            at.pause();
            progress = judge(record);
        }
        return progress;
    }

    /**
     * Writes the next step. System indices that no longer exist leave the record, with a warning: a feature can delete
     * its own indices at any time, for example those that it has replaced.
     */
    public void end(RestoreRecord record, RestoreProgress progress) {
        List<String> deleted = progress.deletedSystemIndices(record);
        List<String> system = new ArrayList<>(record.coverage().system());
        system.removeAll(deleted);
        RestoreRecord next = deleted.isEmpty()
                ? record
                : record.with(coverage -> coverage.system(system))
                        .withWarning("Its feature has deleted " + ShortList.of(deleted, 3) + " during the restore");
        at.run().write(at.report().verifying(progress, next));
    }

    /** Reads the shards, and fails if Elasticsearch no longer tries to restore one that is needed. */
    RestoreProgress judge(RestoreRecord record) {
        RestoreProgress progress = read(record);
        // The errors of optional indices become evidence when they are left out.
        Set<String> others = optionalData(record);
        Optional<RestoreProgress.ShardError> error =
                progress.only(index -> !others.contains(index)).error();
        if (error.isPresent() && !recordedErrors.contains(error.get().origin())) {
            // No test copy can read a system index, and so end the doubt about one that has only waited.
            Set<String> suspects = new TreeSet<>(progress.unfinished());
            record.coverage().system().stream()
                    .filter(progress.copying()::contains)
                    .forEach(suspects::remove);
            new RestoreEvidence(at, record)
                    .unreadable(error.get().origin(), suspects, error.get().text());
            recordedErrors.add(error.get().origin());
        }
        Optional<Message> why = failure.apply(record, progress);
        if (why.isPresent()) {
            throw new FailedException(RestoreReason.RestoreFailed, why.get());
        }
        return progress;
    }

    /** Reads the shards without their recoveries, and fails if an index that is needed was deleted. */
    public RestoreProgress read(RestoreRecord record) {
        List<String> needed = neededIn(record);
        List<IndexShards> shards = new ArrayList<>(
                needed.isEmpty() ? List.of() : allOf(at.cluster().ask(api -> api.shardStates(needed))));
        List<String> others = Stream.concat(record.coverage().system().stream(), optionalData(record).stream())
                .toList();
        if (!others.isEmpty()) {
            shards.addAll(at.cluster().ask(api -> api.existingShardStates(others)));
        }
        RestoreProgress progress = new RestoreProgress(List.copyOf(shards), List.of());
        Set<String> deleted = new TreeSet<>(progress.deletedSystemIndices(record));
        deleted.removeAll(optional.apply(record));
        if (!deleted.isEmpty()) {
            throw new FailedException(
                    RestoreReason.RestoreFailed, "an index was deleted during the restore: " + ShortList.of(deleted));
        }
        return progress;
    }

    /** The optional indices that are no system indices. */
    private Set<String> optionalData(RestoreRecord record) {
        Set<String> data = new TreeSet<>(optional.apply(record));
        record.coverage().system().forEach(data::remove);
        return data;
    }

    /**
     * Adds the bytes that the shards have copied. The request goes to all nodes for all shards, so it is sent only when
     * a status is written.
     */
    private RestoreProgress withRecoveries(RestoreProgress progress, RestoreRecord record) {
        List<String> needed = neededIn(record);
        return needed.isEmpty()
                ? progress
                : new RestoreProgress(progress.shards(), allOf(recoveries(at.cluster(), needed)));
    }

    private List<String> neededIn(RestoreRecord record) {
        Set<String> others = optional.apply(record);
        return record.targetNames().stream()
                .filter(index -> !others.contains(index))
                .toList();
    }

    /** A snapshot keeps the blocks of its indices. With a metadata block, Elasticsearch does not report recoveries. */
    static Outcome<List<ShardRecovery>> recoveries(TargetCluster cluster, List<String> indices) {
        Outcome<List<ShardRecovery>> outcome = cluster.ask(api -> api.recoveries(indices));
        if (outcome instanceof Outcome.Refused<List<ShardRecovery>>(var why)
                && why.type().equals("cluster_block_exception")) {
            throw new WaitingException(
                    ConnectionReason.Refused,
                    "the progress cannot be read: " + ErrorText.of(why)
                            + " To continue, remove the block of this index:"
                            + " PUT /<index>/_settings {\"index.blocks.metadata\": null}");
        }
        return outcome;
    }

    private static <T> T allOf(Outcome<T> outcome) {
        return switch (outcome) {
            case Outcome.Accepted<T>(var value) -> value;
            case Outcome.Refused<T>(var why) -> {
                if (why.type().equals("index_not_found_exception")) {
                    throw new FailedException(
                            RestoreReason.RestoreFailed, "an index was deleted during the restore: " + why.reason());
                }
                throw new WaitingException(ConnectionReason.Refused, ErrorText.of(why));
            }
        };
    }
}
