package dev.shardwright.fakes;

import dev.shardwright.base.elasticsearch.settings.HeldSettings;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Applies an update of cluster settings, as Elasticsearch does: key by key, whatever the sender has read. */
public final class HeldInMemory {
    private HeldInMemory() {}

    public static HeldSettings after(HeldSettings before, SettingsUpdate update) {
        HeldSettings after = new HeldSettings(new TreeMap<>(before.persistent()), new TreeMap<>(before.temporary()));
        apply(update.persistent(), after.persistent());
        apply(update.temporary(), after.temporary());
        return after;
    }

    public static void apply(Map<String, Optional<String>> changes, Map<String, String> settings) {
        changes.forEach((key, value) -> settings.compute(key, (any, before) -> value.orElse(null)));
    }
}
