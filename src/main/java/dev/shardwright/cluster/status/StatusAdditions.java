package dev.shardwright.cluster.status;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.plan.problems.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the backups of a cluster, its namespace and the permissions of the operator add to its status.
 *
 * @param recoveryMessage what the recovery says, with its remedies
 * @param problem why the recovery needs a user
 * @param advice what a user should do, although nothing is blocked
 * @param newest a sentence about the recovery point, if the master nodes are lost
 * @param repositories those of the cluster, for their choices for red indices
 */
public record StatusAdditions(
        Optional<RecoveryStatus> recovery,
        Optional<Message> recoveryMessage,
        Optional<RecoveryPoint> recoveryPoint,
        Optional<Problem> problem,
        List<Message> advice,
        Optional<String> newest,
        List<SnapshotRepository> repositories) {
    public static final StatusAdditions NONE = new StatusAdditions(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            List.of());

    public StatusAdditions withRecovery(Optional<RecoveryStatus> other) {
        Optional<String> text = other.map(RecoveryStatus::message);
        Optional<Message> message =
                text.equals(recovery.map(RecoveryStatus::message)) ? recoveryMessage : text.map(Message::of);
        return new StatusAdditions(other, message, recoveryPoint, problem, advice, newest, repositories);
    }

    public StatusAdditions withRecoveryPoint(RecoveryPoint other) {
        return new StatusAdditions(
                recovery, recoveryMessage, Optional.of(other), problem, advice, newest, repositories);
    }

    public StatusAdditions withAdvice(Optional<Message> other) {
        return new StatusAdditions(
                recovery,
                recoveryMessage,
                recoveryPoint,
                problem,
                Stream.concat(advice.stream(), other.stream()).toList(),
                newest,
                repositories);
    }

    /** The state of the recovery of this cluster, as a message. */
    public Message progress(ElasticCluster cluster) {
        return progress(cluster, recoveryMessage.orElse(Message.of("the data is not back yet")));
    }

    public static Message progress(ElasticCluster cluster, Message ofRecovery) {
        return cluster.getSpec().restoreFrom() == null
                ? ofRecovery
                : ofRecovery.withCause("spec.restoreFrom: "::concat);
    }

    /** A text that quotes the status of one of these repositories, with the remedies of that status. */
    public static Message quoting(List<SnapshotRepository> repositories, String text) {
        return Message.stored(
                text,
                repositories.stream()
                        .flatMap(repository -> Stream.ofNullable(repository.getStatus()))
                        .flatMap(status -> status.remedies().stream())
                        .toList());
    }
}
