package dev.shardwright.kibana.plan.rules;

import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.kibana.KibanaSpec;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.pods.WorkloadTemplate;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import io.fabric8.kubernetes.api.model.Container;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what a podTemplate must not have. */
public final class PodTemplateRule {
    private static final String FIELD = "spec.podTemplate: ";

    private PodTemplateRule() {}

    /** The first problem of a pod template; empty if it has none. */
    public static Optional<ResourceFinding> problem(Map<String, Object> podTemplate) {
        return new WorkloadTemplate(podTemplate)
                .problem()
                .map(problem -> new ResourceFinding(KibanaReason.InvalidPodTemplate, FIELD + problem))
                .or(() -> SettingsRule.problemOfVariables("spec.podTemplate", variables(podTemplate)));
    }

    /** The environment variables for settings that an upgrade would remove. */
    public static Optional<ResourceFinding> problemOfUpgrade(
            Map<String, Object> podTemplate, ElasticVersion from, ElasticVersion to) {
        return SettingsRule.problemOfVariablesInUpgrade("spec.podTemplate", variables(podTemplate), from, to);
    }

    /** The image that a user has chosen, in the podTemplate or in spec.image. */
    public static Optional<String> ownImage(KibanaSpec spec) {
        return kibana(spec.podTemplate())
                .flatMap(container -> Stream.ofNullable(container.getImage()))
                .findFirst()
                .or(() -> Optional.ofNullable(spec.image()));
    }

    private static List<String> variables(Map<String, Object> podTemplate) {
        return kibana(podTemplate)
                .flatMap(container -> Stream.ofNullable(container.getEnv()).flatMap(List::stream))
                .flatMap(variable -> Stream.ofNullable(variable.getName()))
                .toList();
    }

    /** The container of Kibana; none if the template is not valid. */
    private static Stream<Container> kibana(Map<String, Object> podTemplate) {
        return new WorkloadTemplate(podTemplate)
                .containers()
                .filter(container -> KibanaNames.CONTAINER.equals(container.getName()));
    }
}
