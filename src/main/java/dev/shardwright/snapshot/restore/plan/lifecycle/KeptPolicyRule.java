package dev.shardwright.snapshot.restore.plan.lifecycle;

import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.base.elasticsearch.Wildcards;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.elasticsearch.selection.IlmNames;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Refuses {@code lifecyclePolicies: Keep} if ILM could trust a wrong result. It acts on a saved step while the index is
 * restored. For example, {@code day} is saved while it is shrunk, and restored as {@code earlier}. ILM would take the
 * live {@code shrink-ob6j-day} for its result, and delete one of the two.
 */
public final class KeptPolicyRule {
    private KeptPolicyRule() {}

    /**
     * Why the indices must not keep their policies; empty if they may.
     *
     * @param restored their names in the snapshot
     * @param live the indices of the cluster
     */
    public static Optional<Obstacle> obstacle(RestoreSpec spec, Set<String> restored, Stream<String> live) {
        if (!spec.keepsPolicies()
                || spec.ignoreIndexSettings().stream()
                        .anyMatch(pattern -> Wildcards.match(pattern, PolicyState.POLICY))) {
            return Optional.empty();
        }
        List<String> results = wronglyTrusted(restored, live);
        if (results.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Obstacle(
                RestoreReason.IndexConflict,
                Message.of("ILM has made " + ShortList.of(results)
                        + " from indices of this restore, and could delete one of them while it runs"),
                ": create a new Restore, and set spec.lifecyclePolicies to Remove. Its result says how to resume them",
                "Create a new Migration when ILM has finished on the source and the target has no such index. Or create it"
                        + " with spec.ignoreIndexSettings: [" + PolicyState.POLICY + "], to copy without policies"));
    }

    /** A shrunk index in the snapshot is complete. A downsampled one can lack documents. */
    private static List<String> wronglyTrusted(Set<String> restored, Stream<String> live) {
        return Stream.concat(live, restored.stream().filter(name -> name.startsWith("downsample-")))
                .filter(name -> !Collections.disjoint(IlmNames.earlier(name, false), restored))
                .distinct()
                .sorted()
                .toList();
    }
}
