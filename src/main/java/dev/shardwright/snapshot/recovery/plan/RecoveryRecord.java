package dev.shardwright.snapshot.recovery.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.shardwright.api.Copies;
import dev.shardwright.api.snapshot.LeftOut;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.base.util.Json;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.select.Features;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an attempt has changed and left out. It is stored inside the {@link RestoreRecord}, after the global state is back.
 *
 * @param cluster a line for each overridden cluster setting
 * @param removed the settings without which indices are restored again, by index
 * @param closed the indices to close at the end
 * @param remark what else the user must know; can be null
 * @param features the features that came back with the global state, with their indices
 * @param hidden the indices that the attempt can do without, each with the name by which it is requested
 * @param leftOut what it goes on without
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@RecordBuilder
public record RecoveryRecord(
        List<String> cluster,
        Map<String, Map<String, String>> removed,
        List<String> closed,
        String remark,
        Map<String, List<String>> features,
        Map<String, String> hidden,
        List<LeftOut> leftOut) {
    public static final RecoveryRecord NONE = RecoveryRecordBuilder.builder().build();

    public RecoveryRecord {
        cluster = Copies.of(cluster);
        removed = Collections.unmodifiableMap(new TreeMap<>(Copies.of(removed)));
        closed = Copies.of(closed);
        features = Collections.unmodifiableMap(new TreeMap<>(Copies.of(features)));
        hidden = Collections.unmodifiableMap(new TreeMap<>(Copies.of(hidden)));
        leftOut = Copies.of(leftOut);
    }

    /** The one inside this record; empty if it has none, or one that cannot be read. */
    public static Optional<RecoveryRecord> find(RestoreRecord record) {
        return Optional.ofNullable(record.coverage().recovery())
                .flatMap(json -> Json.read(json.toString(), RecoveryRecord.class));
    }

    public static RecoveryRecord in(RestoreRecord record) {
        return find(record).orElse(NONE);
    }

    /** The record with this one inside. */
    public RestoreRecord into(RestoreRecord record) {
        return record.with(coverage -> coverage.recovery(Json.tree(this)));
    }

    public RecoveryRecordBuilder toBuilder() {
        return RecoveryRecordBuilder.builder(this);
    }

    /** Each part is listed once, with its last cause. */
    public RecoveryRecord with(LeftOut part) {
        List<LeftOut> all = new ArrayList<>(leftOut);
        all.removeIf(other -> other.subject().equals(part.subject()));
        all.add(new LeftOut(part.feature(), part.name(), ShortText.of(part.message(), 800), part.pipelines()));
        return toBuilder().leftOut(all).build();
    }

    /** Whether each feature of the spec has come back or is left out. */
    public boolean coversFeatures(RestoreSpec spec) {
        return features.keySet().containsAll(wanted(spec));
    }

    /** The features of a spec that are not left out. */
    public List<String> wanted(RestoreSpec spec) {
        return Features.of(spec).stream()
                .filter(feature -> features.containsKey(feature)
                        || leftOut.stream().noneMatch(part -> feature.equals(part.feature())))
                .toList();
    }

    public RecoveryRecord without(String index, Map<String, String> settings) {
        Map<String, Map<String, String>> all = new TreeMap<>(removed);
        Map<String, String> ofIndex = new TreeMap<>(removedFrom(index));
        ofIndex.putAll(settings);
        all.put(index, ofIndex);
        return toBuilder().removed(all).build();
    }

    public Map<String, String> removedFrom(String index) {
        return removed.getOrDefault(index, Map.of());
    }

    /** The keys of the settings that are removed from one of these indices. */
    public Set<String> removedKeys(Stream<String> indices) {
        return indices.flatMap(index -> removedFrom(index).keySet().stream()).collect(Collectors.toSet());
    }

    /** The lines of status.overridden. */
    public List<String> overridden() {
        List<String> lines = new ArrayList<>(cluster);
        removed.forEach((index, settings) ->
                settings.forEach((key, value) -> lines.add(line(key, value, "removed from " + index))));
        return lines;
    }

    /** An entry of status.overridden, such as "cluster.blocks.read_only: true (removed)". */
    public static String line(String key, String value, String how) {
        return ShortText.of(key + ": " + value, 200) + " (" + how + ")";
    }

    /** Sentences for the result. */
    public String describe() {
        return (leftOut.isEmpty()
                        ? ""
                        : ". Left out or changed (see status.leftOut of the Restore): "
                                + ShortList.of(
                                        leftOut.stream().map(LeftOut::subject).toList(), 5))
                + (overridden().isEmpty()
                        ? ""
                        : ". Overridden settings (see status.overridden of the Restore): "
                                + ShortList.of(overridden(), 4))
                + (closed.isEmpty() ? "" : ". Closed again: " + ShortList.of(closed, 3))
                + (remark == null ? "" : ". " + remark);
    }
}
