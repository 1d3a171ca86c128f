package dev.shardwright.cluster.status;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.cluster.plan.problems.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the backups of a cluster, and the permissions of the operator, add to its status.
 *
 * @param problem why the recovery needs a user
 * @param advice what a user should do, although nothing is blocked
 * @param newest a sentence about the recovery point, if the master nodes are lost
 * @param repositories those of the cluster, for their choices for red indices
 */
public record StatusAdditions(
        Optional<RecoveryStatus> recovery,
        Optional<RecoveryPoint> recoveryPoint,
        Optional<Problem> problem,
        List<String> advice,
        Optional<String> newest,
        List<SnapshotRepository> repositories) {
    public static final StatusAdditions NONE = new StatusAdditions(
            Optional.empty(), Optional.empty(), Optional.empty(), List.of(), Optional.empty(), List.of());

    public StatusAdditions withRecovery(Optional<RecoveryStatus> other) {
        return new StatusAdditions(other, recoveryPoint, problem, advice, newest, repositories);
    }

    public StatusAdditions withRecoveryPoint(RecoveryPoint other) {
        return new StatusAdditions(recovery, Optional.of(other), problem, advice, newest, repositories);
    }

    public StatusAdditions withAdvice(Optional<String> other) {
        return new StatusAdditions(
                recovery,
                recoveryPoint,
                problem,
                Stream.concat(advice.stream(), other.stream()).toList(),
                newest,
                repositories);
    }

    /** The state of the recovery of this cluster, as a message. */
    public String progress(ElasticCluster cluster) {
        return (cluster.getSpec().restoreFrom() == null ? "" : "spec.restoreFrom: ")
                + recovery.map(RecoveryStatus::message).orElse("the data is not back yet");
    }
}
