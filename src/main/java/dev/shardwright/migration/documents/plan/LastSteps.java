package dev.shardwright.migration.documents.plan;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.shardwright.base.elasticsearch.layout.DatedSeries;
import java.util.List;
import java.util.Map;

/**
 * What the copies get after the switch, because it would be in the way of the checks and changes before it. It is stored in
 * the control index, so that the source is not needed for it.
 *
 * @param blocks the settings to turn on, by the name of the copy
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record LastSteps(Map<String, List<String>> blocks, List<DatedSeries> series) {
    public static final String ID = "last-steps";
    public static final LastSteps NONE = new LastSteps(Map.of(), List.of());

    /**
     * The blocks that each index of the source had when the first copy began. A later one serves the cutover, whoever
     * has set it.
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record BlockedAtStart(Map<String, List<String>> blocks) {
        public static final String ID = "blocked-at-start";
    }
}
