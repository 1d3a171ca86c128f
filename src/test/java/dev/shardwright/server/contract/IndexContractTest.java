package dev.shardwright.server.contract;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.ShardRecovery;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.base.elasticsearch.index.IndexApi;
import dev.shardwright.base.elasticsearch.index.SwapApi;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.times.SuiteShare;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each request about an index, for each state of that index. */
@ServerTest
@Tag(ServerTest.EACH_MAJOR)
class IndexContractTest {
    private static final ObjectNode NO_OPTIONS = JsonNodeFactory.instance.objectNode();

    @ParameterizedTest
    @EnumSource(IndexState.class)
    void reads(IndexState state, Site site) {
        String index = site.name(state.word());
        List<String> one = List.of(index);
        Node.assertAgree(site, node -> {
            DataApi api = node.api();
            state.create(node, index);
            node.noteState("its creation", index);
            node.note("refresh", api.refresh(one));
            node.note("count", api.count(index), count -> count);
            node.note("operations", api.operations(one), all -> all.values().stream()
                    .map(found -> List.of(found.primaries(), found.operations()))
                    .toList());
            node.note("sample", api.sample(index, 2), List::size);
            node.note(
                    "documents",
                    api.documents(index, List.of(key("1"), key("9"))),
                    found -> List.of(found.found().size(), found.missing()));
            node.note("recoveries", api.recoveries(one), all -> all.stream()
                    .map(ShardRecovery::stage)
                    .toList());
            node.note("shardStates", api.shardStates(one), List::size);
            node.note("existingShardStates", Outcome.accepted(api.existingShardStates(one)), List::size);
            node.note("segments", api.segments(one), List::size);
            node.note("newestDates", api.newestDates(one, "@timestamp"), List::size);
            node.note("rollovers", api.rollovers(one), Map::size);
            node.note("aliasOptions", api.aliasOptions(index), Map::size);
        });
    }

    @ParameterizedTest
    @EnumSource(IndexState.class)
    @Tag(SuiteShare.FULL)
    void changes(IndexState state, Site site) {
        Node.assertAgree(site, node -> changes(node.api(), state).forEach((request, change) -> {
            String index = site.name(request.toLowerCase(Locale.ROOT));
            state.create(node, index);
            node.note(request, change.apply(index), result -> result);
            node.noteState(request, index);
        }));
    }

    private static Map<String, Function<String, Reply<Outcome<Object>>>> changes(DataApi api, IndexState state) {
        Map<String, Function<String, Reply<Outcome<Object>>>> all = new TreeMap<>();
        all.put("close", index -> any(api.close(index)));
        all.put("open", index -> any(api.open(index)));
        // Versions differ in whether a block from the settings counts as there before. No workflow reads that.
        all.put("blockWrites", index -> Outcome.map(api.blockWrites(index), block -> "blocked"));
        all.put("allowWrites", index -> any(api.allowWrites(index)));
        all.put("deleteIndex", index -> any(api.deleteIndex(index)));
        all.put("hide", index -> any(api.putSettings(index, Map.of("index.hidden", Optional.of("true")))));
        all.put(
                "addAlias",
                index -> any(api.changeAliases(List.of(new IndexApi.AliasAction.Add(index + "-a", index, true)))));
        all.put(
                "swapIn",
                index -> any(api.swap(List.of(), List.of(new SwapApi.NewAlias(index, index + "-a", NO_OPTIONS)))));
        all.put("swapOut", index -> any(api.swap(List.of(index), List.of())));
        if (state.compareTo(IndexState.WRITE) >= 0) {
            all.put("unblock", index -> any(api.putSettings(index, Map.of(state.block(), Optional.empty()))));
        }
        return all;
    }

    @Test
    void aCloneTakesThePlaceOfItsSource(Site site) {
        String source = site.name("source");
        String clone = site.name("clone");
        String alias = site.name("alias");
        Node.assertAgree(site, node -> {
            DataApi api = node.api();
            node.note("a clone of nothing", api.cloneIndex(source, clone, Map.of()));
            node.create(source, 2);
            Node.require(api.changeAliases(List.of(new IndexApi.AliasAction.Add(alias, source, true))));
            node.note("a clone without a block", api.cloneIndex(source, clone, Map.of()));
            Node.require(api.blockWrites(source));
            node.note("the clone", api.cloneIndex(source, clone, Map.of("index.hidden", Optional.of("true"))));
            node.awaitShards(clone);
            node.noteState("the clone", clone);
            node.note("its documents", api.count(clone), count -> count);
            node.note("a second clone", api.cloneIndex(source, clone, Map.of()));

            ObjectNode writes = api.aliasOptions(source).asOptional().orElseThrow()
                            instanceof Outcome.Accepted<Map<String, ObjectNode>>(var options)
                    ? options.get(alias)
                    : NO_OPTIONS;
            node.note("the options of the alias", api.aliasOptions(source), options -> options);
            node.note("a second write index", api.swap(List.of(), List.of(new SwapApi.NewAlias(clone, alias, writes))));
            node.note(
                    "an alias with the name of an index",
                    api.swap(List.of(), List.of(new SwapApi.NewAlias(clone, source, NO_OPTIONS))));
            node.noteState("the refusals", clone);
            node.note(
                    "the move",
                    api.moveAliases(source, List.of(alias), List.of(new SwapApi.NewAlias(clone, alias, writes))));
            node.noteState("the move", source);
            node.note("the swap", api.swap(List.of(source), List.of(new SwapApi.NewAlias(clone, source, NO_OPTIONS))));
            node.noteState("the swap", source);
            node.noteState("the swap", clone);
        });
    }

    @Test
    void aNameHasOneReservation(Site site) {
        List<String> names = List.of(site.name("reserved"));
        Node.assertAgree(site, node -> {
            DataApi api = node.api();
            node.note("the first", api.reserveNames(site.name("first"), names));
            node.note("the first again", api.reserveNames(site.name("first"), names));
            node.note("a second", api.reserveNames(site.name("second"), names));
            node.note("the release", api.releaseNames(site.name("first")));
            node.note("the release again", api.releaseNames(site.name("first")));
        });
    }

    private static DocumentKey key(String id) {
        return new DocumentKey(id, Optional.empty());
    }

    private static <T> Reply<Outcome<Object>> any(Reply<Outcome<T>> reply) {
        return Outcome.map(reply, value -> value);
    }
}
