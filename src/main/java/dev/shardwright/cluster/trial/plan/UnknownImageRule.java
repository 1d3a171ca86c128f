package dev.shardwright.cluster.trial.plan;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.resources.pod.ImageName;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;

/**
 * Finds a change of the image for which only a trial shows the version. A later version would upgrade the nodes without
 * the check and the snapshot, and that cannot be undone. A change of spec.version has both.
 */
final class UnknownImageRule {
    private UnknownImageRule() {}

    /**
     * The image that the pool would get; empty if it stays, or if its name shows the version. A pool without a StatefulSet
     * is compared with all others, so a new cluster has no such image.
     */
    static Optional<String> of(ElasticClusterSpec spec, NodePool pool, Observation seen) {
        List<StatefulSet> sets = seen.statefulSet(pool.name()).map(List::of).orElseGet(seen::statefulSets);
        boolean isUnknown = !sets.isEmpty()
                && sets.stream().allMatch(set -> of(spec, pool, set.getSpec().getTemplate())
                        .isPresent());
        return isUnknown ? ImageName.ownOf(spec, pool) : Optional.empty();
    }

    /** @param deployed the template that a StatefulSet has */
    static Optional<String> of(ElasticClusterSpec spec, NodePool pool, PodTemplateSpec deployed) {
        Optional<String> own = ImageName.ownOf(spec, pool);
        if (own.isEmpty() || !spec.version().equals(Observation.versionOf(deployed.getMetadata()))) {
            return Optional.empty();
        }
        ImageName image = ImageName.of(own.get());
        boolean stays = ImageName.in(deployed.getSpec())
                .map(ImageName::of)
                .filter(before -> before.equals(image)
                        || (!image.digest().isEmpty() && image.digest().equals(before.digest())))
                .isPresent();
        return stays || image.has(spec.version()) ? Optional.empty() : own;
    }
}
