package dev.shardwright.e2e.recovery;

import java.util.List;
import java.util.Set;

/**
 * The differences that are no finding. Add one only together with its line in docs/disaster-recovery.md.
 *
 * @param announced the names that would not come back, as the operator said before the loss
 * @param overridden the entries in which the recovery reports the settings that it has removed
 */
record Allowances(Inventory before, Set<String> announced, List<String> overridden) {
    private static final String SETTINGS = "/settings/";

    boolean cover(Difference difference) {
        Subject subject = difference.subject();
        String name = subject.name();
        if (subject.hasDocuments() && difference.isGone()) {
            return announced.contains(name);
        }
        return switch (subject.kind()) {
            case Subject.TRANSIENT -> difference.isGone();
            case Subject.PERSISTENT ->
                difference.isGone()
                        && name.matches("cluster\\.(routing\\.allocation|blocks)\\..*")
                        && isReported(name, "removed");
            case Subject.COMPONENT -> name.startsWith("shardwright-");
            case Subject.INDEX ->
                difference.aspect().startsWith(SETTINGS) ? coverIndexSetting(difference) : isLostRollover(difference);
            default -> false;
        };
    }

    /** Elasticsearch saves the metadata of an index again only after a change of its settings, mappings or aliases. */
    private static boolean isLostRollover(Difference difference) {
        return difference.subject().name().startsWith(".ds-" + Aging.STREAM)
                && difference.aspect().startsWith("/rollover_info");
    }

    private boolean coverIndexSetting(Difference difference) {
        String key = difference.aspect().substring(SETTINGS.length());
        return switch (key) {
            // The snapshot can have this block, although Elasticsearch removed it before the inventory was read.
            case "index.blocks.read_only_allow_delete" -> true;
            // ILM, or the recovery, sets it when it finds that an index has rolled over.
            case "index.lifecycle.indexing_complete" -> difference.before() == null;
            case "index.number_of_replicas" ->
                before.about(difference.subject()).containsKey(SETTINGS + "index.auto_expand_replicas");
            default ->
                difference.after() == null
                        && key.startsWith("index.routing.allocation.")
                        && isReported(key, "removed", difference.subject().name());
        };
    }

    private boolean isReported(String... words) {
        return overridden.stream()
                .anyMatch(entry -> List.of(entry.split("[^\\w.-]+", -1)).containsAll(List.of(words)));
    }
}
