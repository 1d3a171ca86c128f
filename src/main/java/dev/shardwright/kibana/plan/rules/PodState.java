package dev.shardwright.kibana.plan.rules;

import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * A pod of Kibana.
 *
 * @param revision the revision of its configuration
 * @param ready whether it answers requests
 * @param running whether the process of Kibana runs, ready or not
 * @param leaving whether it is being deleted. It can still answer requests
 * @param problem why it does not start
 * @param readySince when it became ready
 * @param activity what it does while it is not ready, for the message about a long wait
 */
public record PodState(
        Optional<ElasticVersion> version,
        String revision,
        boolean ready,
        boolean running,
        boolean leaving,
        Optional<ResourceFinding> problem,
        Optional<Instant> readySince,
        Message activity) {

    public static PodState of(Pod pod, Instant now) {
        Map<String, String> annotations =
                Optional.ofNullable(pod.getMetadata().getAnnotations()).orElse(Map.of());
        PodProblem problem = new PodProblem(pod, now);
        boolean leaving = pod.getMetadata().getDeletionTimestamp() != null;
        Optional<PodCondition> ready = problem.condition("Ready").filter(c -> "True".equals(c.getStatus()) && !leaving);
        return new PodState(
                ElasticVersion.parse(annotations.get(Labels.VERSION)),
                annotations.getOrDefault(Labels.REVISION, ""),
                ready.isPresent(),
                problem.isRunning(),
                leaving,
                ready.isPresent() || leaving ? Optional.empty() : problem.find(),
                ready.flatMap(c -> Timestamps.parse(c.getLastTransitionTime())),
                problem.activity());
    }
}
