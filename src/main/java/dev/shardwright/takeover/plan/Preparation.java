package dev.shardwright.takeover.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.takeover.objects.Json;
import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.objects.PemBlocks;
import java.util.Optional;

/** What must exist before an old node stops: the ElasticCluster without nodes, and trust in both directions. */
public final class Preparation {
    private Preparation() {}

    static Optional<Step> next(Situation s) {
        TakeoverRecord record = s.record();
        if (s.cluster().isEmpty()) {
            return Optional.of(new Step.Write(
                    "Create ElasticCluster " + record.cluster() + " without nodes", withoutNodes(record)));
        }
        boolean begun = record.nodes().stream().anyMatch(node -> !s.isWanted(Side.OLD, node));
        KubeObject cluster = s.cluster().get();
        // The operator publishes it only for a cluster that trusts others, as in a rolling takeover.
        boolean hasAuthority = !PemBlocks.of(OldNodes.published(s).orElse("")).isEmpty();
        boolean prepared = cluster.isObserved() && stalled(s).isEmpty() && (record.fullStop() || hasAuthority);
        if (!begun && !prepared) {
            return Optional.of(new Step.Wait("the operator to prepare " + cluster
                    + (stalled(s).isEmpty()
                            ? ". If this lasts, check that it runs and watches this namespace"
                            : stalled(s))));
        }
        return OldNodes.trust(s)
                .or(() -> OldNodes.seeds(s, true))
                .or(() -> begun ? Optional.empty() : OldNodes.awaitTrust(s));
    }

    static String stalled(Situation s) {
        return s.cluster()
                .flatMap(cluster -> cluster.condition("Stalled"))
                .map(stalled -> ": " + stalled.path("message").asText())
                .orElse("");
    }

    static boolean isOurs(KubeObject cluster, TakeoverRecord record) {
        return cluster.text("/spec/takeover/clusterUUID").equals(record.clusterUuid());
    }

    /** The ElasticCluster at the start of a takeover. */
    public static KubeObject withoutNodes(TakeoverRecord record) {
        return new KubeObject(Kind.CLUSTER, record.resource()).with(json -> {
            json.at("/spec/nodePools")
                    .forEach(pool -> ((ObjectNode) pool).put("replicas", 0).remove("autoscaling"));
            ObjectNode takeover = json.withObject("/spec/takeover").put("clusterUUID", record.clusterUuid());
            if (!record.fullStop()) {
                takeover.set("seedHosts", Json.of(record.seedHosts()));
                takeover.set("podLabels", Json.of(record.podLabels()));
                json.withArray("/spec/transport/trustedCAs")
                        .addObject()
                        .put("secretName", TakeoverRecord.oldAuthorities(record.cluster()));
            }
        });
    }

    /** Takes back what {@link #withoutNodes} has changed. Other changes of the resource stay. */
    static KubeObject completed(KubeObject cluster, TakeoverRecord record) {
        return cluster.with(json -> {
            ObjectNode spec = json.withObject("/spec");
            spec.remove("takeover");
            ArrayNode trusted = spec.withArray("/transport/trustedCAs");
            trusted.removeIf(
                    ca -> ca.path("secretName").asText().equals(TakeoverRecord.oldAuthorities(record.cluster())));
            if (trusted.isEmpty()) {
                spec.remove("transport");
            }
            for (JsonNode pool : spec.path("nodePools")) {
                Json.entry(
                                record.resource().at("/spec/nodePools"),
                                "name",
                                pool.path("name").asText())
                        .optional("autoscaling")
                        .ifPresent(autoscaling -> ((ObjectNode) pool).set("autoscaling", autoscaling));
            }
        });
    }
}
