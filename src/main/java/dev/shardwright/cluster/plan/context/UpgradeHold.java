package dev.shardwright.cluster.plan.context;

import dev.shardwright.api.Remedy;
import dev.shardwright.api.UpgradeSnapshotStatus;
import dev.shardwright.api.snapshot.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the snapshot before an upgrade means for one reconcile.
 *
 * @param awaitsFirstNode whether the snapshot is taken, but other rules block all nodes. It can become too old meanwhile
 * @param needsUser whether a required snapshot cannot be taken
 * @param create the Snapshot to create
 * @param cancel a Snapshot to delete, because the upgrade has begun before it
 * @param again when the result can change without an event
 * @param remedies those that the message of the status names
 */
public record UpgradeHold(
        Optional<UpgradeSnapshotStatus> status,
        boolean awaitsFirstNode,
        boolean needsUser,
        Optional<Snapshot> create,
        Optional<Snapshot> cancel,
        Optional<Instant> again,
        List<Remedy> remedies) {
    public static final UpgradeHold NONE = reporting(Optional.empty());

    /** A result without a step. */
    public static UpgradeHold reporting(Optional<UpgradeSnapshotStatus> status) {
        return new UpgradeHold(status, false, false, Optional.empty(), Optional.empty(), Optional.empty(), List.of());
    }

    public UpgradeHold with(UpgradeSnapshotStatus other) {
        return new UpgradeHold(Optional.of(other), awaitsFirstNode, needsUser, create, cancel, again, remedies);
    }

    public UpgradeHold withRemedies(List<Remedy> named) {
        return new UpgradeHold(status, awaitsFirstNode, needsUser, create, cancel, again, named);
    }

    public UpgradeHold untilFirstNode() {
        return new UpgradeHold(status, true, needsUser, create, cancel, again, remedies);
    }

    /** Whether all StatefulSets keep their pod templates and get no more nodes, and none is created. */
    public boolean keepsTemplates() {
        return holds() || awaitsFirstNode;
    }

    /** Whether the nodes wait for the snapshot. */
    public boolean holds() {
        return status.filter(snapshot -> snapshot.state() == UpgradeSnapshotStatus.State.Pending)
                .isPresent();
    }

    /** The rule SnapshotNotTaken. */
    public static Optional<String> blocker(NodeView node, PlanContext s, PlannedChanges chosen) {
        return s.upgrade().holds() && waits(node, s, chosen)
                ? Optional.of("waits for the snapshot before the upgrade, see status.upgradeSnapshot")
                : Optional.empty();
    }

    /** An evicted node starts with the version that it had. No removal begins, because no replacement is created. */
    private static boolean waits(NodeView node, PlanContext s, PlannedChanges chosen) {
        boolean isAdditional = node.ordinal() >= chosen.size(node.pool());
        return switch (node.intent()) {
            case Create -> isAdditional;
            case Remove ->
                !isAdditional && node.isUp() && s.facts().isPresent() && !s.isDraining(node) && !s.isExcluded(node);
            default -> true;
        };
    }
}
