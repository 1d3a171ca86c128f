package dev.shardwright.simulation.guarantee;

import dev.shardwright.api.ConditionType;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchStep;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.simulation.World;
import dev.shardwright.simulation.elasticsearch.EsNode;
import dev.shardwright.simulation.elasticsearch.SearchSettings;
import java.util.HashSet;
import java.util.Set;

/** From the restart of a node with shards until it is back, or the change is Stalled, a search is complete or fails. */
final class SearchesComplete implements Guarantee {
    private final Set<String> away = new HashSet<>();

    @Override
    public void before(World world, TakeDown takeDown) {
        if (!takeDown.is(TakeDown.Kind.RESTART) || world.api().hasHadFullHeap()) {
            return;
        }
        for (String name : takeDown.nodes()) {
            if (world.member(name)
                    .filter(world.elasticsearch()::isReady)
                    .filter(EsNode::holdsShards)
                    .isEmpty()) {
                continue;
            }
            if (settings(world).allowsPartialResults()) {
                throw broken(name, " is restarted while searches can succeed without its shards");
            }
            away.add(name);
        }
    }

    @Override
    public void after(World world, ReconcileResult result) {
        boolean hasEnded = Conditions.isTrue(result.cluster(), ConditionType.Stalled.name())
                || settings(world).allowsPartialResults();
        away.removeIf(name -> hasEnded
                || result.plan().nodes().stream()
                        .noneMatch(node -> node.node().equals(name)
                                && node.view().hasBeenMember()
                                && node.view().holdsShards()
                                && !node.isDone()
                                && node.intent() != Intent.Remove));
        boolean turnsOn = result.plan().elasticsearchSteps().stream()
                .anyMatch(step -> step instanceof ElasticsearchStep.TurnOffPartialResults change
                        && change.settings().isEmpty());
        for (var node : result.plan().nodes()) {
            if (turnsOn && away.contains(node.node()) && node.view().member().isEmpty()) {
                throw broken("partial results are allowed again before ", node.node(), " is back");
            }
        }
    }

    private static SearchSettings settings(World world) {
        return world.elasticsearch().routing().allocation().search();
    }
}
