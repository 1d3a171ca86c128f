package dev.shardwright.snapshot.verification;

import dev.shardwright.elasticsearch.answer.Outcome;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.data.DataApi;
import dev.shardwright.elasticsearch.index.IndexApi.IndexOperations;
import dev.shardwright.snapshot.verification.CountIndex.Moment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Counts several indices as {@link CountIndex} counts one, in the same order of requests. But the indices share the
 * requests for the refresh and for their operations.
 */
public record CountTogether(List<CountIndex> indices) {
    /** Writes between the shared requests make a count less exact, so they must not be far apart. */
    public static final int MOST = 32;

    /** The indices for which each request succeeded. For the others, {@link CountIndex} finds the reason. */
    public Map<String, Counted> run(DataApi api) {
        Map<String, IndexOperations> before = ofWhole(api, indices);
        List<CountIndex> whole = indices.stream()
                .filter(index -> before.containsKey(index.name()))
                .toList();
        if (whole.isEmpty() || accepted(api.refresh(names(whole))).isEmpty()) {
            return Map.of();
        }
        Map<String, Long> documents = new HashMap<>();
        for (CountIndex index : whole) {
            Optional<Long> count = accepted(api.count(index.name()));
            if (count.isEmpty()) {
                break;
            }
            documents.put(index.name(), count.get());
        }
        List<CountIndex> done = whole.subList(0, documents.size());
        Map<String, IndexOperations> after = ofWhole(
                api,
                done.stream().filter(index -> index.moment() == Moment.After).toList());
        Map<String, Counted> counted = new HashMap<>();
        for (CountIndex index : done) {
            IndexOperations operations = (index.moment() == Moment.After ? after : before).get(index.name());
            if (operations != null) {
                counted.put(index.name(), CountIndex.count(documents.get(index.name()), operations));
            }
        }
        return counted;
    }

    /** The operations of those indices that have all of their primary shards. */
    private static Map<String, IndexOperations> ofWhole(DataApi api, List<CountIndex> wanted) {
        Map<String, IndexOperations> all = wanted.isEmpty()
                ? Map.of()
                : accepted(api.operations(names(wanted))).orElse(Map.of());
        Map<String, IndexOperations> whole = new HashMap<>();
        for (CountIndex index : wanted) {
            IndexOperations operations = all.get(index.name());
            if (operations != null && operations.primaries() == index.shards()) {
                whole.put(index.name(), operations);
            }
        }
        return whole;
    }

    private static List<String> names(List<CountIndex> indices) {
        return indices.stream().map(CountIndex::name).toList();
    }

    private static <T> Optional<T> accepted(Reply<Outcome<T>> reply) {
        return reply instanceof Reply.Answer<Outcome<T>>(Outcome.Accepted<T>(T value))
                ? Optional.of(value)
                : Optional.empty();
    }
}
