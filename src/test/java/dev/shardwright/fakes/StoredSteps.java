package dev.shardwright.fakes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.elasticsearch.cluster.ShardRecovery;
import dev.shardwright.base.elasticsearch.index.Document;
import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.util.Json;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/**
 * What the code of a release has stored in Kubernetes and in Elasticsearch after each write of a story, so that a later
 * operator can continue from there. Each line of a file is a JSON merge patch of the state before it.
 */
public final class StoredSteps {
    private static final Path FOLDER = Path.of("src/test/resources/compatibility");

    /** More UUIDs than a story has used. */
    private static final int USED_IDS = 1000;

    private final List<String> lines = new ArrayList<>();
    private JsonNode last = JsonNodeFactory.instance.objectNode();

    /**
     * The state between two writes.
     *
     * @param millis the virtual time
     * @param recovery the status of the cluster's recovery; null if it has none
     * @param running whether ILM, Watcher and SLM run
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record State(
            long millis,
            Map<String, JsonNode> resources,
            JsonNode recovery,
            Map<String, Index> indices,
            List<DataStreamInfo> streams,
            Map<String, JsonNode> persistent,
            Map<String, JsonNode> temporary,
            Map<String, String> marks,
            Map<String, List<String>> reservations,
            Set<String> standbyMark,
            List<Boolean> running) {
        public List<Restore> restores() {
            return resources.values().stream()
                    .map(json -> Serialization.unmarshal(json.toString(), Restore.class))
                    .toList();
        }

        public RecoveryStatus recoveryStatus() {
            return Serialization.unmarshal(recovery.toString(), RecoveryStatus.class);
        }

        /** Replaces all in this cluster that a Restore changes. */
        public void putInto(FakeElasticsearch data) {
            data.indices.clear();
            indices.forEach((name, index) -> data.add(index.named(name)));
            data.streams.clear();
            data.streams.addAll(streams);
            replace(data.persistentSettings, persistent);
            replace(data.transientSettings, temporary);
            replace(data.marks, marks);
            replace(data.reservations, reservations);
            data.standbyMark = Optional.ofNullable(standbyMark);
            data.runsPolicies = running.get(0);
            data.runsWatches = running.get(1);
            data.runsSnapshotPolicies = running.get(2);
            IntStream.range(0, USED_IDS).forEach(used -> data.newId());
        }

        private static <T> void replace(Map<String, T> map, Map<String, T> content) {
            map.clear();
            map.putAll(content);
        }
    }

    /**
     * A stored {@link FakeIndex}.
     *
     * @param documents the sequence number and the hash of each, by its ID
     * @param feature null unless it is a system index
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Index(
            String uuid,
            Map<String, String> settings,
            Map<String, String> documents,
            List<FakeIndex.Shard> shards,
            Map<String, Boolean> aliases,
            boolean open,
            boolean hidden,
            String feature,
            long operations,
            ShardRecovery.Source source) {
        static Index of(FakeIndex index) {
            Map<String, String> documents = new TreeMap<>();
            index.documents.forEach((id, document) -> documents.put(id, document.seqNo() + " " + document.hash()));
            return new Index(
                    index.uuid,
                    index.settings,
                    documents,
                    index.shards,
                    index.aliases,
                    index.open,
                    index.hidden,
                    index.system ? index.feature : null,
                    index.operations,
                    index.source.orElse(null));
        }

        FakeIndex named(String name) {
            FakeIndex index = new FakeIndex(name, uuid, 0, settings);
            documents.forEach((id, text) -> {
                String[] parts = text.split(" ", 2);
                index.documents.put(
                        id, new Document(new DocumentKey(id, Optional.empty()), Long.parseLong(parts[0]), 1, parts[1]));
            });
            index.shards.addAll(shards);
            index.aliases.putAll(aliases);
            index.open = open;
            index.hidden = hidden;
            index.system = feature != null;
            index.feature = feature == null ? index.feature : feature;
            index.operations = operations;
            index.source = Optional.ofNullable(source);
            index.remembered = source != null;
            return index;
        }
    }

    /** Adds the present state, unless only time has passed since the last one. */
    public void add(FakeElasticsearch data, List<Restore> restores, Optional<RecoveryStatus> recovery) {
        Map<String, JsonNode> resources = new TreeMap<>();
        restores.forEach(restore -> resources.put(restore.getMetadata().getName(), tree(restore)));
        Map<String, Index> indices = new TreeMap<>();
        data.indices.forEach((name, index) -> indices.put(name, Index.of(index)));
        JsonNode next = Json.tree(new State(
                data.clock.now(),
                resources,
                recovery.map(StoredSteps::tree).orElse(null),
                indices,
                data.streams,
                data.persistentSettings,
                data.transientSettings,
                data.marks,
                data.reservations,
                data.standbyMark.orElse(null),
                List.of(data.runsPolicies, data.runsWatches, data.runsSnapshotPolicies)));
        ObjectNode patch = difference(last, next);
        if (patch.propertyStream().anyMatch(field -> !field.getKey().equals("millis"))) {
            lines.add(patch.toString());
            last = next;
        }
    }

    private static JsonNode tree(Object resource) {
        return Json.parse(Serialization.asJson(resource)).orElseThrow();
    }

    private static ObjectNode difference(JsonNode before, JsonNode after) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        before.propertyStream()
                .filter(field -> !after.has(field.getKey()))
                .forEach(field -> patch.putNull(field.getKey()));
        after.forEachEntry((key, value) -> {
            JsonNode old = before.path(key);
            if (!old.equals(value)) {
                patch.set(key, old.isObject() && value.isObject() ? difference(old, value) : value);
            }
        });
        return patch;
    }

    /** The states that were added. With {@code -Dsteps.release=NAME}, they also become the file of that release. */
    public List<State> end(String story) throws IOException {
        String release = System.getProperty("steps.release");
        if (release != null) {
            Files.write(file(release, story), lines);
        }
        return states(lines);
    }

    /** The stored states of a story. {@code make test} takes those with a new status of a Restore, and some others. */
    public static Stream<Named<State>> of(String release, String story) {
        try {
            List<State> all = states(Files.readAllLines(file(release, story)));
            return IntStream.range(0, all.size())
                    .filter(line -> SuiteShare.has(line, 5)
                            || !all.get(line)
                                    .resources()
                                    .equals(all.get(line - 1).resources()))
                    .mapToObj(line -> Named.of(story + " of " + release + ", line " + (line + 1), all.get(line)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path file(String release, String story) {
        return FOLDER.resolve(release).resolve(story + ".jsonl");
    }

    private static List<State> states(List<String> patches) {
        ObjectNode state = JsonNodeFactory.instance.objectNode();
        List<State> all = new ArrayList<>();
        for (String patch : patches) {
            merge(state, Json.parse(patch).orElseThrow());
            all.add(Json.convert(state.deepCopy(), State.class));
        }
        return all;
    }

    private static void merge(ObjectNode target, JsonNode patch) {
        patch.forEachEntry((key, value) -> {
            if (value.isNull()) {
                target.remove(key);
            } else if (value.isObject() && target.get(key) instanceof ObjectNode inner) {
                merge(inner, value);
            } else {
                target.set(key, value);
            }
        });
    }
}
