package dev.shardwright.takeover.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.takeover.objects.Json;
import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.plan.TakeoverRecord.Node;
import java.util.Optional;

/** Stops and starts nodes by the size of their pool. */
final class ScaleSteps {
    private ScaleSteps() {}

    static Step stop(Situation s, Node node, int replicas) {
        return scale(s, s.from(), node, replicas, "Stop ");
    }

    static Step start(Situation s, Node node, int replicas) {
        return scale(s, s.to(), node, replicas, "Start ");
    }

    private static Step scale(Situation s, Side side, Node node, int replicas, String verb) {
        String set = node.on(side).statefulSet();
        String text = verb
                + (s.record().fullStop() ? "the nodes of " + set : node.on(side).pod()) + ": set replicas to "
                + replicas;
        Optional<KubeObject> scaled = side == Side.OLD
                ? s.statefulSet(side, node)
                        .map(old -> old.with(json -> json.withObject("/spec").put("replicas", replicas)))
                : s.cluster()
                        .filter(cluster -> pool(cluster.json(), node).isObject())
                        .map(cluster ->
                                cluster.with(json -> ((ObjectNode) pool(json, node)).put("replicas", replicas)));
        return scaled.<Step>map(object -> new Step.Write(text, object))
                .orElse(new Step.Blocked((side == Side.OLD ? "StatefulSet " + set : "The pool " + node.pool())
                        + " no longer exists. Create it again with 0 replicas, or move in the other direction."));
    }

    private static JsonNode pool(JsonNode cluster, Node node) {
        return Json.entry(cluster.at("/spec/nodePools"), "name", node.pool());
    }
}
