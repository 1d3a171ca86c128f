package dev.shardwright.snapshot;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.elasticsearch.selection.Expressions;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.kubernetes.Ownership;
import java.util.List;
import java.util.stream.Stream;

/** Drills and proofs restore indices only to count them. Their Restores delete these copies, whatever the result. */
public final class TestCopies {
    /** The beginning of the name of the copy that an IndexLifecycle restores before it deletes an index. */
    public static final String PROOF = "shardwright-proof-";

    private TestCopies() {}

    public static boolean areMadeBy(Restore restore) {
        return isProof(restore) || (isRenamed(restore) && isOwnedBy(restore, "SnapshotSchedule"));
    }

    public static boolean isProof(Restore restore) {
        return isRenamed(restore) && restore.getSpec().rename().replacement().startsWith(PROOF);
    }

    public static boolean isOwnedBy(Restore restore, String kind) {
        return restore.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> Ownership.isKind(owner, Names.GROUP, kind));
    }

    /** The selection of a user, without the copies of proofs. */
    public static Expressions withoutProofs(List<String> indices) {
        return new Expressions(
                Stream.concat(indices.isEmpty() ? Stream.of("*") : indices.stream(), Stream.of("-" + PROOF + "*"))
                        .toList());
    }

    private static boolean isRenamed(Restore restore) {
        return restore.getSpec().rename() != null && restore.getSpec().conflict() == RestoreSpec.Conflict.Fail;
    }
}
