package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.base.capacity.CapacityRisk;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.observation.SizeAdvice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** CapacityAtRisk: the disks fill up soon, or have no room for the shards of a lost node. */
final class CapacityCondition {
    private CapacityCondition() {}

    /** The condition, if there is a risk. While it is not known whether there is one, the condition does not change. */
    static Optional<ClusterCondition> of(ReconcileResult report) {
        if (report.capacity().isEmpty()) {
            return Conditions.find(report.cluster(), ConditionType.CapacityAtRisk.name())
                    .map(stored -> new ClusterCondition(stored, Message.of(stored)));
        }
        return report.capacity()
                .filter(CapacityRisk::exists)
                .map(risk -> ClusterCondition.of(
                        report,
                        ConditionType.CapacityAtRisk,
                        risk.fillsUp() ? ConditionReason.DisksFillUp : ConditionReason.NoRoomForLostNode,
                        message(risk) + ". Enlarge the volumes" + ConditionMessages.otherWaysToRoom(report)
                                + SizeAdvice.toGrow(report.cluster().getSpec().nodePools())));
    }

    /** Without measurements, because they change continuously. */
    private static String message(CapacityRisk risk) {
        List<String> parts = new ArrayList<>();
        if (risk.full()) {
            parts.add("the disks of the data nodes have reached the low disk watermark");
        }
        risk.fullOn()
                .ifPresent(day -> parts.add("if the disks of the data nodes continue to fill as in the last days, they"
                        + " reach the low disk watermark about " + day));
        if (!risk.pools().isEmpty()) {
            parts.add("if a node of " + String.join(" or ", risk.pools())
                    + " is lost, the other nodes have no room for all of its shards below the low disk watermark");
        }
        return String.join("; ", parts);
    }
}
