package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.status.Conditions;
import io.fabric8.kubernetes.api.model.Condition;

/** Creates the conditions of an ElasticCluster. */
final class ClusterConditions {
    private ClusterConditions() {}

    static Condition of(ReconcileResult report, ConditionType type, ConditionReason reason, String message) {
        return of(report, type, reason.status(), reason, message);
    }

    static Condition of(
            ReconcileResult report, ConditionType type, String status, ConditionReason reason, String message) {
        return Conditions.of(report.cluster(), report.now(), type.name(), status, reason, message);
    }

    static Condition of(ReconcileResult report, ConditionType type, ConditionReason reason, Message message) {
        return Conditions.of(report.cluster(), report.now(), type.name(), reason.status(), reason, message);
    }
}
