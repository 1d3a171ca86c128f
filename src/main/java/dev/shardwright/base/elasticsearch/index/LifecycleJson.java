package dev.shardwright.base.elasticsearch.index;

import static dev.shardwright.base.elasticsearch.answer.MalformedAnswerException.require;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.cluster.ClusterJson;
import dev.shardwright.base.elasticsearch.index.LifecycleApi.IndexPolicy;
import dev.shardwright.base.elasticsearch.index.LifecycleApi.IndexSegments;
import dev.shardwright.base.elasticsearch.index.LifecycleApi.NewestDate;
import dev.shardwright.base.util.Json;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers about old indices: the fields that are used, and their meaning. */
final class LifecycleJson {
    private LifecycleJson() {}

    /**
     * The running tasks by node. If a node did not answer, its tasks are not in the list, so such an answer is not
     * accepted.
     */
    record Tasks(Map<String, Node> nodes, Optional<JsonNode> nodeFailures, Optional<JsonNode> taskFailures) {
        record Node(Map<String, JsonNode> tasks) {}

        boolean any() {
            require(nodeFailures.isEmpty() && taskFailures.isEmpty(), "not every node has listed its tasks");
            return nodes.values().stream().anyMatch(node -> !node.tasks.isEmpty());
        }
    }

    record RepositoryWork(String clusterUuid, Optional<JsonNode> snapshots, Optional<JsonNode> snapshotDeletions) {
        boolean any() {
            return snapshots.isPresent() || snapshotDeletions.isPresent();
        }
    }

    record Segments(
            @JsonProperty("_shards") ClusterJson.ResponseCount responses, Optional<Map<String, Index>> indices) {
        record Index(Map<String, List<Copy>> shards) {
            Stream<Copy> copies() {
                return shards.values().stream().flatMap(List::stream);
            }
        }

        record Copy(CopyRouting routing, Count segments, Size store) {}

        record CopyRouting(String node) {}

        record Count(long count) {}

        record Size(long sizeInBytes) {}

        List<IndexSegments> list() {
            require(responses.failed() == 0, "not every shard answered");
            List<IndexSegments> list = new ArrayList<>();
            indices.orElse(Map.of()).forEach((name, index) -> {
                Map<String, Long> sizes = new HashMap<>();
                index.copies().forEach(copy -> sizes.merge(copy.routing.node, copy.store.sizeInBytes, Long::sum));
                list.add(new IndexSegments(
                        name,
                        index.shards.size(),
                        index.copies()
                                .mapToLong(copy -> copy.segments.count)
                                .max()
                                .orElse(0),
                        sizes.values().stream().max(Comparator.naturalOrder()).orElse(0L)));
            });
            return list;
        }
    }

    record Rollovers(Optional<String> stateUuid, Metadata metadata) implements MetadataReads.Part {
        record Metadata(String clusterUuid, Optional<Map<String, RolledIndex>> indices) {}

        /** The rollovers of an index, by alias or data stream. */
        record RolledIndex(Map<String, Rollover> rolloverInfo) {}

        record Rollover(long time) {}

        Map<String, Instant> latest() {
            Map<String, Instant> latest = new HashMap<>();
            metadata.indices.orElse(Map.of()).forEach((name, index) -> index.rolloverInfo.values().stream()
                    .map(rollover -> Instant.ofEpochMilli(rollover.time))
                    .max(Comparator.naturalOrder())
                    .ifPresent(time -> latest.put(name, time)));
            return latest;
        }
    }

    record Mode(String operationMode) {
        boolean isRunning() {
            return !operationMode.equals("STOPPED") && !operationMode.equals("STOPPING");
        }
    }

    record RolledOver(boolean rolledOver, String newIndex) {
        String confirmed() {
            require(rolledOver, "it does not confirm the rollover");
            return newIndex;
        }
    }

    record Moved(boolean acknowledged) {
        Done done() {
            require(acknowledged, "not every node has acknowledged the change");
            return new Done();
        }
    }

    record States(Optional<String> stateUuid, ManagedIndices metadata) implements MetadataReads.Part {
        record ManagedIndices(String clusterUuid, Optional<Map<String, Managed>> indices) {}

        record Managed(State ilm) {}

        /**
         * The ILM state of one index. ILM stores each value as a text: the times in milliseconds, and the definition as
         * JSON.
         */
        record State(
                Optional<String> phaseDefinition,
                Optional<String> action,
                Optional<String> step,
                Optional<String> stepTime,
                Optional<String> creationDate,
                Optional<String> phase,
                Optional<String> failedStep,
                Optional<String> shrinkIndexName,
                Optional<String> rollupIndexName) {}

        /** The state of each index, without those for which ILM has not entered a step yet. */
        Map<String, PolicyState> byIndex() {
            Map<String, PolicyState> all = new HashMap<>();
            metadata.indices.orElse(Map.of()).forEach((name, index) -> {
                State state = index.ilm;
                if (state.action.isPresent() && state.step.isPresent()) {
                    all.put(
                            name,
                            new PolicyState(
                                    state.phaseDefinition.flatMap(Json::parse).map(phase -> phase.path("policy")
                                            .textValue()),
                                    state.action.get(),
                                    state.step.get(),
                                    state.stepTime.map(States::time),
                                    state.creationDate.map(States::time),
                                    state.phase.orElse(""),
                                    state.failedStep,
                                    state.action.get().equals("downsample")
                                            ? state.rollupIndexName
                                            : state.shrinkIndexName));
                }
            });
            return all;
        }

        private static Instant time(String millis) {
            require(millis.matches("-?[0-9]{1,18}"), "a time of ILM is not a number");
            return Instant.ofEpochMilli(Long.parseLong(millis));
        }
    }

    /**
     * Reads the ISM policy of each index from an explanation. An index has fields whose names end with
     * {@code policy_id}, which are null without a policy.
     */
    static List<IndexPolicy> policies(Map<String, JsonNode> explained, List<String> names) {
        List<IndexPolicy> list = new ArrayList<>();
        for (String name : names) {
            JsonNode index = explained.get(name);
            if (index != null) {
                require(index.isObject(), "the explanation of an index has the wrong type");
                List<JsonNode> policies = index.properties().stream()
                        .filter(field -> field.getKey().endsWith("policy_id"))
                        .map(Map.Entry::getValue)
                        .toList();
                require(!policies.isEmpty(), "policy_id is missing");
                list.add(new IndexPolicy(
                        name,
                        policies.stream()
                                .filter(policy -> !policy.isNull())
                                .map(JsonNode::asText)
                                .findFirst()));
            }
        }
        require(!list.isEmpty(), "no index is in the answer");
        return list;
    }

    record Dates(
            boolean timedOut, @JsonProperty("_shards") ClusterJson.ResponseCount responses, Aggregations aggregations) {
        record Aggregations(ByIndex indices) {}

        record ByIndex(List<Bucket> buckets) {}

        record Bucket(String key, Newest newest) {}

        /** The highest value of the field in one index. It has a text only if the field contains dates. */
        record Newest(Optional<String> valueAsString) {}

        List<NewestDate> list() {
            require(!timedOut && responses.failed() == 0, "not every shard was searched");
            return aggregations.indices.buckets.stream()
                    .flatMap(bucket -> date(bucket.newest).map(date -> new NewestDate(bucket.key, date)))
                    .toList();
        }

        private static Stream<Instant> date(Newest newest) {
            try {
                return newest.valueAsString.map(Instant::parse).stream();
            } catch (DateTimeException e) {
                return Stream.empty();
            }
        }
    }
}
