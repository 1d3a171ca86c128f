package dev.shardwright.kibana.plan.rules;

import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.base.integrity.UpgradeSnapshotRule;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.base.util.ShortList;
import java.util.List;
import java.util.Optional;

/** The new version of Kibana changes the saved objects. So it waits for a snapshot, if the cluster has a repository. */
public final class SnapshotWait {
    private SnapshotWait() {}

    /** Why Kibana keeps its version; empty if it can be upgraded. */
    public static Optional<ResourceFinding> of(String name, UpgradeSnapshotRule snapshot) {
        String saves = "Snapshot " + name + " saves the saved objects of Kibana before the upgrade";
        return switch (snapshot) {
            case UpgradeSnapshotRule.NoRepository() -> Optional.empty();
            case UpgradeSnapshotRule.Taken() -> Optional.empty();
            case UpgradeSnapshotRule.Take take -> Optional.of(new ResourceFinding(KibanaReason.TakingSnapshot, saves));
            case UpgradeSnapshotRule.Running(var succeeded, int percent) ->
                Optional.of(new ResourceFinding(
                                KibanaReason.TakingSnapshot,
                                succeeded
                                        .map(c -> Message.of(c).withCause(state -> saves + ": " + state))
                                        .orElse(Message.of(saves)))
                        .withProgress(succeeded
                                .map(c -> c.getReason() + "/" + percent)
                                .orElse(null)));
            case UpgradeSnapshotRule.NotAllowed(List<String> writable) ->
                failed(
                        "the saved objects of Kibana cannot be saved before the upgrade: no writable SnapshotRepository ("
                                + ShortList.of(writable, 5)
                                + ") is meant for them. If those who can read one may see the saved"
                                + " objects, name it in spec.restoreFrom of the ElasticCluster, or in an active SnapshotSchedule"
                                + " that saves the feature state kibana");
            case UpgradeSnapshotRule.Unusable(String why) ->
                failed("the saved objects of Kibana cannot be saved before the upgrade: " + why + ". Correct it");
            case UpgradeSnapshotRule.NotTrusted(String why) ->
                failed("Snapshot " + name + " may not bring the saved objects of Kibana back: " + why
                        + ". To take another one, delete this Snapshot");
            case UpgradeSnapshotRule.Failed(String why) ->
                failed("Snapshot " + name + ", which saves the saved objects of Kibana before the upgrade, failed: "
                        + why + ". To try again, delete this Snapshot");
        };
    }

    private static Optional<ResourceFinding> failed(String message) {
        return Optional.of(new ResourceFinding(
                KibanaReason.SnapshotFailed,
                message + ", or set snapshotBeforeUpgrade: false to upgrade without a Snapshot"));
    }
}
