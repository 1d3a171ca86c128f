package dev.shardwright.base.elasticsearch.layout;

import static dev.shardwright.base.elasticsearch.answer.MalformedAnswerException.require;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.FlatSettings;
import dev.shardwright.base.elasticsearch.answer.RawError;
import dev.shardwright.base.elasticsearch.answer.StrictJson;
import dev.shardwright.base.elasticsearch.cluster.ClusterJson;
import dev.shardwright.base.util.Digest;
import dev.shardwright.base.util.ShortList;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The answers for {@link LayoutApi}: the fields that are used, and their meaning. */
final class LayoutJson {
    private LayoutJson() {}

    /**
     * The definitions of these indices, in their order. The answer must have exactly these keys: it has others if a
     * name is that of an alias or a data stream.
     */
    static List<IndexDefinition> layouts(List<String> names, Map<String, Index> all) {
        require(all.keySet().equals(Set.copyOf(names)), "it does not describe exactly these indices");
        return names.stream().map(name -> all.get(name).layout(name)).toList();
    }

    /** The running bulk requests by node. The tasks of a node that did not answer are missing. */
    record Tasks(Map<String, Node> nodes, Optional<JsonNode> nodeFailures, Optional<JsonNode> taskFailures) {
        record Node(Map<String, Task> tasks) {}

        record Task(String description) {}

        /** The indices that a whole request names as its only one, or a part of a request with one of its shards. */
        List<String> naming(List<String> indices) {
            List<String> silent = Stream.concat(nodeFailures.stream(), taskFailures.stream())
                    .flatMap(JsonNode::valueStream)
                    .map(failure -> failure.path("node_id").asText())
                    .toList();
            require(
                    nodeFailures.isEmpty() && taskFailures.isEmpty(),
                    "the nodes with these IDs have not listed their tasks: " + ShortList.of(silent));
            List<String> all = nodes.values().stream()
                    .flatMap(node -> node.tasks().values().stream())
                    .map(Task::description)
                    .toList();
            return indices.stream()
                    .filter(index -> all.stream()
                            .anyMatch(text ->
                                    text.contains("indices[" + index + "]") || text.contains("index[" + index + "][")))
                    .toList();
        }
    }

    record Index(ObjectNode mappings, ObjectNode settings, ObjectNode aliases) {
        IndexDefinition layout(String name) {
            FlatSettings flat = StrictJson.of(FlatSettings.class).convert(settings);
            require(flat.number("index.version.created") > 0, "index.version.created is wrong");
            return new IndexDefinition(
                    name,
                    flat.text("index.uuid"),
                    flat.number("index.number_of_shards"),
                    mappings,
                    IndexDefinition.withLists(settings),
                    aliases);
        }
    }

    record Settings(FlatSettings settings) {}

    record Streams(List<ObjectNode> dataStreams) {
        ObjectNode only(String name) {
            require(
                    dataStreams.size() == 1
                            && dataStreams.getFirst().path("name").asText().equals(name),
                    "it is not about this data stream");
            return dataStreams.getFirst();
        }

        /**
         * Checks that the change was applied to the data stream. The server answers 200 also if it has changed nothing.
         */
        Done applied(String name) {
            require(
                    only(name).path("applied_to_data_stream").asBoolean(),
                    "the data stream was not changed: "
                            + only(name).path("error").asText());
            return new Done();
        }
    }

    record Simulated(ObjectNode template) {}

    record Changed(boolean acknowledged) {
        Done done() {
            require(acknowledged, "not every node has acknowledged the change");
            return new Done();
        }
    }

    record Types(
            @JsonProperty("_shards") ClusterJson.ResponseCount responses, boolean timedOut, Aggregations aggregations) {
        record Aggregations(Terms types) {}

        record Terms(long sumOtherDocCount, List<Bucket> buckets) {}

        record Bucket(String key, long docCount) {}

        Map<String, Long> counts() {
            require(
                    responses.isComplete() && !timedOut && aggregations.types.sumOtherDocCount == 0,
                    "not every document was counted");
            Map<String, Long> counts = new TreeMap<>();
            aggregations.types.buckets.forEach(bucket -> counts.put(bucket.key, bucket.docCount));
            return counts;
        }
    }

    record Counted(@JsonProperty("_shards") ClusterJson.ResponseCount responses, long count) {
        long total() {
            require(responses.isComplete() && responses.total() > 0, "not every shard was counted");
            return count;
        }
    }

    record Searched(@JsonProperty("_shards") ClusterJson.ResponseCount responses, boolean timedOut, Hits hits) {
        record Hits(Total total) {}

        record Total(long value) {}

        long total() {
            require(!timedOut, "the search has timed out");
            return new Counted(responses, hits.total.value).total();
        }
    }

    record Writes(Optional<Map<String, Shards>> indices) {
        Map<String, WriteState> states(Map<String, Settings> settings) {
            Map<String, WriteState> states = new TreeMap<>();
            indices.orElse(Map.of()).forEach((index, shards) -> {
                if (settings.containsKey(index)) {
                    shards.state(settings.get(index).settings()).ifPresent(state -> states.put(index, state));
                }
            });
            return states;
        }
    }

    record Shards(Map<String, List<Copy>> shards) {
        Optional<WriteState> state(FlatSettings settings) {
            List<Copy> primaries = new ArrayList<>();
            Map<String, String> writes = new TreeMap<>();
            for (int shard = 0; shard < settings.number("index.number_of_shards"); shard++) {
                Optional<Copy> primary = shards.getOrDefault(String.valueOf(shard), List.of()).stream()
                        .filter(copy -> copy.routing.isStartedPrimary())
                        .findFirst();
                if (primary.isEmpty()) {
                    return Optional.empty();
                }
                primaries.add(primary.get());
                writes.put(String.valueOf(shard), primary.get().writes());
            }
            String uuid = settings.text("index.uuid");
            // A shard that is being closed shows neither its sequence numbers nor its history.
            Optional<String> history = primaries.stream().allMatch(copy -> copy.seqNo.isPresent())
                    ? Optional.of(WriteState.historyOf(
                            primaries.stream().map(Copy::history).toList()))
                    : Optional.empty();
            Optional<Long> stored = primaries.stream().allMatch(copy -> copy.docs.isPresent())
                    ? Optional.of(primaries.stream()
                            .mapToLong(copy -> copy.docs.get().count)
                            .sum())
                    : Optional.empty();
            return Optional.of(new WriteState(uuid, Digest.shortOf(List.of(uuid, writes)), history, stored));
        }
    }

    record Copy(
            Routing routing,
            Optional<SequenceNumber> seqNo,
            Optional<Commit> commit,
            Optional<Stored> docs,
            Counters indexing) {
        record Routing(boolean primary, String state, String node) {
            boolean isStartedPrimary() {
                return primary && (state.equals("STARTED") || state.equals("RELOCATING"));
            }
        }

        record Stored(long count) {}

        record Commit(UserData userData) {}

        record UserData(String historyUuid) {}

        String history() {
            return commit.map(last -> last.userData.historyUuid).orElse("");
        }

        record SequenceNumber(BigInteger maxSeqNo) {}

        record Counters(long indexTotal, long deleteTotal) {}

        String writes() {
            return seqNo.isPresent()
                    ? seqNo.get().maxSeqNo.toString()
                    : routing.node + " " + indexing.indexTotal + " " + indexing.deleteTotal;
        }
    }

    record Found(@JsonProperty("_source") ObjectNode source) {}

    record Written(String result) {
        /** Accepts the status 201 of a new document as success. The client takes each status but 200 for an error. */
        static Optional<Done> ofNewDocument(RawError answer) {
            return answer.status() == 201
                            && answer.body().path("result").asText().equals("created")
                    ? Optional.of(new Done())
                    : Optional.empty();
        }

        Done done() {
            require(result.equals("updated"), "the document was not written");
            return new Done();
        }
    }
}
