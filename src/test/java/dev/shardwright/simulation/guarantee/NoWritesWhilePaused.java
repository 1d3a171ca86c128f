package dev.shardwright.simulation.guarantee;

import dev.shardwright.base.elasticsearch.cluster.ElasticsearchStep;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.simulation.World;
import dev.shardwright.simulation.operator.SimResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;

/**
 * While the cluster is paused, the operator only removes its own shutdown registrations, search settings and trial pods, and keeps current what evictions and new hosts
 * need: the disruption budgets and the zones of the hosts.
 */
final class NoWritesWhilePaused implements Guarantee {
    @Override
    public void writes(World world, HasMetadata object) {
        boolean keptCurrent = world.store()
                        .get(object.getClass(), object.getMetadata().getName())
                        .isPresent()
                && (object instanceof PodDisruptionBudget
                        || Labels.label(object, Labels.TRIAL_OF).isPresent()
                        || object.getMetadata().getName().equals(Names.zones(SimResource.NAME)));
        if (!keptCurrent && world.resource().live().getSpec().paused() && world.isSpecSeen()) {
            throw broken(
                    object.getKind(), " ", object.getMetadata().getName(), " is written while the cluster is paused");
        }
    }

    @Override
    public void after(World world, ReconcileResult result) {
        for (ElasticsearchStep step : result.plan().elasticsearchSteps()) {
            boolean removes = step instanceof ElasticsearchStep.ForgetShutdown
                    || (step instanceof ElasticsearchStep.TurnOffPartialResults off
                            && off.settings().isEmpty());
            if (result.cluster().getSpec().paused() && !removes) {
                throw broken(step, " is requested while the cluster is paused");
            }
        }
    }
}
