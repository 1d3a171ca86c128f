package dev.shardwright.snapshot.restore.plan.lifecycle;

import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.base.elasticsearch.Wildcards;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.elasticsearch.selection.IlmNames;
import dev.shardwright.snapshot.restore.plan.record.ManagedBy;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import dev.shardwright.snapshot.verification.IndexOrigin;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Keeps ILM away from indices that are being restored with {@code lifecyclePolicies: Keep}. For example, {@code day} is
 * saved while it is shrunk, and restored as {@code earlier}. ILM would take the live {@code shrink-ob6j-day} for its
 * result, and delete one of the two.
 */
public final class KeptPolicyRule {
    private KeptPolicyRule() {}

    /**
     * The policies that are left out of the request and set at the end, by the new name of the index. Empty if some
     * could not be set again: only the counts show them, and not for the indices of a feature.
     *
     * @param targets the new name of each index
     */
    public static Optional<Map<String, ManagedBy>> setLater(
            RestoreSpec spec, Map<String, String> targets, Optional<Counts> counts) {
        Map<String, ManagedBy> policies = new TreeMap<>();
        if (spec.ignoreIndexSettings().stream().anyMatch(pattern -> Wildcards.match(pattern, PolicyState.POLICY))) {
            return Optional.of(policies);
        }
        for (String index : targets.keySet()) {
            Optional<IndexOrigin> origin =
                    counts.map(all -> all.indices().get(index)).map(IndexCount::origin);
            if (origin.isEmpty()) {
                return Optional.empty();
            }
            origin.map(IndexOrigin::policy)
                    .filter(policy -> !policy.isBlank())
                    .ifPresent(policy -> policies.put(targets.get(index), new ManagedBy(policy, Map.of())));
        }
        return Optional.of(policies).filter(all -> spec.featureStates().stream().allMatch("none"::equals));
    }

    /** The indices that ILM would wrongly trust as results, if the restored ones had their policies from the start. */
    public static List<String> wronglyTrusted(Set<String> restored, Stream<String> live) {
        return Stream.concat(live, restored.stream().filter(name -> name.startsWith("downsample-")))
                .filter(name -> !Collections.disjoint(IlmNames.earlier(name, false), restored))
                .distinct()
                .sorted()
                .toList();
    }
}
