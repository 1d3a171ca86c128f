package dev.shardwright.simulation.guarantee;

import dev.shardwright.api.OverridableRule;
import dev.shardwright.simulation.World;
import dev.shardwright.simulation.elasticsearch.EsNode;
import dev.shardwright.simulation.elasticsearch.Routing;

/** A removal is registered first, and no running node is stopped while a plugin still moves its work away. */
final class ShutdownPrepared implements Guarantee {
    @Override
    public void before(World world, TakeDown takeDown) {
        if ((takeDown.is(TakeDown.Kind.RESTART) || takeDown.is(TakeDown.Kind.REMOVE))
                && world.api().knowsShutdowns()) {
            takeDown.nodes().stream()
                    .flatMap(name -> world.member(name).stream())
                    .filter(node -> world.elasticsearch().isReady(node)
                            && world.stayingMembers().contains(node))
                    .forEach(node -> check(world, takeDown, node));
        }
    }

    private void check(World world, TakeDown takeDown, EsNode node) {
        Routing routing = world.elasticsearch().routing();
        if (takeDown.is(TakeDown.Kind.REMOVE)
                && wasListed(world, node)
                && !routing.shutdowns().containsKey(node.id())) {
            throw broken(node, " is removed without a registered shutdown");
        }
        boolean ignored =
                world.resource().live().getSpec().update().ignoreRules().contains(OverridableRule.ShutdownInProgress);
        if (!ignored && routing.registrations().arePluginsBusy(node.id())) {
            throw broken(node, " is stopped while its shutdown is in progress");
        }
    }

    /** A node that was down can join while its StatefulSet is scaled down. It has no work yet. */
    private static boolean wasListed(World world, EsNode node) {
        return world.guarantees().lastReconcile().stream()
                .flatMap(result -> result.plan().nodes().stream())
                .anyMatch(plan ->
                        plan.node().equals(node.name()) && plan.view().member().isPresent());
    }
}
