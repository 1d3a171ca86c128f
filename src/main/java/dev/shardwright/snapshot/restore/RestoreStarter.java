package dev.shardwright.snapshot.restore;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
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
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.restore.aliases.LeftOutAliases;
import dev.shardwright.snapshot.restore.aliases.ParkedAliases;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.TemporaryRefusalRule;
import dev.shardwright.snapshot.restore.plan.preflight.NameConflicts;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import dev.shardwright.snapshot.restore.plan.record.AliasPlan;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.Identity;
import dev.shardwright.snapshot.restore.plan.record.RestoreStart;
import dev.shardwright.snapshot.restore.plan.record.TemporarySettings;
import dev.shardwright.snapshot.restore.plan.select.Features;
import dev.shardwright.snapshot.verification.MemberNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Starts a restore in Elasticsearch once. Only the cluster shows whether it has started. */
record RestoreStarter(RestoreRun at, RestoreRecord record) {
    private static final Pattern SYSTEM_STREAM = Pattern.compile("requested system data stream \\[([^]]+)]");

    /** Returns the record with the indices that the restore has created. */
    RestoreRecord start() {
        RestoreRecord started = record.names().isEmpty() ? startState() : startIndices();
        return new RestoredState(at.cluster(), at.restore(), started).withSystemStreams();
    }

    /**
     * Starts a restore without indices, unless it has started. The global state has no index that shows the start, so
     * the mark is used: the restore removes it, and it must not be written again.
     */
    private RestoreRecord startState() {
        if (record.followsFeatures()) {
            return record.withRestored(Map.of());
        }
        RestoredState state = new RestoredState(at.cluster(), at.restore(), record);
        if (record.coverage().marked() ? !state.hasMark() : state.hasSystemIndices()) {
            return record.withRestored(Map.of());
        }
        if (!record.coverage().marked()) {
            writeMark();
            if (wanted().globalState() && state.hasMark()) {
                return continueWith(
                        record.with(record.coverage().toBuilder().marked(true).build()));
            }
        }
        require(wanted());
        return record.withRestored(Map.of());
    }

    private RestoreRecord continueWith(RestoreRecord next) {
        RestoreStarter starter = new RestoreStarter(at, at.save(next));
        return next.names().isEmpty() ? starter.startState() : starter.startIndices();
    }

    private void writeMark() {
        new RestoreMarkWriter(at.cluster())
                .write(at.restore(), RestoreMark.running(at.restore().getStatus(), record));
    }

    private RestoreRecord startIndices() {
        writeMark();
        record.tuning().ifPresent(tuning -> TemporaryChanges.tune(at, tuning));
        // Asked first, because an earlier request can still arrive. Features must not be restored twice.
        boolean hasRun = !record.followsFeatures()
                && new RestoredState(at.cluster(), at.restore(), record).showsRestoredSystemIndex();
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
            Outcome<Done> outcome = at.cluster().ask(this::request);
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
                if (wanted().aliases()
                        && record.replacement().isPresent()
                        && why.reason().contains("alias")) {
                    return continueWith(ParkedAliases.givenUp(record, why));
                }
                if (wanted().aliases() && record.aliases().isPresent() && isAboutWriteIndex(why)) {
                    return continueWith(withoutAliases(why));
                }
                Optional<RestoreRecord> less = new LeftOutData(at).afterRefusal(record, why);
                if (less.isPresent()) {
                    return continueWith(less.get());
                }
                requireStarted(outcome);
            }
            seen = detect();
        }
        return result(seen);
    }

    /** Takes the new indices out of the aliases that they may not join. It can be repeated. */
    RestoreRecord leaveOutAliases(RestoreRecord started) {
        if (started.aliases().isEmpty()) {
            return started;
        }
        if (started.replacement().isPresent()) {
            return new ParkedAliases(at.cluster(), started.replacement().orElseThrow()).park(started);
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

    private static boolean isAboutWriteIndex(ErrorResponse why) {
        return why.reason().contains("more than one write index")
                || why.reason().contains("write data stream");
    }

    /**
     * The record for a restore without aliases, after Elasticsearch has refused a second write index. Only this refusal
     * shows an alias that a snapshot without counts has.
     */
    private RestoreRecord withoutAliases(ErrorResponse why) {
        Map<String, List<String>> leftOut = LeftOutAliases.namedIn(why, record);
        return record.with(record.coverage().toBuilder()
                        .aliases(new AliasPlan(false, Map.of(), leftOut))
                        .build())
                .withWarning("No alias of the snapshot is restored, because one has another write index now");
    }

    /**
     * Whether an earlier request has started the restore during this one. Elasticsearch first reads a file for each
     * index, and goes on after a time-out. If this Restore has not waited for an answer, the indices are those of
     * another client.
     */
    private boolean hasEarlierRequestStarted() {
        return at.restore().getStatus().waitingFor() != null && detect().start() instanceof RestoreStart.Started;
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
        return new FailedException(why.reason(), at.policy().forUser(why).explanation());
    }

    /**
     * What the cluster shows about the start of a restore.
     *
     * @param record the record with the indices that the data streams have there
     */
    private record Seen(RestoreStart start, RestoreRecord record) {}

    private Seen detect() {
        RestoredStreams streams = RestoredStreams.read(at.cluster(), spec(), record);
        RestoreStart start = detect(streams.record());
        if (start instanceof RestoreStart.Started
                && streams.found().size() < record.streams().size()) {
            // An earlier request may have arrived between the two answers.
            streams = RestoredStreams.read(at.cluster(), spec(), record);
            start = detect(streams.record());
        }
        if (start instanceof RestoreStart.NotStarted
                && !streams.found().isEmpty()
                && !at.restore().belongsToStandby()) {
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
                        TemporarySettings.of(spec().indexSettings()).keySet())
                .detect(at.cluster(), record.recovery().isPresent());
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
        if (names.isEmpty() && !Features.hasState(spec())) {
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
                .with(record.coverage().toBuilder()
                        .skipped(skipped)
                        .onlyState(names.isEmpty())
                        .build());
    }

    private RestoreSpec spec() {
        return at.restore().getSpec();
    }

    /**
     * Closes the indices that will be overwritten, and no other indices with the same names. Returns another record if a
     * recovery goes on without one of them.
     */
    private Optional<RestoreRecord> close(Map<String, Identity> indices) {
        StandbyCopy.of(at).ifPresent(copy -> copy.closeTogether(indices.keySet()));
        for (IndexDetails index : at.cluster().require(api -> IndexList.of(api, indices::containsKey))) {
            Identity known = indices.get(index.name());
            if (known != null && known.isOf(index) && index.open()) {
                if (!record.keptBlocks(index.name()).isEmpty()) {
                    unblock(index);
                }
                Outcome<Done> outcome = at.cluster().ask(api -> api.close(index.name()));
                if (outcome instanceof Outcome.Refused<Done>) {
                    new RestoredIndices(at.cluster()).blockAgain(record, List.of(index.name()));
                }
                if (outcome instanceof Outcome.Refused<Done>(var why)
                        && !TemporaryRefusalRule.isTemporary(why)
                        && record.dispensable().containsKey(index.name())) {
                    return Optional.of(LeftOutData.withoutOwnerOf(
                            record, index.name(), "the index of that name could not be closed: " + ErrorText.of(why)));
                }
                requireAccepted(
                        outcome,
                        "an index could not be closed: ",
                        ". This server needs a rollover first: POST /<data stream>/_rollover. Then create a new Restore");
            }
        }
        return Optional.empty();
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

    private void requireStarted(Outcome<Done> outcome) {
        if (outcome instanceof Outcome.Refused<Done>(var why)) {
            new RestoreEvidence(at, record).refused(why);
        }
        requireAccepted(
                outcome,
                "Elasticsearch refused the restore, and nothing was restored: ",
                at.policy().isAttempt() ? "" : ". Set spec.includeAliases to false");
    }

    /**
     * Sends the request to start the restore. Elasticsearch refuses to restore into an open index, so a second request
     * cannot start a second restore. It would restore into any closed index, so the indices are checked again before.
     */
    private Reply<Outcome<Done>> request(DataApi api) {
        Set<String> possible = Set.copyOf(record.coverage().possible());
        return Outcome.then(
                IndexList.of(
                        api, name -> possible.contains(name) || record.targets().containsValue(name)),
                all -> {
                    requireNoNewIndex(all, possible);
                    return send(api, wanted());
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
        return at.policy().request(at.restore(), record);
    }

    private Reply<Outcome<Done>> send(DataApi api, NewRestore wanted) {
        return api.startRestore(record.place().repository(), record.place().snapshot(), wanted);
    }

    /** Sends a request whose repetition the caller prevents, or does not mind. */
    void require(NewRestore wanted) {
        requireUnless(wanted, why -> false);
    }

    /** Sends a restore request like {@link #require}, but returns a refusal that the caller can handle. */
    Optional<ErrorResponse> requireUnless(NewRestore wanted, Predicate<ErrorResponse> isHandled) {
        if (!wanted.isEmpty()) {
            Outcome<Done> outcome = at.cluster().ask(api -> send(api, wanted));
            if (outcome instanceof Outcome.Refused<Done>(var why) && isHandled.test(why)) {
                return Optional.of(why);
            }
            requireStarted(outcome);
        }
        return Optional.empty();
    }

    private boolean isForeign(IndexDetails index) {
        return record.targets().containsValue(index.name())
                && !Identity.of(index).equals(record.inTheWay().get(index.name()));
    }

    /**
     * Throws if the request was refused: a wait if the refusal is temporary, else a failure.
     *
     * @param advice what to do if the request was refused because of a write index, or of write indices
     */
    private static void requireAccepted(Outcome<Done> outcome, String failure, String advice) {
        if (outcome instanceof Outcome.Refused<Done>(var why)) {
            if (TemporaryRefusalRule.isTemporary(why)) {
                throw new WaitingException(ConnectionReason.Refused, ErrorText.of(why));
            }
            throw new FailedException(
                    ConnectionReason.Refused,
                    failure + ErrorText.of(why) + (why.reason().contains("write ind") ? advice : ""));
        }
    }
}
