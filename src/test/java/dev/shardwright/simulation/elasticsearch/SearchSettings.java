package dev.shardwright.simulation.elasticsearch;

import dev.shardwright.base.elasticsearch.answer.FlatSettings;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import dev.shardwright.fakes.HeldInMemory;
import java.util.Map;
import java.util.TreeMap;

/** The cluster settings about partial search results. */
public final class SearchSettings {
    private final Map<String, String> temporary = new TreeMap<>();
    private final Map<String, String> persistent = new TreeMap<>();

    public Map<String, String> temporary() {
        return temporary;
    }

    /** The values that count. */
    public Map<String, String> all() {
        Map<String, String> all = new TreeMap<>(persistent);
        all.putAll(temporary);
        return all;
    }

    public boolean allowsPartialResults() {
        return !"false".equals(all().get(PartialResults.SEARCH));
    }

    void update(SettingsUpdate update) {
        HeldInMemory.apply(update.persistent(), persistent);
        HeldInMemory.apply(update.temporary(), temporary);
    }

    PartialResults answer() {
        return PartialResults.of(
                new FlatSettings(Map.copyOf(persistent)),
                new FlatSettings(Map.copyOf(temporary)),
                new FlatSettings(
                        all().containsKey(PartialResults.SEARCH) ? Map.of() : Map.of(PartialResults.SEARCH, "true")));
    }
}
