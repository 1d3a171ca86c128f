package dev.shardwright.snapshot.restore.plan.lifecycle;

import dev.shardwright.base.elasticsearch.index.IndexApi.AliasInfo;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.snapshot.restore.plan.record.ManagedBy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A cluster after a snapshot was restored into it.
 *
 * @param indices the restored ones, and those that can be their results. They are read after the states, so that
 *     their settings show all that the earlier steps have done
 * @param states of the restored indices that ILM shall go on with
 * @param rollovers the time of the last rollover, by index
 */
public record IlmFacts(
        After after,
        List<IndexDetails> indices,
        Map<String, PolicyState> states,
        Map<String, Instant> rollovers,
        List<DataStreamInfo> streams,
        List<AliasInfo> aliases) {

    /** What has restored the indices. */
    public sealed interface After {
        /** A step that is later than this time shows that ILM goes on. */
        Instant time();

        /**
         * Some indices are restored among others, while ILM runs.
         *
         * @param policies by index, also if it does not have that policy now
         * @param keepsPolicies whether they get these policies. Otherwise, a user can set their names later
         */
        record Restore(Instant time, Map<String, ManagedBy> policies, boolean keepsPolicies) implements After {}

        /**
         * The indices are copied to another cluster while ILM runs there. The rule is asked before they get their policies, and
         * afterwards.
         *
         * @param existing all indices of the target, also those that cannot be read
         * @param copies those that the Migration has made, and that have or get a policy
         */
        record Migration(Instant time, Set<String> existing, Set<String> copies) implements After {}

        /**
         * The whole cluster is restored with its policies, and ILM is stopped.
         *
         * @param membersAtStart the data stream of each index at the start of the snapshot, as far as that is known
         * @param incomplete the indices of which the snapshot lacks shards
         */
        record Recovery(Instant snapshotStart, Map<String, String> membersAtStart, Set<String> incomplete)
                implements After {
            @Override
            public Instant time() {
                return Instant.MAX;
            }
        }
    }
}
