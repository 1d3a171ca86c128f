package dev.shardwright.cli.takeover.preflight;

import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.ClusterView;
import dev.shardwright.base.elasticsearch.cluster.Roles;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.takeover.client.ClusterFacts;
import dev.shardwright.cli.takeover.objects.Metadata;
import dev.shardwright.cli.takeover.objects.Selectors;
import dev.shardwright.cli.takeover.objects.Volumes;
import dev.shardwright.cli.takeover.plan.Side;
import dev.shardwright.cli.takeover.plan.TakeoverRecord;
import dev.shardwright.cli.takeover.plan.TakeoverRecord.Address;
import dev.shardwright.cli.takeover.plan.TakeoverRecord.Node;
import dev.shardwright.cli.takeover.plan.TakeoverRecord.NodeNames;
import dev.shardwright.cli.takeover.plan.TakeoverRecord.Route;
import dev.shardwright.cli.takeover.plan.TakeoverRecordBuilder;
import dev.shardwright.cli.takeover.source.NodeSet;
import dev.shardwright.cli.takeover.source.Source;
import dev.shardwright.cli.takeover.source.SourceKind;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Creates the record of a takeover. */
final class Proposal {
    private Proposal() {}

    static TakeoverRecord of(SourceFacts facts, Draft draft, PreflightFindings findings) {
        Optional<ClusterFacts> cluster = facts.cluster().asOptional();
        List<Node> nodes = nodes(facts, draft);
        List<NodeSet> sets = facts.source().sets();
        Map<String, String> selected =
                Selectors.common(sets.stream().map(NodeSet::selector).toList());
        return TakeoverRecordBuilder.builder()
                .phase(TakeoverRecord.Phase.MOVING)
                .to(Side.NEW)
                .fullStop(facts.choices().fullStop())
                .gitOpsSuspended(facts.choices().gitOpsSuspended())
                .sourceKind(facts.source().kind())
                .sourceName(facts.source().name())
                .clusterUuid(
                        cluster.flatMap(known -> known.view().clusterUuid()).orElse("unknown"))
                .health(cluster.map(ClusterFacts::health).orElse(ClusterHealth.Status.GREEN))
                .resource(draft.resource())
                .nodes(nodes)
                .addresses(facts.source().services(facts.namespace()).stream()
                        .map(service -> address(facts, draft, nodes, service, findings))
                        .toList())
                .trust(facts.isRolling() ? TransportChecks.trustFiles(facts) : List.of())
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
        return set.serviceName() + "." + set.namespace().name() + ".svc";
    }

    /** Master nodes move last, so that the other old nodes can always find one. */
    private static List<Node> nodes(SourceFacts facts, Draft draft) {
        List<Node> nodes = new ArrayList<>();
        draft.pools().forEach((pool, set) -> {
            for (int moved = 0; moved < set.replicas(); moved++) {
                int ordinal = set.replicas() - 1 - moved;
                String pod = set.podNames().get(ordinal);
                Optional<ClusterView.Member> member = facts.member(pod);
                List<String> roles = member.map(ClusterView.Member::roles).orElse(List.of());
                Optional<PersistentVolumeClaim> claim = facts.claim(set, pod);
                nodes.add(new Node(
                        member.map(ClusterView.Member::id).orElse(""),
                        pool,
                        roles.contains("master"),
                        Roles.holdShards(roles),
                        claim.map(Volumes::volumeName).orElse(""),
                        new NodeNames(
                                set.name(), ordinal, claim.map(Metadata::name).orElse("")),
                        new NodeNames(
                                Names.statefulSet(draft.name(), pool),
                                moved,
                                Names.claim(Names.node(draft.name(), pool, moved)))));
            }
        });
        nodes.sort(Comparator.comparing(Node::master));
        return nodes;
    }

    private static Address address(
            SourceFacts facts, Draft draft, List<Node> nodes, Service service, PreflightFindings findings) {
        List<NodeSet> sets = facts.source().selectedBy(service);
        List<String> pools = draft.pools().keySet().stream()
                .filter(pool -> sets.contains(draft.pools().get(pool)))
                .toList();
        boolean namesPods = facts.source().kind() != SourceKind.ELASTIC_CHART
                && sets.stream().anyMatch(set -> set.serviceName().equals(Metadata.name(service)));
        Map<String, String> selector = new TreeMap<>(Labels.selector(draft.name()));
        // Bitnami's nodes look for master nodes in the Services of all pools.
        if (!(namesPods && facts.source().kind() == SourceKind.BITNAMI)) {
            narrowing(nodes, pools)
                    .ifPresentOrElse(
                            selector::putAll,
                            () -> findings.change(
                                    Metadata.title(service) + " selects the pools " + String.join(", ", pools)
                                            + " now, and all pools afterwards. To narrow it again, use spec.http.service.pools."));
        }
        if (facts.isRolling()
                && !Source.isHeadless(service)
                && sets.stream().mapToInt(NodeSet::replicas).sum() == 1) {
            findings.change(Metadata.title(service)
                    + " has one pod, so its requests fail while this node moves. Add a node to avoid that.");
        }
        Map<String, IntOrString> before = new TreeMap<>();
        Map<String, IntOrString> after = new TreeMap<>();
        NodeSet set = sets.getFirst();
        for (ServicePort port : service.getSpec().getPorts()) {
            IntOrString target = Objects.requireNonNullElse(port.getTargetPort(), new IntOrString(port.getPort()));
            int number = number(target, set.container());
            if (number == set.httpPort() || number == set.transportPort()) {
                before.put(port.getPort().toString(), target);
                after.put(
                        port.getPort().toString(),
                        new IntOrString(number == set.httpPort() ? Names.HTTP_PORT : Names.TRANSPORT_PORT));
            }
        }
        return new Address(
                Metadata.name(service),
                pools,
                namesPods,
                new Route(Selectors.of(service), before),
                new Route(selector, after));
    }

    /** Returns 0 for a name that the container does not have. */
    private static int number(IntOrString port, Container container) {
        if (port.getIntVal() != null) {
            return port.getIntVal();
        }
        return container.getPorts().stream()
                .filter(declared -> port.getStrVal().equals(declared.getName()))
                .map(ContainerPort::getContainerPort)
                .findFirst()
                .orElse(0);
    }

    /** Returns the labels of the operator that select exactly these pools. */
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
