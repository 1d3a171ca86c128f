package dev.shardwright.migration.documents;

import dev.shardwright.base.connection.TargetCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The operator's own count of documents. It is made while writes are blocked, so it asks for many indices at once. */
record OwnCounts(TargetCluster source, TargetCluster target) {
    private static final String PIPELINE = "index.search.default_pipeline";

    long onTarget(List<String> copies) {
        if (copies.isEmpty()) {
            return 0;
        }
        target.require(api -> api.refresh(copies));
        return target.require(api -> api.layoutApi().count(copies, false));
    }

    /**
     * The indices of the source whose copy has another number of documents.
     *
     * @param copies the names on the target, by the names on the source
     */
    List<String> unequal(Map<String, String> copies) {
        if (copies.isEmpty()) {
            return List.of();
        }
        Map<String, Long> originals = stored(source, List.copyOf(copies.keySet()));
        Map<String, Long> copied = stored(target, List.copyOf(copies.values()));
        List<String> unequal = new ArrayList<>();
        copies.forEach((index, copy) -> {
            boolean storesAsMany =
                    originals.containsKey(index) && originals.get(index).equals(copied.get(copy));
            // The user can have given the copy other nested fields, whose objects are stored as documents.
            if (!storesAsMany && onSource(index) != onTarget(List.of(copy))) {
                unequal.add(index);
            }
        });
        return unequal;
    }

    private static Map<String, Long> stored(TargetCluster cluster, List<String> indices) {
        cluster.require(api -> api.refresh(indices));
        Map<String, Long> stored = new HashMap<>();
        WriteStates.of(cluster, indices)
                .forEach((index, state) -> state.stored().ifPresent(count -> stored.put(index, count)));
        return stored;
    }

    private long onSource(String index) {
        boolean hasPipeline =
                source.require(api -> api.layoutApi().layout(index)).settings().has(PIPELINE);
        return source.require(api -> api.layoutApi().count(List.of(index), hasPipeline));
    }
}
