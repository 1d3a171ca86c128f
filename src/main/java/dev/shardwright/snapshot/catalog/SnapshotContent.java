package dev.shardwright.snapshot.catalog;

import dev.shardwright.base.elasticsearch.selection.NoUserData;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.snapshot.verification.CarriedCounts;
import dev.shardwright.snapshot.verification.MemberNames;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The indices of a snapshot. Their sizes are read when they are needed. */
public final class SnapshotContent {
    private final SnapshotInfo info;
    private final Supplier<Map<String, Long>> read;
    private final Map<String, String> owners = new HashMap<>();
    private final SortedSet<String> names;
    private Optional<Map<String, Long>> sizes = Optional.empty();

    SnapshotContent(SnapshotInfo info, Supplier<Map<String, Long>> sizes) {
        this.info = info;
        this.read = sizes;
        Set<String> streams = Set.copyOf(info.dataStreams());
        info.indices()
                .forEach(index ->
                        owners.put(index, MemberNames.stream(index, streams).orElse(index)));
        info.featureIndices().forEach(owners::remove);
        this.names = new TreeSet<>(streams);
        names.addAll(owners.values());
    }

    SnapshotInfo info() {
        return info;
    }

    SortedSet<String> names() {
        return Collections.unmodifiableSortedSet(names);
    }

    /** The documents of applications; empty unless the snapshot carries the counts of all their indices. */
    public Optional<Long> documents() {
        Predicate<String> isCounted = index -> NoUserData.isOfApplications(owners.getOrDefault(index, "."));
        long indices = info.indices().stream().filter(isCounted).count();
        long documents = 0;
        for (CarriedCounts.Group group : CarriedCounts.in(info)) {
            if (group.documents() == 0 || group.indices().stream().allMatch(isCounted)) {
                indices -= group.indices().stream().filter(isCounted).count();
                documents += group.documents();
            }
        }
        return indices == 0 ? Optional.of(documents) : Optional.empty();
    }

    Map<String, Long> sizes() {
        if (sizes.isEmpty()) {
            Map<String, Long> all = new HashMap<>(read.get());
            info.featureIndices().forEach(all::remove);
            sizes = Optional.of(Collections.unmodifiableMap(all));
        }
        return sizes.get();
    }
}
