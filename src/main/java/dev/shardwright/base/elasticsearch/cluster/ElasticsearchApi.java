package dev.shardwright.base.elasticsearch.cluster;

import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.base.elasticsearch.target.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Requests to an Elasticsearch cluster that the operator runs. A call never throws. It returns a complete answer or the
 * reason why there is none. It blocks for at most 5 seconds, or up to 60 where the work grows with the cluster
 * or the node is only busy.
 */
public interface ElasticsearchApi extends StateApi {

    /** Health and shard counters. They come from the elected master in all versions. */
    Reply<ClusterHealth> health();

    /** The cluster state as this node has it; empty if the address of the node is not known. */
    Optional<StateApi> stateOf(String nodeName);

    /** The view of the elected master. If that does not answer, the view of any node. */
    default Reply<ClusterView> currentView() {
        return currentView(Optional.empty());
    }

    /**
     * The view of the elected master, or of any node if the master does not answer.
     *
     * @param lastMaster is asked first, so that one request is enough while it stays the master
     */
    default Reply<ClusterView> currentView(Optional<String> lastMaster) {
        Optional<ClusterView> ofLast = viewOfMaster(lastMaster);
        if (ofLast.isPresent()) {
            return Reply.answer(ofLast.get());
        }
        return view().then(any -> Reply.answer(
                any.masterNodeName().equals(lastMaster)
                        ? any
                        : viewOfMaster(any.masterNodeName()).orElse(any)));
    }

    /** The view of this node; empty if it does not answer, or is not the master. */
    private Optional<ClusterView> viewOfMaster(Optional<String> node) {
        return node.flatMap(this::stateOf)
                .flatMap(state -> state.view().asOptional())
                .filter(view -> view.hasMaster(node));
    }

    /** The version of each node. A node that did not answer is missing: its version is unknown. */
    Reply<List<NodeVersion>> versions();

    /** The setups with which these nodes were started. A node that did not answer is missing. */
    Reply<List<NodeSetup>> setups(List<String> nodeIds);

    /** The persistent and transient settings of the cluster, with the value that is in force. */
    Reply<Map<String, String>> dynamicSettings();

    /** Disks of the data nodes. A node that did not answer is missing. */
    Reply<List<NodeDisk>> disks();

    /** The bytes of each index whose name has one of these beginnings. One without a started shard is missing. */
    Reply<Map<String, Long>> indexSizes(List<String> prefixes);

    /** Shard copies whose size on disk is known. Only {@link #state} has all copies, and says where they move. */
    Reply<List<ShardCopy>> shardSizes();

    /**
     * The bytes and operations that each running recovery has copied, by its shard, its node and its stage. Some recoveries
     * can be missing, so an empty answer says nothing.
     */
    Reply<Map<String, Long>> recoveredAmounts();

    /** Why a copy is not assigned, or does not leave a node that is being drained. */
    Reply<AllocationExplanation> explain(ShardCopy copy);

    /** How much these snapshots and restores have copied. A task that has no counters is missing. */
    Reply<CopyCounters> copied(List<CopyCounters.Task> running);

    /** Nodes that are registered to stop. */
    Reply<Shutdowns> shutdowns();

    /** Moves all shards away from exactly these nodes. An empty set ends every drain of the operator. */
    Reply<Outcome<Done>> drain(Set<String> nodeNames);

    /** Sets the awareness attributes as a transient setting. An empty list removes it. */
    Reply<Outcome<Done>> setAwareness(List<String> attributes);

    /** Changes persistent and transient cluster settings in one request. */
    Reply<Outcome<Done>> updateSettings(SettingsUpdate update);

    /** Excludes a master-eligible node from voting. Returns before the exclusion takes effect. */
    Reply<Outcome<Done>> excludeFromVoting(String nodeName);

    /** Removes all voting exclusions, also those that the operator did not make. */
    Reply<Outcome<Done>> clearVotingExclusions();

    /** Lets Elasticsearch try again to start the shard copies that it has given up. */
    Reply<Outcome<Done>> retryFailedShards();

    /** Starts an unassigned replica on this node. Elasticsearch checks its rules, except allocation.enable and throttling. */
    Reply<Outcome<Done>> assignReplica(String index, int shard, String nodeName);

    /** Registers that a node is about to restart, so that Elasticsearch waits before it allocates its shards again. */
    Reply<Outcome<Done>> registerRestart(String nodeId, String reason);

    /** Registers that a node leaves for good, so that its shards and tasks move and its tier no longer counts it. */
    Reply<Outcome<Done>> registerRemoval(String nodeId, String reason);

    /** Removes the shutdown record of a node, if there is one. */
    Reply<Outcome<Done>> forgetShutdown(String nodeId);

    /** Makes one node read its keystore again. */
    Reply<Done> reloadSecureSettings(String nodeName);

    /** The certificates that the node at this endpoint has loaded. */
    Reply<List<NodeCertificate>> certificates(Endpoint node);

    /** The Elasticsearch version of a node, such as 9.5.3. */
    record NodeVersion(String id, String name, String version) {}

    /**
     * A certificate that a node has loaded.
     *
     * @param path   its file, relative to the configuration folder
     * @param serial serial number, lower-case hex
     */
    record NodeCertificate(String path, String serial) {}

    /** A client that keeps its connections open between requests. */
    interface Connection extends ElasticsearchApi, AutoCloseable {

        /** Sends the next requests to another target. Requests in progress are not affected. */
        void retarget(Target target);

        /** The numbers for metrics. */
        Reply<Statistics> statistics();

        /** Asks the node at this endpoint about itself, with up to five requests. */
        NodeHealth healthOf(Endpoint node);

        /** Cancels requests in progress and closes all connections. Later requests fail with UNREACHABLE. */
        @Override
        void close();
    }
}
