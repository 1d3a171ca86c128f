package dev.shardwright.simulation.elasticsearch;

import dev.shardwright.base.elasticsearch.answer.FlatSettings;
import dev.shardwright.base.elasticsearch.search.PartialResults;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The transient settings about partial search results. */
public final class SearchSettings {
    private final Map<String, String> temporary = new TreeMap<>();

    public Map<String, String> temporary() {
        return temporary;
    }

    public boolean allowsPartialResults() {
        return !"false".equals(temporary.get(PartialResults.SEARCH));
    }

    void turnOff(Set<String> settings, Set<String> released) {
        temporary.keySet().removeAll(released);
        temporary.remove(PartialResults.MARK);
        settings.forEach(key -> temporary.put(key, "false"));
        if (!settings.isEmpty()) {
            temporary.put(PartialResults.MARK, String.join(",", settings));
        }
    }

    PartialResults answer() {
        return PartialResults.of(
                new FlatSettings(Map.of()),
                new FlatSettings(Map.copyOf(temporary)),
                new FlatSettings(
                        temporary.containsKey(PartialResults.SEARCH)
                                ? Map.of()
                                : Map.of(PartialResults.SEARCH, "true")));
    }
}
