package dev.shardwright.simulation.guarantee;

import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.base.elasticsearch.cluster.ClusterSettings;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.simulation.World;
import dev.shardwright.simulation.elasticsearch.EsNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Each node has one intent. A running node that is being drained or removed is never restarted. */
final class OneIntent implements Guarantee {
    private final List<String> restarted = new ArrayList<>();

    @Override
    public void before(World world, TakeDown takeDown) {
        if (!takeDown.is(TakeDown.Kind.RESTART)) {
            return;
        }
        takeDown.nodes().stream()
                .filter(n -> world.elasticsearch().process(n).isPresent())
                .forEach(restarted::add);
        Set<String> draining = new ClusterSettings(
                        world.elasticsearch().routing().allocation().settings(),
                        List.of(),
                        List.of(),
                        RecoveryRate.DEFAULT,
                        PartialResults.NONE)
                .draining();
        takeDown.nodes().stream()
                .flatMap(n -> world.member(n).map(EsNode::name).stream())
                .filter(draining::contains)
                .forEach(n -> {
                    throw broken(n, " is restarted while it is drained");
                });
    }

    @Override
    public void after(World world, ReconcileResult result) {
        Set<String> names = new HashSet<>();
        for (NodePlan node : result.plan().nodes()) {
            if (!names.add(node.node())) {
                throw broken("two intents for ", node.node());
            }
            if (node.intent() == Intent.Remove && restarted.contains(node.node())) {
                throw broken(node.node(), " is to be removed and was restarted");
            }
        }
        restarted.clear();
    }
}
