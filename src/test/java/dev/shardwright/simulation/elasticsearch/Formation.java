package dev.shardwright.simulation.elasticsearch;

import dev.shardwright.simulation.SeededRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Cluster bootstrapping. A node forms a cluster if it has cluster.initial_master_nodes, has never been in a cluster,
 * and finds more than half of the listed nodes.
 */
final class Formation {
    private final SeededRandom random;
    private final List<String> identities = new ArrayList<>();

    Formation(SeededRandom random) {
        this.random = random;
    }

    /**
     * A cluster that has just formed.
     *
     * @param leader its first elected master
     * @param voters node ids of the voting configuration, with placeholders for initial masters that were absent
     */
    record Formed(EsNode leader, Set<String> voters) {}

    /** The UUIDs of all clusters that have formed. There should be only one. */
    List<String> identities() {
        return identities;
    }

    boolean hasFormed() {
        return !identities.isEmpty();
    }

    /** Forms a cluster if one of the processes may. */
    Optional<Formed> attempt(Collection<EsNode> alive) {
        for (EsNode node : alive) {
            List<EsNode> found = alive.stream()
                    .filter(n -> node.initialMasters().contains(n.name()) && n.isMasterEligible())
                    .filter(n -> n.volume().clusterUuid().isEmpty())
                    .toList();
            boolean forms = node.mayLead()
                    && found.contains(node)
                    && found.size() * 2 > node.initialMasters().size();
            if (forms) {
                identities.add(random.identity());
                found.forEach(n -> n.volume().belongsTo(identities.getLast()));
                return Optional.of(new Formed(node, voters(node, found)));
            }
        }
        return Optional.empty();
    }

    private static Set<String> voters(EsNode leader, List<EsNode> found) {
        Set<String> voters = found.stream().map(EsNode::id).collect(Collectors.toSet());
        leader.initialMasters().stream()
                .filter(name -> found.stream().noneMatch(n -> n.name().equals(name)))
                .forEach(name -> voters.add("{bootstrap-placeholder}-" + name));
        return voters;
    }
}
