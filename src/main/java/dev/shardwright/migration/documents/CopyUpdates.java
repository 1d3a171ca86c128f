package dev.shardwright.migration.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.layout.IndexDefinition;
import dev.shardwright.migration.documents.plan.CopyLedger;
import dev.shardwright.migration.documents.plan.TargetIndexRule;
import dev.shardwright.migration.documents.plan.WantedCopy;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/** Gives the copies that the Migration has created the mappings and settings that the source has now. */
final class CopyUpdates {
    private final TargetCluster target;
    private final ControlIndex control;
    private final TargetView view;
    private CopyLedger ledger;

    CopyUpdates(TargetCluster target, ControlIndex control, TargetView view) {
        this.target = target;
        this.control = control;
        this.view = view;
        this.ledger = view.ledger();
    }

    /** Whether {@link #update} has something to do. */
    boolean isDue(WantedCopy copy) {
        return view.use(copy) == TargetIndexRule.Use.Continue
                && ledger.entry(copy.target()).orElseThrow().own()
                && (view.hasOldLayout(copy) || view.isClosed(copy.target()));
    }

    /**
     * Gives a copy the present settings and mappings of the source, and returns false if it cannot be changed so. The
     * target must have accepted the new layout as such. It can be repeated.
     */
    boolean update(WantedCopy copy) {
        String index = copy.target();
        CopyLedger.Entry entry = ledger.entry(index).orElseThrow();
        IndexDefinition stored = target.require(api -> api.layoutApi().layout(index));
        Map<String, JsonNode> settings = changedSettings(copy, entry, stored.settings());
        boolean isClosed = view.isClosed(index);
        if (!settings.isEmpty() && isImpossible(api -> api.contentApi().putIndexSettings(index, settings))) {
            // As on the source, only a closed index accepts a new analyzer, and its documents keep their terms.
            target.require(api -> api.close(index));
            isClosed = true;
            if (isImpossible(api -> api.contentApi().putIndexSettings(index, settings))) {
                return false;
            }
        }
        if (isClosed) {
            target.require(api -> api.open(index));
        }
        ObjectNode mappings = withRemovals(copy.translation().mappings(), stored.mappings());
        if (isImpossible(api -> api.layoutApi().putMapping(index, mappings))) {
            return false;
        }
        ledger = ledger.with(index, entry.withLayout(copy.digest(), copy.settingNames()));
        control.write(ledger);
        return true;
    }

    private static Map<String, JsonNode> changedSettings(WantedCopy copy, CopyLedger.Entry entry, JsonNode stored) {
        Map<String, JsonNode> changed = new TreeMap<>();
        // What the source no longer has, goes back to its default.
        entry.settings().forEach(name -> changed.put(name, NullNode.instance));
        copy.settings().properties().forEach(setting -> changed.put(setting.getKey(), setting.getValue()));
        changed.entrySet()
                .removeIf(setting -> copy.meanwhile().has(setting.getKey())
                        || setting.getKey().equals(Tombstones.SETTING)
                        || setting.getValue()
                                .equals(Objects.requireNonNullElse(stored.get(setting.getKey()), NullNode.instance)));
        return changed;
    }

    /**
     * The wanted mappings, with removals for the runtime fields, dynamic templates and _meta that only the stored ones
     * have. The server keeps what a request lacks, and a runtime field that stayed would hide the indexed field of its
     * name.
     */
    private static ObjectNode withRemovals(ObjectNode wanted, ObjectNode stored) {
        ObjectNode mappings = wanted.deepCopy();
        stored.path("runtime").properties().forEach(field -> mappings.withObjectProperty("runtime")
                .putIfAbsent(field.getKey(), NullNode.instance));
        if (stored.has("dynamic_templates")) {
            mappings.putIfAbsent("dynamic_templates", mappings.arrayNode());
        }
        if (stored.has("_meta")) {
            mappings.putIfAbsent("_meta", mappings.objectNode());
        }
        return mappings;
    }

    /**
     * Sends a change, and returns whether the target refuses the change itself. Other refusals do not count: a full
     * disk or a busy master is no reason to copy an index again.
     */
    private boolean isImpossible(Function<DataApi, Reply<Outcome<Done>>> change) {
        Outcome<Done> outcome = target.ask(change);
        if (outcome instanceof Outcome.Refused<Done>(var why) && why.type().equals("illegal_argument_exception")) {
            return true;
        }
        TargetCluster.accepted(outcome);
        return false;
    }
}
