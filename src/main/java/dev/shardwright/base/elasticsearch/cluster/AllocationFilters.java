package dev.shardwright.base.elasticsearch.cluster;

import dev.shardwright.base.elasticsearch.Wildcards;
import dev.shardwright.base.util.CommaList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The allocation filters of an index or a cluster, as Elasticsearch applies them.
 *
 * @param settings by key, without the prefix {@code index.routing.allocation.} or {@link ClusterSettings#PREFIX}
 */
public record AllocationFilters(Map<String, String> settings) {
    public static final String TIERS = "include._tier_preference";

    private record Filter(String attribute, String value) {
        boolean matches(Map<String, String> attributes) {
            return attributes.containsKey(attribute) && Wildcards.match(value, attributes.get(attribute));
        }
    }

    /**
     * Whether the attributes of a node match all values of "require", at least one of "include", and none of "exclude".
     * Tiers are not checked here, and neither are the operator's own drains.
     *
     * @param attributes the attributes of the node, and {@code _name}, {@code _ip} and so on
     * @param isKnown whether it is known which value the node has for an attribute, or that it has none. Otherwise, a
     *     filter with this attribute does not allow the node
     */
    public boolean allow(Map<String, String> attributes, Predicate<String> isKnown) {
        List<Filter> include = of("include.").toList();
        return of("require.").allMatch(filter -> filter.matches(attributes))
                && (include.isEmpty() || include.stream().anyMatch(filter -> filter.matches(attributes)))
                && of("exclude.").noneMatch(filter -> !isKnown.test(filter.attribute) || filter.matches(attributes));
    }

    private Stream<Filter> of(String kind) {
        return settings.entrySet().stream()
                .filter(f -> f.getKey().startsWith(kind))
                .filter(f -> !f.getKey().equals(TIERS) && !f.getKey().equals(ClusterSettings.DRAIN_KEY))
                .flatMap(f ->
                        values(f.getValue()).map(value -> new Filter(f.getKey().substring(kind.length()), value)));
    }

    /**
     * Whether the preferred tiers allow a node with these roles. Only the first tier that has a node is used.
     *
     * @param nodes the roles of all nodes
     */
    public boolean allowTier(Collection<String> roles, Collection<? extends Collection<String>> nodes) {
        List<String> tiers = tiers();
        Optional<String> used = tiers.stream()
                .filter(tier -> nodes.stream().anyMatch(node -> Roles.serve(node, tier)))
                .findFirst();
        return tiers.isEmpty() || used.filter(tier -> Roles.serve(roles, tier)).isPresent();
    }

    /** The preferred tiers, in their order. */
    public List<String> tiers() {
        return values(settings.getOrDefault(TIERS, "")).toList();
    }

    /** The entries of a list with commas. */
    public static Stream<String> values(String list) {
        return CommaList.entries(list).stream();
    }
}
