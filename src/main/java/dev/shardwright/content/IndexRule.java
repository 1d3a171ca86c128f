package dev.shardwright.content;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.content.Change.Action;
import dev.shardwright.content.ContentRecord.Entry;
import dev.shardwright.elasticsearch.Wildcards;
import dev.shardwright.elasticsearch.content.StoredIndex;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides about indices: each is created once, and later gets only fields, aliases and dynamic settings.
 *
 * @param written the indices that were created, or got their mappings, directly before the observation
 */
record IndexRule(OwnerRule owners, Declared declared, Observed.Indices indices, Set<ObjectId> written) {
    static final String WAY_OUT = ". The operator never replaces or closes an index: revert the change, or declare an"
            + " index with another name and reindex into it";

    Decision declared(ObjectId id, JsonNode body) {
        StoredIndex index = indices.existing().get(id.name());
        if (index == null) {
            return absent(id, body);
        }
        Optional<String> mark = OwnerMark.of(index);
        boolean isOurs = owners.isOwner(mark) || owners.own().hasApplied(id);
        Optional<Finding> refusal = isOurs ? Optional.empty() : owners.refusal(id, mark);
        if (refusal.isPresent()) {
            return Decision.refuse(refusal.get());
        }
        Entry before = owners.own().entry(id).filter(Entry::isApplied).orElse(Entry.APPLIED);
        return index.isAccessible()
                ? existing(id, body, index, before, isOurs ? Action.Update : Action.Adopt)
                : Decision.unchanged(Optional.of(before))
                        .withWarning(leftAlone(id, "it is closed, or its metadata is blocked"));
    }

    /** A new tombstone shows that the index was created and deleted before the record could say that it exists. */
    private Decision absent(ObjectId id, JsonNode body) {
        Optional<Entry> before = owners.own().entry(id);
        String tombstone = indices.tombstones().getOrDefault(id.name(), "");
        boolean existed = written.contains(id)
                || before.filter(entry ->
                                entry.isApplied() || (!tombstone.isEmpty() && !tombstone.equals(entry.tombstone())))
                        .isPresent();
        Optional<String> gone = existed
                ? Optional.of("it was deleted, and is not created again. To get an empty one, remove it from the spec,"
                        + " and add it again")
                : body.path("aliases")
                        .propertyStream()
                        .flatMap(alias -> aliases()
                                .successor(id.name(), alias.getKey())
                                .map(later -> "it is not created, because its alias %s has rolled over to %s"
                                        .formatted(alias.getKey(), later))
                                .stream())
                        .findFirst();
        if (gone.isPresent()) {
            Optional<Entry> entry =
                    existed ? before.filter(Entry::isApplied).or(() -> Optional.of(Entry.APPLIED)) : Optional.empty();
            return Decision.unchanged(entry).withWarning(new Finding(id, ContentReason.IndexGone, gone.get()));
        }
        Change.Write create =
                new Change.CreateIndex(OwnerMark.on(Section.Indices, body, owners.owner()), templatesOf(id.name()));
        return Decision.change(new Entry("", "", tombstone, List.of()), new Change(id, Action.Create, create, false));
    }

    private Set<ObjectId> templatesOf(String index) {
        Set<ObjectId> needs = new TreeSet<>();
        declared.in(Section.Templates).forEach((name, template) -> {
            if (Bodies.list(template.path("index_patterns")).stream()
                    .anyMatch(pattern -> Wildcards.match(pattern.asText(), index))) {
                needs.add(Section.Templates.named(name));
                Bodies.list(template.path("composed_of"))
                        .forEach(part -> needs.add(Section.Components.named(part.asText())));
            }
        });
        return needs;
    }

    private Decision existing(ObjectId id, JsonNode body, StoredIndex index, Entry before, Action action) {
        Differences found = new Differences(id, before, hasUnknownPast(index, before));
        compareSettings(body.path("settings"), index, found);
        JsonNode mappings = body.path("mappings");
        String answer = MappingRule.digest(mappings, index.mappings());
        Optional<String> conflict = MappingRule.conflict(mappings, index.mappings());
        boolean hasMappings = answer.equals(before.answer())
                || written.contains(id)
                || !mappings.isObject()
                || MappingRule.isContained(mappings, index.mappings());
        if (!hasMappings) {
            conflict.ifPresentOrElse(
                    found::needsNewIndex,
                    () -> found.writes.add(new Change.PutMappings(MappingRule.request(mappings, index.mappings()))));
        }
        compareAliases(body.path("aliases"), found);

        String spec = Bodies.digest(body);
        Entry entry = new Entry(
                found.writes.isEmpty() && found.problems.isEmpty() ? spec : before.spec(),
                hasMappings ? answer : before.answer(),
                "",
                List.copyOf(found.seen));
        List<Change> changes = found.writes.stream()
                .map(write -> new Change(id, action, write, spec.equals(before.spec())))
                .toList();
        return new Decision(Optional.of(entry), changes, found.problems, found.warnings);
    }

    /** A ClusterContent has created it, and no record shows what it has had: for example, it is from a snapshot. */
    private static boolean hasUnknownPast(StoredIndex index, Entry before) {
        return before.equals(Entry.APPLIED) && OwnerMark.of(index).isPresent();
    }

    private static void compareSettings(JsonNode settings, StoredIndex index, Differences found) {
        Map<String, JsonNode> changed = new LinkedHashMap<>();
        Bodies.indexSettings(settings).forEach((key, value) -> {
            boolean isSet = Bodies.hasSetting(index.settings(), key, value);
            boolean hadPolicy = key.equals(IndexSettingRule.POLICY) && found.hasHad("policy " + value.asText(), isSet);
            if (isSet) {
                return;
            }
            if (key.equals(IndexSettingRule.SHARDS)) {
                found.needsNewIndex("%s is %s, and cannot become %s"
                        .formatted(key, index.setting(key).orElse("?"), value.asText()));
            } else {
                IndexSettingRule.leftAlone(key, value, index, hadPolicy)
                        .ifPresentOrElse(
                                why -> found.warnings.add(leftAlone(found.id, key + " differs, and " + why)),
                                () -> changed.put(key, value));
            }
        });
        if (!changed.isEmpty()) {
            found.writes.add(new Change.SetIndexSettings(changed));
        }
    }

    private void compareAliases(JsonNode declaredAliases, Differences found) {
        String index = found.id.name();
        for (Map.Entry<String, JsonNode> alias : declaredAliases.properties()) {
            String name = alias.getKey();
            boolean hasIt = aliases().stored(index, name).isPresent();
            Optional<String> moved = aliases().movedTo(index, name, found.hasHad("alias " + name, hasIt));
            aliases()
                    .change(index, name, alias.getValue(), moved.isPresent())
                    .ifPresent(body -> found.writes.add(new Change.PutAlias(name, body)));
            if (!hasIt && moved.isPresent()) {
                found.warnings.add(leftAlone(found.id, "its alias " + name + " has moved to another index"));
            }
        }
    }

    private AliasRule aliases() {
        return new AliasRule(declared, indices);
    }

    private static Finding leftAlone(ObjectId id, String why) {
        return new Finding(id, ContentReason.LeftAlone, why + ". The operator does not change this");
    }

    /** Collects the results of the comparisons of one index. */
    private static final class Differences {
        final ObjectId id;
        final List<Change.Write> writes = new ArrayList<>();
        final List<Finding> problems = new ArrayList<>();
        final List<Finding> warnings = new ArrayList<>();
        final Set<String> seen = new TreeSet<>();
        private final Entry before;
        private final boolean hasUnknownPast;

        Differences(ObjectId id, Entry before, boolean hasUnknownPast) {
            this.id = id;
            this.before = before;
            this.hasUnknownPast = hasUnknownPast;
        }

        /** Whether the index has something, or may have had it. It is remembered for as long as it is declared. */
        boolean hasHad(String what, boolean hasItNow) {
            if (hasItNow || hasUnknownPast || before.seen().contains(what)) {
                seen.add(what);
            }
            return seen.contains(what);
        }

        void needsNewIndex(String why) {
            problems.add(new Finding(id, ContentReason.NeedsNewIndex, why + WAY_OUT));
        }
    }
}
