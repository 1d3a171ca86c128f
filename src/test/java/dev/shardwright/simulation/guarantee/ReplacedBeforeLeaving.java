package dev.shardwright.simulation.guarantee;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.OverridableRule;
import dev.shardwright.base.elasticsearch.cluster.ClusterSettings;
import dev.shardwright.base.elasticsearch.cluster.ClusterView.VotingExclusion;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.simulation.World;
import dev.shardwright.simulation.elasticsearch.EsNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The removal of a node begins only when each of its roles has the desired number of other nodes, or one fewer if
 * maxSurge is 0.
 */
final class ReplacedBeforeLeaving implements Guarantee {
    private final Downtime downtime;
    private Set<String> before = Set.of();

    ReplacedBeforeLeaving(Downtime downtime) {
        this.downtime = downtime;
    }

    @Override
    public void always(World world) {
        Set<String> leaving = new HashSet<>(new ClusterSettings(
                        world.elasticsearch().routing().allocation().settings(),
                        List.of(),
                        List.of(),
                        RecoveryRate.DEFAULT,
                        PartialResults.NONE)
                .draining());
        world.elasticsearch().votes().exclusions().stream()
                .map(VotingExclusion::nodeName)
                .forEach(leaving::add);
        if (leaving.equals(before)) {
            return;
        }
        Set<String> earlier = before;
        before = leaving;
        ElasticClusterSpec spec = world.resource().sized();
        boolean judged = world.isCalm()
                && world.isSpecSettled()
                && !spec.update().ignoreRules().contains(OverridableRule.ReplacementsNotJoined);
        if (judged) {
            leaving.stream()
                    .filter(n -> !earlier.contains(n))
                    .flatMap(n -> world.member(n).stream())
                    .forEach(n -> check(world, spec, n, leaving));
        }
    }

    private void check(World world, ElasticClusterSpec spec, EsNode node, Set<String> leaving) {
        int fewer = spec.update().maxSurge() == 0 ? 1 : 0;
        for (String role : node.roles()) {
            long left = Stream.concat(
                            world.elasticsearch().liveMembers().stream(),
                            downtime.processes()
                                    .filter(p -> world.member(p.name()).isEmpty()))
                    .filter(n -> n.serves(role) && !leaving.contains(n.name()))
                    .count();
            int wanted = DesiredNodes.of(spec, role);
            if (left < wanted - fewer) {
                throw broken(node, " begins to leave, and ", left, " of ", wanted, " nodes remain for the role ", role);
            }
        }
    }
}
