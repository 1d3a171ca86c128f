package dev.shardwright.base.elasticsearch.cluster;

import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.ClusterView.VotingExclusion;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import java.util.List;
import java.util.Set;

/**
 * A change of a cluster, as data. The plan creates it, and the monitor sends it. Each step can be repeated without
 * harm.
 */
public sealed interface ElasticsearchStep {

    /** Sends the requests of this step. */
    Reply<Outcome<Done>> execute(ElasticsearchApi api);

    /** Whether a user must act if Elasticsearch refuses this step. */
    default boolean refusalNeedsUser() {
        return true;
    }

    /** Moves all shards away from exactly these nodes. An empty set ends all drains of the operator. */
    record Drain(Set<String> nodes) implements ElasticsearchStep {
        @Override
        public Reply<Outcome<Done>> execute(ElasticsearchApi api) {
            return api.drain(nodes);
        }
    }

    /** Sets the operator's awareness attributes. An empty list removes them. */
    record SetAwareness(List<String> attributes) implements ElasticsearchStep {
        @Override
        public Reply<Outcome<Done>> execute(ElasticsearchApi api) {
            return api.setAwareness(attributes);
        }
    }

    /** Holds exactly these settings for partial search results, with this update. */
    record TurnOffPartialResults(Set<String> settings, SettingsUpdate update) implements ElasticsearchStep {
        @Override
        public Reply<Outcome<Done>> execute(ElasticsearchApi api) {
            return api.updateSettings(update);
        }
    }

    /** Excludes a master-eligible node from voting. */
    record ExcludeFromVoting(String node) implements ElasticsearchStep {
        @Override
        public Reply<Outcome<Done>> execute(ElasticsearchApi api) {
            return api.excludeFromVoting(node);
        }
    }

    /**
     * Clears all voting exclusions, and creates those of other clients again. Nothing is done if there is an exclusion
     * that was not known when the step was planned: Elasticsearch can only clear all of them together, and this one
     * could not be created again.
     *
     * @param known all exclusions that were known
     * @param ofOthers the names of the nodes that other clients have excluded
     */
    record ClearVotingExclusions(Set<VotingExclusion> known, List<String> ofOthers) implements ElasticsearchStep {
        @Override
        public Reply<Outcome<Done>> execute(ElasticsearchApi api) {
            return switch (api.currentView()) {
                case Reply.Failure<ClusterView> failure -> failure.retyped();
                case Reply.Answer<ClusterView>(var view) ->
                    view.votingExclusions().stream()
                            .filter(exclusion -> !known.contains(exclusion))
                            .findFirst()
                            .map(added -> Reply.<Outcome<Done>>failure(
                                    FailureKind.UNEXPECTED,
                                    "another client has just excluded " + added.nodeName()
                                            + " from voting. This exclusion is kept."))
                            .orElseGet(() -> clear(api));
            };
        }

        private Reply<Outcome<Done>> clear(ElasticsearchApi api) {
            Reply<Outcome<Done>> reply = api.clearVotingExclusions();
            for (String node : ofOthers) {
                reply = Outcome.then(reply, done -> api.excludeFromVoting(node));
            }
            return reply;
        }
    }

    /** Starts shard copies again that have failed too often. */
    record RetryFailedShards() implements ElasticsearchStep {
        @Override
        public Reply<Outcome<Done>> execute(ElasticsearchApi api) {
            return api.retryFailedShards();
        }
    }

    record AssignReplica(String index, int shard, String node) implements ElasticsearchStep {
        @Override
        public Reply<Outcome<Done>> execute(ElasticsearchApi api) {
            return api.assignReplica(index, shard, node);
        }

        /**
         * A refusal needs no user. The node was chosen from an allocation explanation, and the next explanation names
         * another node or the obstacle.
         */
        @Override
        public boolean refusalNeedsUser() {
            return false;
        }
    }

    record RegisterRestart(String nodeId, String reason) implements ElasticsearchStep {
        @Override
        public Reply<Outcome<Done>> execute(ElasticsearchApi api) {
            return api.registerRestart(nodeId, reason);
        }
    }

    record RegisterRemoval(String nodeId, String reason) implements ElasticsearchStep {
        @Override
        public Reply<Outcome<Done>> execute(ElasticsearchApi api) {
            return api.registerRemoval(nodeId, reason);
        }
    }

    /** Removes the registration of a restart or of a removal. */
    record ForgetShutdown(String nodeId) implements ElasticsearchStep {
        @Override
        public Reply<Outcome<Done>> execute(ElasticsearchApi api) {
            return api.forgetShutdown(nodeId);
        }
    }
}
