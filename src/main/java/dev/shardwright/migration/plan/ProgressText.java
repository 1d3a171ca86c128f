package dev.shardwright.migration.plan;

import dev.shardwright.api.snapshot.BackupReason;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationReason;
import java.util.Map;

/** Says what a Migration is doing: with a source and a target, or for copyFrom with the old and the new index. */
record ProgressText(Migration migration) {
    private static final Map<MigrationReason, String> OF_INDEX = Map.of(
            MigrationReason.Copying, "copying all documents to the new index, and comparing them",
            MigrationReason.Waiting, "the new index has all documents of the first copy; the old index accepts writes",
            MigrationReason.CatchUpCopying, "copying the changes; the old index still accepts writes",
            MigrationReason.Blocking, "blocking writes to the old index",
            MigrationReason.DeltaCopying, "writes to the old index are blocked; copying and comparing the last changes",
            MigrationReason.Switching, "moving the aliases to the new index",
            MigrationReason.StartingPolicies, "the application uses the new index; hiding the old index");

    String of(MigrationReason reason) {
        return isOfIndex()
                ? OF_INDEX.get(reason)
                : reason.text(BackupReason.Of.Migration).orElseThrow().meaning();
    }

    String source() {
        return isOfIndex() ? "the old index" : "the source";
    }

    /** The end of a message before a block. The last round does not show how long the switch of an index takes. */
    String expectedBlock(long lastRound) {
        return isOfIndex()
                ? ". Writes are blocked for at most " + BlockLimit.of(migration).seconds() + " s"
                : ". Writes are expected to be blocked for " + lastRound + " s";
    }

    private boolean isOfIndex() {
        return migration.getSpec().newIndex() != null;
    }
}
