package dev.shardwright.content.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.elasticsearch.content.StoredIndex;
import dev.shardwright.base.elasticsearch.layout.CopyMarkers;
import dev.shardwright.base.elasticsearch.layout.IndexBodies;
import dev.shardwright.content.plan.objects.AliasMove;
import dev.shardwright.content.plan.objects.Bodies;
import dev.shardwright.content.plan.objects.ObjectChange;
import dev.shardwright.content.plan.objects.ObjectFinding;
import dev.shardwright.content.plan.objects.ObjectId;
import dev.shardwright.content.plan.objects.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps an alias from moving by itself onto an index that lacks the writes of its present one. That is an index that
 * was never written to, as when copyFrom was forgotten. Or it is an earlier one, as after a revert in Git: the record has
 * each move, and the alias returns if the index was written to since it left, or if the present one was not.
 */
record AliasReturnRule(AliasHolders holders) {
    /** The most moves that the record keeps. It must stay small, and an application can fill a new index each night. */
    private static final int MOST_MOVES = 100;

    /**
     * The plan with problems in place of such moves, and with the other moves in its record.
     *
     * @param isFirstReading false directly after a move, when writes to the old index can still be on their way
     */
    ContentPlan guard(ContentPlan plan, boolean isFirstReading) {
        List<AliasMove> moves = new ArrayList<>(plan.record().aliasMoves());
        moves.replaceAll(move -> settled(move, isFirstReading));
        List<ObjectChange> changes = new ArrayList<>(plan.changes());
        List<ObjectFinding> problems = new ArrayList<>(plan.problems());
        for (ObjectChange change : plan.changes()) {
            if (!(change.write() instanceof ObjectChange.PutAlias put)
                    || put.leaving().isEmpty()) {
                continue;
            }
            String index = change.id().name();
            String holder = put.leaving().getFirst();
            Optional<ObjectFinding> refusal = refusal(change.id(), put.alias(), holder, moves, plan);
            if (refusal.isPresent()) {
                changes.removeAll(new AliasRequest(put.alias(), plan.changes()).changes());
                changes.removeAll(withCreation(change.id(), plan));
                problems.add(refusal.get());
            } else {
                moves.removeIf(move -> move.isOff(put.alias(), holder));
                moves.add(new AliasMove(
                        put.alias(),
                        holder,
                        writes(holder).orElse(""),
                        false,
                        writes(index).orElse("")));
            }
        }
        problems.stream()
                .filter(problem -> problem.reason() == ContentReason.ReindexNeeded)
                .forEach(problem -> expectMoves(problem.id(), moves));
        return new ContentPlan(
                changes,
                problems.stream().distinct().toList(),
                plan.warnings(),
                plan.record().withMoves(moves.subList(Math.max(0, moves.size() - MOST_MOVES), moves.size())));
    }

    /** Why an alias stays on its holder; empty if it may move. What is not known counts against the move. */
    private Optional<ObjectFinding> refusal(
            ObjectId id, String alias, String holder, List<AliasMove> moves, ContentPlan plan) {
        Optional<ObjectNode> creation = creation(id, plan);
        if (creation.isEmpty()
                && moves.stream().anyMatch(move -> move.isOff(alias, id.name()) && lacksLaterWrites(move, holder))) {
            return Optional.of(held(id, holders.declared().bodies().get(id), holders, holder));
        }
        if (hasNoWrites(holder)) {
            return Optional.empty();
        }
        if (creation.isPresent() || hasNoWrites(id.name())) {
            return Optional.of(empty(id, holder, creation));
        }
        return writes(id.name()).isPresent()
                ? Optional.empty()
                : Optional.of(new AliasRequest(alias, List.of())
                        .waitsFor(id, "has all primary shards, and they show that it was written to"));
    }

    private static Optional<ObjectNode> creation(ObjectId id, ContentPlan plan) {
        return plan.changes().stream()
                .filter(change -> change.id().equals(id))
                .flatMap(change -> change.write() instanceof ObjectChange.CreateIndex create
                        ? Stream.of(create.body())
                        : Stream.empty())
                .findFirst();
    }

    /** The creation of an index, and the changes of all aliases that it would get; nothing if the index exists. */
    private static List<ObjectChange> withCreation(ObjectId id, ContentPlan plan) {
        return plan.changes().stream()
                .filter(change -> change.id().equals(id) && change.action() == ObjectChange.Action.Create)
                .flatMap(change -> change.write() instanceof ObjectChange.PutAlias put
                        ? new AliasRequest(put.alias(), plan.changes()).changes().stream()
                        : Stream.of(change))
                .toList();
    }

    /**
     * The problem of an index that was never written to. If it does not exist, its name is still free for a copy, and a
     * person who wants it empty must create it first.
     */
    private ObjectFinding empty(ObjectId id, String holder, Optional<ObjectNode> creation) {
        String cause = creation.isPresent()
                ? "it is not created, because its aliases would leave the documents of " + holder
                        + " for an empty index. "
                : "its aliases stay on " + holder + ", because it is empty, and lacks the documents of that index. ";
        String copy = creation.isPresent()
                ? "Add copyFrom: " + holder
                : "Declare " + freeName(id.name(), holders) + " with copyFrom: " + holder + " in its place";
        String fill = "If your application fills it, declare the aliases when it is filled";
        ObjectFinding problem = new ObjectFinding(
                id, ContentReason.ReindexNeeded, cause + (holders.declared().mayCopy() ? copy + ". " : "") + fill);
        JsonNode body = holders.declared().bodies().get(id);
        String purpose = "To begin without documents, and leave " + holder + " as it is";
        return creation.isEmpty()
                ? overruled(problem, body, holders, purpose)
                : overruled(
                        problem.withRequest(
                                purpose + ", create it",
                                "PUT",
                                "/" + UrlText.of(id.name()),
                                creation.get().toString()),
                        body,
                        holders,
                        "Then move the aliases");
    }

    /**
     * Records in advance that the aliases of a waiting index move off their present one. A person may overrule the
     * wait, and the way back from there needs the same guard.
     */
    private void expectMoves(ObjectId waiting, List<AliasMove> moves) {
        holders.declared().bodies().get(waiting).path("aliases").fieldNames().forEachRemaining(alias -> {
            List<String> present = holders.others(waiting.name(), alias);
            if (present.size() == 1
                    && moves.stream().noneMatch(move -> move.isOff(alias, present.getFirst()) && !move.settled())) {
                moves.removeIf(move -> move.isOff(alias, present.getFirst()));
                moves.add(new AliasMove(alias, present.getFirst(), "", false, ""));
            }
        });
    }

    private AliasMove settled(AliasMove move, boolean isFirstReading) {
        return move.settled() || !holders.stored(move.from(), move.alias()).isMissingNode()
                ? move
                : writes(move.from())
                        .map(now -> move.withWrites(now, isFirstReading))
                        .orElse(move);
    }

    /**
     * Whether the index that an alias has left may lack writes that the present holder has got. What is not known
     * counts against the return.
     */
    private boolean lacksLaterWrites(AliasMove move, String holder) {
        Optional<String> own = writes(move.from());
        Optional<String> theirs = writes(holder);
        boolean wasFilled = move.settled()
                && own.filter(now -> !now.equals(AliasMove.NO_WRITES) && !now.equals(move.writes()))
                        .isPresent();
        boolean isUnused = theirs.filter(now -> now.equals(AliasMove.NO_WRITES) || now.equals(move.writesOfNext()))
                .isPresent();
        return !wasFilled && !isUnused;
    }

    private boolean hasNoWrites(String index) {
        return writes(index).equals(Optional.of(AliasMove.NO_WRITES));
    }

    private Optional<String> writes(String index) {
        return Optional.ofNullable(holders.indices().writes().get(index));
    }

    /** The problem of an index whose aliases stay on another one, with the way back and the request that overrules it. */
    static ObjectFinding held(ObjectId id, JsonNode body, AliasHolders holders, String holder) {
        StoredIndex index = holders.indices().existing().get(id.name());
        boolean isCopied = CopyFrom.of(body).isPresent()
                || (index != null && index.setting(CopyMarkers.COPY_TO).isPresent());
        return overruled(
                wayBack(
                        id,
                        body,
                        holders,
                        holder,
                        "its aliases stay on " + holder + ", because it lacks the later writes to that index"),
                isCopied ? withAliasesOf(holder, body, holders) : body,
                holders,
                "To move them without these writes, and leave " + holder + " as it is");
    }

    /**
     * A copy of the body that also has all aliases of the holder. The switch of a copy moves all aliases, so a move by
     * hand must too.
     */
    static JsonNode withAliasesOf(String holder, JsonNode body, AliasHolders holders) {
        ObjectNode all = body.deepCopy();
        holders.indices().aliases().getOrDefault(holder, Map.of()).keySet().stream()
                .filter(alias ->
                        !CopyMarkers.isMarker(alias) && !all.path("aliases").has(alias))
                .forEach(alias -> all.withObjectProperty("aliases").putObject(alias));
        return all;
    }

    static ObjectFinding wayBack(ObjectId id, JsonNode body, AliasHolders holders, String holder, String why) {
        String next = freeName(holder, holders);
        return new ObjectFinding(
                        id,
                        ContentReason.ReindexNeeded,
                        "%s. To go back with all documents, declare %s with copyFrom: %s and the definition of this index in its place"
                                .formatted(why, next, holder))
                .withEdit(NewIndexEdit.returning(
                        next,
                        holder,
                        body,
                        Optional.ofNullable(holders.indices().existing().get(id.name())),
                        Optional.ofNullable(holders.indices().existing().get(holder))));
    }

    private static String freeName(String index, AliasHolders holders) {
        return IndexBodies.freeNameAfter(
                index,
                name -> holders.indices().existing().containsKey(name)
                        || holders.indices().aliases().containsKey(name)
                        || holders.declared().has(Section.Indices.named(name)));
    }

    /** Adds the request that gives the index its declared aliases. It takes them off an index that has them alone. */
    static ObjectFinding overruled(ObjectFinding problem, JsonNode body, AliasHolders holders, String purpose) {
        String index = problem.id().name();
        ObjectNode request = Bodies.empty();
        ArrayNode actions = request.putArray("actions");
        for (Map.Entry<String, JsonNode> declared : body.path("aliases").properties()) {
            String alias = declared.getKey();
            if (holders.indices().existing().containsKey(alias)) {
                continue; // only the deletion of that index would free its name
            }
            List<String> others = holders.others(index, alias);
            JsonNode stored = MissingNode.getInstance();
            if (others.size() == 1) {
                stored = holders.stored(others.getFirst(), alias);
                actions.addObject()
                        .putObject("remove")
                        .put("index", others.getFirst())
                        .put("alias", alias);
            }
            actions.addObject()
                    .set(
                            "add",
                            AliasDefinition.merged(stored, AliasDefinition.of(declared.getValue()))
                                    .put("index", index)
                                    .put("alias", alias));
        }
        return actions.isEmpty() ? problem : problem.withRequest(purpose, "POST", "/_aliases", request.toString());
    }
}
