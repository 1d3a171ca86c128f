package dev.shardwright.snapshot.restore.plan;

import dev.shardwright.api.RepositoryRef;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.SnapshotRef;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.snapshot.TestCopies;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.select.LatestChoiceRule;
import dev.shardwright.snapshot.steps.Mark;
import dev.shardwright.snapshot.verification.Stored;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether a Restore without a status has run before. The same Restore overwrites once: if Argo CD creates
 * the Restore back-to-monday again, its mark in the cluster keeps the writes since then. It has no side effects.
 *
 * @param place the cluster, and the snapshot that it would restore now
 * @param marks the marks of the cluster
 * @param isHarmless whether it would only create indices, and none of them exists
 * @param restoredBefore an index that it would overwrite, and that was restored from this snapshot
 * @param changes what the record in a mark may set back
 */
public record RepeatRule(
        Restore restore,
        RestoreTerms terms,
        RestoreRecord.SnapshotLocation place,
        Map<String, String> marks,
        boolean isHarmless,
        Optional<String> restoredBefore,
        MarkedChangesRule changes) {
    private static final String AGAIN = ". To restore again, create a Restore with another name";

    /**
     * Why the Restore does not run.
     *
     * @param interrupted the record of an earlier run that has not ended
     */
    public record Refusal(RestoreReason reason, String message, Optional<RestoreRecord> interrupted) {
        Refusal(String message) {
            this(RestoreReason.PutBack, message, Optional.empty());
        }
    }

    /** The Restore of a drill, a proof or a Migration runs only for its owner. */
    public static Optional<Refusal> withoutOwner(Restore restore) {
        return Origin.hasNoOwner(restore) && (isOfDrill(restore) || isOfProof(restore) || isOfMigration(restore))
                ? Optional.of(new Refusal("this Restore was created for a drill, a proof or a Migration, and has lost"
                        + " its owner. Nothing was restored. Delete it"))
                : Optional.empty();
    }

    private static boolean isOfDrill(Restore restore) {
        return Labels.annotation(restore, Labels.SCHEDULED_AT).isPresent()
                && Labels.label(restore, Labels.SCHEDULE)
                        .filter(schedule -> restore.getMetadata().getName().startsWith(schedule + "-drill-"))
                        .isPresent();
    }

    private static boolean isOfProof(Restore restore) {
        return restore.getMetadata().getName().matches(".+-proof-[0-9a-f]{10}") && TestCopies.haveNamesOfProof(restore);
    }

    /** The rounds that overwrite. They are recognized by their names, which all versions of the operator have used. */
    private static boolean isOfMigration(Restore restore) {
        String name = restore.getMetadata().getName();
        RestoreSpec spec = restore.getSpec();
        return name.matches(".+-delta-[0-9]+")
                && new SnapshotRef(name).equals(spec.snapshotRef())
                && new RepositoryRef(name.replaceFirst("-delta-[0-9]+$", "-target")).equals(spec.repositoryRef());
    }

    /** Why the Restore must not run again; empty if it may run. */
    public Optional<Refusal> refusal() {
        Mark<RestoreMark> own = RestoreMark.of(restore, marks);
        // An interrupted swap can have left the names free.
        boolean wasReplacing = own.content()
                .known()
                .map(RestoreMark::record)
                .flatMap(RestoreRecord::replacement)
                .isPresent();
        if (isHarmless && !wasReplacing && !Origin.isCopy(restore)) {
            return Optional.empty();
        }
        if (own.isUnreadable()) {
            return Optional.of(new Refusal("a Restore of this name has started before, and " + own.problem()
                    + ". It is not repeated: check the indices and their settings" + AGAIN));
        }
        if (own.content() instanceof Stored.Value<RestoreMark>(var mark)) {
            // After a failure, a Restore that has nothing to lose can run again.
            Refusal why = marked(mark);
            return !terms.hasNothingToLose() || why.reason() == RestoreReason.AlreadyRestored
                    ? Optional.of(why)
                    : Optional.empty();
        }
        if (Origin.isCopy(restore) || Origin.isUnknown(restore)) {
            return Optional.of(
                    new Refusal("this Restore is a copy from a backup of Kubernetes, and may have run before."
                            + " The cluster does not show that, for example because its volumes are new. Nothing was restored"
                            + AGAIN));
        }
        if (restoredBefore.isEmpty()
                || RestoreMark.each(marks, "")
                        .flatMap(other -> other.content().known().stream())
                        .anyMatch(this::isOfSnapshot)) {
            return Optional.empty();
        }
        return Optional.of(
                new Refusal("index " + restoredBefore.get() + " was already restored from snapshot " + place.snapshot()
                        + ", and the cluster does not show by which Restore. It may have been this one, so nothing was"
                        + " restored. To lose the changes since then, close the indices, then delete this Restore and create"
                        + " it again"));
    }

    private Refusal marked(RestoreMark mark) {
        String ran = "a Restore of this name has started to restore snapshot " + Mark.line(mark.snapshot()) + " at "
                + Timestamps.parse(mark.startedAt()).map(Timestamps::text).orElse("an unknown time");
        if (!Boolean.TRUE.equals(mark.succeeded())) {
            Optional<MarkedChangesRule.Accepted> left = Optional.ofNullable(mark.record())
                    .map(record -> changes.accept(record, place.with(Mark.line(mark.snapshot()))));
            List<String> refused = left.map(MarkedChangesRule.Accepted::refused).orElse(List.of());
            return new Refusal(
                    RestoreReason.PutBack,
                    ran + (mark.succeeded() == null ? ", and was interrupted" : ", and has failed")
                            + ". It is not repeated, because the indices may have newer documents: check them"
                            + (refused.isEmpty()
                                    ? ""
                                    : ". Its mark names changes that this Restore would not make, and they are not set back: "
                                            + Mark.line(ShortList.of(refused, 5)))
                            + AGAIN,
                    left.map(MarkedChangesRule.Accepted::record));
        }
        return isOfSnapshot(mark)
                        || LatestChoiceRule.WANTED.equals(restore.getSpec().snapshot())
                ? new Refusal(
                        RestoreReason.AlreadyRestored,
                        ran + ", and has succeeded. Nothing was changed now" + AGAIN,
                        Optional.empty())
                : new Refusal(ran + ". Its Snapshot now has snapshot " + place.snapshot() + ", which was not restored"
                        + AGAIN);
    }

    private boolean isOfSnapshot(RestoreMark mark) {
        return place.snapshot().equals(mark.snapshot());
    }
}
