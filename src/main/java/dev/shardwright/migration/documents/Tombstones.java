package dev.shardwright.migration.documents;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.migration.documents.plan.WantedCopy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps the copies from remembering the versions of documents that the Job has deleted. These would refuse a document that
 * comes back with a lower version, first from the Job and then from the application.
 */
record Tombstones(ControlIndex control, TargetView view) {
    static final String SETTING = "index.gc_deletes";

    /** A deleted document then counts only until the next tick of the server's clock. */
    private static final Map<String, Optional<String>> DURING_COPY = Map.of(SETTING, Optional.of("0ms"));

    /**
     * The server drops all of them when it gets this value. With 0ms it keeps the last ones, which a longer time would
     * bring back. It is too slow for the whole copy, because each deletion then looks at all earlier ones.
     */
    private static final Map<String, Optional<String>> DROP_ALL = Map.of(SETTING, Optional.of("-1"));

    /**
     * What the indices that the user has created had before their first order.
     *
     * @param values by UUID; an empty text is the default
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record OfUser(Map<String, String> values) {
        static final String ID = "gc-deletes";
    }

    /** Gives all copies the setting for the time of an order. */
    void shorten() {
        Map<String, String> known = control.gcDeletes().values();
        Map<String, String> ofUser = new TreeMap<>(known);
        TargetSettings settings = new TargetSettings(view);
        for (String index : indices()) {
            if (!view.isOwn(index)) {
                ofUser.putIfAbsent(uuid(index), view.setting(index, SETTING).orElse(""));
            }
            settings.want(index, DURING_COPY);
        }
        if (!ofUser.equals(known)) {
            control.write(new OfUser(ofUser));
        }
        settings.sendTo(control.target());
    }

    /** Drops the tombstones, and adds to the last settings the value that each copy keeps. */
    void drop(List<WantedCopy> copies, TargetSettings last) {
        Map<String, String> ofUser = control.gcDeletes().values();
        Map<String, JsonNode> ofSource = new TreeMap<>();
        copies.forEach(copy ->
                ofSource.put(copy.target(), copy.translation().settings().get(SETTING)));
        TargetSettings first = new TargetSettings(view);
        for (String index : indices()) {
            Optional<String> now = view.setting(index, SETTING);
            Optional<String> kept = view.isOwn(index)
                    ? Optional.ofNullable(ofSource.get(index)).map(JsonNode::asText)
                    : Optional.ofNullable(ofUser.get(uuid(index))).or(() -> now).filter(value -> !value.isEmpty());
            if (!kept.equals(now)) {
                first.want(index, DROP_ALL);
                last.want(index, Map.of(SETTING, kept));
            }
        }
        first.sendTo(control.target());
    }

    private List<String> indices() {
        return view.ledger().copies().keySet().stream().filter(view::isCopy).toList();
    }

    private String uuid(String index) {
        return view.uuid(index).orElseThrow();
    }
}
