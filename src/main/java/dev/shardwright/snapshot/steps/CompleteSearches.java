package dev.shardwright.snapshot.steps;

import dev.shardwright.base.connection.SettingsHolds;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.content.StoredSettings;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.settings.Holder;
import java.util.List;

/**
 * Turns partial search results off while a swap deletes an index that clients search. A search that is on its way then
 * loses some of its shards, and would succeed with the hits of the others.
 */
public record CompleteSearches(TargetCluster cluster, Holder holder) {
    /** The swap goes on if the cluster refuses this, as a managed service can. */
    public void begin() {
        cluster.attempt(api -> Outcome.accepted(api.partialResultsToTurnOff()))
                .ifPresent(values -> new SettingsHolds(cluster).tryToAdd(holder, values));
    }

    public void end() {
        if (cluster.ask(DataApi::storedSettings) instanceof Outcome.Accepted<StoredSettings>) {
            new SettingsHolds(cluster)
                    .require(settings -> settings.release(List.of(holder, Holder.EARLIER_SWAP)::contains));
        }
    }
}
