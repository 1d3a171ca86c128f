package dev.shardwright.content.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.content.plan.objects.ObjectChange;
import dev.shardwright.content.plan.objects.ObjectFinding;
import dev.shardwright.content.plan.objects.ObjectId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The changes of a plan for one alias, which Elasticsearch gets in one request. */
public record AliasRequest(String alias, List<ObjectChange> changes) {
    public AliasRequest {
        changes = changes.stream()
                .filter(change -> change.write() instanceof ObjectChange.PutAlias put
                        && put.alias().equals(alias))
                .toList();
    }

    /**
     * The indices to which the alias, or the writing through it, moves from another index: products-v2, if the alias
     * products leaves products-v1. Clients use them at once, so the request waits until their shards have started.
     */
    public List<ObjectId> targets() {
        boolean anIndexStopsWriting = changes.stream()
                .anyMatch(change -> AliasDefinition.isReadOnly(put(change).body()));
        return changes.stream()
                .filter(change -> put(change).changesOthers()
                        || (AliasDefinition.isWriteIndex(put(change).body())
                                && (anIndexStopsWriting || change.action() == ObjectChange.Action.Create)))
                .map(ObjectChange::id)
                .toList();
    }

    public ObjectFinding waitsFor(ObjectId target, String condition) {
        return new ObjectFinding(
                target,
                ContentReason.DependencyNotApplied,
                "the alias %s moves when the index %s %s".formatted(alias, target.name(), condition));
    }

    /** The options of the alias, by the indices that get them. */
    public Map<String, ObjectNode> options() {
        Map<String, ObjectNode> options = new TreeMap<>();
        changes.forEach(change -> options.put(change.id().name(), put(change).body()));
        changes.forEach(change -> put(change)
                .demoted()
                .forEach((index, stored) -> options.put(
                        index,
                        options.getOrDefault(index, stored).deepCopy().put(AliasDefinition.WRITE_INDEX, false))));
        return options;
    }

    /** The indices that lose the alias. */
    public List<String> leaving() {
        return changes.stream()
                .flatMap(change -> put(change).leaving().stream())
                .toList();
    }

    private static ObjectChange.PutAlias put(ObjectChange change) {
        return (ObjectChange.PutAlias) change.write();
    }
}
