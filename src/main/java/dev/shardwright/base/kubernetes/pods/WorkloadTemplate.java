package dev.shardwright.base.kubernetes.pods;

import dev.shardwright.base.kubernetes.Names;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A user's podTemplate for the pods of a Deployment or a Job. */
public record WorkloadTemplate(Map<String, Object> overlay) {

    /** Why no workload can have it; empty if it is valid. */
    public Optional<String> problem() {
        return TemplateOverlay.problem(overlay).or(() -> Stream.ofNullable(alone().getMetadata())
                .flatMap(metadata -> Stream.of(metadata.getLabels(), metadata.getAnnotations()))
                .flatMap(all -> Stream.ofNullable(all).flatMap(map -> map.keySet().stream()))
                .filter(key -> key.startsWith(Names.GROUP + "/"))
                .findFirst()
                .map(WorkloadTemplate::isOwned));
    }

    /** The message for something that the user must not set. */
    public static String isOwned(String name) {
        return "`" + name + "` is set by the operator. Remove it";
    }

    /** The containers that it changes or adds; none if it is malformed. */
    public Stream<Container> containers() {
        if (TemplateOverlay.problem(overlay).isPresent()) {
            return Stream.empty();
        }
        return Stream.ofNullable(alone().getSpec()).flatMap(pod -> UserContainers.each(pod.getContainers()));
    }

    /** The merged template. It keeps the operator's labels and annotations, by which the pods are found. */
    public PodTemplateSpec mergeInto(PodTemplateSpec own) {
        return new PodTemplateSpecBuilder(UserContainers.complete(own, TemplateOverlay.merge(own, overlay)))
                .editMetadata()
                .addToLabels(own.getMetadata().getLabels())
                .addToAnnotations(own.getMetadata().getAnnotations())
                .endMetadata()
                .build();
    }

    private PodTemplateSpec alone() {
        return TemplateOverlay.merge(new PodTemplateSpec(), overlay);
    }
}
