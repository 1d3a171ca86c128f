package dev.shardwright.elasticsearch.index;

import dev.shardwright.elasticsearch.answer.FlatSettings;
import dev.shardwright.elasticsearch.answer.Outcome.Accepted;
import dev.shardwright.elasticsearch.answer.Outcome.Refused;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.http.ExactNameClient;
import dev.shardwright.elasticsearch.http.Limits.Kind;
import dev.shardwright.elasticsearch.http.Request;
import dev.shardwright.elasticsearch.index.IndexApi.AliasInfo;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lists all aliases. The cluster state has all of them, but does not say which index is the write index. The alias API says
 * that, but leaves out what the user cannot see, and refuses the whole request if one index has a metadata block.
 */
record AliasReader(ExactNameClient client) {
    private static final String STATE = HttpIndices.METADATA + HttpIndices.IDENTITY
            + "metadata.indices.*.system,metadata.indices.*.aliases,"
            + "metadata.indices.*.settings.index%5C.blocks%5C.metadata,"
            + "metadata.data_stream.data_stream_aliases.*.data_streams,"
            + "metadata.data_stream.data_stream_aliases.*.write_data_stream&flat_settings=true";

    /** The names of system indices begin with a dot. Access to them writes a deprecation warning. */
    private static final String WITHOUT_DOTS = "/*,-.*/_alias?expand_wildcards=all";

    Reply<List<AliasInfo>> read() {
        return client.ask(Request.get(STATE, State.class, state -> state).as(Kind.TABLE))
                .then(state -> client.ask(request(WITHOUT_DOTS)
                                .accepting(error -> error.is(403, "cluster_block_exception")
                                        ? Optional.of(List.of())
                                        : Optional.empty()))
                        .then(most -> byName(state.missingIn(most))
                                .then(others -> Reply.answer(merged(List.of(most, others, state.aliases()))))));
    }

    private static Request<List<AliasInfo>> request(String path) {
        return Request.getMap(path, Listed.class, Listed::list).as(Kind.TABLE);
    }

    /** If the user has no permission for these indices, their write indices stay unknown. */
    private Reply<List<AliasInfo>> byName(List<String> indices) {
        if (indices.isEmpty()) {
            return Reply.answer(List.of());
        }
        return client.askInParts(indices, part -> request(
                                "/" + ExactNameClient.encoded(part) + "/_alias?ignore_unavailable=true")
                        .accepting(error -> error.status() == 403 ? Optional.of(List.of()) : Optional.empty()))
                .then(outcome -> switch (outcome) {
                    case Accepted<List<AliasInfo>>(var aliases) -> Reply.answer(aliases);
                    case Refused<List<AliasInfo>> refused -> Reply.answer(List.<AliasInfo>of());
                });
    }

    /** The first list that has an alias of an index decides. */
    private static List<AliasInfo> merged(List<List<AliasInfo>> lists) {
        Map<List<String>, AliasInfo> all = new LinkedHashMap<>();
        lists.forEach(list -> list.forEach(alias -> all.putIfAbsent(List.of(alias.alias(), alias.index()), alias)));
        return List.copyOf(all.values());
    }

    /** An index or a data stream in the answer of the alias API. Backing indices are not listed. */
    record Listed(Map<String, Alias> aliases) {
        record Alias(Optional<Boolean> isWriteIndex) {}

        static List<AliasInfo> list(Map<String, Listed> byIndex) {
            List<AliasInfo> list = new ArrayList<>();
            byIndex.forEach((index, of) ->
                    of.aliases.forEach((name, alias) -> list.add(new AliasInfo(name, index, alias.isWriteIndex))));
            return list;
        }
    }

    record State(Metadata metadata) {
        record Metadata(String clusterUuid, Optional<Map<String, Index>> indices, Optional<Streams> dataStream) {}

        record Index(Optional<Boolean> system, Optional<List<String>> aliases, Optional<FlatSettings> settings) {
            boolean mayBeAsked() {
                return !system.orElse(false)
                        && settings.flatMap(all -> all.value("index.blocks.metadata"))
                                .filter("true"::equals)
                                .isEmpty();
            }
        }

        record Streams(Map<String, StreamAlias> dataStreamAliases) {}

        record StreamAlias(List<String> dataStreams, Optional<String> writeDataStream) {}

        /** The indices with aliases that an answer does not have, and that can be requested by name. */
        List<String> missingIn(List<AliasInfo> answer) {
            Set<String> listed = answer.stream().map(AliasInfo::index).collect(Collectors.toSet());
            return metadata.indices.orElse(Map.of()).entrySet().stream()
                    .filter(index -> !index.getValue().aliases.orElse(List.of()).isEmpty())
                    .filter(index -> index.getValue().mayBeAsked() && !listed.contains(index.getKey()))
                    .map(Map.Entry::getKey)
                    .toList();
        }

        List<AliasInfo> aliases() {
            List<AliasInfo> list = new ArrayList<>();
            metadata.indices.orElse(Map.of()).forEach((name, index) -> index.aliases
                    .orElse(List.of())
                    .forEach(alias -> list.add(AliasInfo.withUnknownWriteIndex(alias, name))));
            metadata.dataStream
                    .map(Streams::dataStreamAliases)
                    .orElse(Map.of())
                    .forEach((name, alias) -> alias.dataStreams.forEach(stream -> list.add(new AliasInfo(
                            name,
                            stream,
                            alias.writeDataStream.filter(stream::equals).map(same -> true)))));
            return list;
        }
    }
}
