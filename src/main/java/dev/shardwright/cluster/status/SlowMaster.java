package dev.shardwright.cluster.status;

import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.observation.Pace;
import java.util.stream.Stream;

/** A master that answers late. It is no outage, because searches and writes do not wait in the same queue. */
final class SlowMaster {
    private SlowMaster() {}

    static Stream<Finding> of(ReconcileResult report) {
        return Finding.advice(report.facts().stream()
                .filter(known -> known.pace().isMasterSlow())
                .flatMap(known -> known.masterNode().stream())
                .map(master -> "the master " + master + " is slow: it needs more than "
                        + Pace.IN_TIME.toSeconds() + " seconds to answer, so changes take longer."
                        + " Request statistics less often, or raise the CPU of its pool")
                .map(Message::of));
    }
}
