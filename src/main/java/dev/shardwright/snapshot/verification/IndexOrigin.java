package dev.shardwright.snapshot.verification;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.shardwright.api.Legacy;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The data about an index that a later restore needs in addition to its documents.
 *
 * @param created the version of the server that created the index, as an internal number of the server
 * @param policy the index lifecycle policy; null if there is none
 * @param aliases the names of its aliases, with true if the index is the write index of the alias
 * @param allocation its allocation filters, without the prefix {@code index.routing.allocation.}
 * @param readOnly whether the index is blocked for writes; null if an earlier release has counted it
 * @param mount where its documents are; null if it is not mounted
 */
@Legacy(upTo = "e168811", partly = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record IndexOrigin(
        int created,
        String policy,
        Map<String, Boolean> aliases,
        Map<String, String> allocation,
        Boolean readOnly,
        Mount mount) {
    private static final String BLOCK = "index.blocks.write";
    private static final String ALLOCATION = "index.routing.allocation.";
    private static final List<String> FILTERS = List.of("require.", "include.", "exclude.");

    public IndexOrigin {
        aliases = aliases == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(aliases));
        allocation = allocation == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(allocation));
    }

    /** The origin of an index that is not mounted. */
    public IndexOrigin(
            int created,
            String policy,
            Map<String, Boolean> aliases,
            Map<String, String> allocation,
            Boolean readOnly) {
        this(created, policy, aliases, allocation, readOnly, null);
    }

    /**
     * The origin of an index.
     *
     * @param writers the aliases whose write index it is
     */
    public static IndexOrigin of(IndexDetails index, Set<String> writers) {
        Map<String, Boolean> aliases = new TreeMap<>();
        index.aliases().forEach(alias -> aliases.put(alias, writers.contains(alias)));
        Map<String, String> allocation = new TreeMap<>();
        index.settings().forEach((key, value) -> {
            String filter = key.startsWith(ALLOCATION) ? key.substring(ALLOCATION.length()) : "";
            if (!value.isBlank() && FILTERS.stream().anyMatch(filter::startsWith)) {
                allocation.put(filter, value);
            }
        });
        return new IndexOrigin(
                index.createdVersion(),
                index.settings().get(PolicyState.POLICY),
                aliases,
                allocation,
                Boolean.parseBoolean(index.settings().get(BLOCK)),
                Mount.of(index).orElse(null));
    }

    /** The value of an allocation filter, by the whole name of its setting. */
    public Optional<String> filter(String setting) {
        return Optional.ofNullable(allocation.get(setting.substring(ALLOCATION.length())));
    }
}
