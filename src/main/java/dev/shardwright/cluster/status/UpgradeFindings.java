package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.UpgradeSnapshotStatus;
import dev.shardwright.api.UpgradeSnapshotStatus.State;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.plan.context.UpgradeHold;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the snapshot before an upgrade adds to the condition Stalled. */
public final class UpgradeFindings {
    private static final String FIELD = "spec.update.snapshotBeforeUpgrade";
    private static final String PAGE = ". See docs/upgrade-elasticsearch.md#the-snapshot-before-an-upgrade";

    private UpgradeFindings() {}

    static Stream<Finding> held(ReconcileResult report) {
        UpgradeHold upgrade = report.plan().upgrade();
        if (upgrade.needsUser()) {
            return upgrade.status().stream()
                    .map(status -> Finding.now(
                            ConditionReason.UpgradeBlocked,
                            Finding.CLUSTER,
                            quoting(report, status.message())
                                    .withCause(cause -> (isDemanded(report) ? FIELD + " is true, and " : "")
                                            + "the upgrade to " + status.to() + " has no snapshot: " + cause)
                                    .withAdvice(wayOut(report, status) + ". To upgrade without a way back, set " + FIELD
                                            + ": false" + exposure(report, status) + PAGE)));
        }
        return upgrade.status().filter(status -> upgrade.holds() && status.since() != null).stream()
                .map(status -> Finding.now(
                        ConditionReason.TakingSnapshot,
                        Finding.CLUSTER,
                        quoting(report, status.message())
                                .withCause(cause -> "the upgrade to " + status.to() + " waits for a snapshot: " + cause
                                        + exposure(report, status))));
    }

    /**
     * The advice about an upgrade without a snapshot, while a pod or StatefulSet has the earlier version. After the
     * upgrade, a user can do nothing about it, and only status.upgradeSnapshot says it.
     */
    static Stream<Finding> skipped(ReconcileResult report) {
        return Finding.advice(report
                .plan()
                .upgrade()
                .status()
                .filter(status -> report.seen().versions().contains(status.from()))
                .flatMap(status -> warning(report.cluster(), status))
                .map(text -> quoting(report, text))
                .stream());
    }

    /** The warning about an upgrade without a snapshot, unless the user has chosen that. */
    public static Optional<String> warning(ElasticCluster cluster, UpgradeSnapshotStatus status) {
        return status.state() == State.Skipped
                        && !Boolean.FALSE.equals(cluster.getSpec().update().snapshotBeforeUpgrade())
                ? Optional.of("the upgrade to " + status.to() + " has no snapshot for a way back: " + status.message()
                        + ". To hold upgrades in this case, set " + FIELD + ": true" + PAGE)
                : Optional.empty();
    }

    private static boolean isDemanded(ReconcileResult report) {
        return Boolean.TRUE.equals(report.cluster().getSpec().update().snapshotBeforeUpgrade());
    }

    /**
     * The advice for an upgrade that has no snapshot. For changed keys, it is to set the version back first: they need
     * new pods, and those wait for the snapshot.
     */
    private static String wayOut(ReconcileResult report, UpgradeSnapshotStatus status) {
        String revert = "set spec.version back to " + status.from();
        return report.credentials().changesKeystore(report.cluster())
                ? "The nodes do not get the changed keys during this wait. If the snapshot needs them, " + revert
                        + ", wait until the repository is ready, and upgrade again"
                : "Correct this, and the upgrade continues. If that needs new pods or keys, first " + revert;
    }

    private static String exposure(ReconcileResult report, UpgradeSnapshotStatus status) {
        return report.seen().versions().contains(status.to())
                ? ". A StatefulSet got " + status.to() + " before this wait, so an evicted pod gets it too, unless you"
                        + " set spec.version back"
                : "";
    }

    /** The message of status.upgradeSnapshot can quote a repository, and can be the stored one. */
    static Message quoting(ReconcileResult report, String text) {
        return Message.stored(
                text,
                Stream.of(
                                report.plan().upgrade().remedies(),
                                StatusAdditions.quoting(report.additions().repositories(), text)
                                        .remedies(),
                                report.stored().message(text).remedies())
                        .flatMap(List::stream)
                        .toList());
    }
}
