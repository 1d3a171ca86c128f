package dev.shardwright.cluster.plan.context;

import static dev.shardwright.api.NodePlanStatus.Intent.Remove;

import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.elasticsearch.cluster.AllocationFilters;
import dev.shardwright.base.elasticsearch.cluster.IndexInfo;
import dev.shardwright.base.elasticsearch.cluster.Roles;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Node;
import dev.shardwright.cluster.observation.Observation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The data tiers that indices use and that lose their last node. A filter does not move shards out of their tier.
 * Elasticsearch uses the next preferred tier only when the removal of all nodes of the first one is registered.
 */
public final class TierRemoval {
    private final PlanContext s;
    private final Known facts;
    private final Set<String> registered; // the IDs of the nodes whose removal any client has registered
    private final Map<List<String>, Move> moves = new HashMap<>(); // by the preferred tiers of indices

    /** @param to the first preferred tier that stays; empty if there is none */
    private record Move(List<String> from, Optional<String> to) {}

    /** The facts must be known. */
    TierRemoval(PlanContext s) {
        this.s = s;
        this.facts = s.facts().orElseThrow();
        this.registered = ShutdownRegistrations.all(s.details())
                .filter(Shutdowns.Entry::isRemoval)
                .map(Shutdowns.Entry::nodeId)
                .collect(Collectors.toSet());
        if (s.with(Remove).findAny().isPresent()) {
            s.details().indices().values().stream()
                    .map(TierRemoval::preferredBy)
                    .distinct()
                    .forEach(this::follow);
        }
    }

    private static List<String> preferredBy(IndexInfo index) {
        return new AllocationFilters(index.allocation()).tiers();
    }

    /** Goes through the preferred tiers of an index up to the first one that stays. */
    private void follow(List<String> preferred) {
        List<String> from = new ArrayList<>();
        Optional<String> to = Optional.empty();
        for (String tier : preferred) {
            List<Node> members = facts.nodes().stream()
                    .filter(member -> Roles.serve(member.roles(), tier))
                    .toList();
            if (s.wanted(tier) > 0 || !members.stream().allMatch(this::leaves)) {
                to = Optional.of(tier);
                break;
            }
            if (!members.isEmpty()) {
                from.add(tier);
            }
        }
        if (!from.isEmpty()) {
            moves.put(preferred, new Move(from, to));
        }
    }

    private boolean leaves(Node member) {
        return s.node(member.name()).map(node -> node.is(Remove)).orElseGet(() -> registered.contains(member.id()));
    }

    /** Whether a node is one of the last of such a tier. */
    public boolean includes(NodeView node) {
        return node.is(Remove)
                && node.member().isPresent()
                && moves.values().stream().flatMap(move -> move.from().stream()).anyMatch(node::serves);
    }

    /** Whether a node is in a tier that gets the shards. */
    public boolean movesShardsTo(NodeView node) {
        return !node.is(Remove)
                && moves.values().stream().flatMap(move -> move.to().stream()).anyMatch(node::serves);
    }

    /** Whether the drain of a node needs the registration of its removal. */
    public boolean needsRegistration(NodeView node) {
        return includes(node) && fallsBack();
    }

    /** The roles of the nodes that Elasticsearch counts for their tiers when these nodes are drained too. */
    public List<List<String>> rolesWhileDraining(Collection<NodeView> drained) {
        Set<String> ignored = new HashSet<>(fallsBack() ? registered : Set.of());
        drained.stream()
                .filter(node -> needsRegistration(node) && !node.isRegisteredByOthers())
                .forEach(node -> ignored.add(node.member().orElseThrow().id()));
        return facts.nodes().stream()
                .filter(member -> !ignored.contains(member.id()))
                .map(Node::roles)
                .toList();
    }

    /** The elected master allocates shards, so its version decides. */
    private boolean fallsBack() {
        return !(s.details().shutdowns() instanceof Shutdowns.Unsupported)
                && facts.nodes().stream()
                        .filter(member -> facts.masterNode().equals(Optional.of(member.name())))
                        .map(this::version)
                        .flatMap(version -> ElasticVersion.parse(version).stream())
                        .anyMatch(version -> version.atLeast(8, 11));
    }

    /** A gap in the answer about versions must not end a registration. */
    private String version(Node member) {
        return member.version()
                .or(() -> s.node(member.name())
                        .flatMap(NodeView::pod)
                        .map(pod -> Observation.versionOf(pod.getMetadata())))
                .orElse("");
    }

    /** Why an index cannot leave a tier of this node, whatever room the next tier has. */
    public Optional<Message> obstacle(NodeView node) {
        return s.details().indices().values().stream()
                .sorted(Comparator.comparing(IndexInfo::name))
                .flatMap(index -> obstacle(index, node).stream())
                .findFirst();
    }

    private Optional<Message> obstacle(IndexInfo index, NodeView drained) {
        List<String> preferred = preferredBy(index);
        Move move = moves.get(preferred);
        if (move == null || !drained.serves(move.from().getFirst())) {
            return Optional.empty();
        }
        String tier = move.from().getFirst();
        String cause = "index " + index.name() + " cannot leave the tier " + tier + ": ";
        String keep = ", or keep a node with the role " + tier;
        String setting = "index.routing.allocation." + AllocationFilters.TIERS;
        if (DataTiers.isPartiallyMounted(index)) {
            return Optional.of(Message.of(cause + "it is a partially mounted snapshot. Keep a node with the role "
                    + tier + ", or delete the index: only that snapshot then has its documents"));
        }
        if (move.to().isEmpty()) {
            return Optional.of(Message.of(cause + "its setting " + setting + " is " + String.join(",", preferred)
                    + ", and no remaining node is in one of these tiers. Set it to a tier that stays" + keep));
        }
        if (!fallsBack()) {
            return Optional.of(
                    Message.of(cause + "Elasticsearch uses the next preferred tier for a drain only from version 8.11."
                            + " Remove " + tier + " from its setting " + setting + keep));
        }
        return s.nodes().stream()
                .filter(node -> node.serves(tier) && node.isRegisteredByOthers())
                .filter(node -> !node.shutdown().orElseThrow().isRemoval())
                .findFirst()
                .map(node -> ShutdownRegistrations.describeForeign(
                                node.shutdown().orElseThrow(), s.remedies())
                        .withCause(why -> cause + node.name() + " counts for it, because " + why));
    }
}
