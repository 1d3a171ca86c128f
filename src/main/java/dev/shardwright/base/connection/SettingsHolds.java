package dev.shardwright.base.connection;

import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.settings.HeldSettings;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import java.util.function.Function;

/** Sends the updates of {@link HeldSettings} for a workflow. Each method can be repeated. */
public record SettingsHolds(TargetCluster cluster) {
    /** One write, and two for races with other holders. The limit is for a service that accepts a setting and hides it. */
    private static final int MOST_WRITES = 3;

    /** As {@link #require}, but returns false if the cluster refuses an update. */
    public boolean offer(Function<HeldSettings, SettingsUpdate> rule) {
        return send(rule) instanceof Outcome.Accepted<Done>;
    }

    /** Applies the rule until it has nothing to change. The workflow waits if the cluster refuses that. */
    public void require(Function<HeldSettings, SettingsUpdate> rule) {
        TargetCluster.accepted(send(rule));
    }

    private Outcome<Done> send(Function<HeldSettings, SettingsUpdate> rule) {
        Outcome<Done> outcome = new Outcome.Accepted<>(new Done());
        for (int writes = 0; writes < MOST_WRITES && outcome instanceof Outcome.Accepted<Done>; writes++) {
            SettingsUpdate update =
                    rule.apply(cluster.require(DataApi::storedSettings).held());
            if (update.changesNothing()) {
                break;
            }
            outcome = cluster.ask(api -> api.updateSettings(update));
        }
        return outcome;
    }
}
