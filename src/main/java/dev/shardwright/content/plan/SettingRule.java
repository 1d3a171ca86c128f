package dev.shardwright.content.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.base.elasticsearch.content.StoredSettings;
import dev.shardwright.base.elasticsearch.settings.HeldSettings.Scope;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.content.plan.objects.Bodies;
import dev.shardwright.content.plan.objects.ContentRecord.Entry;
import dev.shardwright.content.plan.objects.Decision;
import dev.shardwright.content.plan.objects.Difference;
import dev.shardwright.content.plan.objects.ObjectChange;
import dev.shardwright.content.plan.objects.ObjectChange.Action;
import dev.shardwright.content.plan.objects.ObjectFinding;
import dev.shardwright.content.plan.objects.ObjectId;
import dev.shardwright.content.plan.objects.Observed;
import dev.shardwright.content.plan.objects.Section;
import java.util.Optional;
import java.util.Set;

/**
 * Decides about cluster settings. They cannot have a mark, so only the record shows whose they are.
 *
 * @param written the settings that were written directly before the observation
 */
record SettingRule(OwnerRule owners, Observed observed, Set<ObjectId> written) {
    /**
     * The record has this instead of the digest of the answer, for a setting that Elasticsearch accepts and does not
     * show.
     */
    private static final String HIDDEN = "hidden";

    Decision declared(ObjectId id, JsonNode value) {
        Optional<JsonNode> stored = observed.find(id);
        Optional<Entry> before = owners.own().entry(id);
        String digest = Bodies.digest(value);
        Entry hidden = Entry.applied(digest, HIDDEN);
        if (Bodies.hasSetting(observed.in(Section.Settings), id.name(), value)) {
            return unlessShadowed(id, value, Decision.unchanged(Optional.of(Entry.applied(digest, ""))));
        }
        boolean wasShown = before.filter(Entry.applied(digest, "")::equals).isPresent();
        if (stored.isEmpty() && !wasShown && (written.contains(id) || before.equals(Optional.of(hidden)))) {
            return Decision.unchanged(Optional.of(hidden));
        }
        Entry ignored = Entry.ignored(digest, Bodies.digest(stored.orElse(NullNode.getInstance())));
        if (stored.isPresent() && (written.contains(id) || before.equals(Optional.of(ignored)))) {
            return Decision.unchanged(Optional.of(ignored))
                    .withProblem(new Difference("this setting", value, stored.get(), false).notApplied(id));
        }
        boolean isForeign = stored.isPresent() && before.isEmpty() && !givesWay(id, Scope.PERSISTENT);
        Optional<ObjectFinding> refusal = isForeign ? owners.refusal(id, Optional.empty()) : Optional.empty();
        if (refusal.isPresent()) {
            return Decision.refuse(refusal.get());
        }
        Action action = stored.isEmpty() ? Action.Create : isForeign ? Action.Adopt : Action.Update;
        return Decision.change(
                before.orElse(Entry.INTENDED),
                new ObjectChange(id, action, new ObjectChange.SetSetting(value), wasShown));
    }

    /**
     * Resets a setting that has left the spec. One that is absent is not reset: Elasticsearch refuses that if it does
     * not know the key.
     */
    Decision removed(ObjectId id, Entry entry) {
        boolean exists = observed.find(id).isPresent() || entry.answer().equals(HIDDEN);
        return exists && !written.contains(id)
                ? Decision.change(
                        entry,
                        new ObjectChange(id, Action.Delete, new ObjectChange.SetSetting(NullNode.getInstance()), false))
                : Decision.FORGET;
    }

    /**
     * Adds a problem to the decision if a transient setting has another value. That setting is not reset, because
     * somebody may need it during an incident.
     */
    private Decision unlessShadowed(ObjectId id, JsonNode value, Decision decision) {
        if (givesWay(id, Scope.TRANSIENT)) {
            return decision;
        }
        return observed.temporary().containsKey(id.name()) && !Bodies.hasSetting(observed.temporary(), id.name(), value)
                ? decision.withProblem(new ObjectFinding(
                        id,
                        ContentReason.Shadowed,
                        "a transient setting has another value, and takes precedence: set it to null in"
                                + " PUT _cluster/settings"))
                : decision;
    }

    /**
     * Whether the operator holds this setting for complete searches. Such a value is no conflict, because the operator
     * removes it as soon as it sees the value of a user.
     */
    private boolean givesWay(ObjectId id, Scope scope) {
        return PartialResults.SETTINGS.contains(id.name())
                && new StoredSettings(observed.in(Section.Settings), observed.temporary())
                        .held()
                        .isHeld(id.name(), scope);
    }
}
