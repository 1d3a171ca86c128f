package dev.shardwright.cluster.plan.context;

import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.api.UpgradeSnapshotStatus;
import dev.shardwright.api.snapshot.Snapshot;
import java.time.Instant;
import java.util.Optional;

/**
 * What the snapshot before an upgrade means for one reconcile.
 *
 * @param needsUser whether a required snapshot cannot be taken
 * @param create the Snapshot to create
 * @param cancel a Snapshot to delete, because the upgrade has begun before it
 * @param again when the result can change without an event
 */
public record UpgradeHold(
        Optional<UpgradeSnapshotStatus> status,
        boolean needsUser,
        Optional<Snapshot> create,
        Optional<Snapshot> cancel,
        Optional<Instant> again) {
    public static final UpgradeHold NONE = reporting(Optional.empty());

    /** A result without a step. */
    public static UpgradeHold reporting(Optional<UpgradeSnapshotStatus> status) {
        return new UpgradeHold(status, false, Optional.empty(), Optional.empty(), Optional.empty());
    }

    public UpgradeHold with(UpgradeSnapshotStatus other) {
        return new UpgradeHold(Optional.of(other), needsUser, create, cancel, again);
    }

    /** Whether all StatefulSets keep their pod templates and get no more nodes, and none is created. */
    public boolean holds() {
        return status.filter(snapshot -> snapshot.state() == UpgradeSnapshotStatus.State.Pending)
                .isPresent();
    }

    /** The rule SnapshotNotTaken. An evicted node does not wait: it starts with the version that it had. */
    public static Optional<String> blocker(NodeView node, PlanContext s, PlannedChanges chosen) {
        boolean returns = node.is(Intent.Create) && node.ordinal() < chosen.size(node.pool());
        return s.upgrade().holds() && !returns
                ? Optional.of("waits for the snapshot before the upgrade, see status.upgradeSnapshot")
                : Optional.empty();
    }
}
