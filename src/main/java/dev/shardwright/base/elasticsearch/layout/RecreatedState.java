package dev.shardwright.base.elasticsearch.layout;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * All state of an index and of a data stream, and what the user is told before a copy of documents or a replacement
 * creates it again. An item that has no remark is kept. The comments name the fields of Elasticsearch's IndexMetadata and
 * DataStream, as of 8.15 and 9.3, and docs/recreated-state.md has a row for each item.
 */
public enum RecreatedState {
    /**
     * The mapping, the settings, and what the server derives from them: the numbers of shards and replicas, routing, the
     * mode, allocation filters, priority, inference fields and the hidden flag. A copy names each change when it translates them.
     */
    DEFINITION("mappings and settings"),
    /** The aliases of an index, and those of a data stream, which the metadata of the cluster has. */
    ALIASES("aliases"),
    /** The settings index.blocks.*, and the state open or closed. */
    BLOCKS("blocks") {
        @Override
        Optional<String> ofCopy(OriginalIndex index, BiFunction<String, String, Message> post) {
            return when(
                    !index.blocks().isEmpty(),
                    "the copy gets " + String.join(" and ", index.blocks()) + " at the end, and then refuses writes as"
                            + " the source does. To leave that out, add index.blocks.* to spec.ignoreIndexSettings");
        }

        @Override
        Optional<String> ofReplacement(OriginalIndex index, BiFunction<String, String, Message> post) {
            return when(
                    index.isOn(OriginalIndex.WRITE_BLOCK),
                    "the block " + OriginalIndex.WRITE_BLOCK + " ends with the replacement");
        }
    },
    /** The setting index.provided_name. */
    NEXT_NAME("name of the next index") {
        @Override
        Optional<String> ofCopy(OriginalIndex index, BiFunction<String, String, Message> post) {
            return DatedSeries.of(index)
                    .map(series -> series.isAutomatic()
                            ? "its alias " + series.alias() + " rolls over once at the end, so that the names of later"
                                    + " indices follow the date"
                            : series.advice(goal -> post.apply(goal, series.path()))
                                    .text());
        }

        @Override
        Optional<String> ofReplacement(OriginalIndex index, BiFunction<String, String, Message> post) {
            return ofCopy(index, post);
        }
    },
    /** The fields creationDate, rolloverInfos and lifecycleExecutionState, and the policy. */
    AGE("age and lifecycle policy") {
        @Override
        Optional<String> ofCopy(OriginalIndex index, BiFunction<String, String, Message> post) {
            return when(
                    index.hasPolicy() && !index.hasOwnAge() && !index.isOn(OriginalIndex.AGE_FROM_NAME),
                    "the age and the lifecycle policy begin again, so the target deletes later than the source");
        }

        @Override
        Optional<String> ofReplacement(OriginalIndex index, BiFunction<String, String, Message> post) {
            List<String> stops = Stream.of(PolicyState.AGE_FROM, "index.lifecycle.skip")
                    .filter(key -> !index.setting(key).isEmpty())
                    .toList();
            return when(
                    index.hasPolicy(),
                    "the lifecycle policy stops, and begins again when you run the command in the result"
                            + (stops.isEmpty()
                                    ? ""
                                    : ". The snapshot decides about " + String.join(" and ", stops)
                                            + ", so the policy may then delete earlier than now"));
        }
    },
    /** The fields isSystem and isSearchableSnapshot, and the custom data of a follower. A replacement refuses all of these. */
    ORIGIN("mount or leader") {
        @Override
        Optional<String> ofCopy(OriginalIndex index, BiFunction<String, String, Message> post) {
            return when(
                    index.isOn("index.xpack.ccr.following_index")
                            || index.setting("index.store.type").equals("snapshot"),
                    "the copy is an ordinary index on the disks of the target, which is not mounted and follows no other");
        }
    },
    /**
     * What belongs to one cluster, and is made anew: the UUID, all versions, primary terms, in-sync copies, ranges of
     * timestamps, statistics, forecasts, resharding, and a stream's generation and events of automatic sharding.
     */
    IDENTITY("identity and history"),
    /** The fields backingIndices and rolloverOnWrite. */
    BACKING_INDICES("backing indices"),
    /** The field lifecycle. */
    STREAM_LIFECYCLE("lifecycle of a data stream"),
    /** The fields failureIndices, and dataStreamOptions or failureStoreEnabled. */
    FAILURE_STORE("failure store") {
        @Override
        Optional<String> ofStream(Recreated stream) {
            JsonNode store = stream.original().path("failure_store");
            return when(
                    (stream.hasFailures() || store.path("enabled").asBoolean())
                            && !StreamPart.OPTIONS.isKnownTo(stream.server()),
                    "the target has no failure store before 8.19 and 9.1, so it refuses the documents that would go"
                            + " there. Those of the source stay outside of the data stream, in hidden indices migrated-.fs-*");
        }
    },
    /** The fields settings and mappings. */
    STREAM_DEFINITION("own settings and mappings of a data stream") {
        @Override
        Optional<String> ofStream(Recreated stream) {
            List<String> lost = Stream.of(StreamPart.SETTINGS, StreamPart.MAPPINGS)
                    .filter(part -> !part.of(stream.original()).isEmpty() && !part.isKnownTo(stream.server()))
                    .map(part -> part.name().toLowerCase(Locale.ROOT))
                    .toList();
            return when(
                    !lost.isEmpty(),
                    "its own " + String.join(" and ", lost) + " need a target with 9.2 or later. New indices get only"
                            + " those of the template, also its lifecycle policy");
        }
    },
    /** The fields hidden, allowCustomRouting, metadata, indexMode and replicated, which only a template can set. */
    STREAM_FLAGS("flags of a data stream") {
        @Override
        Optional<String> ofStream(Recreated stream) {
            List<String> changed = Stream.of("hidden", "allow_custom_routing")
                    .filter(flag -> stream.original().path(flag).asBoolean()
                            != stream.template().path("data_stream").path(flag).asBoolean())
                    .toList();
            return when(
                    !changed.isEmpty() && !stream.template().isMissingNode(),
                    "its template has changed " + String.join(" and ", changed)
                            + " since its creation, and the target gets the value of the template");
        }
    };

    private static final int MOST_NAMES = 5;

    private final String title;

    RecreatedState(String title) {
        this.title = title;
    }

    /**
     * A data stream that is about to be created again.
     *
     * @param original an answer of {@link LayoutApi#dataStream}
     * @param template its index template; a missing node if that is not known
     * @param server the version of the cluster that gets it
     */
    public record Recreated(JsonNode original, boolean hasFailures, JsonNode template, ElasticVersion server) {}

    /** The name of its row in the manual. */
    public String title() {
        return title;
    }

    /**
     * What the user is told before these indices are copied.
     *
     * @param post makes the command for a POST request with this path
     */
    public static List<String> beforeCopy(List<OriginalIndex> indices, BiFunction<String, String, Message> post) {
        return remarks(indices, (item, index) -> item.ofCopy(index, post));
    }

    public static List<String> beforeCopy(Recreated stream) {
        return Stream.of(values())
                .flatMap(item -> item.ofStream(stream).stream())
                .map(text -> "data stream " + stream.original().path("name").asText() + ": " + text)
                .toList();
    }

    /**
     * What the user is told before these indices are replaced. There is no such method for a data stream, because one
     * is never replaced.
     */
    public static List<String> beforeReplacement(
            List<OriginalIndex> indices, BiFunction<String, String, Message> post) {
        return remarks(indices, (item, index) -> item.ofReplacement(index, post));
    }

    Optional<String> ofCopy(OriginalIndex index, BiFunction<String, String, Message> post) {
        return Optional.empty();
    }

    Optional<String> ofReplacement(OriginalIndex index, BiFunction<String, String, Message> post) {
        return Optional.empty();
    }

    Optional<String> ofStream(Recreated stream) {
        return Optional.empty();
    }

    /** The remarks of all items about these indices. Indices with the same remark share one entry. */
    private static List<String> remarks(
            List<OriginalIndex> indices, BiFunction<RecreatedState, OriginalIndex, Optional<String>> remark) {
        Map<String, List<String>> byText = new LinkedHashMap<>();
        for (RecreatedState item : values()) {
            for (OriginalIndex index : indices) {
                remark.apply(item, index).ifPresent(text -> byText.computeIfAbsent(text, first -> new ArrayList<>())
                        .add(index.name()));
            }
        }
        return byText.entrySet().stream()
                .map(text -> "for " + ShortList.of(text.getValue(), MOST_NAMES) + ", " + text.getKey())
                .toList();
    }

    private static Optional<String> when(boolean applies, String text) {
        return applies ? Optional.of(text) : Optional.empty();
    }
}
