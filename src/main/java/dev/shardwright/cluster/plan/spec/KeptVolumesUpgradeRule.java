package dev.shardwright.cluster.plan.spec;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.problems.Problem;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Comparator;
import java.util.Optional;

/**
 * A new resource starts no node of a later version on kept volumes: that is an upgrade, and no node runs that could take
 * the snapshot before it. The claims show the version, and that the cluster had backups. Its repositories cannot show
 * that, because they can be applied after the cluster.
 */
public final class KeptVolumesUpgradeRule {
    private KeptVolumesUpgradeRule() {}

    /** Why no node starts; empty if they may. */
    public static Optional<Problem> hold(ElasticCluster cluster, Observation seen) {
        Optional<ElasticVersion> wanted = ElasticVersion.parse(cluster.getSpec().version());
        if (wanted.isEmpty()
                || !seen.statefulSets().isEmpty()
                || !seen.pods().isEmpty()
                || ClusterSpecRule.running(cluster, seen).findAny().isPresent()
                || !PendingUpgrade.hasOwnData(cluster, seen)
                || Boolean.FALSE.equals(cluster.getSpec().update().snapshotBeforeUpgrade())) {
            return Optional.empty();
        }
        // If one volume has the wanted version, the upgrade has begun, and it finishes.
        return seen.claims().stream()
                .flatMap(claim -> Labels.annotation(claim, Labels.DATA_VERSION).flatMap(ElasticVersion::parse).stream())
                .max(Comparator.naturalOrder())
                .filter(stored -> stored.compareTo(wanted.get()) < 0)
                .map(stored -> new Problem(
                        ConditionReason.UpgradeBlocked,
                        "spec.version: the kept volumes have data of Elasticsearch " + stored + ", and " + wanted.get()
                                + " would upgrade them without a snapshot. Set spec.version"
                                + (cluster.getSpec().image() == null ? "" : " and spec.image") + " to " + stored
                                + ", wait until the cluster is ready, and then upgrade. To upgrade without a way back,"
                                + " set spec.update.snapshotBeforeUpgrade: false"));
    }

    /** The version that a claim must record, if it is not the one that it has. */
    public static Optional<String> toRecord(
            PersistentVolumeClaim claim, ElasticsearchFacts.Node member, ElasticCluster cluster, Observation seen) {
        Optional<String> recorded = Labels.annotation(claim, Labels.DATA_VERSION);
        boolean isProtected = recorded.isPresent()
                || seen.writesBackups()
                || Boolean.TRUE.equals(cluster.getSpec().update().snapshotBeforeUpgrade());
        return isProtected && !member.version().equals(recorded) ? member.version() : Optional.empty();
    }
}
