package dev.shardwright.snapshot.recovery.choice;

import dev.shardwright.base.util.ShortList;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.catalog.ChoiceText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The answer of the {@link RecoveryChoiceRule}.
 *
 * @param snapshot the one that is restored unless there is a stop; empty if none fits
 * @param notes what other snapshots have in addition, as sentences
 * @param earlier a few that could take its place
 * @param withOtherIndices the last snapshot of each other selection that has indices which it lacks
 * @param besideName what a user who names a snapshot must know, as the end of a message; empty if nothing
 */
public record RecoveryDecision(
        Optional<CatalogEntry> snapshot,
        List<Stop> stops,
        List<String> notes,
        List<CatalogEntry> earlier,
        List<CatalogEntry> withOtherIndices,
        String besideName) {

    /** No repository of the cluster has a snapshot with data. */
    static final RecoveryDecision EMPTY =
            new RecoveryDecision(Optional.empty(), List.of(), List.of(), List.of(), List.of(), "");

    /** The facts on which a recovery stops. */
    public enum Cause {
        NO_BACKUP,
        CHOICE_OF_EARLIER_RECOVERY,
        UNREADABLE_SNAPSHOT,
        UNREADABLE_REPOSITORY,
        NEWER_DATA,
        SAVED_BY_OTHER_SCHEDULE,
        STARTED_EMPTY,
        NO_DOCUMENTS
    }

    /**
     * Why only a user can choose.
     *
     * @param other the snapshot that may be better
     * @param why with the way out after a loss
     */
    public record Stop(Cause cause, Optional<CatalogEntry> other, String why) {}

    /** Why the recovery stops, and the ways out; empty if it goes on. */
    public Optional<String> why() {
        return stops.stream().findFirst().map(this::why);
    }

    /**
     * Why the refresh of a standby stops; empty if it goes on. A newer snapshot that no schedule repeats stops only its
     * promotion, because the next backup ends that stop.
     */
    Optional<String> whyNoRefresh() {
        return stops.stream()
                .filter(stop -> stop.cause() != Cause.NEWER_DATA
                        || stop.other().flatMap(CatalogEntry::series).isPresent())
                .findFirst()
                .map(this::why);
    }

    /** One stop in full, and the snapshots of the others. */
    public String why(Stop shown) {
        List<String> further = stops.stream()
                .flatMap(stop -> stop.other().stream())
                .filter(other -> !shown.other().equals(Optional.of(other)))
                .map(CatalogEntry::describe)
                .distinct()
                .toList();
        return shown.why()
                + (further.isEmpty() ? "" : ". Also compare " + ShortList.of(further, ChoiceText.SHOWN))
                + (shown.cause() == Cause.CHOICE_OF_EARLIER_RECOVERY || shown.cause() == Cause.UNREADABLE_REPOSITORY
                        ? ""
                        : besideName);
    }

    /** This decision with another first stop, if there is one, and with the advice for a choice by name. */
    RecoveryDecision with(Optional<Stop> first, String advice) {
        return new RecoveryDecision(
                snapshot,
                Stream.concat(first.stream(), stops.stream()).toList(),
                notes,
                earlier,
                withOtherIndices,
                advice);
    }

    static RecoveryDecision without(Stop stop) {
        return new RecoveryDecision(Optional.empty(), List.of(stop), List.of(), List.of(), List.of(), "");
    }
}
