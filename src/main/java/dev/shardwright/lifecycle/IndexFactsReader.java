package dev.shardwright.lifecycle;

import dev.shardwright.api.lifecycle.AgeSource;
import dev.shardwright.api.lifecycle.IndexLifecycleSpec;
import dev.shardwright.api.lifecycle.KeptIndex;
import dev.shardwright.api.lifecycle.LifecycleReason;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasInfo;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.base.elasticsearch.index.LifecycleApi.IndexPolicy;
import dev.shardwright.base.elasticsearch.index.LifecycleApi.IndexSegments;
import dev.shardwright.base.elasticsearch.index.LifecycleApi.NewestDate;
import dev.shardwright.base.elasticsearch.selection.Selection;
import dev.shardwright.lifecycle.plan.age.IndexFacts;
import dev.shardwright.lifecycle.plan.age.RolloverEstimate;
import dev.shardwright.snapshot.TestCopies;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads what a cluster reports about the indices of an IndexLifecycle. */
public final class IndexFactsReader {
    private static final String USUAL_FIELD = "@timestamp";

    private IndexFactsReader() {}

    /** Throws a WaitingException if the cluster does not answer. */
    public static IndexFacts read(TargetCluster cluster, IndexLifecycleSpec spec, RolloverTimes times) {
        IndexList all = cluster.require(api -> api.listIndices());
        List<DataStreamInfo> streams = cluster.ask(api -> api.dataStreams());
        Selection selection = Selection.of(TestCopies.excludedFrom(spec.indices()), all, streams, true);
        // A selection has all indices of its data streams, also one that is excluded by its name.
        Predicate<String> isManaged = name -> IndexFacts.stream(name, streams).isPresent()
                ? !spec.indices().contains("-" + name)
                : !name.startsWith(".");
        List<IndexDetails> chosen = selection.indices().stream()
                .filter(index -> isManaged.test(index.name()))
                .sorted(Comparator.comparing(IndexDetails::name))
                .toList();
        Map<String, KeptIndex> unreadable = new TreeMap<>();
        selection.unreadable().stream()
                .filter(index -> isManaged.test(index.name()))
                .forEach(index -> keep(unreadable, index.name(), LifecycleReason.DateUnknown, index.why()));
        if (chosen.isEmpty()) {
            return new IndexFacts(
                    chosen,
                    streams,
                    List.of(),
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    List.copyOf(unreadable.values()));
        }
        List<String> dated = spec.age().from() == AgeSource.LastWrite ? names(chosen, IndexDetails::open) : List.of();
        List<String> optimized = spec.rules().optimizeAfter() == null
                ? List.of()
                : names(chosen, index -> index.open() && IndexFacts.isBlocked(index));
        String field = Optional.ofNullable(spec.age().field()).orElse(USUAL_FIELD);
        List<AliasInfo> aliases = cluster.ask(api -> api.aliases());
        Map<String, Instant> rollovers = times.of(
                cluster,
                new IndexFacts(chosen, streams, aliases, Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), List.of()));
        List<IndexPolicy> policies = cluster.require(api -> api.policies(names(chosen, index -> true)));
        EachIndex<IndexSegments> segments =
                EachIndex.ask(optimized, part -> cluster.require(api -> api.segments(part)));
        EachIndex<NewestDate> dates =
                EachIndex.ask(dated, part -> cluster.require(api -> api.newestDates(part, field)));
        segments.failures()
                .forEach((index, why) ->
                        keep(unreadable, index, LifecycleReason.ChangeFailed, "its segments cannot be read: " + why));
        dates.failures()
                .forEach((index, why) ->
                        keep(unreadable, index, LifecycleReason.DateUnknown, "its newest date cannot be read: " + why));
        return new IndexFacts(
                chosen.stream()
                        .filter(index -> !unreadable.containsKey(index.name()))
                        .toList(),
                streams,
                aliases,
                rollovers,
                RolloverEstimate.of(streams, all.readable()),
                byIndex(policies, IndexPolicy::index, IndexPolicy::policy),
                byIndex(segments.answers(), IndexSegments::index, same -> same),
                byIndex(dates.answers(), NewestDate::index, NewestDate::date),
                List.copyOf(unreadable.values()));
    }

    private static void keep(Map<String, KeptIndex> kept, String index, LifecycleReason reason, String message) {
        kept.put(index, new KeptIndex(index, reason.name(), message));
    }

    private static List<String> names(List<IndexDetails> indices, Predicate<IndexDetails> which) {
        return indices.stream().filter(which).map(IndexDetails::name).toList();
    }

    private static <T, V> Map<String, V> byIndex(List<T> list, Function<T, String> index, Function<T, V> value) {
        return list.stream().collect(Collectors.toMap(index, value, (one, same) -> same));
    }
}
