package dev.shardwright.simulation.guarantee;

import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.elasticsearch.ElasticsearchStep;
import dev.shardwright.simulation.World;
import io.fabric8.kubernetes.api.model.HasMetadata;

/** While the cluster is paused, the operator writes nothing, and only removes its own shutdown registrations. */
final class NoWritesWhilePaused implements Guarantee {
    @Override
    public void writes(World world, HasMetadata object) {
        if (world.resource().live().getSpec().paused() && world.isSpecSeen()) {
            throw broken(
                    object.getKind(), " ", object.getMetadata().getName(), " is written while the cluster is paused");
        }
    }

    @Override
    public void after(World world, ReconcileResult result) {
        for (ElasticsearchStep step : result.plan().elasticsearchSteps()) {
            if (result.cluster().getSpec().paused() && !(step instanceof ElasticsearchStep.ForgetShutdown)) {
                throw broken(step, " is requested while the cluster is paused");
            }
        }
    }
}
