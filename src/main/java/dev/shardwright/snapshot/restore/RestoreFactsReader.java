package dev.shardwright.snapshot.restore;

import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.base.elasticsearch.snapshot.ListedSnapshot;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.base.elasticsearch.snapshot.ServerIdentity;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.snapshot.restore.plan.preflight.MountCheck;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreFacts;
import dev.shardwright.snapshot.restore.plan.preflight.StoredSize;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.SnapshotLocation;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads what the checks before a restore need. */
public final class RestoreFactsReader {
    /**
     * The failures that mean that the cluster hides one answer. It has just answered all other requests, so it refuses
     * only this one.
     */
    private static final Set<FailureKind> HIDDEN =
            EnumSet.of(FailureKind.UNAUTHORIZED, FailureKind.FORBIDDEN, FailureKind.BLOCKED, FailureKind.UNEXPECTED);

    private RestoreFactsReader() {}

    public static RestoreFacts read(TargetCluster cluster, SnapshotLocation place, Set<String> mounted) {
        Optional<SnapshotInfo> snapshot = cluster.require(api -> api.snapshot(place.repository(), place.snapshot()));
        StoredSize size = snapshot.isPresent() ? size(cluster, place, snapshot.get()) : StoredSize.UNKNOWN;
        ServerIdentity server = cluster.ask(DataApi::identity);
        IndexList indices = cluster.require(DataApi::listIndices);
        return new RestoreFacts(
                snapshot,
                size,
                server,
                indices.readable(),
                indices.unreadable(),
                cluster.ask(DataApi::dataStreams),
                cluster.ask(DataApi::aliases),
                cluster.ask(api -> unlessHidden(api.capacity(), place)),
                cluster.ask(api -> unlessHidden(api.features(), place)),
                mounted,
                Set.of());
    }

    /** The indices, data streams and aliases of the cluster. It does not read the repository. */
    public static RestoreFacts ofCluster(TargetCluster cluster) {
        IndexList indices = cluster.require(DataApi::listIndices);
        return new RestoreFacts(
                Optional.empty(),
                StoredSize.UNKNOWN,
                cluster.ask(DataApi::identity),
                indices.readable(),
                indices.unreadable(),
                cluster.ask(DataApi::dataStreams),
                cluster.ask(DataApi::aliases),
                Optional.empty(),
                Optional.empty(),
                Set.of(),
                Set.of());
    }

    public static MountCheck.Repositories repositories(TargetCluster cluster) {
        return new MountCheck.Repositories() {
            @Override
            public Map<String, RepositoryInfo> all() {
                return cluster.ask(DataApi::repositories);
            }

            @Override
            public Set<String> snapshots(String repository) {
                return cluster.require(api -> api.listSnapshots(repository)).stream()
                        .map(ListedSnapshot::name)
                        .collect(Collectors.toSet());
            }
        };
    }

    /**
     * The size of the snapshot and of its indices. Usually one file has the sizes of all indices. Without them, and on
     * some external servers, a file is read for each shard. Waiting does not help if that takes too long, so the size
     * is then unknown, which CapacityCheck notes.
     */
    private static StoredSize size(TargetCluster cluster, SnapshotLocation place, SnapshotInfo snapshot) {
        Optional<Map<String, Long>> listed = place.external() == null
                ? Optional.of(cluster.require(api -> api.indexSizes(place.repository(), place.snapshot())))
                : cluster.attempt(api -> api.indexSizes(place.repository(), place.snapshot()));
        if (listed.isEmpty()) {
            return StoredSize.UNKNOWN;
        }
        Optional<Long> total = StoredSize.sum(listed.get(), snapshot.indices());
        if (total.isEmpty()) {
            total = cluster.attempt(api -> api.progress(place.repository(), place.snapshot()))
                    .flatMap(status -> status)
                    .map(status -> status.all().bytes());
        }
        return new StoredSize(total, listed.get());
    }

    /**
     * Turns the reply into an empty answer if the cluster hides it. The restore then starts anyway, and the operator
     * checks less. A managed service may leave out a part of the answer, and waiting for it does not help.
     */
    private static <T> Reply<Optional<T>> unlessHidden(Reply<T> reply, SnapshotLocation place) {
        return switch (reply) {
            case Reply.Failure<T> failure ->
                HIDDEN.contains(failure.problem())
                                || (place.external() != null && failure.problem() == FailureKind.MALFORMED)
                        ? Reply.answer(Optional.empty())
                        : failure.retyped();
            case Reply.Answer<T>(var value) -> Reply.answer(Optional.of(value));
        };
    }
}
