package dev.shardwright.base.elasticsearch.index;

import dev.shardwright.api.HandoverStatus;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Requests that manage old indices, to any Elasticsearch since 7.10 or OpenSearch. The same rules apply as for
 * {@link IndexApi}.
 */
public interface LifecycleApi {
    /** The health of the whole cluster. */
    Reply<ClusterHealth> health();

    /** Whether a force merge is in progress, of any index and by any client. */
    Reply<Boolean> isMerging();

    /** Whether a shard works on a request that writes or deletes documents, or has one in its queue. Fails unless all nodes answer. */
    Reply<Boolean> isWriting();

    /** Whether a snapshot is being taken or deleted, in any repository. */
    Reply<Boolean> isChangingRepository();

    /**
     * Merges each shard of an index to one segment. This can take hours, and continues when the time limit of the call has
     * ended: {@link #isMerging} shows when it has finished.
     */
    Reply<Outcome<Done>> merge(String index);

    /** The segments of open indices. Indices whose shards did not answer are missing. */
    Reply<Outcome<List<IndexSegments>>> segments(List<String> indices);

    /**
     * When each of these indices was rolled over, so that an alias or a data stream has another write index since then. The
     * server writes their mappings to answer this.
     */
    Reply<Outcome<Map<String, Instant>>> rollovers(List<String> indices);

    /** Where ILM stands with each of these indices. Those without a state are missing. The server writes their mappings. */
    Reply<Outcome<Map<String, PolicyState>>> policyStates(List<String> indices);

    /**
     * Lets ILM run a step of the present action. Refused if the index is no longer at the step of this state.
     *
     * @param to the name of the step; empty for the first one of the action
     */
    Reply<Outcome<Done>> moveToStep(String index, PolicyState from, Optional<String> to);

    /** Whether ILM runs. It does not while it is stopping. */
    Reply<Outcome<Boolean>> arePoliciesRunning();

    /** Whether a user has stopped ILM or SLM. Nobody has on a server that lacks it. */
    Reply<Boolean> isStopped(HandoverStatus.Policies policies);

    /** Adds an index to a data stream, and takes another one out in the same step. */
    Reply<Outcome<Done>> addBackingIndex(String stream, String index, Optional<String> replaced);

    /** Removes the ILM policy of an index, with its state, its rollover alias and the mark that it has rolled over. */
    Reply<Outcome<Done>> removePolicy(String index);

    /** Gives a data stream or an alias a new write index from its template, and returns the name of that index. */
    Reply<Outcome<String>> rollOverTarget(String target);

    /**
     * Gives an alias a new write index with this name, which may have date math. The later indices continue that name.
     */
    Reply<Outcome<String>> rollOverAs(String alias, String name);

    /** The policies of OpenSearch's Index State Management. Indices that the server does not list are missing. */
    Reply<Outcome<List<IndexPolicy>>> policies(List<String> indices);

    /** The newest value of a date field in open indices. Indices without a date in this field are missing. */
    Reply<Outcome<List<NewestDate>>> newestDates(List<String> indices, String field);

    /**
     * The segments of an index.
     *
     * @param shards the number of shards that answered: the result is complete if these are all
     * @param most the number of segments of the copy that has most of them
     * @param bytesOnNode the size of its shards on the node that has most of them
     */
    record IndexSegments(String index, int shards, long most, long bytesOnNode) {}

    /**
     * The policy of an index.
     *
     * @param policy the name of the policy; empty if it has none
     */
    record IndexPolicy(String index, Optional<String> policy) {}

    /** The newest date in an index. */
    record NewestDate(String index, Instant date) {}
}
