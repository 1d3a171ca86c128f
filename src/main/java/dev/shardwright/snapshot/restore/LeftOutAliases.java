package dev.shardwright.snapshot.restore;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasAction;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasInfo;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.snapshot.restore.plan.record.AliasPlan;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.replace.Commands;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The aliases that the indices of a restore that has started must not have, or do not get. See {@link AliasPlan}. */
final class LeftOutAliases {
    /** The most aliases in the command. A longer one would not fit into a condition. */
    private static final int IN_COMMAND = 3;

    private static final String WRITE_INDEX = "is_write_index";

    private static final Pattern TWO_WRITERS = Pattern.compile("alias \\[(.+)] has more than one write index \\[(.+)]");

    private final TargetCluster cluster;
    private final Map<String, List<AliasInfo>> inUse;
    private final List<AliasAction> removals = new ArrayList<>();
    private final List<AliasAction> all = new ArrayList<>();

    /**
     * The left-out aliases that no present index has. No command adds them: nothing shows their filters, so it could
     * expose documents.
     */
    private final List<AliasAction> unused = new ArrayList<>();

    LeftOutAliases(TargetCluster cluster, RestoreRecord record, AliasPlan plan) {
        this.cluster = cluster;
        Set<String> restored = new HashSet<>(record.targetNames());
        restored.addAll(record.streams());
        List<AliasInfo> aliases = cluster.ask(DataApi::aliases);
        inUse = aliases.stream()
                .filter(alias -> !plan.requested() || !restored.contains(alias.index()))
                .collect(Collectors.groupingBy(AliasInfo::alias));
        if (plan.requested()) {
            aliases.stream()
                    .filter(alias -> restored.contains(alias.index()) && inUse.containsKey(alias.alias()))
                    .filter(alias -> !plan.mayJoin(alias.index(), alias.alias()))
                    .forEach(alias -> removals.add(new AliasAction.Remove(alias.alias(), alias.index())));
            all.addAll(removals);
        } else {
            plan.leftOut()
                    .forEach((alias, indices) -> indices.forEach(index ->
                            (inUse.containsKey(alias) ? all : unused).add(new AliasAction.Remove(alias, index))));
        }
    }

    /** The restored index that a refusal names as a second write index, by its alias. */
    static Map<String, List<String>> namedIn(ErrorResponse why, RestoreRecord record) {
        Matcher named = TWO_WRITERS.matcher(why.reason());
        if (!named.find()) {
            return Map.of();
        }
        return Map.of(
                named.group(1),
                Stream.of(named.group(2).split(",", -1))
                        .map(String::strip)
                        .filter(record.targets()::containsValue)
                        .toList());
    }

    /** The changes that take the restored indices out of these aliases. */
    List<AliasAction> removals() {
        return removals;
    }

    /** What the result says about them; empty if there are none. Call it before the removals, which lose the filters. */
    Optional<Message> warning(Commands commands) {
        Optional<String> ofUnused = unused.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Elasticsearch restores all aliases or none, so add these yourself, with their filters and write indices: "
                                + listed(unused));
        return Stream.of(ofUnused.map(Message::of), ofThoseInUse(commands))
                .flatMap(Optional::stream)
                .reduce(Message::followedBy);
    }

    private static String listed(List<AliasAction> aliases) {
        return ShortList.of(
                aliases.stream().map(one -> one.alias() + " of " + one.index()).toList(), 5);
    }

    private Optional<Message> ofThoseInUse(Commands commands) {
        if (all.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode actions = body.putArray("actions");
        List<AliasAction> shown = all.subList(0, Math.min(IN_COMMAND, all.size()));
        shown.stream().map(AliasAction::alias).distinct().forEach(alias -> keepWriter(alias, actions));
        shown.forEach(one -> add(actions, one.alias(), one.index(), options(one).without(WRITE_INDEX)));
        return Optional.of(Message.of(
                        "Aliases that are left out, because others may have the same documents or take the writes: "
                                + listed(all))
                .followedBy(commands.request(
                        "To add " + (shown.size() < all.size() ? "the first " + IN_COMMAND : "them")
                                + " for searches, which then find such documents twice"
                                + (removals.isEmpty() ? ", and without a filter that only the snapshot has" : ""),
                        "POST",
                        "/_aliases",
                        body.toString())));
    }

    /**
     * Adds an action that marks the only index of an alias as its write index. An alias with two indices refuses writes
     * unless one is marked.
     */
    private void keepWriter(String alias, ArrayNode actions) {
        List<AliasInfo> members = inUse.getOrDefault(alias, List.of());
        if (members.size() == 1 && members.getFirst().writeIndex().isEmpty()) {
            String index = members.getFirst().index();
            add(actions, alias, index, optionsOf(index, alias).put(WRITE_INDEX, true));
        }
    }

    /**
     * The options of a left-out alias, such as its filter and whether it is hidden. If it was not restored, they are
     * taken from a present index.
     */
    private ObjectNode options(AliasAction one) {
        if (!removals.isEmpty()) {
            return optionsOf(one.index(), one.alias());
        }
        List<AliasInfo> members = inUse.getOrDefault(one.alias(), List.of());
        return members.isEmpty()
                ? JsonNodeFactory.instance.objectNode()
                : optionsOf(members.getFirst().index(), one.alias());
    }

    /**
     * The options of an alias on an index; none if they cannot be read. A block can hide them, and they only serve a
     * message.
     */
    private ObjectNode optionsOf(String index, String alias) {
        return cluster.attempt(api -> api.aliasOptions(index))
                .map(options -> options.get(alias))
                .map(ObjectNode::deepCopy)
                .orElseGet(JsonNodeFactory.instance::objectNode);
    }

    private static void add(ArrayNode actions, String alias, String index, ObjectNode options) {
        actions.addObject()
                .putObject("add")
                .put("index", index)
                .put("alias", alias)
                .setAll(options);
    }
}
