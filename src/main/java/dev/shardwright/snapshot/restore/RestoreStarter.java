package dev.shardwright.snapshot.restore;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasAction;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.kubernetes.DecisionLog;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.restore.DetectRestoreStart.RestoreStart;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.TemporaryRefusalRule;
import dev.shardwright.snapshot.restore.plan.preflight.NameConflicts;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreSelection;
import dev.shardwright.snapshot.restore.plan.record.AliasPlan;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.Identity;
import dev.shardwright.snapshot.restore.plan.record.TemporarySettings;
import dev.shardwright.snapshot.restore.plan.select.Features;
import dev.shardwright.snapshot.verification.MemberNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Starts a restore in Elasticsearch once. Only the cluster shows whether it has started. A refusal can change the record,
 * and the start is then tried again.
 */
public class RestoreStarter {
    private static final Pattern SYSTEM_STREAM = Pattern.compile("requested system data stream \\[([^]]+)]");

    private final RestoreRun at;
    private final Function<RestoreRecord, NewRestore> request;
    private RestoreRecord record;

    public RestoreStarter(RestoreRun at, RestoreRecord record, Function<RestoreRecord, NewRestore> request) {
        this.at = at;
        this.record = record;
        this.request = request;
    }

    /** Writes the next step, with the new indices and the settings that they have before they are changed. */
    public final void start() {
        RestoreRecord planned = record;
        RestoreRecord found = new RestoredState(at, startOnce()).withSystemStreams();
        RestoreRecord started = leaveOutAliases(planned.made() == null ? withExcuses(found, planned) : planned);
        at.run().write(at.report().restoring(started));
        if (planned.made() == null) {
            String why = at.terms().hasNothingToLose()
                    ? "a Migration or a recovery replaces it"
                    : "spec.conflict is Overwrite";
            String with = " with " + started.place().describe();
            started.inTheWay().keySet().forEach(index -> DecisionLog.write("overwrites index " + index + with, why));
            started.coverage()
                    .system()
                    .forEach(index -> DecisionLog.write(
                            "overwrites system index " + index + with, "its feature state is restored"));
        }
    }

    /**
     * Excuses from the comparison the members of data streams that were found only after the start, because they may
     * not be in the counts.
     */
    private RestoreRecord withExcuses(RestoreRecord started, RestoreRecord planned) {
        Set<String> added = new TreeSet<>(started.targets().keySet());
        added.removeAll(planned.targets().keySet());
        Map<String, String> excused = new TreeMap<>(started.coverage().excused());
        if (!started.coverage().carried().isEmpty()) {
            added.forEach(index -> excused.put(index, RestoreSelection.NOT_LISTED));
        } else if (!added.isEmpty() && at.spec().compareWith() == null) {
            at.counts().ifPresent(counts -> added.stream()
                    .filter(index -> !counts.indices().containsKey(index))
                    .forEach(index -> excused.put(index, RestoreSelection.NOT_LISTED)));
        }
        return started.with(coverage -> coverage.excused(excused));
    }

    private RestoreRecord startOnce() {
        return record.names().isEmpty() ? startState() : startIndices();
    }

    /**
     * Starts a restore without indices, unless it has started. The global state has no index that shows the start, so
     * the mark is used: the restore removes it, and it must not be written again.
     */
    private RestoreRecord startState() {
        RestoredState state = new RestoredState(at, record);
        if (wanted().isEmpty() || (record.coverage().marked() ? !state.hasMark() : state.hasSystemIndices())) {
            return record.withRestored(Map.of());
        }
        if (!record.coverage().marked()) {
            at.mark(RestoreMark.running(at.status(), record));
            if (wanted().globalState() && state.hasMark()) {
                return continueWith(record.with(coverage -> coverage.marked(true)));
            }
        }
        requireUnless(at, record, wanted(), why -> false);
        return record.withRestored(Map.of());
    }

    private RestoreRecord continueWith(RestoreRecord next) {
        record = at.save(next);
        return startOnce();
    }

    private RestoreRecord startIndices() {
        at.mark(RestoreMark.running(at.status(), record));
        record.tuning().ifPresent(tuning -> TemporaryChanges.tune(at, tuning));
        // Asked first, because an earlier request can still arrive. Features must not be restored twice.
        boolean hasRun =
                !wanted().featureStates().isEmpty() && new RestoredState(at, record).showsRestoredSystemIndex();
        Seen seen = detect();
        if (hasRun) {
            return result(seen);
        }
        if (seen.start() instanceof RestoreStart.NotStarted(var open) && !open.isEmpty()) {
            Optional<RestoreRecord> less = close(open);
            if (less.isPresent()) {
                return continueWith(less.get());
            }
            seen = detect();
        }
        if (seen.start() instanceof RestoreStart.NotStarted(var open)) {
            if (!open.isEmpty()) {
                throw new WaitingException(
                        RestoreReason.IndexReopened,
                        "an index that was closed for the restore is open again: closing it again");
            }
            if (!record.inTheWay().isEmpty()) {
                new ClosedShards(at, List.copyOf(record.inTheWay().keySet())).awaitLastAttempt();
            }
            Outcome<Done> outcome = at.cluster().ask(this::send);
            Optional<String> system = systemStream(outcome);
            if (system.isPresent()) {
                return continueWith(without(system.get()));
            }
            if (outcome instanceof Outcome.Accepted<Done>) {
                // Before any other request, because clients of an alias notice each moment.
                RestoreRecord next = leaveOutAliases(record);
                if (!next.equals(record)) {
                    return continueWith(next);
                }
            }
            if (outcome instanceof Outcome.Refused<Done>(var why) && !hasEarlierRequestStarted()) {
                return continueWith(afterRefusal(record, why).orElseThrow(() -> refusedStart(at, record, why)));
            }
            seen = detect();
        }
        return result(seen);
    }

    /** Takes the new indices out of the aliases that they may not join. It can be repeated. */
    protected RestoreRecord leaveOutAliases(RestoreRecord started) {
        if (started.aliases().isEmpty()) {
            return started;
        }
        LeftOutAliases aliases =
                new LeftOutAliases(at.cluster(), started, started.aliases().orElseThrow());
        RestoreRecord next =
                aliases.warning(at.commands()).map(started::withWarning).orElse(started);
        if (aliases.removals().isEmpty()) {
            return next;
        }
        at.save(next);
        if (at.cluster().ask(api -> api.changeAliases(aliases.removals())) instanceof Outcome.Refused<Done>) {
            // A block from the snapshot also protects the aliases.
            RestoredIndices indices = new RestoredIndices(at.cluster());
            List<IndexDetails> joined = indices.read(
                    aliases.removals().stream().map(AliasAction::index).toList());
            next = at.save(RestoredIndices.keepingBlocks(next, joined));
            joined.forEach(indices::unblock);
            at.cluster().require(api -> api.changeAliases(aliases.removals()));
        }
        return next;
    }

    /**
     * The record for another request after this refusal; empty if there is none. It is one without aliases if
     * Elasticsearch has refused a second write index: only that shows an alias that a snapshot without counts has.
     */
    protected Optional<RestoreRecord> afterRefusal(RestoreRecord refused, ErrorResponse why) {
        boolean isAboutWriteIndex = why.reason().contains("more than one write index")
                || why.reason().contains("write data stream");
        if (!isAboutWriteIndex || !wanted().aliases() || refused.aliases().isEmpty()) {
            return Optional.empty();
        }
        AliasPlan none = new AliasPlan(false, Map.of(), LeftOutAliases.namedIn(why, refused));
        return Optional.of(refused.with(coverage -> coverage.aliases(none))
                .withWarning("No alias of the snapshot is restored, because one has another write index now"));
    }

    /**
     * Whether an earlier request has started the restore during this one. Elasticsearch first reads a file for each
     * index, and goes on after a time-out. If this Restore has not waited for an answer, the indices are those of
     * another client.
     */
    private boolean hasEarlierRequestStarted() {
        return at.status().waitingFor() != null && detect().start() instanceof RestoreStart.Started;
    }

    private RestoreRecord result(Seen seen) {
        return switch (seen.start()) {
            case RestoreStart.Started(var indices) -> seen.record().withRestored(indices);
            case RestoreStart.NotStarted deleted ->
                throw new FailedException(
                        RestoreReason.RestoreFailed,
                        "the indices were deleted immediately after the start of the restore");
            case RestoreStart.NameTaken(var index) -> throw createdByOthers("index " + index);
            case RestoreStart.UnknownOrigin(var index) ->
                throw failure(new Obstacle(
                                RestoreReason.IndexOriginUnknown,
                                "index " + index
                                        + " was restored from a snapshot, but Elasticsearch no longer says from which"
                                        + " one, so the operator does not know whether this Restore created it, and does not"
                                        + " change it. Check its documents. Deleting it loses all writes since that restore")
                        .specAdvice(". To restore again, create a new Restore"));
        };
    }

    private FailedException createdByOthers(String what) {
        return failure(NameConflicts.inTheWay(
                "another client has created " + what + " since the check: nothing was restored"));
    }

    private FailedException failure(Obstacle why) {
        return new FailedException(why.reason(), at.terms().advising(why).explanation());
    }

    /**
     * What the cluster shows about the start of a restore.
     *
     * @param record the record with the indices that the data streams have there
     */
    private record Seen(RestoreStart start, RestoreRecord record) {}

    private Seen detect() {
        RestoredStreams streams = RestoredStreams.read(at, record, wanted());
        RestoreStart start = detect(streams.record());
        if (start instanceof RestoreStart.Started
                && streams.found().size() < record.streams().size()) {
            // An earlier request may have arrived between the two answers.
            streams = RestoredStreams.read(at, record, wanted());
            start = detect(streams.record());
        }
        if (start instanceof RestoreStart.NotStarted && !streams.found().isEmpty() && !overwritesStreams()) {
            throw createdByOthers("data stream " + streams.found().getFirst().name());
        }
        return new Seen(start, streams.record());
    }

    private RestoreStart detect(RestoreRecord expected) {
        return new DetectRestoreStart(
                        record.place().repository(),
                        record.place().snapshot(),
                        Set.copyOf(expected.targets().values()),
                        record.inTheWay(),
                        TemporarySettings.of(at.spec().indexSettings()).keySet())
                .detect(at.cluster(), hasNoClients());
    }

    /** Whether data streams of the same names are expected. Otherwise they are those of another client. */
    protected boolean overwritesStreams() {
        return false;
    }

    protected boolean hasNoClients() {
        return false;
    }

    /**
     * The data stream that a refusal names as a system data stream. If a snapshot does not list its indices under their
     * feature, only this refusal shows that it belongs to one.
     */
    private Optional<String> systemStream(Outcome<Done> outcome) {
        return outcome instanceof Outcome.Refused<Done>(var why)
                ? SYSTEM_STREAM
                        .matcher(why.reason())
                        .results()
                        .map(match -> match.group(1))
                        .filter(record.streams()::contains)
                        .findFirst()
                : Optional.empty();
    }

    private RestoreRecord without(String stream) {
        List<String> names =
                record.names().stream().filter(name -> !name.equals(stream)).toList();
        if (names.isEmpty() && !Features.hasState(at.spec())) {
            throw new FailedException(
                    RestoreReason.NothingToRestore,
                    stream + ": " + Features.SYSTEM_STREAM + ". Name the feature in spec.featureStates");
        }
        Map<String, String> targets = new TreeMap<>(record.targets());
        targets.keySet()
                .removeIf(index -> MemberNames.stream(index, List.of(stream)).isPresent());
        Map<String, String> skipped = new TreeMap<>(record.coverage().skipped());
        skipped.put(stream, Features.SYSTEM_STREAM);
        return record.withIndices(names, targets, record.missing())
                .with(coverage -> coverage.skipped(skipped).onlyState(names.isEmpty()));
    }

    /**
     * Closes the indices that will be overwritten, and no other indices with the same names. Returns another record if the
     * restore goes on without one of them.
     */
    protected Optional<RestoreRecord> close(Map<String, Identity> indices) {
        for (IndexDetails index : at.cluster().require(api -> IndexList.of(api, indices::containsKey))) {
            Identity known = indices.get(index.name());
            if (known != null && known.isOf(index) && index.open()) {
                if (!record.keptBlocks(index.name()).isEmpty()) {
                    unblock(index);
                }
                if (at.cluster().ask(api -> api.close(index.name())) instanceof Outcome.Refused<Done>(var why)) {
                    new RestoredIndices(at.cluster()).blockAgain(record, List.of(index.name()));
                    return Optional.of(withoutUnclosed(record, index.name(), why));
                }
            }
        }
        return Optional.empty();
    }

    /** The record without an index that Elasticsearch does not close. Throws if the restore needs that index. */
    protected RestoreRecord withoutUnclosed(RestoreRecord refused, String index, ErrorResponse why) {
        throw refusal(
                why,
                "an index could not be closed: ",
                ". This server needs a rollover first: POST /<data stream>/_rollover. Then create a new Restore");
    }

    /**
     * Lifts the blocks of an index, or waits while it is in a running snapshot, which keeps it from being closed. The
     * blocks stay until then, because each try would let in writes that the restore then overwrites.
     */
    private void unblock(IndexDetails index) {
        if (!RestoredIndices.blocks(index).isEmpty()
                && at.cluster().ask(DataApi::indicesInRunningSnapshots)
                        instanceof Outcome.Accepted<Set<String>>(var busy)
                && busy.contains(index.name())) {
            throw new WaitingException(
                    ConnectionReason.Refused,
                    "index " + index.name() + " is in a running snapshot, and keeps its block until that has ended");
        }
        new RestoredIndices(at.cluster()).unblock(index);
    }

    private static RuntimeException refusedStart(RestoreRun at, RestoreRecord record, ErrorResponse why) {
        new RestoreEvidence(at, record).refused(why);
        String advice = at.terms().advising(". Set spec.includeAliases to false");
        return refusal(why, "Elasticsearch refused the restore, and nothing was restored: ", advice);
    }

    /**
     * Sends the request to start the restore. Elasticsearch refuses to restore into an open index, so a second request
     * cannot start a second restore. It would restore into any closed index, so the indices are checked again before.
     */
    private Reply<Outcome<Done>> send(DataApi api) {
        Set<String> possible = Set.copyOf(record.coverage().possible());
        return Outcome.then(
                IndexList.of(
                        api, name -> possible.contains(name) || record.targets().containsValue(name)),
                all -> {
                    requireNoNewIndex(all, possible);
                    return send(api, record, wanted());
                });
    }

    /**
     * Throws if, since the check, another client has closed or created an index under a name that the restore may use.
     */
    private void requireNoNewIndex(List<IndexDetails> all, Set<String> possible) {
        for (IndexDetails index : all) {
            if (possible.contains(index.name()) && !index.open()) {
                throw failure(new Obstacle(
                                RestoreReason.IndexConflict,
                                "index " + index.name()
                                        + " was closed or created since the check, and would be overwritten if it"
                                        + " belongs to a data stream in the snapshot: nothing was restored. Open it")
                        .specAdvice(", and create a new Restore"));
            }
        }
        for (IndexDetails index : all) {
            if (isForeign(index)) {
                throw new WaitingException(
                        ConnectionReason.Refused,
                        "another client has created index " + index.name() + " since the check");
            }
        }
    }

    private NewRestore wanted() {
        return request.apply(record);
    }

    /** Sends a request whose repetition the caller prevents, or does not mind. Returns a refusal that it can handle. */
    public static Optional<ErrorResponse> requireUnless(
            RestoreRun at, RestoreRecord record, NewRestore wanted, Predicate<ErrorResponse> isHandled) {
        if (!wanted.isEmpty()
                && at.cluster().ask(api -> send(api, record, wanted)) instanceof Outcome.Refused<Done>(var why)) {
            if (!isHandled.test(why)) {
                throw refusedStart(at, record, why);
            }
            return Optional.of(why);
        }
        return Optional.empty();
    }

    private static Reply<Outcome<Done>> send(DataApi api, RestoreRecord record, NewRestore wanted) {
        return api.startRestore(record.place().repository(), record.place().snapshot(), wanted);
    }

    private boolean isForeign(IndexDetails index) {
        return record.targets().containsValue(index.name())
                && !Identity.of(index).equals(record.inTheWay().get(index.name()));
    }

    /**
     * A wait if the refusal is temporary, else a failure.
     *
     * @param advice what to do if the request was refused because of a write index, or of write indices
     */
    private static RuntimeException refusal(ErrorResponse why, String failure, String advice) {
        return TemporaryRefusalRule.isTemporary(why)
                ? new WaitingException(ConnectionReason.Refused, ErrorText.of(why))
                : new FailedException(
                        ConnectionReason.Refused,
                        failure + ErrorText.of(why) + (why.reason().contains("write ind") ? advice : ""));
    }
}
