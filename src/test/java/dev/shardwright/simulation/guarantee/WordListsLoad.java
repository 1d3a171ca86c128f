package dev.shardwright.simulation.guarantee;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.simulation.World;

/** A node with shards is not restarted into a pod that has a broken word list. */
public final class WordListsLoad implements Guarantee {
    /** The name of a ConfigMap with a file that each index needs, and that is not valid. */
    public static final String BROKEN = "broken-words";

    public static boolean isBrokenIn(NodePool pool) {
        return pool.podTemplate().toString().contains(BROKEN);
    }

    @Override
    public void before(World world, TakeDown takeDown) {
        if (!takeDown.is(TakeDown.Kind.RESTART)) {
            return;
        }
        ElasticCluster cluster = world.resource().live();
        for (String node : takeDown.nodes()) {
            boolean getsIt = cluster.getSpec().nodePools().stream()
                    .filter(WordListsLoad::isBrokenIn)
                    .anyMatch(pool -> node.startsWith(
                            Names.statefulSet(cluster.getMetadata().getName(), pool.name())));
            boolean hasShards = world.member(node).stream()
                    .anyMatch(member -> world.elasticsearch().routing().shards().stream()
                            .flatMap(shard -> shard.copies().stream())
                            .anyMatch(copy -> copy.isOn(member)));
            if (getsIt && hasShards) {
                throw broken(node, " is restarted with a word list that its indices cannot load");
            }
        }
    }
}
