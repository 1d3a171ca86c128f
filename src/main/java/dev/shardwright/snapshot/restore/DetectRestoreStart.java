package dev.shardwright.snapshot.restore;

import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.cluster.IndexShards;
import dev.shardwright.base.elasticsearch.cluster.ShardRecovery;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.snapshot.restore.plan.record.Replacement;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.Identity;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.RestoredIndex;
import dev.shardwright.snapshot.verification.Mount;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds out whether this restore has started. Elasticsearch creates all indices of a restore in one step, so either all
 * of them exist or none. The routing table contains the snapshot of each shard that is not restored yet. For restored
 * shards, the list of recoveries contains it, until the shard moves or its node restarts.
 *
 * @param targets the names of the indices that the restore creates
 * @param inTheWay the indices that existed before and may be overwritten
 * @param keys the settings that are changed during the restore
 */
public record DetectRestoreStart(
        String repository, String snapshot, Set<String> targets, Map<String, Identity> inTheWay, Set<String> keys) {
    /**
     * Whether a restore has started. This is found out from the indices in the cluster, and not from the requests that were
     * sent.
     */
    public sealed interface RestoreStart {
        /**
         * None of the indices of the restore exists.
         *
         * @param open the indices that will be overwritten and are still open
         */
        record NotStarted(Map<String, Identity> open) implements RestoreStart {}

        /**
         * The indices of the restore exist, and were restored from this snapshot.
         *
         * @param made the indices, by name
         */
        record Started(Map<String, RestoredIndex> made) implements RestoreStart {}

        /**
         * Another index has one of the names.
         *
         * @param index the name of this index
         */
        record NameTaken(String index) implements RestoreStart {}

        /**
         * An index with one of the names was restored, but it is no longer known from which snapshot.
         *
         * @param index the name of this index
         */
        record UnknownOrigin(String index) implements RestoreStart {}
    }

    /**
     * Reads the indices and their shards, and decides whether this restore has created them.
     *
     * @param hasNoClients whether no client can create an index, or lift a metadata block. The caller then lifts it
     *     later. Otherwise the Restore waits for a user, unless it overwrites that index
     */
    public RestoreStart detect(TargetCluster cluster, boolean hasNoClients) {
        List<IndexDetails> there = new RestoredIndices(cluster).read(targets);
        List<String> open = there.stream()
                .filter(IndexDetails::open)
                .map(IndexDetails::name)
                .toList();
        if (open.isEmpty()) {
            return evaluate(there, Set.of());
        }
        List<String> reporting = there.stream()
                .filter(i -> i.open() && !(hidesRecoveries(i) && (hasNoClients || !isNew(i))))
                .map(IndexDetails::name)
                .toList();
        Set<String> restored = restored(
                cluster.require(api -> api.shardStates(open)),
                reporting.isEmpty()
                        ? List.of()
                        : TargetCluster.accepted(RestoredShards.recoveries(cluster, reporting)));
        if (open.size() == targets.size()) {
            // The shards of a mounted index show the snapshot from which it was mounted, and not this one. A block can
            // hide it.
            // Without clients, one index speaks for those whose node has left.
            boolean areAllOurs = hasNoClients && !restored.isEmpty();
            there.stream()
                    .filter(i -> areAllOurs || Mount.of(i).isPresent() || hidesRecoveries(i))
                    .forEach(i -> restored.add(i.name()));
        }
        return evaluate(there, restored);
    }

    private static boolean hidesRecoveries(IndexDetails index) {
        return RestoredIndices.blocks(index).contains(RestoredIndices.METADATA);
    }

    private RestoreStart evaluate(List<IndexDetails> there, Set<String> restored) {
        if (there.stream().anyMatch(i -> restored.contains(i.name()) && isNew(i))) {
            Map<String, RestoredIndex> made = new TreeMap<>();
            there.stream()
                    .filter(i -> isOurs(i, restored))
                    .forEach(i -> made.put(i.name(), new RestoredIndex(Identity.of(i), originals(i))));
            return new RestoreStart.Started(made);
        }
        Map<String, Identity> open = new TreeMap<>();
        for (IndexDetails index : there) {
            if (isNew(index)) {
                return mayBeOurs(index)
                        ? new RestoreStart.UnknownOrigin(index.name())
                        : new RestoreStart.NameTaken(index.name());
            }
            if (index.open()) {
                open.put(index.name(), Identity.of(index));
            }
        }
        return new RestoreStart.NotStarted(open);
    }

    /**
     * Whether the index is not the one that had this name before the restore. The identities are compared: an index
     * that an earlier restore created from this snapshot looks the same, but its UUID has not changed.
     */
    private boolean isNew(IndexDetails index) {
        return !Identity.of(index).equals(inTheWay.get(index.name()));
    }

    /**
     * Whether this restore has created or overwritten the index. If the content of an index was replaced, the index has
     * a new history UUID. For a new index, only its shards show where it comes from.
     */
    private boolean isOurs(IndexDetails index, Set<String> restored) {
        return mayBeOurs(index) && (existedBefore(index) || restored.contains(index.name()));
    }

    private boolean mayBeOurs(IndexDetails index) {
        return isNew(index) && (!existedBefore(index) || Identity.of(index).history() != null);
    }

    private boolean existedBefore(IndexDetails index) {
        return inTheWay.containsKey(index.name());
    }

    private Map<String, String> originals(IndexDetails index) {
        Map<String, String> settings = new TreeMap<>();
        keys.forEach(key -> settings.put(key, index.settings().get(key)));
        if (index.settings().containsKey(Replacement.BLOCKED_BY)) {
            // The snapshot was taken while another Restore had blocked the index to replace it.
            settings.put(Replacement.BLOCKED_BY, null);
            settings.put(Replacement.WRITE_BLOCK, null);
        }
        if (index.settings().containsKey(IndexDetails.REOPENED)) {
            // The snapshot was taken while an IndexLifecycle had hidden the index. The operator's own copies stay
            // hidden.
            settings.put(IndexDetails.REOPENED, null);
            if (!index.settings().containsKey(NewRestore.COPY_OF)) {
                settings.put(Replacement.HIDDEN, null);
            }
        }
        return settings;
    }

    private Set<String> restored(Collection<IndexShards> shards, Collection<ShardRecovery> recoveries) {
        Set<String> names = new HashSet<>();
        shards.stream()
                .filter(s -> s.copies().stream()
                        .anyMatch(c -> c.source().filter(this::isOurs).isPresent()))
                .forEach(s -> names.add(s.index()));
        recoveries.stream()
                .filter(r -> r.source().filter(this::isOurs).isPresent())
                .forEach(r -> names.add(r.index()));
        return names;
    }

    private boolean isOurs(ShardRecovery.Source source) {
        return source.repository().equals(repository) && source.snapshot().equals(snapshot);
    }
}
