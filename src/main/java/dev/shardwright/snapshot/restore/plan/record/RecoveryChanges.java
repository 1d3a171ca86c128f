package dev.shardwright.snapshot.restore.plan.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.shardwright.api.Copies;
import dev.shardwright.api.snapshot.LeftOut;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.snapshot.recovery.ClusterSettingOverrides;
import dev.shardwright.snapshot.restore.plan.select.Features;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where an attempt of a recovery differs from a plain restore. With it in the record, the global state is back already.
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
public record RecoveryChanges(
        List<String> cluster,
        Map<String, Map<String, String>> removed,
        List<String> closed,
        String remark,
        Map<String, List<String>> features,
        Map<String, String> hidden,
        List<LeftOut> leftOut) {
    public static final RecoveryChanges NONE = RecoveryChangesBuilder.builder().build();

    public RecoveryChanges {
        cluster = Copies.of(cluster);
        removed = Collections.unmodifiableMap(new TreeMap<>(Copies.of(removed)));
        closed = Copies.of(closed);
        features = Collections.unmodifiableMap(new TreeMap<>(Copies.of(features)));
        hidden = Collections.unmodifiableMap(new TreeMap<>(Copies.of(hidden)));
        leftOut = Copies.of(leftOut);
    }

    public RecoveryChangesBuilder toBuilder() {
        return RecoveryChangesBuilder.builder(this);
    }

    /** Each part is listed once, with its last cause. */
    public RecoveryChanges with(LeftOut part) {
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

    public RecoveryChanges without(String index, Map<String, String> settings) {
        Map<String, Map<String, String>> all = new TreeMap<>(removed);
        Map<String, String> ofIndex = new TreeMap<>(removedFrom(index));
        ofIndex.putAll(settings);
        all.put(index, ofIndex);
        return toBuilder().removed(all).build();
    }

    public Map<String, String> removedFrom(String index) {
        return removed.getOrDefault(index, Map.of());
    }

    /** The lines of status.overridden. */
    public List<String> overridden() {
        List<String> lines = new ArrayList<>(cluster);
        removed.forEach((index, settings) -> settings.forEach(
                (key, value) -> lines.add(ClusterSettingOverrides.line(key, value, "removed from " + index))));
        return lines;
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
