package dev.shardwright.snapshot.recovery.choice;

import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import dev.shardwright.snapshot.catalog.WantedSnapshot;
import dev.shardwright.snapshot.recovery.choice.RecoveryDecision.Cause;
import dev.shardwright.snapshot.recovery.choice.RecoveryDecision.Stop;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A choice by spec.restoreFrom.snapshot or before counts for one recovery, because the field can stay in Git until the
 * next loss. The time of a choice is the start of its snapshot, or before if that is later. It no longer counts if
 * another cluster than that of the snapshot was restored after this time.
 */
public final class OneRecoveryRule {
    /** @param at when the cluster that has taken the snapshot was restored */
    private record Recovery(Instant at, CatalogEntry snapshot) {}

    /** The last one first, and of each the newest snapshot first. */
    private final List<Recovery> recoveries;

    private final OtherRepositories others;
    private final boolean isReadOnly;

    /**
     * Finds the recoveries in the repositories to which the cluster writes. Those in a read-only one are of the original,
     * so a copy without backups of its own can be created from the same snapshot again and again.
     *
     * @param isReadOnly whether the repository of the recovery is read-only
     */
    public static OneRecoveryRule of(SnapshotCatalog catalog, OtherRepositories others, boolean isReadOnly) {
        return new OneRecoveryRule(catalog, others, isReadOnly);
    }

    private OneRecoveryRule(SnapshotCatalog catalog, OtherRepositories others, boolean isReadOnly) {
        this.others = others;
        this.isReadOnly = isReadOnly;
        this.recoveries = Stream.concat(
                        isReadOnly ? Stream.empty() : Stream.of(catalog), others.catalogs().values().stream())
                .flatMap(one -> one.newestFirst().stream())
                .filter(CatalogEntry::hasData)
                .flatMap(snapshot -> snapshot.metadata(SnapshotMetadata.RESTORED).flatMap(Timestamps::parse).stream()
                        .map(at -> new Recovery(at, snapshot)))
                .sorted(Comparator.comparing(Recovery::at)
                        .thenComparing(recovery -> recovery.snapshot.start())
                        .reversed())
                .toList();
    }

    /**
     * The edit after which a recovery takes the newest backup.
     *
     * @param later a snapshot that shows the later recovery
     */
    public static String toNewest(
            WantedSnapshot wanted, CatalogEntry later, OtherRepositories others, boolean isReadOnly) {
        Optional<String> own = isReadOnly ? others.nameOf(later) : Optional.empty();
        return "remove " + fields(wanted)
                + own.map(", and set spec.restoreFrom.repositoryRef.name: "::concat)
                        .orElse("");
    }

    /** The fields that make a choice, for a message; at least one must be set. */
    private static String fields(WantedSnapshot wanted) {
        if (wanted.name().isEmpty()) {
            return "spec.restoreFrom.before";
        }
        return "spec.restoreFrom.snapshot" + (wanted.before().isPresent() ? " and before" : "");
    }

    /** The stop if the choice of this snapshot was for an earlier recovery. */
    Optional<Stop> stop(CatalogEntry chosen, WantedSnapshot wanted) {
        if (wanted.equals(wanted.newest())) {
            return Optional.empty();
        }
        return after(chosen)
                .filter(last -> wanted.time().map(last.at::isAfter).orElse(true))
                .map(last -> new Stop(
                        Cause.CHOICE_OF_EARLIER_RECOVERY,
                        Optional.of(last.snapshot),
                        "a choice by " + fields(wanted) + " counts for one recovery. It takes " + chosen.describe()
                                + ", but snapshot " + last.snapshot.describe() + " is of a cluster that was restored"
                                + " later, at " + Timestamps.text(last.at) + ". To take the newest backup, "
                                + toNewest(wanted, last.snapshot, others, isReadOnly)
                                + ". To go back, and do without all later writes, set spec.restoreFrom."
                                + edit(chosen, last)));
    }

    /**
     * Why a recovery stops while {@code before} is in the future. Its backups would record a recovery before that time, so
     * the choice would also count after the next loss. A copy without backups of its own records none.
     */
    Optional<String> inFuture(CatalogEntry chosen, WantedSnapshot wanted, Instant now) {
        if (wanted.time().filter(now::isBefore).isEmpty()
                || (isReadOnly && others.catalogs().isEmpty())) {
            return Optional.empty();
        }
        String edit = after(chosen)
                .map(last -> edit(chosen, last))
                .orElse("before: \"" + Timestamps.text(chosen.summary().end().orElse(chosen.start())) + "\"");
        return Optional.of("spec.restoreFrom.before is in the future, so the recovery waits until "
                + wanted.before().orElseThrow() + ". A time with Z is in UTC. Correct the time, or to take "
                + chosen.describe() + " now, set spec.restoreFrom." + edit);
    }

    /** Describes a snapshot that a user can choose, with the edit if its name or its time alone would stop the recovery. */
    String offer(CatalogEntry snapshot) {
        return snapshot.describe()
                + after(snapshot)
                        .map(last -> " only with " + edit(snapshot, last))
                        .orElse("");
    }

    /** What to add to the advice to name a snapshot; empty if a name is enough for each of them. */
    String besideName(SnapshotCatalog catalog) {
        return catalog.newestFirst().stream()
                .flatMap(snapshot -> after(snapshot).stream())
                .map(Recovery::at)
                .max(Comparator.naturalOrder())
                .map(at ->
                        ". If you name a snapshot from before the last recovery, also set spec.restoreFrom.before: \""
                                + Timestamps.text(at) + "\"")
                .orElse("");
    }

    /** The last recovery after this snapshot. A Restore of all indices into the cluster of the snapshot is none. */
    private Optional<Recovery> after(CatalogEntry snapshot) {
        return recoveries.stream()
                .takeWhile(recovery -> recovery.at.isAfter(snapshot.start()))
                .filter(recovery -> !recovery.snapshot.cluster().equals(snapshot.cluster()))
                .findFirst();
    }

    private static String edit(CatalogEntry snapshot, Recovery last) {
        return "snapshot: " + ShortText.of(snapshot.name(), 255) + " and before: \"" + Timestamps.text(last.at) + "\"";
    }
}
