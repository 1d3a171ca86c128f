package dev.shardwright.cluster.handover.plan;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HandoverStatus;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.base.elasticsearch.index.IndexApi.IndexOperations;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.integrity.UpgradeSnapshotScope;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.util.Digest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides which Snapshot has each confirmed write. Its name has a digest of the sequence numbers of all indices from before its
 * start, such as search-handover-3f9a1c07be. Sequence numbers never fall. So if the indices give the same name after it has
 * succeeded, nothing was written since its start. Otherwise they give the name of the next attempt. It has no side effects.
 */
public record LastBackupRule(ElasticCluster cluster, HandoverStatus handover) {
    /**
     * The indices whose sequence numbers Elasticsearch reports by name. The others are closed, or are covered only by the wait for
     * running writes.
     */
    public static List<IndexDetails> compared(List<IndexDetails> all) {
        return all.stream()
                .filter(index -> index.open()
                        && !index.system().orElse(false)
                        && !Boolean.parseBoolean(index.settings().get("index.blocks.metadata")))
                .toList();
    }

    /** The indices of which not every primary shard has reported its sequence numbers. */
    public static List<String> unknown(List<IndexDetails> all, Map<String, IndexOperations> operations) {
        return compared(all).stream()
                .filter(index -> !operations.containsKey(index.name())
                        || operations.get(index.name()).primaries() != index.shards())
                .map(IndexDetails::name)
                .toList();
    }

    /** The name of the Snapshot for the indices as they are now. None of them may be {@link #unknown}. */
    public String name(List<IndexDetails> all, Map<String, IndexOperations> operations) {
        Map<String, Long> writes = new TreeMap<>();
        all.forEach(index -> writes.put(
                index.name() + "/" + index.uuid(),
                Optional.ofNullable(operations.get(index.name()))
                        .map(IndexOperations::operations)
                        .orElse(-1L)));
        return cluster.getMetadata().getName() + "-handover-"
                + Digest.shortOf(List.of(handover.number(), handover.startedAt(), writes));
    }

    /** The Snapshot that the status names. It has no owner and none of the operator's labels for the cluster, so it outlives the cluster and a sync. */
    public Snapshot snapshot() {
        Snapshot snapshot = new Snapshot();
        snapshot.setMetadata(Ownership.unowned(cluster, cluster.getSpec().metadata(), handover.backup())
                .addToLabels(
                        HandoverStatus.LAST_BACKUP_OF, cluster.getMetadata().getName())
                .build());
        snapshot.setSpec(UpgradeSnapshotScope.CLUSTER.spec(handover.repository()));
        return snapshot;
    }

    /** Whether a Snapshot with that name takes a new snapshot of the whole cluster. Others can create or edit one. */
    public boolean isGenuine(Snapshot found) {
        return UpgradeSnapshotScope.isNewAndLasting(found)
                && !found.isMarkedForDeletion()
                && found.getSpec().equals(snapshot().getSpec());
    }
}
