package dev.shardwright.cluster.plan.objects;

import dev.shardwright.api.CommonMetadata;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.SpecMetadata;
import dev.shardwright.cluster.plan.context.PlanContext;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the changes of the labels and annotations that existing pods and volume claims have from the spec. */
public final class MetadataPlanner {
    private MetadataPlanner() {}

    /** @param others the other actions of this plan: an object that one of them changes or deletes is changed later */
    public static List<KubernetesAction> plan(PlanContext s, List<KubernetesAction> others) {
        Set<String> busy = others.stream()
                .flatMap(MetadataPlanner::object)
                .map(Names::withKind)
                .collect(Collectors.toSet());
        return Stream.concat(s.seen().pods().stream(), s.seen().claims().stream())
                .filter(object ->
                        object.getMetadata().getDeletionTimestamp() == null && !busy.contains(Names.withKind(object)))
                .flatMap(object ->
                        wanted(s.cluster().getSpec(), object)
                                .flatMap(wanted -> SpecMetadata.change(wanted, object))
                                .stream()
                                .map(change -> new KubernetesAction.ChangeMetadata(object, change)))
                .map(KubernetesAction.class::cast)
                .toList();
    }

    /** Empty for a claim whose pool has left the spec: it keeps what it has, because it can still hold data. */
    private static Optional<CommonMetadata> wanted(ElasticClusterSpec spec, HasMetadata object) {
        return object instanceof Pod
                ? Optional.of(spec.metadata())
                : spec.pool(Labels.pool(object)).map(pool -> SpecMetadata.ofClaims(spec, pool));
    }

    private static Stream<HasMetadata> object(KubernetesAction action) {
        return switch (action) {
            case KubernetesAction.ReplacePod replace -> Stream.of(replace.pod());
            case KubernetesAction.UpdateClaim(var before, var desired) -> Stream.of(before);
            case KubernetesAction.UntrackClaim(var claim) -> Stream.of(claim);
            case KubernetesAction.ChangeAttributesClass(var claim, var name) -> Stream.of(claim);
            case KubernetesAction.ChangeMetadata(var object, var change) -> Stream.of(object);
            default -> Stream.of();
        };
    }
}
