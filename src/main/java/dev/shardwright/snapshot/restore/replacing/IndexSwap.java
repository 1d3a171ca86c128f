package dev.shardwright.snapshot.restore.replacing;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.Copies;
import dev.shardwright.api.snapshot.ReplacedIndex;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.cluster.IndexShards;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasAction;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.SwapApi.NewAlias;
import dev.shardwright.base.elasticsearch.layout.DatedSeries;
import dev.shardwright.base.elasticsearch.layout.OriginalIndex;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.restore.RestoreRun;
import dev.shardwright.snapshot.restore.RestoredIndices;
import dev.shardwright.snapshot.restore.SwapRequests;
import dev.shardwright.snapshot.restore.plan.TemporaryRefusalRule;
import dev.shardwright.snapshot.restore.plan.record.Replacement;
import dev.shardwright.snapshot.restore.plan.record.Replacement.Existing;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.Identity;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.RestoredIndex;
import dev.shardwright.snapshot.restore.plan.replace.ReplaceCheck;
import dev.shardwright.snapshot.restore.plan.replace.StandInAliases;
import dev.shardwright.snapshot.restore.plan.replace.SwapRule;
import dev.shardwright.snapshot.steps.CompleteSearches;
import dev.shardwright.snapshot.verification.CountIndex;
import dev.shardwright.snapshot.verification.Counted;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts restored and counted indices in the place of existing ones. Elasticsearch cannot rename an index, so it is cloned:
 *
 * <ol>
 *   <li>A trial shows that each restored index can be cloned. A template then reserves the names, so that no client can
 *       create them while they are free.
 *   <li>Each existing index is blocked for writes, cloned to its kept clone, and counted.
 *   <li>The trial is repeated, because the kept clones have taken room. Then comes the swap: one request deletes all existing
 *       indices, and gives the restored ones their aliases, the {@link ParkedAliases} and the {@link StandInAliases}.
 *   <li>Each restored index is cloned to the free name, where it is hidden so that no pattern finds both. One request
 *       deletes it, and moves the aliases to the clone.
 *   <li>The clone becomes visible. The write blocks, the stand-ins and the template are removed.
 * </ol>
 *
 * <p>Only the cluster shows how far this is, so each method can be repeated after any request. Before the swap all can be
 * taken back, and after it the only way is forward.
 */
record IndexSwap(RestoreRun at, RestoreRecord record, Replacement replacement) {
    /** The pause between two readings of the shards. It is short, because clients cannot write meanwhile. */
    private static final Duration POLL = Duration.ofMillis(500);

    /**
     * How long a primary shard must be refused before that counts. The allocator can refuse one for a moment, while it
     * learns about a change.
     */
    private static final Duration REFUSAL_LASTS = Duration.ofSeconds(5);

    private static final String MEANWHILE =
            ". Writes are refused meanwhile. To leave the indices as they were, delete this Restore";
    private static final String NO_ROOM = ". Check the disks and the allocation settings";
    private static final String AGAIN = ". To try again, create a Restore with another name";

    /** The indices that belong to one name, as the cluster has them now. Each is null if it does not exist. */
    private record Place(
            Existing recorded, String source, IndexDetails named, IndexDetails kept, IndexDetails restored) {
        String name() {
            return recorded.name();
        }

        boolean hasExisting() {
            return named != null && named.uuid().equals(recorded.uuid());
        }
    }

    /** Steps 1 to 3, unless they are done. */
    void replace() {
        List<Place> places = read();
        if (places.stream().allMatch(this::isSwapped)) {
            return;
        }
        if (!SwapRule.isVerified(at.restore().getStatus().verification(), places.size())) {
            throw new FailedException(
                    RestoreReason.NotCounted, "not each restored index could be compared with the snapshot");
        }
        places.forEach(this::requireReplaceable);
        if (places.stream().noneMatch(place -> place.kept() != null)) {
            requireQuiet();
            places.forEach(this::tryClone);
        }
        requests()
                .require(
                        api -> api.reserveNames(replacement.label(), replacement.names()),
                        "the names could not be reserved, for example because another Restore replaces the same index");
        places.forEach(this::startKeptClone);
        places.forEach(this::awaitKeptClone);
        try {
            swap(places);
        } catch (WaitingException e) {
            // A snapshot can take hours, and searches of a red or new index would fail meanwhile.
            searches().end();
            throw e;
        }
    }

    private CompleteSearches searches() {
        return new CompleteSearches(cluster(), Holder.ofSwap(at.restore(), at.isExternal()));
    }

    /**
     * Steps 4 and 5 if the swap is done. Otherwise it takes back steps 1 and 2, and deletes the restored indices.
     *
     * @return the record with the indices that have taken the names, whose settings must still be set back
     */
    RestoreRecord settle() {
        deleteTrial();
        List<WaitingException> waits = new ArrayList<>();
        for (Place place : read()) {
            if (place.restored() != null && !isSwapped(place)) {
                // This comes first: without the index, a swap that is still on its way is refused.
                cluster().deleteIndex(place.restored().name(), "it has not replaced " + place.name());
            } else if (place.restored() != null) {
                takeName(place).ifPresent(waits::add);
            }
        }
        List<Place> places = read();
        for (Place place : places) {
            if (place.named() != null && place.restored() == null) {
                open(place);
            }
        }
        searches().end();
        if (!waits.isEmpty()) {
            throw waits.getFirst();
        }
        if (places.stream().anyMatch(place -> place.restored() != null)) {
            throw new WaitingException(RestoreReason.PuttingBack, "a restored index has not been deleted yet");
        }
        cluster().require(api -> api.releaseNames(replacement.label()));
        List<ReplacedIndex> replaced = new ArrayList<>();
        Map<String, RestoredIndex> inPlace = new TreeMap<>();
        for (Place place : places) {
            if (place.kept() != null && !deleteRedundantClone(place)) {
                replaced.add(new ReplacedIndex(
                        place.name(),
                        place.kept().name(),
                        count(place.kept()) instanceof Counted.Of(var count) ? count.documents() : null));
            }
            if (isSwapped(place) && made(place) != null) {
                continueSeries(place);
                inPlace.put(
                        place.name(),
                        new RestoredIndex(
                                Identity.of(place.named()), made(place).originals()));
            }
        }
        at.update(status -> status.replaced(replaced));
        Map<String, String> targets = new TreeMap<>();
        places.forEach(place -> targets.put(place.source(), place.name()));
        return record.withIndices(record.names(), targets, record.missing()).withRestored(inPlace);
    }

    /**
     * Rolls over the alias of a series with dates in its names, if this index needs that. A clone lacks the date math
     * in the name of its original.
     */
    private void continueSeries(Place place) {
        DatedSeries series = place.recorded().series();
        if (series == null
                || !series.index().equals(place.name())
                || !series.needsRollover(cluster().ask(DataApi::aliases))) {
            return;
        }
        Outcome<String> next = cluster().ask(api -> api.rollOverAs(series.alias(), series.next()));
        if (next instanceof Outcome.Refused<String>(var why) && !TemporaryRefusalRule.isTemporary(why)) {
            warn(series.advice(goal -> at.commands().request(goal, "POST", series.path()))
                    .withCause(harm -> "The rollover was refused (" + ErrorText.of(why) + "), so " + harm));
        } else {
            TargetCluster.accepted(next);
        }
    }

    /** Adds a sentence to the result. */
    private void warn(Message warning) {
        at.save(at.record().withWarning(warning));
    }

    /**
     * Whether the swap is done for this name: the restored index has the alias that the swap gives it. When that index
     * is gone too, the index with the name and the kept clone show it.
     */
    private boolean isSwapped(Place place) {
        return place.restored() != null
                ? place.restored().aliases().contains(replacement.alias())
                : place.named() != null
                        && !place.hasExisting()
                        && (place.kept() != null || replacement.hasBlocked(place.named()));
    }

    private void requireReplaceable(Place place) {
        if (!place.hasExisting()) {
            throw notReplaced(place, "another client has deleted it during the restore");
        }
        if (place.restored() == null) {
            throw notReplaced(place, "another client has deleted the restored index");
        }
        List<Message> preparations = ReplaceCheck.preparations(place.named(), at.commands());
        if (!preparations.isEmpty()) {
            throw new FailedException(
                    RestoreReason.RestoreFailed,
                    preparations.stream()
                            .reduce(
                                    notReplaced(place, "it was closed or blocked during the restore")
                                            .explanation(),
                                    Message::followedBy));
        }
    }

    /**
     * Waits while a snapshot of the indices runs, or one of them is red. That is done before writes are blocked, and
     * not afterwards.
     */
    private void requireQuiet() {
        if (isInSnapshot()) {
            throw new WaitingException(
                    RestoreReason.PuttingBack, "a snapshot is running: the indices are replaced when it has ended");
        }
        for (String name : replacement.names()) {
            if (!SwapRule.hasAllPrimaries(requests().shards(name))) {
                throw new WaitingException(
                        RestoreReason.ShardsMissing,
                        "index " + name
                                + " is red, so its documents cannot be copied. To leave it as it is, delete this Restore");
            }
        }
    }

    private boolean isInSnapshot() {
        return requests()
                .isInSnapshot(Stream.concat(replacement.names().stream(), record.targetNames().stream())
                        .toList());
    }

    /**
     * Fails unless a trial clone of the restored index can start, because there is no way back after the swap. Some
     * versions count a clone at its full size against the disk watermarks.
     */
    private void tryClone(Place place) {
        deleteTrial();
        Map<String, Optional<String>> settings = new TreeMap<>();
        // ILM would refuse a name that lacks the date. A server without ILM does not know the setting.
        if (place.restored().settings().containsKey(OriginalIndex.AGE_FROM_NAME)) {
            settings.put(OriginalIndex.AGE_FROM_NAME, Optional.empty());
        }
        settings.put("index.number_of_replicas", Optional.of("0"));
        requests()
                .require(
                        api -> api.cloneIndex(place.restored().name(), replacement.trialName(), settings),
                        "the restored index could not be cloned");
        if (!await(
                replacement.trialName(),
                SwapRule::hasAllPrimaries,
                "trying to clone the restored index " + place.name())) {
            throw notReplaced(place, "no node takes a clone of the restored index" + NO_ROOM);
        }
        deleteTrial();
    }

    private void deleteTrial() {
        if (!byName(List.of(replacement.trialName())).isEmpty()) {
            cluster().deleteIndex(replacement.trialName(), "it is the trial clone of a restored index");
        }
    }

    /** Gives clients the index that has the name. The stand-ins go last, so that patterns always find it. */
    private void open(Place place) {
        if (replacement.hasBlocked(place.named())) {
            liftBlock(place);
        }
        List<AliasAction> standIns = standIns(place, place.named()).stream()
                .<AliasAction>map(alias -> new AliasAction.Remove(alias, place.name()))
                .toList();
        if (!place.hasExisting() && !standIns.isEmpty()) {
            cluster().require(api -> api.changeAliases(standIns));
        }
    }

    private static List<String> standIns(Place place, IndexDetails index) {
        return StandInAliases.of(place.name()).stream()
                .filter(index.aliases()::contains)
                .toList();
    }

    private void liftBlock(Place place) {
        if (place.hasExisting()) {
            // If the request for the block was interrupted, no setting lifts it until that request has completed once.
            cluster().ask(api -> api.blockWrites(place.name()));
        }
        Map<String, Optional<String>> lifted = new TreeMap<>(
                Map.of(Replacement.WRITE_BLOCK, Optional.empty(), Replacement.BLOCKED_BY, Optional.empty()));
        if (!place.hasExisting() && !place.recorded().hidden()) {
            lifted.put(Replacement.HIDDEN, Optional.empty());
        }
        cluster().require(api -> api.putSettings(place.name(), lifted));
    }

    private void startKeptClone(Place place) {
        if (place.kept() != null) {
            return;
        }
        String failure = place.name() + " could not be blocked";
        if (!SwapRule.isBlocked(place.named()) && !replacement.hasBlocked(place.named())) {
            Map<String, Optional<String>> marker = Map.of(Replacement.BLOCKED_BY, Optional.of(replacement.id()));
            requests().require(api -> api.putSettings(place.name(), marker), failure);
        }
        requests().require(api -> api.blockWrites(place.name()), failure);
        requests()
                .keep(
                        place.named(),
                        replacement.keptName(place.recorded()),
                        Replacement.BLOCKED_BY,
                        NewRestore.COPY_OF);
    }

    private void awaitKeptClone(Place place) {
        String clone = replacement.keptName(place.recorded());
        String progress = "copying index " + place.name() + " with a replica, if it has one" + MEANWHILE;
        if (!await(clone, shards -> SwapRule.isAsSafe(shards, requests().shards(place.name())), progress)) {
            throw notReplaced(place, "no node has taken all shards of its copy" + NO_ROOM);
        }
    }

    /**
     * Waits until the shards of an index are ready. Returns false if they are not, and none has been copied for a
     * while. While nothing moves, the status keeps the reason of an earlier wait, so that the time until Stalled goes
     * on.
     */
    private boolean await(String index, Predicate<IndexShards> isReady, String progress) {
        Instant moved = at.run().now();
        for (IndexShards shards = requests().shards(index);
                !isReady.test(shards);
                shards = requests().shards(index)) {
            Duration patience = shards.copies().stream().anyMatch(IndexSwap::isRefusedPrimary)
                    ? REFUSAL_LASTS
                    : RestoreRun.NODE_RETURNS;
            boolean isMoving = shards.copies().stream().anyMatch(IndexSwap::isOnItsWay);
            if (isMoving) {
                moved = at.run().now();
            } else if (shards.copies().isEmpty() || at.run().now().isAfter(moved.plus(patience))) {
                return false;
            }
            if (isMoving || Conditions.in(at.restore()).stream().anyMatch(RestoreReason.PuttingBack::isOf)) {
                at.run().progress(at.report().waiting(RestoreReason.PuttingBack, progress));
            }
            at.run().sleep(POLL);
        }
        return true;
    }

    private static boolean isRefusedPrimary(IndexShards.Copy copy) {
        return copy.primary()
                && copy.unassigned()
                        .filter(why -> why.allocation().equals("deciders_no"))
                        .isPresent();
    }

    private static boolean isOnItsWay(IndexShards.Copy copy) {
        return copy.state() == ShardCopy.State.INITIALIZING
                || copy.unassigned()
                        .filter(why -> why.allocation().equals("deciders_throttled"))
                        .isPresent();
    }

    private void swap(List<Place> places) {
        requireNoLateSnapshot();
        searches().begin();
        places.forEach(this::tryClone);
        ParkedAliases.Returning returning = parked().returning();
        returning.warnings().stream().map(Message::of).forEach(this::warn);
        List<NewAlias> aliases = new ArrayList<>(returning.aliases());
        for (Place place : places) {
            String restored = place.restored().name();
            aliases.addAll(aliases(place.name(), restored));
            if (!place.recorded().hidden()) {
                StandInAliases.of(place.name())
                        .forEach(alias -> aliases.add(SwapRequests.alias(restored, alias, false)));
            }
            // With this alias, the request also cannot delete a later index of the same name if it arrives twice.
            aliases.add(SwapRequests.alias(restored, replacement.alias(), true));
            List<SwapRule.Seen> seen = see(place.name(), replacement.keptName(place.recorded()), restored);
            Optional<String> objection =
                    SwapRule.objection(place.recorded(), made(place), seen.get(0), seen.get(1), seen.get(2));
            if (objection.isPresent()) {
                throw notReplaced(place, objection.get());
            }
        }
        requireNoLateSnapshot();
        String clones = ShortList.of(replacement.indices().values().stream()
                .map(replacement::keptName)
                .toList());
        requests().swap(replacement.names(), aliases, "spec.conflict is Replace, and the documents are in " + clones);
    }

    /**
     * Waits if a snapshot of the indices has begun meanwhile. Elasticsearch would let a partial snapshot go on without
     * them.
     */
    private void requireNoLateSnapshot() {
        if (isInSnapshot()) {
            throw new WaitingException(
                    RestoreReason.PuttingBack,
                    "a snapshot has begun, and the indices are replaced after it" + MEANWHILE);
        }
    }

    /**
     * Step 4 for one name. Returns what this index waits for, and does not throw it, because that must not keep the
     * other indices from getting their names.
     */
    private Optional<WaitingException> takeName(Place place) {
        String restored = place.restored().name();
        if (place.named() == null) {
            boolean isHidden = place.recorded().hidden()
                    || !standIns(place, place.restored()).isEmpty();
            // A clone does not inherit the number of replicas.
            Map<String, Optional<String>> settings = new TreeMap<>();
            settings.put(
                    "index.number_of_replicas",
                    Optional.of(Integer.toString(place.restored().replicas())));
            settings.put(Replacement.HIDDEN, isHidden ? Optional.of("true") : Optional.empty());
            settings.put(NewRestore.COPY_OF, Optional.empty());
            settings.put(Replacement.BLOCKED_BY, Optional.of(replacement.id()));
            cluster().require(api -> api.blockWrites(restored));
            if (cluster().ask(api -> api.cloneIndex(restored, place.name(), settings))
                    instanceof Outcome.Refused<Done>(var why)) {
                return Optional.of(
                        new WaitingException(ConnectionReason.Refused, notInPlace(place, ErrorText.of(why))));
            }
        } else if (!replacement.hasBlocked(place.named())) {
            return Optional.of(nameTaken(place, "another client has created it"));
        }
        if (!await(place.name(), SwapRule::hasAllPrimaries, "starting the shards of the new index " + place.name())) {
            return Optional.of(offline(place));
        }
        searches().begin();
        List<NewAlias> aliases = aliases(restored, place.name());
        List<SwapRule.Seen> seen = see(restored, place.name());
        Optional<String> difference = SwapRule.difference(seen.get(0), seen.get(1));
        if (difference.isPresent()) {
            return Optional.of(
                    seen.stream().anyMatch(index -> index.counted() instanceof Counted.Not)
                            ? new WaitingException(RestoreReason.ShardsMissing, notInPlace(place, difference.get()))
                            : nameTaken(place, difference.get()));
        }
        cluster()
                .delete(
                        "index " + restored,
                        "its clone " + place.name() + " has its documents",
                        api -> api.swap(List.of(restored), aliases));
        return Optional.empty();
    }

    private WaitingException offline(Place place) {
        return new WaitingException(
                RestoreReason.ShardsMissing,
                Message.of(
                                "index " + place.name()
                                        + " is offline, because no node takes its shards: writes fail, and so do reads by"
                                        + " this name. Do not restore or delete it. The restored documents are in "
                                        + place.restored().name()
                                        + ", which answers for its aliases, and the earlier ones are in "
                                        + replacement.keptName(place.recorded()),
                                "Make room on the disks, or correct the allocation settings, and the Restore goes on")
                        .followedBy(at.commands().request("To see the cause", "GET", "/_cluster/allocation/explain")));
    }

    private WaitingException nameTaken(Place place, String why) {
        return new WaitingException(
                RestoreReason.IndexConflict,
                Message.of(notInPlace(place, why))
                        .followedBy(at.commands()
                                .index(
                                        "Copy what was written to " + place.name() + " since, and then delete it",
                                        "DELETE",
                                        place.name(),
                                        "")));
    }

    private String notInPlace(Place place, String why) {
        return "the restored index " + place.restored().name() + " cannot take the name " + place.name() + ": " + why
                + ". It has the aliases, and refuses writes. The earlier documents are in "
                + replacement.keptName(place.recorded());
    }

    private boolean deleteRedundantClone(Place place) {
        if (!place.hasExisting()
                || !SwapRule.isCloneRedundant(
                        place.recorded(), place.named(), requests().shards(place.name()), place.kept())) {
            return false;
        }
        cluster().deleteIndex(place.kept().name(), "it is a copy of " + place.name() + ", which was not replaced");
        return true;
    }

    private List<NewAlias> aliases(String from, String to) {
        return cluster().require(api -> api.aliasOptions(from)).entrySet().stream()
                .filter(alias -> !parked().isTemporary(alias.getKey()))
                .map(alias -> new NewAlias(to, alias.getKey(), alias.getValue()))
                .toList();
    }

    /** Counts the indices, and reads their settings afterwards. */
    private List<SwapRule.Seen> see(String... names) {
        Map<String, Counted> counts = new HashMap<>();
        byName(List.of(names)).forEach((name, index) -> counts.put(name, count(index)));
        Map<String, IndexDetails> after = byName(counts.keySet());
        if (after.size() < names.length) {
            throw new WaitingException(
                    RestoreReason.PuttingBack, "one of these indices was deleted: " + String.join(", ", names));
        }
        return Stream.of(names)
                .map(name -> new SwapRule.Seen(after.get(name), counts.get(name)))
                .toList();
    }

    private Counted count(IndexDetails index) {
        return cluster().ask(new CountIndex(index.name(), index.shards(), CountIndex.Moment.After)::run);
    }

    private List<Place> read() {
        Set<String> names = new HashSet<>(replacement.names());
        names.addAll(replacement.targets().values());
        replacement.indices().values().forEach(index -> names.add(replacement.keptName(index)));
        Map<String, IndexDetails> there = byName(names);
        List<Place> places = new ArrayList<>();
        replacement.indices().forEach((source, index) -> {
            IndexDetails restored = there.get(replacement.temporaryName(source));
            boolean isOurs = restored != null
                    && replacement.id().equals(restored.settings().get(NewRestore.COPY_OF));
            places.add(new Place(
                    index,
                    source,
                    there.get(index.name()),
                    there.get(replacement.keptName(index)),
                    isOurs ? restored : null));
        });
        return places;
    }

    private Map<String, IndexDetails> byName(Collection<String> names) {
        return new RestoredIndices(cluster())
                .read(names).stream().collect(Collectors.toMap(IndexDetails::name, index -> index));
    }

    /** The index that the restore has created for this place; null if it has not started. */
    private RestoredIndex made(Place place) {
        return Copies.of(record.made()).get(replacement.temporaryName(place.source()));
    }

    private static FailedException notReplaced(Place place, String why) {
        return new FailedException(
                RestoreReason.RestoreFailed, "index " + place.name() + " was not replaced: " + why + AGAIN);
    }

    private SwapRequests requests() {
        return new SwapRequests(cluster(), MEANWHILE);
    }

    private ParkedAliases parked() {
        return new ParkedAliases(cluster(), replacement);
    }

    private TargetCluster cluster() {
        return at.cluster();
    }
}
