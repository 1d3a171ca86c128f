package dev.shardwright.base.elasticsearch.layout;

import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasInfo;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.kubernetes.Message;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The indices of an alias whose names have date math. The server forms the next name from the one with which the write
 * index was requested, and no request gives that to another index. Only a rollover with a name begins the series again.
 *
 * @param index the write index
 * @param next the name of the index after it, with date math
 * @param isAutomatic whether the operator may roll over. ILM would do so too, with a template for this name, and the alias
 *     stays on the index
 */
public record DatedSeries(String index, String alias, String next, boolean isAutomatic) {
    private static final Pattern DATED = Pattern.compile("<(.*[{].*-)(\\d{1,9})>");

    /** The series of which this index is the write index; empty if there is none. */
    public static Optional<DatedSeries> of(OriginalIndex index) {
        Matcher name = DATED.matcher(index.setting("index.provided_name"));
        String ofPolicy = index.setting(PolicyState.ROLLOVER_ALIAS);
        boolean writesForPolicy = index.aliases().containsKey(ofPolicy)
                && index.aliases().get(ofPolicy).orElse(true);
        Optional<String> alias = writesForPolicy
                ? Optional.of(ofPolicy)
                : index.aliases().keySet().stream()
                        .filter(one -> index.aliases().get(one).orElse(false))
                        .min(Comparator.naturalOrder());
        if (!name.matches() || alias.isEmpty()) {
            return Optional.empty();
        }
        String added = index.newName().endsWith(index.name())
                ? index.newName()
                        .substring(0, index.newName().length() - index.name().length())
                : "";
        return Optional.of(new DatedSeries(
                index.newName(),
                alias.get(),
                String.format(Locale.ROOT, "<%s%s%06d>", added, name.group(1), Integer.parseInt(name.group(2)) + 1),
                writesForPolicy
                        && index.hasPolicy()
                        && index.aliases().get(alias.get()).isPresent()
                        && index.newName().equals(index.name())));
    }

    /** Whether the operator must still roll over, by the aliases of the cluster. */
    public boolean needsRollover(List<AliasInfo> aliases) {
        return isAutomatic
                && aliases.stream()
                        .anyMatch(one -> one.alias().equals(alias)
                                && one.index().equals(index)
                                && one.writeIndex().orElse(false));
    }

    /** The path of the request that begins the series again. */
    public String path() {
        return "/" + UrlText.of(alias) + "/_rollover/" + UrlText.of(next);
    }

    /**
     * The advice for the user when the operator does not roll over.
     *
     * @param request gives the request that does, with this description
     */
    public Message advice(Function<String, Message> request) {
        return Message.of("the later indices of " + alias + " keep the date of " + index + " in their names, and "
                        + OriginalIndex.AGE_FROM_NAME + " would take them for that old")
                .followedBy(request.apply("To get current dates, roll over once afterwards"));
    }
}
