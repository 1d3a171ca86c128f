package dev.shardwright.migration.documents.worker;

import dev.shardwright.base.util.ShortList;
import dev.shardwright.migration.documents.order.CopyOrder.IndexCopy;
import dev.shardwright.migration.documents.order.Histories;
import dev.shardwright.migration.documents.worker.client.DocumentsApi.Checkpoints;
import dev.shardwright.migration.documents.worker.client.DocumentsApi.Statistics;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Remembers at which sequence numbers a pod has found an index and its copy equal. While neither has had a write since, an
 * order needs no request for them alone. So idle indices do not make the write block longer.
 */
final class EqualIndices {
    /** For each shard, the last operation. */
    record Equal(List<Long> source, List<Long> target) {}

    private EqualIndices() {}

    static void note(CopyContext context, IndexCopy index, List<Long> source, List<Long> target) {
        context.control().write(id(context, index), new Equal(source, target));
    }

    /** The names on the source of those that are still equal. */
    static Set<String> among(List<IndexCopy> indices, CopyContext context) {
        List<Optional<Equal>> stored = context.control()
                .read(indices.stream().map(index -> id(context, index)).toList(), Equal.class);
        Map<IndexCopy, Equal> noted = new LinkedHashMap<>();
        for (int i = 0; i < indices.size(); i++) {
            if (stored.get(i).isPresent()) {
                noted.put(indices.get(i), stored.get(i).get());
            }
        }
        Map<String, Statistics> source = statistics(
                context.source(), noted.keySet().stream().map(IndexCopy::source).toList());
        Map<String, Statistics> target = statistics(
                context.target(), noted.keySet().stream().map(IndexCopy::target).toList());
        Set<String> equal = new HashSet<>();
        noted.forEach((index, then) -> {
            if (isAt(
                            source.get(index.source()),
                            index.sourceUuid(),
                            index.histories().source(),
                            then.source())
                    && isAt(
                            target.get(index.target()),
                            index.targetUuid(),
                            index.histories().target(),
                            then.target())) {
                equal.add(index.source());
            }
        });
        return equal;
    }

    private static Map<String, Statistics> statistics(PatientCluster cluster, List<String> indices) {
        return indices.isEmpty() ? Map.of() : cluster.ask(ShortList.of(indices), api -> api.statistics(indices));
    }

    /**
     * Whether an index is still the same one, and has had no operation after these.
     *
     * @param now null if it is not known
     */
    private static boolean isAt(Statistics now, String uuid, String history, List<Long> operations) {
        return now != null
                && now.uuid().equals(uuid)
                && !Histories.differ(history, Checkpoints.historyOf(now.shards()))
                && now.shards().stream().map(Checkpoints::highest).toList().equals(operations);
    }

    private static String id(CopyContext context, IndexCopy index) {
        return IndexPair.prefixOf(index) + "-equal-with-versions-"
                + context.share().pod();
    }
}
