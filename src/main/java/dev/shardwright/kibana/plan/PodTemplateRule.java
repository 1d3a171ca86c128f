package dev.shardwright.kibana.plan;

import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.cluster.resources.TemplateOverlay;
import dev.shardwright.kubernetes.KibanaNames;
import dev.shardwright.kubernetes.Names;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what a podTemplate must not have. */
public final class PodTemplateRule {
    private static final String FIELD = "spec.podTemplate: ";

    private PodTemplateRule() {}

    /** The first problem. */
    public static Optional<Finding> problem(Map<String, Object> podTemplate) {
        Optional<String> malformed = TemplateOverlay.problem(podTemplate);
        if (malformed.isPresent()) {
            return Optional.of(new Finding(KibanaReason.InvalidPodTemplate, FIELD + malformed.get()));
        }
        PodTemplateSpec template = TemplateOverlay.merge(new PodTemplateSpec(), podTemplate);
        Optional<String> label = Stream.ofNullable(template.getMetadata())
                .flatMap(metadata -> Stream.of(metadata.getLabels(), metadata.getAnnotations()))
                .flatMap(all -> Stream.ofNullable(all).flatMap(map -> map.keySet().stream()))
                .filter(key -> key.startsWith(Names.GROUP + "/"))
                .findFirst();
        if (label.isPresent()) {
            return Optional.of(new Finding(
                    KibanaReason.InvalidPodTemplate,
                    FIELD + "`" + label.get() + "` is set by the operator. Remove it"));
        }
        List<String> variables = Stream.ofNullable(template.getSpec())
                .flatMap(pod -> Stream.ofNullable(pod.getContainers()).flatMap(List::stream))
                .filter(container -> KibanaNames.CONTAINER.equals(container.getName()))
                .flatMap(container -> Stream.ofNullable(container.getEnv()).flatMap(List::stream))
                .map(EnvVar::getName)
                .toList();
        return SettingsRule.problemOfVariables("spec.podTemplate", variables);
    }
}
