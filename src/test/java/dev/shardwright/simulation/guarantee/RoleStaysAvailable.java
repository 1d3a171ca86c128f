package dev.shardwright.simulation.guarantee;

import dev.shardwright.simulation.World;
import dev.shardwright.simulation.elasticsearch.EsNode;
import java.util.Set;

/** If the spec has several nodes with a role, a planned restart never stops the last running one. */
final class RoleStaysAvailable implements Guarantee {
    /** Roles that are not checked: QuorumKept covers the masters, and the cluster works without the other roles. */
    private static final Set<String> UNCHECKED_ROLES =
            Set.of("master", "voting_only", "remote_cluster_client", "transform", "ml");

    private final Downtime downtime;

    RoleStaysAvailable(Downtime downtime) {
        this.downtime = downtime;
    }

    @Override
    public void before(World world, TakeDown takeDown) {
        if (takeDown.is(TakeDown.Kind.RESTART) && world.isCalm() && world.isSpecSettled()) {
            takeDown.nodes().stream().flatMap(n -> world.member(n).stream()).forEach(n -> check(world, n));
        }
    }

    private void check(World world, EsNode node) {
        for (String role : node.roles()) {
            boolean several = !UNCHECKED_ROLES.contains(role)
                    && DesiredNodes.of(world.resource().live().getSpec(), role) > 1;
            boolean another = world.elasticsearch().liveMembers().stream()
                    .anyMatch(n -> !n.equals(node)
                            && n.serves(role)
                            && !downtime.nodes().contains(n.name()));
            if (several && !another) {
                throw broken(node, " is stopped, and no other node has the role ", role);
            }
        }
    }
}
