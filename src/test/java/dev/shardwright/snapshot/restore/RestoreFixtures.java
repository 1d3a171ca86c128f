package dev.shardwright.snapshot.restore;

import dev.shardwright.api.ClusterRef;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity;
import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity.Watermark;
import dev.shardwright.base.elasticsearch.cluster.ClusterFeatures;
import dev.shardwright.base.elasticsearch.cluster.ClusterFeatures.DataNode;
import dev.shardwright.base.elasticsearch.cluster.IndexShards;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.snapshot.ServerIdentity;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.fakes.FakeWorkflowKubernetes;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreFacts;
import dev.shardwright.snapshot.restore.plan.preflight.StoredSize;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.Identity;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.RestoredIndex;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.SnapshotLocation;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.DocumentCount;
import dev.shardwright.snapshot.verification.IndexCount;
import dev.shardwright.snapshot.verification.Sample;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Test data for a restore of a snapshot with the indices a and b. */
public final class RestoreFixtures {
    public static final Instant NOON = Instant.parse("2026-05-01T12:00:00Z");
    public static final SnapshotLocation PLACE = new SnapshotLocation(new ClusterRef("es"), null, "r", "s");
    public static final Identity A = new Identity("a1", "h1");
    public static final Identity B = new Identity("b1", "h2");

    private RestoreFixtures() {}

    /** Wraps the API in a TargetCluster, which workflows use for requests. */
    public static TargetCluster targetCluster(DataApi api) {
        return new TargetClusters(endpoint -> api).at(() -> FakeWorkflowKubernetes.FOUND, () -> {});
    }

    public static Map<String, String> originals() {
        Map<String, String> settings = new TreeMap<>();
        settings.put("index.number_of_replicas", "1");
        settings.put("index.refresh_interval", null);
        return settings;
    }

    /** The record of a restore that has started and has created its indices. */
    public static RestoreRecord made() {
        return preparing(Map.of())
                .withRestored(Map.of("a", new RestoredIndex(A, originals()), "b", new RestoredIndex(B, originals())));
    }

    /** The record of a restore that is about to start. */
    public static RestoreRecord preparing(Map<String, Identity> inTheWay) {
        return new RestoreRecord(
                PLACE,
                List.of("a", "b"),
                Map.of("a", "a", "b", "b"),
                inTheWay,
                List.copyOf(inTheWay.keySet()),
                Map.of(),
                null,
                null,
                null);
    }

    public static Counts counts(Sample... samples) {
        return new Counts(
                "s",
                List.of("a", "b"),
                Map.of(
                        "a", exactly(3).withSamples(List.of(samples)),
                        "b", exactly(5).withSamples(List.of())));
    }

    public static IndexCount exactly(long documents) {
        return new IndexCount("x", 1, documents, documents, documents, documents, null, null);
    }

    public static DocumentCount documentCount(String uuid, long documents) {
        return new DocumentCount(uuid, documents, documents);
    }

    public static IndexShards.Copy copy(ShardCopy.State state, String reason, String allocation) {
        return new IndexShards.Copy(
                0,
                true,
                state,
                Optional.ofNullable(reason).map(r -> new IndexShards.Unassigned(r, "details", 1, allocation)),
                Optional.empty());
    }

    public static IndexDetails index(String name, Identity identity, boolean open, int shards) {
        Map<String, String> settings = new TreeMap<>(Map.of("index.number_of_replicas", "1"));
        Optional.ofNullable(identity.history()).ifPresent(h -> settings.put("index.history.uuid", h));
        return new IndexDetails(
                name, identity.uuid(), open, false, Optional.empty(), 8_190_021, shards, 1, List.of(), settings);
    }

    public static RestoreFacts facts(SnapshotInfo snapshot, List<IndexDetails> indices) {
        return new RestoreFacts(
                Optional.ofNullable(snapshot),
                new StoredSize(Optional.of(1L << 20), Map.of()),
                new ServerIdentity("es", Optional.of("u"), "8.19.21", ServerIdentity.Distribution.ELASTICSEARCH),
                indices,
                List.of(),
                List.of(),
                List.of(),
                Optional.of(clusterCapacity(1L << 30, 100, "all")),
                Optional.of(features(Map.of())),
                Set.of(),
                Set.of());
    }

    /** The features of a cluster with one node. */
    static ClusterFeatures features(Map<String, String> attributes) {
        return new ClusterFeatures(
                List.of(new DataNode(List.of("data"), attributes)),
                Set.of(),
                Optional.of(Set.of("logs-30d")),
                Optional.of("basic"));
    }

    public static ClusterCapacity clusterCapacity(long free, long shards, String allocation) {
        return new ClusterCapacity(
                List.of(new NodeDisk("n1", free, free)),
                new Watermark.None(),
                new Watermark.None(),
                shards,
                0,
                allocation);
    }
}
