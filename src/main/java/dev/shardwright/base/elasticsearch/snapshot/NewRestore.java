package dev.shardwright.base.elasticsearch.snapshot;

import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A restore to start.
 *
 * @param indices       names of the indices and data streams to restore; none if only features or the global
 *     state are restored
 * @param partial       whether shards that are missing in the snapshot become empty; otherwise the restore fails
 * @param renaming      how the names change; empty if they stay the same
 * @param aliases       whether the aliases of the indices are restored
 * @param globalState   whether cluster settings, templates and so on are restored
 * @param featureStates features whose system indices are restored. OpenSearch has no features, and refuses a request
 *     with one
 * @param leftOut       settings of the indices that are not restored
 * @param settings settings that the indices have from the start
 */
public record NewRestore(
        List<String> indices,
        boolean partial,
        Optional<Renaming> renaming,
        boolean aliases,
        boolean globalState,
        List<String> featureStates,
        List<String> leftOut,
        Map<String, String> settings) {
    /** Marks a test copy with the UID of its Restore. No node has this attribute, so the filter has no effect. */
    public static final String COPY_OF = "index.routing.allocation.exclude.shardwright_test";

    /** A restore with the settings that the snapshot has. */
    public NewRestore(
            List<String> indices,
            boolean partial,
            Optional<Renaming> renaming,
            boolean aliases,
            boolean globalState,
            List<String> featureStates,
            List<String> leftOut) {
        this(indices, partial, renaming, aliases, globalState, featureStates, leftOut, Map.of());
    }

    /** The same restore for a copy that is only counted: it is hidden, needs its space once, and no block prevents its deletion. */
    public NewRestore asTestCopy(String uid) {
        Stream<String> more = Stream.of("index.blocks.read*", "index.blocks.metadata");
        return new NewRestore(
                indices,
                partial,
                renaming,
                aliases,
                globalState,
                featureStates,
                Stream.concat(leftOut.stream().filter(setting -> !setting.equals(COPY_OF)), more)
                        .toList(),
                Map.of(
                        "index.hidden",
                        "true",
                        "index.number_of_replicas",
                        "0",
                        "index.auto_expand_replicas",
                        "false",
                        COPY_OF,
                        uid));
    }

    /**
     * The same restore for indices that will replace others. Until then they are hidden, blocked for writes, and left
     * out of backups like a test copy.
     */
    public NewRestore asSuccessor(Renaming temporary, String id, boolean withAliases) {
        return new NewRestore(
                indices,
                false,
                Optional.of(temporary),
                withAliases,
                false,
                List.of(),
                Stream.concat(leftOut.stream().filter(setting -> !setting.equals(COPY_OF)), Stream.of("index.blocks.*"))
                        .toList(),
                Map.of("index.hidden", "true", "index.blocks.write", "true", COPY_OF, id));
    }

    /** The same restore with another part of the state. */
    public NewRestore withState(boolean global, List<String> features) {
        return new NewRestore(indices, partial, renaming, aliases, global, features, leftOut, settings);
    }

    public NewRestore withoutAliases() {
        return new NewRestore(indices, partial, renaming, false, globalState, featureStates, leftOut, settings);
    }

    /** The same restore without these index settings. */
    public NewRestore without(Set<String> keys) {
        List<String> all = Stream.concat(leftOut.stream(), keys.stream()).toList();
        return new NewRestore(indices, partial, renaming, aliases, globalState, featureStates, all, settings);
    }

    public boolean isEmpty() {
        return indices.isEmpty() && !globalState && featureStates.stream().allMatch("none"::equals);
    }

    /** The restore of these indices and data streams with the options of a spec. */
    public static NewRestore of(RestoreSpec spec, List<String> indices) {
        Set<String> leftOut = new LinkedHashSet<>(spec.ignoreIndexSettings());
        if (spec.lifecyclePolicies() == RestoreSpec.LifecyclePolicies.Remove) {
            leftOut.add(PolicyState.POLICY); // a setting that no index has is ignored
        }
        if (spec.rename() != null) {
            leftOut.add(COPY_OF); // a test copy that a user keeps under another name must be in backups
        }
        return new NewRestore(
                indices,
                spec.partial(),
                Optional.ofNullable(spec.rename()).map(r -> new Renaming(r.pattern(), r.replacement())),
                spec.wantsAliases(),
                spec.includeGlobalState(),
                spec.featureStates(),
                List.copyOf(leftOut));
    }

    /**
     * A change of names.
     *
     * @param pattern     a regular expression of Java for any part of a name
     * @param replacement the replacement for this part; {@code $1} is the first group
     */
    public record Renaming(String pattern, String replacement) {}
}
