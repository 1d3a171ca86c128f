package dev.shardwright.snapshot.restore;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.IndexShards;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.elasticsearch.index.SwapApi.NewAlias;
import dev.shardwright.base.elasticsearch.layout.OriginalIndex;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.restore.plan.TemporaryRefusalRule;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The requests with which a Replace and a copyFrom put one index in the place of another. The documents of the old index
 * stay in its kept clone.
 *
 * @param meanwhile the end of the message of a wait
 */
public record SwapRequests(TargetCluster cluster, String meanwhile) {
    /**
     * Begins the kept clone of an index that is blocked for writes. No pattern finds it, and no policy deletes it. It names
     * no pipeline, which could not be deleted then. ILM would refuse it if it had to read an age from its name.
     *
     * @param markers further settings that it must not inherit
     */
    public void keep(IndexDetails old, String clone, String... markers) {
        Map<String, Optional<String>> settings = new TreeMap<>();
        settings.put("index.hidden", Optional.of("true"));
        settings.put("index.number_of_replicas", Optional.of(Integer.toString(old.replicas())));
        Stream.of(PolicyState.POLICY, OriginalIndex.AGE_FROM_NAME, "index.default_pipeline", "index.final_pipeline")
                .filter(old.settings()::containsKey) // A server without ILM does not know its settings.
                .forEach(key -> settings.put(key, Optional.empty()));
        Stream.of(markers).forEach(key -> settings.put(key, Optional.empty()));
        require(api -> api.cloneIndex(old.name(), clone, settings), "index " + old.name() + " could not be cloned");
    }

    /** Deletes the old indices, whose kept clones were compared with them, and adds the aliases, in one request. */
    public void swap(List<String> old, List<NewAlias> aliases, String why) {
        require(
                api -> TargetCluster.logDeletion("index " + ShortList.of(old), why, api.swap(old, aliases)),
                "the indices could not be swapped");
    }

    /** An alias without a filter or a routing. */
    public static NewAlias alias(String index, String name, boolean isHidden) {
        ObjectNode options = JsonNodeFactory.instance.objectNode();
        return new NewAlias(index, name, isHidden ? options.put("is_hidden", true) : options);
    }

    /** Whether a snapshot of one of these indices is running. */
    public boolean isInSnapshot(Collection<String> indices) {
        return !Collections.disjoint(cluster.require(DataApi::indicesInRunningSnapshots), indices);
    }

    /** The shards of an index; without copies if it does not exist. */
    public IndexShards shards(String index) {
        List<IndexShards> found = cluster.ask(api -> api.existingShardStates(List.of(index)));
        return found.isEmpty() ? new IndexShards(index, List.of()) : found.getFirst();
    }

    /**
     * Sends a request, and waits after a temporary refusal. One that lasts ends the workflow, so that the old index does
     * not stay blocked.
     */
    public <T> void require(Function<DataApi, Reply<Outcome<T>>> request, String failure) {
        if (cluster.ask(request) instanceof Outcome.Refused<T>(var why)) {
            // An earlier request for the same clone can have arrived late.
            if (TemporaryRefusalRule.isTemporary(why) || why.type().equals("resource_already_exists_exception")) {
                throw new WaitingException(
                        ConnectionReason.Refused, failure + " yet: " + ErrorText.of(why) + meanwhile);
            }
            throw new FailedException(ConnectionReason.Refused, failure + ": " + ErrorText.of(why));
        }
    }
}
