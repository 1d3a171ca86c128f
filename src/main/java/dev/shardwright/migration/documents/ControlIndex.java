package dev.shardwright.migration.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.util.Json;
import dev.shardwright.migration.documents.order.CopyOrder;
import dev.shardwright.migration.documents.order.CopyReport;
import dev.shardwright.migration.documents.order.LayoutRequest;
import dev.shardwright.migration.documents.plan.CopyLedger;
import dev.shardwright.migration.documents.plan.LastSteps;
import dev.shardwright.migration.documents.plan.LastSteps.BlockedAtStart;
import dev.shardwright.migration.documents.plan.OrderProgress;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The hidden index of the target with the ledger, the order, and the reports of the pods.
 *
 * @param template the name of the empty template that exists while the Migration creates indices
 */
record ControlIndex(TargetCluster target, String name, String template) {
    private static final String BODY = """
            {"settings": {"index.hidden": true, "index.number_of_shards": 1, "index.auto_expand_replicas": "0-1"},
             "mappings": {"dynamic": false}}""";

    static ObjectNode body() {
        return (ObjectNode) Json.parse(BODY).orElseThrow();
    }

    CopyLedger ledger() {
        return read(CopyLedger.ID, CopyLedger.class).orElse(CopyLedger.EMPTY);
    }

    void write(CopyLedger ledger) {
        target.require(api -> api.layoutApi().putDocument(name, CopyLedger.ID, Json.tree(ledger)));
    }

    Optional<CopyOrder> order() {
        return read(CopyOrder.ID, CopyOrder.class);
    }

    void write(CopyOrder order) {
        target.require(api -> api.layoutApi().putDocument(name, CopyOrder.ID, Json.tree(order)));
    }

    boolean isAnswered(LayoutRequest request) {
        return read(request.id(), LayoutRequest.class).isPresent();
    }

    void answer(LayoutRequest request) {
        target.require(api -> api.layoutApi().putDocument(name, request.id(), Json.tree(request)));
    }

    LastSteps lastSteps() {
        return read(LastSteps.ID, LastSteps.class).orElse(LastSteps.NONE);
    }

    void write(LastSteps steps) {
        target.require(api -> api.layoutApi().putDocument(name, LastSteps.ID, Json.tree(steps)));
    }

    Optional<BlockedAtStart> blockedAtStart() {
        return read(BlockedAtStart.ID, BlockedAtStart.class);
    }

    void write(BlockedAtStart blocked) {
        target.require(api -> api.layoutApi().putDocument(name, BlockedAtStart.ID, Json.tree(blocked)));
    }

    Tombstones.OfUser gcDeletes() {
        return read(Tombstones.OfUser.ID, Tombstones.OfUser.class).orElse(new Tombstones.OfUser(Map.of()));
    }

    void write(Tombstones.OfUser values) {
        target.require(api -> api.layoutApi().putDocument(name, Tombstones.OfUser.ID, Json.tree(values)));
    }

    OrderProgress progress(int order, int pods) {
        return OrderProgress.of(
                order,
                pods,
                IntStream.range(0, pods)
                        .mapToObj(pod -> read(CopyReport.id(pod), CopyReport.class))
                        .flatMap(Optional::stream)
                        .toList());
    }

    /**
     * Reads a document of the control index; empty if it or the index is missing. Without the index, the copies in the
     * target are not known to be those of the Migration.
     */
    private <T> Optional<T> read(String id, Class<T> type) {
        Outcome<Optional<JsonNode>> found = target.ask(api -> api.layoutApi().document(name, id));
        if (found instanceof Outcome.Refused<Optional<JsonNode>>(var why)
                && why.type().equals("index_not_found_exception")) {
            return Optional.empty();
        }
        return TargetCluster.accepted(found).map(document -> Json.convert(document, type));
    }
}
