package dev.shardwright.cluster.status;

import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.KeptCopy;
import dev.shardwright.api.Remedy;
import dev.shardwright.base.capacity.ByteSize;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists the copies that Restores have kept of replaced indices. */
final class KeptCopiesStatus {
    private static final int MOST = 20;

    private KeptCopiesStatus() {}

    /**
     * The kept copies for the status, the largest first. The stored list stays while the cluster has not answered. A
     * standby lists none, because only the first site can delete them for good.
     */
    static List<KeptCopy> of(ReconcileResult report) {
        if (report.isStandby()) {
            return List.of();
        }
        Optional<Map<String, Long>> read = report.facts().flatMap(Known::keptCopies);
        if (read.isEmpty()) {
            ElasticClusterStatus stored = report.cluster().getStatus();
            return stored == null ? List.of() : stored.keptCopies();
        }
        return read.get().entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry::getKey))
                .limit(MOST)
                .map(copy -> new KeptCopy(
                        copy.getKey(),
                        new ByteSize(copy.getValue()).toString(),
                        deletion(copy.getKey(), report).text()))
                .toList();
    }

    static Remedy deletion(String index, ReconcileResult report) {
        return report.remedies()
                .plugin(
                        "To delete the kept copy " + index + " with its documents",
                        "es",
                        "DELETE",
                        "/" + UrlText.of(index));
    }
}
