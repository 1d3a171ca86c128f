package dev.shardwright.snapshot.steps;

import dev.shardwright.base.connection.SettingsHolds;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.content.StoredSettings;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.settings.HeldSettings.Scope;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.base.workflow.WaitingException;
import java.util.List;
import java.util.Map;

/**
 * Turns partial search results off while a swap deletes an index that clients search. A search that is on its way then
 * loses some of its shards, and would succeed with the hits of the others.
 */
public record CompleteSearches(TargetCluster cluster, Holder holder) {
    public void begin() {
        cluster.attempt(api -> Outcome.accepted(api.partialResultsToTurnOff())).ifPresent(this::hold);
    }

    private void hold(Map<String, String> values) {
        try {
            new SettingsHolds(cluster).offer(settings -> settings.add(holder, Scope.TRANSIENT, values));
        } catch (WaitingException e) {
            // The swap goes on without it: the user may lack the privilege, and a managed service can refuse the keys.
        }
    }

    public void end() {
        if (cluster.ask(DataApi::storedSettings) instanceof Outcome.Accepted<StoredSettings>) {
            new SettingsHolds(cluster)
                    .require(settings -> settings.release(List.of(holder, Holder.EARLIER_SWAP)::contains));
        }
    }
}
