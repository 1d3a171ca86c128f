package dev.shardwright.cli.preview.files;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.cli.preview.explain.Forecast;
import dev.shardwright.cli.preview.explain.RestartCauses;
import dev.shardwright.cli.validation.SuppliedSecrets;
import dev.shardwright.cli.validation.SuppliedSecrets.Keystore;
import dev.shardwright.cluster.EffectiveSpec;
import dev.shardwright.cluster.identity.NodeIdentities;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.volumes.VolumeSizes;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the planner decides for the manifest of a cluster.
 *
 * @param effective the cluster with what the operator adds to its spec
 * @param problems why the operator would not apply the spec
 * @param shrunk a volume that cannot become smaller. It does not stop the other changes
 */
record FilePlan(
        FileKeystore source,
        ElasticCluster effective,
        NodeIdentities identities,
        Keystore keystore,
        Forecast forecast,
        List<Problem> problems,
        Optional<Problem> shrunk) {

    /** The other problems of a plan are about things that files do not have, such as the health of the cluster. */
    private static final Set<ConditionReason> OF_SPEC =
            Set.of(ConditionReason.InvalidSpec, ConditionReason.InvalidPodTemplate);

    static FilePlan ofNew(FileKeystore source, Instant now) {
        return of(source, null, RunningCluster.nothing(), Optional.empty(), now);
    }

    /** For a cluster that has formed, to which the rules for new ones do not apply. */
    static FilePlan ofExisting(FileKeystore source, Instant now) {
        return of(source, RunningCluster.status(source.cluster()), RunningCluster.nothing(), Optional.empty(), now);
    }

    /** The plan for another manifest, when the result of this one runs. */
    FilePlan followedBy(FileKeystore next, Instant now) {
        Observation running = RunningCluster.of(effective, keystore.generation());
        return of(next, RunningCluster.status(effective), running, keystore.secret(), now);
    }

    private static FilePlan of(
            FileKeystore source, ElasticClusterStatus status, Observation found, Optional<Secret> stored, Instant now) {
        ElasticCluster asked = new ElasticCluster();
        asked.setMetadata(source.cluster().getMetadata());
        asked.setSpec(source.cluster().getSpec());
        asked.setStatus(status);
        EffectiveSpec.Draft draft = EffectiveSpec.draft(asked, source.repositories(), found);
        Keystore keystore = source.after(stored, found, now);
        Forecast.Keystore planned = new Forecast.Keystore(keystore.generation(), Optional.empty(), List.of());
        Forecast forecast = Forecast.of(draft, found, planned, now);

        List<Problem> problems = new ArrayList<>();
        forecast.plan().problems().stream()
                .filter(problem -> OF_SPEC.contains(problem.reason()))
                .forEach(problems::add);
        problems.addAll(keystore.problems());
        problems.addAll(new SuppliedSecrets(asked, source.secrets(), now).problems());
        List<NodePlan> nodes = forecast.plan().nodes();
        Optional<Problem> shrunk = VolumeSizes.shrunk(forecast.cluster(), forecast.seen(), nodes);
        return new FilePlan(source, forecast.cluster(), draft.identities(), keystore, forecast, problems, shrunk);
    }

    RestartCauses.Sources sources() {
        return new RestartCauses.Sources(source.cluster().getSpec(), source.repositories(), identities);
    }
}
