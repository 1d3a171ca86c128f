package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.FindingStatus;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.status.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** What the status said before this reconcile. A problem that it reports gets no second time of grace. */
record StoredStatus(ElasticCluster cluster) {
    /** The condition Stalled in the status, if it is about the current spec. */
    Optional<Condition> stall() {
        return Conditions.find(cluster, ConditionType.Stalled.name())
                .filter(c -> c.getStatus().equals("True"))
                .filter(c -> Objects.equals(
                        c.getObservedGeneration(), cluster.getMetadata().getGeneration()));
    }

    /** Whether the stored status has a finding of this check about this subject. */
    boolean wasFound(StatusCheck check, String subject) {
        return about(check, subject).isPresent();
    }

    Optional<FindingStatus> about(StatusCheck check, String subject) {
        return findings().stream()
                .filter(found -> check.name().equals(found.check()))
                .filter(found -> ("," + found.subject() + ",").contains("," + subject + ","))
                .findFirst();
    }

    /** A finding in the stored status. A status without that field has only the first one, as its condition. */
    Optional<Finding> found(StatusCheck check, ConditionReason reason) {
        if (findings().isEmpty()) {
            return Conditions.find(cluster, ConditionType.Stalled.name())
                    .filter(reason::isOf)
                    .map(stalled -> Finding.now(reason, Finding.CLUSTER, message(stalled.getMessage())));
        }
        return findings().stream()
                .filter(found ->
                        check.name().equals(found.check()) && reason.name().equals(found.reason()))
                .findFirst()
                .map(found -> Finding.now(reason, found.subject(), message(found.message())));
    }

    /** A text of the stored status, with its remedies. */
    Message message(String text) {
        return Message.stored(
                text,
                cluster.getStatus() == null ? List.of() : cluster.getStatus().remedies());
    }

    private List<FindingStatus> findings() {
        return cluster.getStatus() == null ? List.of() : cluster.getStatus().findings();
    }

    /** Whether a condition was True before this reconcile. */
    boolean wasTrue(ConditionType type) {
        return Conditions.isTrue(cluster, type.name());
    }
}
