package dev.shardwright.cluster.plan.spec;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.UpgradeSnapshotStatus;
import dev.shardwright.api.UpgradeSnapshotStatus.State;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.base.integrity.UpgradeSnapshotRule;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.UpgradeHold;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The snapshot before the last upgrade that a node has begun. Such an upgrade is never held. */
final class LastUpgrade {
    private LastUpgrade() {}

    static Optional<UpgradeSnapshotStatus> stored(ElasticCluster cluster) {
        return Optional.ofNullable(cluster.getStatus()).map(ElasticClusterStatus::upgradeSnapshot);
    }

    /**
     * Reports the snapshot before the last upgrade that has begun. After a revert, and after the loss of the status, it
     * is found among the Snapshots.
     */
    static UpgradeHold of(PlanContext s, UpgradeSnapshots snapshots) {
        Predicate<UpgradeSnapshotStatus> hasBegun =
                status -> PendingUpgrade.hasLeft(status.from(), s.cluster(), s.seen());
        Optional<UpgradeSnapshotStatus> newest = s.bootstrap().uuid().stream()
                .flatMap(snapshots::takenOf)
                .filter(hasBegun)
                .findFirst();
        Optional<UpgradeSnapshotStatus> stored = stored(s.cluster()).filter(hasBegun);
        Optional<UpgradeSnapshotStatus> last = stored.map(
                        status -> status.state() == State.Pending ? ended(status, newest) : status)
                .or(() -> newest)
                .map(status -> status.state() == State.Taken ? checked(status, snapshots) : status);
        // It could get data of a new version, under a name that promises the earlier one.
        Optional<Snapshot> tooLate =
                s.bootstrap().uuid().stream().flatMap(snapshots::notStartedOf).findFirst();
        return new UpgradeHold(last, false, false, Optional.empty(), tooLate, Optional.empty(), List.of());
    }

    /** The message that refuses a downgrade, with how to go back with a snapshot. */
    static Message withWayBack(String refusal, ElasticCluster cluster) {
        String snapshot = stored(cluster)
                .filter(status -> status.state() == State.Taken)
                .map(status -> ". Snapshot " + status.snapshot() + " in SnapshotRepository "
                        + status.repository()
                        + " has the data of " + status.from() + " from " + status.startedAt()
                        + (status.schedule() == null ? "" : ", as far as your schedule saves it")
                        + (status.message() == null ? "" : ". It may not be usable: " + status.message()))
                .orElse("");
        return Message.of(
                refusal + snapshot,
                "See docs/upgrade-elasticsearch.md#go-back-to-the-earlier-version",
                Remedies.kubectl(
                        cluster,
                        "To list the Snapshots of all upgrades",
                        "get",
                        "essnap",
                        "-l",
                        Labels.BEFORE_UPGRADE_OF));
    }

    private static UpgradeSnapshotStatus ended(UpgradeSnapshotStatus pending, Optional<UpgradeSnapshotStatus> newest) {
        return newest.filter(taken -> taken.from().equals(pending.from())).orElseGet(() -> pending.toBuilder()
                .state(State.Skipped)
                .message("a node got the new version before a snapshot had succeeded")
                .build());
    }

    private static UpgradeSnapshotStatus checked(UpgradeSnapshotStatus taken, UpgradeSnapshots snapshots) {
        String doubt =
                switch (snapshots.named(taken.name()).map(snapshots::stateOf).orElse(null)) {
                    case null ->
                        "its Snapshot was deleted. The repository still has it, unless deletionPolicy was Delete";
                    case UpgradeSnapshotRule.Failed(String why) -> why;
                    case UpgradeSnapshotRule.NotTrusted(String why) -> Conditions.shortened(why);
                    default -> null;
                };
        return taken.toBuilder().message(doubt).build();
    }
}
