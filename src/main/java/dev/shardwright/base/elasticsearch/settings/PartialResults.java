package dev.shardwright.base.elasticsearch.settings;

import dev.shardwright.base.elasticsearch.answer.FlatSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings that let a search succeed without some of its shards. Restarts, swaps and takeovers turn them off.
 *
 * @param known those that the answering node knows
 */
public record PartialResults(HeldSettings settings, Set<String> known) {
    public static final String SEARCH = "search.default_allow_partial_results";
    public static final String ESQL = "esql.query.allow_partial_results";
    public static final String EQL = "xpack.eql.default_allow_partial_results";
    public static final List<String> SETTINGS = List.of(SEARCH, ESQL, EQL);

    static final String OFF = "false";

    /** A cluster that knows none of the settings. */
    public static final PartialResults NONE = new PartialResults(new HeldSettings(Map.of(), Map.of()), Set.of());

    private static final Pattern WITHOUT_EQL = Pattern.compile("7\\..*|8\\.([0-9]|1[0-7])\\..*");
    private static final Pattern WITHOUT_ESQL = Pattern.compile("7\\..*|8\\.([0-9]|1[0-8])\\..*|9\\.0\\..*");

    /**
     * What decides about a running node.
     *
     * @param config the settings with which it was started
     */
    public record Member(Optional<String> version, Map<String, String> config) {}

    /** Elasticsearch lists a setting that it knows among the defaults, unless the cluster has a value for it. */
    public static PartialResults of(FlatSettings persistent, FlatSettings temporary, FlatSettings defaults) {
        return new PartialResults(
                new HeldSettings(persistent.values(), temporary.values()),
                SETTINGS.stream()
                        .filter(key -> Stream.of(persistent, temporary, defaults)
                                .anyMatch(section -> section.value(key).isPresent()))
                        .collect(Collectors.toSet()));
    }

    /**
     * The settings to hold, with their value: those that each node knows, and that no user has decided. With a node of
     * 8.18 whose config has {@code search.default_allow_partial_results: true}, that is only the setting of EQL.
     */
    public Map<String, String> toTurnOff(List<Member> members) {
        Map<String, String> values = new TreeMap<>();
        known.stream()
                .filter(key -> !settings.isLeftToUser(key, HeldSettings.Scope.TRANSIENT) && !isConfigured(key, members))
                .filter(key -> members.stream()
                        .flatMap(member -> member.version().stream())
                        .allMatch(version -> isKnownTo(key, version)))
                .forEach(key -> values.put(key, OFF));
        return values;
    }

    /**
     * Whether all nodes have a value of their own, or one has a value other than false. A cluster setting would override
     * these. If only some nodes have false, the others still need it.
     */
    private static boolean isConfigured(String key, List<Member> members) {
        return members.stream().allMatch(member -> member.config().containsKey(key))
                || members.stream()
                        .anyMatch(member ->
                                !member.config().getOrDefault(key, OFF).equals(OFF));
    }

    /**
     * Whether this version of Elasticsearch knows the setting. A master that does not know a setting archives it, and
     * then refuses all changes of settings.
     */
    private static boolean isKnownTo(String setting, String version) {
        return switch (setting) {
            case ESQL -> !WITHOUT_ESQL.matcher(version).matches();
            case EQL -> !WITHOUT_EQL.matcher(version).matches();
            default -> true;
        };
    }
}
