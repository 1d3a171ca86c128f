package dev.shardwright.cluster.observation;

import dev.shardwright.cluster.observation.ElasticsearchFacts.Details;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.cluster.ClusterView;
import dev.shardwright.elasticsearch.cluster.ElasticsearchApi;
import dev.shardwright.elasticsearch.cluster.IndexInfo;
import dev.shardwright.elasticsearch.cluster.NodeDisk;
import dev.shardwright.elasticsearch.cluster.ShardCopy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads the shards and settings of one cluster. The two large parts of the cluster state, the routing table and the
 * settings of indices, are read again only if the state has changed. Not thread-safe.
 */
final class DetailsReader {
    /** The node that sent the settings of indices may have been another one, with an earlier state. */
    private static final Duration LONGEST_USE = Duration.ofMinutes(1);

    private final InstantSource clock;
    private Optional<State> last = Optional.empty();

    DetailsReader(InstantSource clock) {
        this.clock = clock;
    }

    /** The nodes are from the same cluster state as the shards. */
    record Reading(ClusterView view, Details details) {}

    private record State(
            Instant at,
            Optional<String> version,
            ClusterView view,
            ShardTable shards,
            Map<String, IndexInfo> indices) {}

    private record Sizes(ShardTable shards, Map<String, NodeDisk> disks) {}

    private record Place(String index, int shard, boolean primary, Optional<String> node) {
        static Place of(ShardCopy copy) {
            return new Place(copy.index(), copy.shard(), copy.primary(), copy.node());
        }
    }

    /**
     * Settings are read before shards, so that a drain that they show was in force when the shards were read.
     *
     * @param sized whether disks and the sizes of shards are read too
     */
    Reply<Reading> read(ElasticsearchApi api, boolean sized) {
        Instant asked = clock.instant();
        return api.settings().then(settings -> state(api, asked).then(state -> {
            last = Optional.of(state);
            Reply<Sizes> sizes = sized ? sizes(api, state.shards) : Reply.answer(new Sizes(state.shards, Map.of()));
            return sizes.then(known -> api.shutdowns()
                    .then(shutdowns -> Reply.answer(new Reading(
                            state.view,
                            new Details(
                                    asked,
                                    known.shards,
                                    state.indices,
                                    settings,
                                    known.disks,
                                    shutdowns,
                                    sized,
                                    Duration.between(asked, clock.instant()))))));
        }));
    }

    /** Everything is read next time. */
    void forget() {
        last = Optional.empty();
    }

    private Reply<State> state(ElasticsearchApi api, Instant asked) {
        Optional<State> usable = last.filter(state -> state.version.isPresent())
                .filter(state -> Duration.between(state.at, asked).abs().compareTo(LONGEST_USE) < 0);
        if (usable.isEmpty()) {
            return wholeState(api, asked);
        }
        return api.stateVersion()
                .then(version ->
                        version.equals(usable.get().version) ? Reply.answer(usable.get()) : wholeState(api, asked));
    }

    private static Reply<State> wholeState(ElasticsearchApi api, Instant asked) {
        return api.state().then(state -> api.indices()
                .then(indices -> Reply.answer(new State(
                        asked,
                        state.version(),
                        state.view(),
                        new ShardTable(state.shards()),
                        byName(indices, IndexInfo::name)))));
    }

    private static Reply<Sizes> sizes(ElasticsearchApi api, ShardTable shards) {
        return api.disks().then(disks -> api.shardSizes()
                .then(sizes -> Reply.answer(new Sizes(sized(shards, sizes), byName(disks, NodeDisk::node)))));
    }

    private static ShardTable sized(ShardTable shards, List<ShardCopy> answers) {
        Map<Place, Optional<Long>> sizes = HashMap.newHashMap(answers.size());
        answers.forEach(copy -> sizes.put(Place.of(copy), copy.bytes()));
        return new ShardTable(shards.all().stream()
                .map(copy -> copy.withBytes(sizes.getOrDefault(Place.of(copy), Optional.empty())))
                .toList());
    }

    private static <T> Map<String, T> byName(List<T> values, Function<T, String> name) {
        return values.stream().collect(Collectors.toUnmodifiableMap(name, value -> value, (one, other) -> other));
    }
}
