package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.status.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;

/** A condition of an ElasticCluster, and the message that it shows. */
record ClusterCondition(Condition condition, Message message) {
    static ClusterCondition of(ReconcileResult report, ConditionType type, ConditionReason reason, String message) {
        return of(report, type, reason, Message.of(message));
    }

    static ClusterCondition of(ReconcileResult report, ConditionType type, ConditionReason reason, Message message) {
        return of(report, type, reason.status(), reason, message);
    }

    static ClusterCondition of(
            ReconcileResult report, ConditionType type, String status, ConditionReason reason, Message message) {
        return new ClusterCondition(
                Conditions.of(report.cluster(), report.now(), type.name(), status, reason, message), message);
    }

    /** Shows this text after the message, which is shortened to leave room for it. */
    ClusterCondition followedBy(String end) {
        String text = message.text(Conditions.LONGEST - end.length()) + end;
        return new ClusterCondition(
                new ConditionBuilder(condition).withMessage(text).build(), message);
    }

    boolean isTrue() {
        return condition.getStatus().equals("True");
    }
}
