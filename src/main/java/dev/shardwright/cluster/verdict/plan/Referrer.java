package dev.shardwright.cluster.verdict.plan;

import dev.shardwright.api.Verdict;
import dev.shardwright.api.WorkStatus;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.base.kubernetes.Message;
import java.util.Optional;

/**
 * A resource that refers to a cluster, and that has a problem or is at work.
 *
 * @param resource as kubectl names it, such as essched/nightly
 * @param waitsForCluster whether a cluster that is not ready, or that changes, explains its state
 * @param work how far a Snapshot, Restore or Migration is; empty for other kinds, and if it needs a person
 */
public record Referrer(
        String namespace,
        String resource,
        Verdict.State state,
        String reason,
        Message message,
        boolean waitsForCluster,
        Optional<WorkStatus> work) {

    /** Whether it is a Restore whose shards are being copied. */
    public boolean isRestoring() {
        return resource.startsWith("esrestore/") && reason.equals(RestoreReason.Restoring.name());
    }

    boolean isProblem() {
        return state == Verdict.State.NeedsAction || state == Verdict.State.Degraded;
    }
}
