package dev.shardwright.base.connection;

import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.settings.HeldSettings;
import dev.shardwright.base.elasticsearch.settings.HeldSettings.Scope;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import dev.shardwright.base.workflow.WaitingException;
import java.util.Map;
import java.util.function.Function;

/** Sends the updates of {@link HeldSettings} for a workflow. Each method can be repeated. */
public record SettingsHolds(TargetCluster cluster) {
    /** One write, and two for races with other holders. The limit is for a service that accepts a setting and hides it. */
    private static final int MOST_WRITES = 3;

    public HeldSettings read() {
        return cluster.require(DataApi::storedSettings).held();
    }

    /** Adds transient settings to a hold. Returns false if the cluster refuses them. */
    public boolean add(Holder holder, Map<String, String> values) {
        return send(settings -> settings.add(holder, Scope.TRANSIENT, values)) instanceof Outcome.Accepted<Done>;
    }

    /** As {@link #add}, but also returns false if the user may not change settings, or there is no answer. */
    public boolean tryToAdd(Holder holder, Map<String, String> values) {
        try {
            return add(holder, values);
        } catch (WaitingException e) {
            return false;
        }
    }

    /** Applies the rule until it has nothing to change. The workflow waits if the cluster refuses that. */
    public void require(Function<HeldSettings, SettingsUpdate> rule) {
        TargetCluster.accepted(send(rule));
    }

    private Outcome<Done> send(Function<HeldSettings, SettingsUpdate> rule) {
        Outcome<Done> outcome = new Outcome.Accepted<>(new Done());
        for (int writes = 0; writes < MOST_WRITES && outcome instanceof Outcome.Accepted<Done>; writes++) {
            SettingsUpdate update = rule.apply(read());
            if (update.changesNothing()) {
                break;
            }
            outcome = cluster.ask(api -> api.updateSettings(update));
        }
        return outcome;
    }
}
