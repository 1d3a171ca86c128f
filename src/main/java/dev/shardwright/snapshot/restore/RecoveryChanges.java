package dev.shardwright.snapshot.restore;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.shardwright.api.Copies;
import dev.shardwright.kubernetes.ShortList;
import dev.shardwright.recovery.LostSettings;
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
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
record RecoveryChanges(
        List<String> cluster, Map<String, Map<String, String>> removed, List<String> closed, String remark) {
    RecoveryChanges {
        cluster = Copies.of(cluster);
        removed = Collections.unmodifiableMap(new TreeMap<>(Copies.of(removed)));
        closed = Copies.of(closed);
    }

    RecoveryChanges without(String index, Map<String, String> settings) {
        Map<String, Map<String, String>> all = new TreeMap<>(removed);
        Map<String, String> ofIndex = new TreeMap<>(removedFrom(index));
        ofIndex.putAll(settings);
        all.put(index, ofIndex);
        return new RecoveryChanges(cluster, all, closed, remark);
    }

    Map<String, String> removedFrom(String index) {
        return removed.getOrDefault(index, Map.of());
    }

    /** The lines of status.overridden. */
    List<String> overridden() {
        List<String> lines = new ArrayList<>(cluster);
        removed.forEach((index, settings) ->
                settings.forEach((key, value) -> lines.add(LostSettings.line(key, value, "removed from " + index))));
        return lines;
    }

    /** Sentences for the result. */
    String describe() {
        return (overridden().isEmpty()
                        ? ""
                        : ". Overridden settings (see status.overridden of the Restore): "
                                + ShortList.of(overridden(), 4))
                + (closed.isEmpty() ? "" : ". Closed again: " + ShortList.of(closed, 3))
                + (remark == null ? "" : ". " + remark);
    }
}
