package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/** One restore, done once and verified. */
@JsonClassDescription(
        "Restores indices from a snapshot, once. Succeeded: the indices are restored, and the number of their"
                + " documents is as expected. The message names indices that could not be compared.")
@Group("shardwright.dev")
@Version("v1alpha1")
@Plural("restores")
@ShortNames("esrestore")
@Categories("shardwright")
@ValidationRule(
        value = "!has(oldSelf.status) || !has(oldSelf.status.startedAt) || self.spec == oldSelf.spec",
        message = "the spec cannot change after the Restore has started: create a new Restore",
        fieldPath = ".spec")
@AdditionalPrinterColumn(name = "Snapshot", jsonPath = ".status.snapshot")
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".status.cluster")
@AdditionalPrinterColumn(name = "State", jsonPath = ".status.conditions[?(@.type=='Succeeded')].reason")
@AdditionalPrinterColumn(name = "Percent", jsonPath = ".status.percent", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
        name = "Verified",
        jsonPath = ".status.verification.documents",
        type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "Duration", jsonPath = ".status.duration")
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(name = "Waiting for", jsonPath = ".status.waitingFor", priority = 1)
public class Restore extends CustomResource<RestoreSpec, RestoreStatus> implements Namespaced {
    /**
     * Annotation on the Restore of a drill that runs a whole recovery: whether a recovery of the original cluster would
     * take the same snapshot.
     */
    public static final String OF_RECOVERY_POINT = "shardwright.dev/of-recovery-point";

    /** Annotation on the Restores of a standby: the stage in which its cluster has created it. */
    public static final String STANDBY = "shardwright.dev/standby";

    /** Annotation on the Restores of a standby: a digest of the cluster's spec, which decides about the restored settings. */
    public static final String CLUSTER_DIGEST = "shardwright.dev/standby-terms";

    /** Annotation on the first attempt of a promotion: the refresh that has restored the same with success. */
    public static final String CONTINUES = "shardwright.dev/continues";

    /** Whether the recovery of a temporary cluster does its work. The schedule then writes its status. */
    public boolean onlyRecordsDrill() {
        return purpose() == RestorePurpose.DRILL
                && getMetadata().getAnnotations().containsKey(OF_RECOVERY_POINT);
    }

    /** Whether it has begun to change its cluster, and has not ended. */
    public boolean runs() {
        return getStatus() != null && getStatus().startedAt() != null && !hasFinished();
    }

    /** Whether it has ended, successfully or not. */
    public boolean hasFinished() {
        return getStatus() != null && getStatus().finishedAt() != null;
    }

    public RestorePurpose purpose() {
        if (isOwnedBy("IndexLifecycle")) {
            return RestorePurpose.PROOF;
        }
        if (isOwnedBy("SnapshotSchedule")) {
            return RestorePurpose.DRILL;
        }
        if (isOwnedBy("Migration")) {
            return RestorePurpose.MIGRATION;
        }
        return isOwnedBy("ElasticCluster") && hasNameOfRecovery() ? RestorePurpose.RECOVERY : RestorePurpose.USER;
    }

    /** The beginning of the names of the Restores that a cluster creates for spec.restoreFrom. */
    public static String recoveryPrefix(String cluster) {
        return cluster + "-recovery-";
    }

    /**
     * Whether its name is that of a recovery of its cluster. The owner alone does not show a recovery: users can make a
     * cluster the owner of their own Restore, so that both are deleted together.
     */
    private boolean hasNameOfRecovery() {
        return getSpec() != null
                && getSpec().clusterRef() != null
                && getMetadata()
                        .getName()
                        .startsWith(recoveryPrefix(getSpec().clusterRef().name()));
    }

    private boolean isOwnedBy(String kind) {
        return getMetadata().getOwnerReferences().stream()
                .anyMatch(owner ->
                        kind.equals(owner.getKind()) && owner.getApiVersion().startsWith(getGroup() + "/"));
    }
}
