package dev.shardwright.takeover.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.elasticsearch.cluster.ClusterView;
import dev.shardwright.elasticsearch.cluster.Roles;
import dev.shardwright.elasticsearch.takeover.ClusterFacts;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.takeover.objects.Json;
import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.objects.Selectors;
import dev.shardwright.takeover.plan.Side;
import dev.shardwright.takeover.plan.TakeoverRecord;
import dev.shardwright.takeover.plan.TakeoverRecord.Address;
import dev.shardwright.takeover.plan.TakeoverRecord.Node;
import dev.shardwright.takeover.plan.TakeoverRecord.Place;
import dev.shardwright.takeover.plan.TakeoverRecord.Route;
import dev.shardwright.takeover.plan.TakeoverRecordBuilder;
import dev.shardwright.takeover.source.NodeSet;
import dev.shardwright.takeover.source.SourceKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Creates the record of a takeover. */
final class Proposal {
    private Proposal() {}

    static TakeoverRecord of(Survey survey, Draft draft, Findings findings) {
        Optional<ClusterFacts> facts = survey.facts().asOptional();
        List<Node> nodes = nodes(survey, draft);
        List<NodeSet> sets = survey.source().sets();
        Map<String, String> selected =
                Selectors.common(sets.stream().map(NodeSet::selector).toList());
        return TakeoverRecordBuilder.builder()
                .phase(TakeoverRecord.Phase.MOVING)
                .to(Side.NEW)
                .fullStop(survey.choices().fullStop())
                .gitOpsSuspended(survey.choices().gitOpsSuspended())
                .sourceKind(survey.source().kind())
                .sourceName(survey.source().name())
                .clusterUuid(facts.flatMap(known -> known.view().clusterUuid()).orElse("unknown"))
                .health(facts.map(ClusterFacts::health).orElse(ClusterHealth.Status.GREEN))
                .resource(draft.resource())
                .nodes(nodes)
                .addresses(survey.source().services(survey.namespace()).stream()
                        .map(service -> address(survey, draft, nodes, service, findings))
                        .toList())
                .trust(survey.isRolling() ? TransportChecks.trustFiles(survey) : List.of())
                .seedHosts(nodes.stream()
                        .filter(Node::master)
                        .map(node -> seedHost(draft.pools().get(node.pool())))
                        .distinct()
                        .toList())
                .podLabels(
                        selected.isEmpty()
                                ? Selectors.common(
                                        sets.stream().map(NodeSet::podLabels).toList())
                                : selected)
                .build();
    }

    private static String seedHost(NodeSet set) {
        return set.statefulSet().text("/spec/serviceName") + "."
                + set.namespace().name() + ".svc";
    }

    /** Master nodes move last, so that the other old nodes can always find one. */
    private static List<Node> nodes(Survey survey, Draft draft) {
        List<Node> nodes = new ArrayList<>();
        draft.pools().forEach((pool, set) -> {
            for (int moved = 0; moved < set.replicas(); moved++) {
                int ordinal = set.replicas() - 1 - moved;
                String pod = set.podNames().get(ordinal);
                Optional<ClusterView.Member> member = survey.member(pod);
                List<String> roles = member.map(ClusterView.Member::roles).orElse(List.of());
                Optional<KubeObject> claim = survey.claim(set, pod);
                nodes.add(new Node(
                        member.map(ClusterView.Member::id).orElse(""),
                        pool,
                        roles.contains("master"),
                        Roles.holdShards(roles),
                        claim.map(found -> found.text("/spec/volumeName")).orElse(""),
                        new Place(
                                set.name(), ordinal, claim.map(KubeObject::name).orElse("")),
                        new Place(
                                Names.statefulSet(draft.name(), pool),
                                moved,
                                Names.claim(Names.node(draft.name(), pool, moved)))));
            }
        });
        nodes.sort(Comparator.comparing(Node::master));
        return nodes;
    }

    private static Address address(
            Survey survey, Draft draft, List<Node> nodes, KubeObject service, Findings findings) {
        List<NodeSet> sets = survey.source().selectedBy(service);
        List<String> pools = draft.pools().keySet().stream()
                .filter(pool -> sets.contains(draft.pools().get(pool)))
                .toList();
        boolean namesPods = survey.source().kind() != SourceKind.ELASTIC_CHART
                && sets.stream()
                        .anyMatch(set ->
                                set.statefulSet().text("/spec/serviceName").equals(service.name()));
        Map<String, String> selector = new TreeMap<>(Labels.selector(draft.name()));
        // Bitnami's nodes look for master nodes in the Services of all pools.
        if (!(namesPods && survey.source().kind() == SourceKind.BITNAMI)) {
            narrowing(nodes, pools)
                    .ifPresentOrElse(
                            selector::putAll,
                            () -> findings.change(
                                    service + " selects the pools " + String.join(", ", pools)
                                            + " now, and all pools afterwards. To narrow it again, use spec.http.service.pools."));
        }
        if (survey.isRolling()
                && !service.text("/spec/clusterIP").equals("None")
                && sets.stream().mapToInt(NodeSet::replicas).sum() == 1) {
            findings.change(
                    service + " has one pod, so its requests fail while this node moves. Add a node to avoid that.");
        }
        Map<String, JsonNode> before = new TreeMap<>();
        Map<String, JsonNode> after = new TreeMap<>();
        NodeSet set = sets.getFirst();
        for (JsonNode port : service.at("/spec/ports")) {
            JsonNode target = port.optional("targetPort").orElse(port.path("port"));
            int number = target.isTextual()
                    ? Json.entry(set.container().path("ports"), "name", target.asText())
                            .path("containerPort")
                            .asInt()
                    : target.asInt();
            if (number == set.httpPort() || number == set.transportPort()) {
                before.put(port.path("port").asText(), target);
                after.put(
                        port.path("port").asText(),
                        Json.of(number == set.httpPort() ? Names.HTTP_PORT : Names.TRANSPORT_PORT));
            }
        }
        return new Address(
                service.name(),
                pools,
                namesPods,
                new Route(Json.texts(service.at("/spec/selector")), before),
                new Route(selector, after));
    }

    /** The labels of the operator that select exactly these pools. */
    private static Optional<Map<String, String>> narrowing(List<Node> nodes, List<String> pools) {
        Predicate<Predicate<Node>> same =
                label -> nodes.stream().allMatch(node -> label.test(node) == pools.contains(node.pool()));
        if (same.test(node -> true)) {
            return Optional.of(Map.of());
        } else if (pools.size() == 1) {
            return Optional.of(Map.of(Labels.POOL, pools.getFirst()));
        } else if (same.test(Node::data)) {
            return Optional.of(Map.of(Labels.HOLDS_SHARDS, "true"));
        }
        return same.test(Node::master) ? Optional.of(Map.of(Labels.MASTER_ELIGIBLE, "true")) : Optional.empty();
    }
}
