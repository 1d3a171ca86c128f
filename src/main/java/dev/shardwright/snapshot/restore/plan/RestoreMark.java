package dev.shardwright.snapshot.restore.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.select.Features;
import dev.shardwright.snapshot.steps.Mark;
import dev.shardwright.snapshot.steps.Marks;
import dev.shardwright.snapshot.verification.BoundedJson;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The mark of a Restore in its cluster. It is written before the first change.
 *
 * @param snapshot the name of the snapshot in the repository
 * @param startedAt when the Restore has started
 * @param succeeded the result; null until it has ended
 * @param record the changes that must be set back; null after it has ended
 * @param allIndices true if it has ended, and had selected all indices under their own names; otherwise null
 * @param hiddenData true if these included the hidden data; otherwise null
 * @param leftOut true if it is a recovery that went on without a feature or hidden data; otherwise null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RestoreMark(
        String snapshot,
        String startedAt,
        Boolean succeeded,
        RestoreRecord record,
        Boolean allIndices,
        Boolean hiddenData,
        Boolean leftOut) {

    /**
     * The name of the mark. Two Restores have the same one if their names, snapshots, indices and renamings are the
     * same.
     */
    public static String name(Restore restore) {
        RestoreSpec spec = restore.getSpec();
        return Marks.name(
                restore,
                spec.snapshotRef(),
                spec.latest() == null ? spec.snapshot() : spec.latest(),
                spec.indices(),
                spec.rename());
    }

    public static RestoreMark running(RestoreStatus status, RestoreRecord record) {
        return new RestoreMark(
                record.place().snapshot(), status.startedAt(), null, record.withMarks(null), null, null, null);
    }

    public static RestoreMark ended(RestoreSpec spec, RestoreStatus status) {
        boolean succeeded = Conditions.find(status.conditions(), RestoreStatusFactory.SUCCEEDED)
                .filter(result -> result.getStatus().equals("True"))
                .isPresent();
        boolean allIndices = spec.rename() == null && Features.selectsAllIndices(spec);
        return new RestoreMark(
                status.snapshot(),
                status.startedAt(),
                succeeded,
                null,
                allIndices ? true : null,
                (allIndices && !spec.indices().isEmpty()) ? true : null,
                status.leftOut().isEmpty() ? null : true);
    }

    /**
     * This mark as that of a failed Restore, with the record of what it has left.
     *
     * @param left null if nothing is left in the cluster
     */
    public RestoreMark failedWith(RestoreRecord left) {
        return new RestoreMark(snapshot, startedAt, false, left, allIndices, hiddenData, leftOut);
    }

    /** The mark of this Restore among those of its cluster. */
    public static Mark<RestoreMark> of(Restore restore, Map<String, String> marks) {
        return Mark.named(marks, name(restore), RestoreMark.class).require(RestoreMark::isWhole);
    }

    public static boolean showsSuccess(Restore restore, Map<String, String> marks) {
        return of(restore, marks).content().known().map(RestoreMark::succeeded).orElse(false);
    }

    /** The marks of the Restores whose names have this beginning. */
    public static Stream<Mark<RestoreMark>> each(Map<String, String> marks, String prefix) {
        return Mark.each(marks, "restore-" + prefix, RestoreMark.class, BoundedJson.Limit.MARK)
                .map(mark -> mark.require(RestoreMark::isWhole));
    }

    private boolean isWhole() {
        return snapshot != null && (record == null || record.isWhole());
    }
}
