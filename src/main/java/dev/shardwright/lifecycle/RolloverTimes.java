package dev.shardwright.lifecycle;

import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.lifecycle.plan.age.IndexFacts;
import dev.shardwright.lifecycle.plan.age.WriteIndexRule;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * When the indices of an IndexLifecycle were rolled over. The server writes the mappings of an index to answer this, so it is
 * asked again only when a rollover can have happened: that takes an alias away from the index, or makes another index the write
 * index.
 */
public final class RolloverTimes {
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    /**
     * The earlier indices of data streams. They cannot become write indices again, and a question about one of them
     * costs as much as one about all.
     */
    private volatile Set<String> ofStreams = Set.of();

    /** @param writer the alias or data stream that writes to the index */
    private record Role(String uuid, Set<String> aliases, Optional<String> writer) {}

    private record Known(Role role, Optional<Instant> time) {}

    /** The times of those indices that were rolled over. The times are read after the facts, so they are not older. */
    Map<String, Instant> of(TargetCluster cluster, IndexFacts facts) {
        Map<String, Role> roles = new TreeMap<>();
        for (IndexDetails index : facts.indices()) {
            Optional<String> writer = WriteIndexRule.writer(index.name(), facts);
            roles.put(index.name(), new Role(index.uuid(), Set.copyOf(index.aliases()), writer));
        }
        ofStreams = facts.streams().stream()
                .flatMap(stream -> stream.all().stream())
                .collect(Collectors.toSet());
        known.entrySet().removeIf(index -> !index.getValue().role.equals(roles.get(index.getKey())));
        List<String> unknown =
                roles.keySet().stream().filter(name -> !known.containsKey(name)).toList();
        if (!unknown.isEmpty()) {
            Map<String, Instant> read = cluster.require(api -> api.rollovers(unknown));
            unknown.forEach(name -> known.put(name, new Known(roles.get(name), Optional.ofNullable(read.get(name)))));
        }
        // The master can be behind the node that reported the rollover. Without its time, the index would have no age.
        known.entrySet()
                .removeIf(index -> ofStreams.contains(index.getKey())
                        && index.getValue().role.writer.isEmpty()
                        && index.getValue().time.isEmpty());
        Map<String, Instant> times = new HashMap<>();
        known.forEach((name, index) -> index.time.ifPresent(time -> times.put(name, time)));
        return times;
    }

    /**
     * Makes the next reading ask for this index. Between two readings, it can have become a write index again, and can have
     * been rolled over.
     */
    void doubt(String index) {
        if (!ofStreams.contains(index)) {
            known.remove(index);
        }
    }
}
