package dev.shardwright.migration.access;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.snapshot.Cutover.AliasSwitch;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasAction;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasInfo;
import dev.shardwright.base.elasticsearch.index.IndexApi.IndexOperations;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.base.elasticsearch.selection.Selection;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.migration.plan.DefinitionContent;
import dev.shardwright.migration.plan.check.ClusterNames;
import dev.shardwright.snapshot.TestCopies;
import dev.shardwright.snapshot.restore.plan.lifecycle.IlmAction;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The requests of a Migration to its two clusters. Without a complete answer, the workflow waits. */
public record MigrationClusters(TargetCluster source, TargetCluster target) {
    private static final String GONE = "index_not_found_exception";
    /** The type of the error of a busy master. It may still block the index later. */
    private static final String BUSY = "process_cluster_event_timeout_exception";
    /** After so many requests in a row without an answer, the other indices are tried later. */
    private static final int MOST_UNANSWERED = 3;
    /**
     * The failures in which the cluster has answered, so that it may accept the request for other indices. For example,
     * the disk of one node is full.
     */
    private static final Set<FailureKind> ANSWERS = EnumSet.of(
            FailureKind.FORBIDDEN,
            FailureKind.BLOCKED,
            FailureKind.BUSY,
            FailureKind.SERVER_ERROR,
            FailureKind.UNEXPECTED,
            FailureKind.MALFORMED);

    /** The indices of the source that these names and patterns select. */
    public SourceIndices sourceIndices(List<String> selected) {
        return SourceIndices.of(sourceSelection(selected));
    }

    public Selection sourceSelection(List<String> selected) {
        return source.require(api -> Selection.on(api, TestCopies.excludedFrom(selected), Selection::followingIlm));
    }

    public Selection targetSelection(List<String> selected) {
        return target.require(api -> Selection.on(api, TestCopies.excludedFrom(selected)));
    }

    public static ClusterNames namesIn(TargetCluster cluster) {
        return ClusterNames.of(cluster.require(DataApi::listIndices), cluster.ask(DataApi::dataStreams));
    }

    /** Blocks writes to indices, and waits for the writes in progress. A deleted index is ignored. */
    public void blockWrites(List<String> indices) {
        if (!indices.isEmpty()) {
            requireBlocked(source.ask(api -> api.blockWrites(indices)));
        }
    }

    /** Blocks writes to indices. Those in progress can still end later, so their write marks must be checked. */
    public void blockWritesBySetting(List<String> indices) {
        if (!indices.isEmpty()) {
            requireBlocked(source.ask(api -> api.layoutApi().blockWritesBySetting(indices)));
        }
    }

    private static <T> void requireBlocked(Outcome<T> outcome) {
        if (outcome instanceof Outcome.Refused<T>(var why) && !why.type().equals(GONE)) {
            if (why.type().equals(BUSY)) {
                throw new WaitingException(ConnectionReason.Refused, ErrorText.of(why));
            }
            throw refused("writes to the source could not be blocked: ", why);
        }
    }

    /**
     * Allows writes to all of these indices that exist and are blocked, or may be blocked.
     *
     * @return those that stay blocked, because ILM has begun an action that needs the block
     */
    public List<String> allowWrites(List<String> indices) {
        Set<String> ours = Set.copyOf(indices);
        IndexList all = source.require(DataApi::listIndices);
        List<String> kept = blockedByPolicies(all, ours);
        List<String> blocked = names(all, MigrationClusters::isBlocked)
                .filter(index -> ours.contains(index) && !kept.contains(index))
                .toList();
        if (blocked.size() < 2
                || source.attempt(api -> api.putSettingsOfAll(blocked, Map.of(SourceIndices.BLOCK, Optional.empty())))
                        .isEmpty()) {
            source.require(api -> allowWrites(api, blocked));
        }
        return kept;
    }

    /**
     * The indices among ours whose block ILM needs for its present action. The application comes first: if the source
     * does not show the steps, there are none, and all indices accept writes again.
     */
    private List<String> blockedByPolicies(IndexList all, Set<String> ours) {
        List<String> managed = all.readable().stream()
                .filter(index -> ours.contains(index.name())
                        && isBlocked(index)
                        && !index.settings()
                                .getOrDefault(DefinitionContent.POLICY, "")
                                .isBlank())
                .map(IndexDetails::name)
                .toList();
        if (managed.isEmpty()) {
            return List.of();
        }
        return source.attempt(api -> api.policyStates(managed)).orElse(Map.of()).entrySet().stream()
                .filter(step -> managed.contains(step.getKey()) && IlmAction.needsBlock(step.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private static boolean isBlocked(IndexDetails index) {
        return Boolean.parseBoolean(index.settings().get(SourceIndices.BLOCK));
    }

    /** The indices to which a condition applies, and those for which this is not known. */
    private static Stream<String> names(IndexList all, Predicate<IndexDetails> condition) {
        return Stream.concat(
                all.readable().stream().filter(condition).map(IndexDetails::name),
                all.unreadable().stream().map(IndexList.Unreadable::name));
    }

    /**
     * Allows writes to the indices one by one. If the cluster refuses the request for one index, the others are still
     * opened.
     */
    private static Reply<Outcome<Done>> allowWrites(DataApi api, List<String> blocked) {
        Reply<Outcome<Done>> result = Reply.answer(new Outcome.Accepted<>(new Done()));
        int unanswered = 0;
        for (String index : blocked) {
            Reply<Outcome<Done>> reply = api.allowWrites(index);
            if (!isOpen(reply)) {
                result = reply;
            }
            unanswered = isAnswered(reply) ? 0 : unanswered + 1;
            if (unanswered == MOST_UNANSWERED) {
                return reply;
            }
        }
        return result;
    }

    private static boolean isAnswered(Reply<?> reply) {
        return !(reply instanceof Reply.Failure<?> failure) || ANSWERS.contains(failure.problem());
    }

    private static boolean isOpen(Reply<Outcome<Done>> reply) {
        return reply.asOptional()
                .filter(outcome -> !(outcome instanceof Outcome.Refused<Done>(var why))
                        || why.type().equals(GONE))
                .isPresent();
    }

    /**
     * An index of the source that has changed since it was counted: it accepts writes, was written to, is new, or was
     * deleted; empty if there is none. The requests for thousands of indices take minutes, so the list is read again after
     * them.
     *
     * @param counted the number of writes to each index until then
     */
    public Optional<String> findChange(List<String> selected, Map<String, IndexOperations> counted) {
        return findChange(selected, counted.keySet(), index -> isChanged(index, counted.get(index)));
    }

    public Optional<String> findChange(List<String> selected, Set<String> counted, Predicate<String> isChanged) {
        return sourceIndices(selected)
                .difference(counted)
                .or(() -> counted.stream().sorted().filter(isChanged).findFirst())
                .or(() -> sourceIndices(selected).difference(counted));
    }

    /**
     * Whether an index may have had writes since it was counted. This also holds if a shard does not answer, or the
     * cluster refuses the request.
     */
    private boolean isChanged(String index, IndexOperations counted) {
        return switch (source.ask(api -> api.operations(List.of(index)))) {
            case Outcome.Refused<Map<String, IndexOperations>> refused -> true;
            case Outcome.Accepted<Map<String, IndexOperations>>(var now) ->
                !now.containsKey(index) || !counted.equals(now.get(index).withoutLag());
        };
    }

    /** The first of these names that an index of the target has; empty if there is none. */
    public Optional<String> findOnTarget(List<String> names) {
        return names.isEmpty()
                ? Optional.empty()
                : names(target.require(DataApi::listIndices), index -> true)
                        .filter(names::contains)
                        .sorted()
                        .findFirst();
    }

    /**
     * Creates all aliases on the target with one request.
     *
     * @param check called immediately before the request, which may have waited for others; throws an exception if the
     *     aliases must not be created any more
     */
    public void createAliases(List<AliasSwitch> aliases, Runnable check) {
        if (aliases.isEmpty()) {
            return;
        }
        Outcome<Done> outcome = target.ask(api -> {
            check.run();
            return api.changeAliases(aliases.stream()
                    .<AliasAction>map(a -> new AliasAction.Add(a.alias(), a.index(), false))
                    .toList());
        });
        if (outcome instanceof Outcome.Refused<Done>(var why)) {
            throw refused("the aliases could not be created on the target: ", why);
        }
    }

    /** Removes those of the aliases that exist on the target. */
    public void removeAliases(List<AliasSwitch> aliases) {
        if (!aliases.isEmpty()) {
            target.require(
                    api -> Outcome.then(Outcome.accepted(api.aliases()), all -> removeAliases(api, aliases, all)));
        }
    }

    private static Reply<Outcome<Done>> removeAliases(DataApi api, List<AliasSwitch> aliases, List<AliasInfo> all) {
        List<AliasAction> existing = aliases.stream()
                .filter(a -> all.stream()
                        .anyMatch(i -> i.alias().equals(a.alias()) && i.index().equals(a.index())))
                .<AliasAction>map(a -> new AliasAction.Remove(a.alias(), a.index()))
                .toList();
        return existing.isEmpty() ? Reply.answer(new Outcome.Accepted<>(new Done())) : api.changeAliases(existing);
    }

    private static FailedException refused(String failure, ErrorResponse why) {
        return new FailedException(ConnectionReason.Refused, failure + ErrorText.of(why));
    }
}
