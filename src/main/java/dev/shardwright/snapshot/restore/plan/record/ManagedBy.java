package dev.shardwright.snapshot.restore.plan.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.shardwright.api.Copies;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The ILM policy of a restored index, where the index itself does not show it any more.
 *
 * @param settings what the policy needs in addition, such as the rollover alias
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ManagedBy(String policy, Map<String, String> settings) {
    public ManagedBy {
        settings = Collections.unmodifiableMap(new TreeMap<>(Copies.of(settings)));
    }

    /** The policies of the indices that a Restore overwrites or replaces, by their names. */
    public static Map<String, ManagedBy> of(Collection<IndexDetails> existing) {
        Map<String, ManagedBy> all = new TreeMap<>();
        for (IndexDetails index : existing) {
            Map<String, String> settings = new TreeMap<>(index.settings());
            settings.keySet().retainAll(Set.of(PolicyState.ROLLOVER_ALIAS));
            policyOf(index).ifPresent(policy -> all.put(index.name(), new ManagedBy(policy, settings)));
        }
        return all;
    }

    public static Optional<String> policyOf(IndexDetails index) {
        return Optional.ofNullable(index.settings().get(PolicyState.POLICY)).filter(policy -> !policy.isBlank());
    }
}
