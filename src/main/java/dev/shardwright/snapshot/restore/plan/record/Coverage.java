package dev.shardwright.snapshot.restore.plan.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.Copies;
import dev.shardwright.api.Remedy;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.snapshot.restore.plan.preflight.SideEffects;
import dev.shardwright.snapshot.verification.CarriedCounts;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a restore does in addition to the indices that it compares, and what it leaves out. It is a part of the record.
 *
 * @param excused why indices cannot be compared, by their names in the snapshot
 * @param skipped why indices and data streams are not restored, by their names in the snapshot
 * @param guessed whether only their names show which indices belong to the data streams
 * @param possible the new names of other indices that may belong to the data streams, until the restore has started.
 *     The cluster had no closed index of such a name at the check
 * @param system the system indices that are restored
 * @param systemBefore the UUIDs that system indices had before, by name
 * @param onlyState whether spec.indices selects nothing, so that only features and the global state are restored
 * @param marked whether the cluster had the mark of this Restore before the global state was requested
 * @param lifecycles the new names of the data streams whose lifecycle is disabled
 * @param carried the counts from the metadata of the snapshot, if there are no others
 * @param tuning the temporary changes of the cluster; null if its settings are not known
 * @param recovery the record of the workflow that recovers, which only it reads; otherwise null
 * @param warnings the {@link SideEffects} that the result names
 * @param remedies the commands in the warnings
 * @param keptSettings the settings that overwritten indices get back, by index
 * @param policies the ILM policies that the indices no longer show, by their names after the restore
 * @param replacement the record of the workflow that replaces; otherwise null. The targets are then temporary names
 * @param aliases null if spec.includeAliases decides, or the cluster has no aliases
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@RecordBuilder
public record Coverage(
        Map<String, String> excused,
        Map<String, String> skipped,
        boolean guessed,
        List<String> possible,
        List<String> system,
        Map<String, String> systemBefore,
        boolean onlyState,
        boolean marked,
        List<String> lifecycles,
        List<CarriedCounts.Group> carried,
        ClusterTuning tuning,
        @JsonInclude(JsonInclude.Include.NON_NULL) JsonNode recovery,
        List<String> warnings,
        List<Remedy> remedies,
        Map<String, Map<String, String>> keptSettings,
        Map<String, ManagedBy> policies,
        Replacement replacement,
        AliasPlan aliases) {
    /** The coverage of a restore that has only indices, all of which are compared. */
    public static final Coverage PLAIN = CoverageBuilder.builder().build();

    public Coverage {
        excused = sorted(excused);
        skipped = sorted(skipped);
        possible = Copies.of(possible);
        system = Copies.of(system);
        systemBefore = sorted(systemBefore);
        lifecycles = Copies.of(lifecycles);
        carried = Copies.of(carried);
        warnings = Copies.of(warnings);
        remedies = Copies.of(remedies);
        keptSettings = sorted(keptSettings);
        policies = sorted(policies);
    }

    private static <T> Map<String, T> sorted(Map<String, T> map) {
        return Collections.unmodifiableMap(new TreeMap<>(Copies.of(map)));
    }

    public CoverageBuilder toBuilder() {
        return CoverageBuilder.builder(this);
    }

    public List<Message> explainedWarnings() {
        return warnings.stream().map(text -> Message.stored(text, remedies)).toList();
    }

    /** The indices and data streams that are not restored, each with its reason. */
    public String describeSkipped() {
        return ShortList.of(
                skipped.entrySet().stream()
                        .map(e -> e.getKey() + " (" + e.getValue() + ")")
                        .toList(),
                5);
    }
}
