package dev.shardwright.elasticsearch.index;

import static dev.shardwright.elasticsearch.answer.MalformedAnswerException.require;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.elasticsearch.answer.Done;
import dev.shardwright.elasticsearch.answer.Fallible;
import dev.shardwright.elasticsearch.answer.FlatSettings;
import dev.shardwright.elasticsearch.answer.MalformedAnswerException;
import dev.shardwright.elasticsearch.cluster.ClusterJson;
import dev.shardwright.elasticsearch.cluster.RoutingTable;
import dev.shardwright.elasticsearch.cluster.ShardRecovery;
import dev.shardwright.elasticsearch.cluster.ShardRecovery.Amount;
import dev.shardwright.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.elasticsearch.index.IndexApi.IndexOperations;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Answers about indices: the fields that are used, and their meaning. Those from the cluster state also contain the
 * UUID of the cluster, so that an answer without indices is different from an incomplete one.
 */
public final class IndexJson {
    private static final BigInteger NO_OPERATION = BigInteger.ONE.negate();

    private IndexJson() {}

    record Indices(Metadata metadata) {
        record Metadata(String clusterUuid, Optional<Map<String, Index>> indices) {}

        /** The filter removes empty lists of aliases. */
        record Index(
                String state,
                Optional<Boolean> system,
                Optional<List<String>> aliases,
                Optional<Fallible<FlatSettings>> settings) {}

        /**
         * The indices, if the answer has their settings.
         *
         * @param state the answer itself
         */
        record Listed(Indices state, Optional<IndexList> indices) {}

        Listed listed() {
            Map<String, Index> all = metadata.indices.orElse(Map.of());
            Map<String, OnlySettings> reported = new HashMap<>();
            all.forEach(
                    (name, index) -> index.settings.ifPresent(these -> reported.put(name, new OnlySettings(these))));
            return new Listed(this, reported.size() == all.size() ? Optional.of(with(reported)) : Optional.empty());
        }

        /** Without the system indices that another answer does not have, because users cannot see some of these. */
        IndexList with(Map<String, OnlySettings> settings) {
            List<IndexDetails> readable = new ArrayList<>();
            List<IndexList.Unreadable> unreadable = new ArrayList<>();
            metadata.indices.orElse(Map.of()).forEach((name, index) -> {
                Fallible<IndexDetails> read = settings.containsKey(name)
                        ? settings.get(name).settings.map(these -> details(name, index, these))
                        : Fallible.invalid("the server does not show them");
                boolean isUnseen = !settings.containsKey(name) && name.startsWith(".") && !name.startsWith(".ds-");
                read.value().ifPresent(readable::add);
                if (read.value().isEmpty() && !isUnseen) {
                    unreadable.add(new IndexList.Unreadable(
                            name, index.system.orElse(false), index.aliases.orElse(List.of()), read.problem()));
                }
            });
            return new IndexList(readable, unreadable);
        }

        record OnlySettings(Fallible<FlatSettings> settings) {}

        private static IndexDetails details(String name, Index index, FlatSettings settings) {
            require(index.state.equals("open") || index.state.equals("close"), "the index is neither open nor closed");
            return new IndexDetails(
                    name,
                    settings.text("index.uuid"),
                    index.state.equals("open"),
                    settings.value("index.hidden").filter("true"::equals).isPresent(),
                    index.system,
                    settings.number("index.version.created"),
                    settings.number("index.number_of_shards"),
                    settings.number("index.number_of_replicas"),
                    index.aliases.orElse(List.of()),
                    settings.values());
        }
    }

    record DataStreams(StreamMetadata metadata) {
        record StreamMetadata(String clusterUuid, Optional<ByName> dataStream) {}

        record ByName(Map<String, Backing> dataStream) {}

        record Backing(
                List<BackingIndex> indices,
                Optional<List<BackingIndex>> failureIndices,
                Optional<Boolean> hidden,
                Optional<Boolean> system,
                Optional<JsonNode> lifecycle) {
            DataStreamInfo of(String name) {
                return new DataStreamInfo(
                        name,
                        names(indices),
                        names(failureIndices.orElse(List.of())),
                        hidden.orElse(false),
                        system.orElse(false),
                        lifecycle
                                .filter(JsonNode::isObject)
                                .filter(managed -> managed.path("enabled").asBoolean(true))
                                .isPresent());
            }

            private static List<String> names(List<BackingIndex> indices) {
                return indices.stream().map(BackingIndex::indexName).toList();
            }
        }

        record BackingIndex(String indexName) {}

        /** The fields of the lifecycle of a data stream that a request can set; empty if it has none. */
        Optional<ObjectNode> lifecycle(String stream) {
            return metadata.dataStream
                    .map(all -> all.dataStream.get(stream))
                    .flatMap(Backing::lifecycle)
                    .filter(JsonNode::isObject)
                    .map(lifecycle -> lifecycle
                            .<ObjectNode>deepCopy()
                            .retain("data_retention", "downsampling", "downsampling_method", "frozen_after"));
        }

        List<DataStreamInfo> list() {
            List<DataStreamInfo> list = new ArrayList<>();
            metadata.dataStream
                    .map(ByName::dataStream)
                    .orElse(Map.of())
                    .forEach((name, stream) -> list.add(stream.of(name)));
            return list;
        }
    }

    /** A refresh ignores unassigned copies. Only the numbers in the answer show this. */
    record Shards(@JsonProperty("_shards") ClusterJson.ResponseCount responses, Optional<Long> count) {
        Done refreshed() {
            require(responses.failed() == 0, responses.failed() + " of " + responses.total() + " shards failed");
            return new Done();
        }

        Optional<Long> countedUnlessFrozen() {
            return responses.total() == 0 ? Optional.empty() : Optional.of(counted());
        }

        long counted() {
            require(responses.isComplete() && responses.total() > 0, "not every shard was counted");
            return count.orElseThrow(() -> new MalformedAnswerException("count is missing"));
        }
    }

    record Operations(
            @JsonProperty("_shards") ClusterJson.ResponseCount responses, Optional<Map<String, CountedIndex>> indices) {
        record CountedIndex(String uuid, Map<String, List<Copy>> shards) {}

        record Copy(Role routing, Optional<SequenceNumber> seqNo) {}

        record Role(boolean primary) {}

        record SequenceNumber(BigInteger maxSeqNo) {}

        Map<String, IndexOperations> byIndex() {
            require(responses.failed() == 0, "not every shard answered");
            Map<String, IndexOperations> all = new HashMap<>();
            indices.orElse(Map.of()).forEach((name, index) -> {
                List<Copy> primaries = index.shards.values().stream()
                        .flatMap(List::stream)
                        .filter(copy -> copy.routing.primary)
                        .toList();
                long operations =
                        primaries.stream().mapToLong(Operations::count).sum();
                all.put(name, new IndexOperations(index.uuid, primaries.size(), operations));
            });
            return all;
        }

        /** The first operation has the number 0. Without operations, it is -1. */
        private static long count(Copy copy) {
            BigInteger last = copy.seqNo.orElseThrow(() -> new MalformedAnswerException("seq_no is missing")).maxSeqNo;
            require(last.compareTo(NO_OPERATION) >= 0 && last.bitLength() < Long.SIZE - 1, "max_seq_no is wrong");
            return last.longValue() + 1;
        }
    }

    record Routing(RoutingTable routingTable) {}

    record Recoveries(List<Recovery> shards) {
        record Recovery(
                int id,
                boolean primary,
                String type,
                String stage,
                Optional<JsonNode> source,
                Optional<Long> startTimeInMillis,
                Optional<Long> stopTimeInMillis,
                Copied index) {}

        record Copied(Amount files, Amount size) {}

        static List<ShardRecovery> list(Map<String, Recoveries> byIndex) {
            List<ShardRecovery> list = new ArrayList<>();
            byIndex.forEach((index, of) -> of.shards.forEach(copy -> list.add(new ShardRecovery(
                    index,
                    copy.id,
                    copy.primary,
                    copy.type,
                    copy.stage,
                    ShardRecovery.source(copy.type, copy.source.orElse(null)),
                    copy.index.files,
                    copy.index.size,
                    instant(copy.startTimeInMillis),
                    instant(copy.stopTimeInMillis)))));
            return list;
        }
    }

    /** 0 means that it has not happened yet. */
    public static Optional<Instant> instant(Optional<Long> millis) {
        return millis.filter(time -> time > 0).map(Instant::ofEpochMilli);
    }
}
