package dev.shardwright.cli.takeover.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.kubernetes.Quantities;
import dev.shardwright.base.util.Json;
import dev.shardwright.cli.convert.PoolSource;
import dev.shardwright.cli.convert.eck.EckDependent;
import dev.shardwright.cli.convert.source.FieldAdvice;
import dev.shardwright.cli.convert.source.Warning;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.Volumes;
import dev.shardwright.cli.takeover.source.NodeSet;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The ElasticCluster for a source.
 *
 * @param pools the old StatefulSet of each pool that has nodes
 */
record Draft(ObjectNode resource, Map<String, NodeSet> pools) {
    static Optional<Draft> of(SourceFacts facts, PreflightFindings findings) {
        Optional<ObjectNode> given = facts.choices().resource();
        Optional<ObjectNode> found = given.or(() -> facts.conversion().resources().stream()
                .filter(resource -> resource.path("kind").asText().equals(Kind.CLUSTER.toString()))
                .findFirst());
        if (given.isEmpty()) {
            Warning.lines(facts.conversion().warnings().stream()
                            .filter(warning -> !isResolved(warning))
                            .toList())
                    .forEach(findings::change);
        }
        if (found.isEmpty()) {
            findings.obstacle("No ElasticCluster can be derived from " + facts.source()
                    + ". Write one, and name it with --file.");
            return Optional.empty();
        }
        ObjectNode resource = found.get().deepCopy();
        resource.remove("status");
        resource.withObject("/metadata")
                .retain("name", "labels", "annotations")
                .put("namespace", facts.namespace().name());
        facts.cluster()
                .asOptional()
                .map(cluster -> cluster.view().clusterName())
                .filter(name -> !name.equals(resource.at("/metadata/name").asText()))
                .ifPresent(name -> resource.withObject("/spec").putIfAbsent("clusterName", Json.tree(name)));

        Draft draft = new Draft(resource, new LinkedHashMap<>());
        for (NodeSet set : facts.source().sets()) {
            Optional<JsonNode> pool = draft.poolOf(set, facts);
            if (pool.isEmpty()) {
                findings.obstacle("spec.nodePools has no pool for " + set + ". Name it as --print-resource does.");
            } else {
                draft.pools()
                        .put(
                                given.isPresent() ? name(pool.get()) : draft.fit((ObjectNode) pool.get(), set, facts),
                                set);
            }
        }
        return Optional.of(draft);
    }

    /** A takeover keeps the password, the certificate, the license and the old Services, and has its own words for security. */
    private static boolean isResolved(Warning warning) {
        return Stream.of(
                                FieldAdvice.NEW_PASSWORD,
                                FieldAdvice.ISSUED_HTTP_CERTIFICATE,
                                FieldAdvice.SECURITY_OFF,
                                EckDependent.LICENSE_ADVICE)
                        .anyMatch(warning.wayOut()::contains)
                || warning.source().kind().equals(Kind.SERVICE.toString())
                || warning.source().kind().equals(Kind.NETWORK_POLICY.toString())
                || Stream.of("spec.http.service", "spec.transport.service").anyMatch(warning.field()::startsWith);
    }

    String name() {
        return resource.at("/metadata/name").asText();
    }

    private Optional<JsonNode> poolOf(NodeSet set, SourceFacts facts) {
        List<JsonNode> all = resource.at("/spec/nodePools")
                .valueStream()
                .filter(JsonNode::isObject)
                .toList();
        List<String> names = facts.conversion().pools().stream()
                .filter(pool -> pool.statefulSet().equals(set.name()))
                .map(PoolSource::pool)
                .toList();
        Supplier<Stream<JsonNode>> free = () -> all.stream().filter(pool -> !pools.containsKey(name(pool)));
        return free.get().filter(pool -> names.contains(name(pool))).findFirst().or(() -> free.get()
                .filter(pool -> set.name().endsWith("-" + name(pool)) || all.size() == 1)
                .findFirst());
    }

    /** Gives a converted pool the size of its claims, which may have been expanded. Returns its name. */
    private String fit(ObjectNode pool, NodeSet set, SourceFacts facts) {
        for (PersistentVolumeClaim claim : facts.claims(set)) {
            String size = Volumes.size(claim).toString();
            if (Quantities.isMore(size, pool.at("/storage/size").asText())) {
                pool.withObject("/storage").put("size", size);
            }
        }
        return name(pool);
    }

    private static String name(JsonNode pool) {
        return pool.path("name").asText();
    }
}
