package dev.shardwright.migration.documents.plan;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.migration.documents.order.Histories;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a Migration knows about its copies. It is stored in the control index, so it is lost only together with them.
 *
 * @param copies by the name on the target. Those whose index the source no longer has stay
 * @param begun the names of the indices that the Migration was about to create. An empty one of these is its own
 * @param marks by the name on the source: the write marks from before the last order Finish
 * @param histories by the UUID of the copy: those from before its first order
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record CopyLedger(
        Map<String, Entry> copies, Set<String> begun, Map<String, String> marks, Map<String, Histories> histories) {
    public static final String ID = "ledger";
    public static final CopyLedger EMPTY = new CopyLedger(Map.of(), Set.of(), Map.of(), Map.of());

    public CopyLedger {
        copies = new TreeMap<>(copies);
        begun = new TreeSet<>(begun);
        marks = new TreeMap<>(marks);
        histories = histories == null ? new TreeMap<>() : new TreeMap<>(histories);
    }

    /**
     * One copy.
     *
     * @param own whether the Migration has created the index. The mappings and settings of another one are never changed
     * @param layout the digest of the mappings and settings of the source that the copy has
     * @param settings the names of these settings
     * @param aliases those that the Migration has set, with their options
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Entry(
            String source,
            String sourceUuid,
            String targetUuid,
            boolean own,
            String layout,
            Set<String> settings,
            Map<String, ObjectNode> aliases) {
        public Entry withLayout(String digest, Set<String> names) {
            return new Entry(source, sourceUuid, targetUuid, own, digest, names, aliases);
        }

        public Entry withAliases(Map<String, ObjectNode> next) {
            return new Entry(source, sourceUuid, targetUuid, own, layout, settings, next);
        }
    }

    public Optional<Entry> entry(String target) {
        return Optional.ofNullable(copies.get(target));
    }

    public CopyLedger with(String target, Entry entry) {
        Map<String, Entry> next = new TreeMap<>(copies);
        next.put(target, entry);
        Set<String> others = new TreeSet<>(begun);
        others.remove(target);
        return new CopyLedger(next, others, marks, histories);
    }

    public CopyLedger withBegun(Collection<String> targets) {
        return new CopyLedger(copies, Set.copyOf(targets), marks, histories);
    }

    public CopyLedger withMarks(Map<String, String> next) {
        return new CopyLedger(copies, begun, next, histories);
    }

    public Histories historiesOf(Entry entry) {
        return histories.getOrDefault(entry.targetUuid(), Histories.UNKNOWN);
    }

    public CopyLedger withHistories(Map<String, Histories> next) {
        return new CopyLedger(copies, begun, marks, next);
    }
}
