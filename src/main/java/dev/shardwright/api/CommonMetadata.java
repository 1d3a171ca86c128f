package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;

/** Labels and annotations that several objects have in common. */
@ValidationRule(
        value = CommonMetadata.NO_OWN_LABEL,
        message = "metadata." + CommonMetadata.NO_OWN_LABEL_MESSAGE,
        fieldPath = ".labels")
@ValidationRule(
        value = "!has(self.annotations) || self.annotations.all(k, !k.startsWith('shardwright.dev/'))",
        message = "metadata.annotations: the operator sets all annotations of shardwright.dev: use another key",
        fieldPath = ".annotations")
@ValidationRule(
        value = "!has(self.labels) || self.labels.all(k,"
                + " self.labels[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))",
        message = "metadata.labels: a value must contain only letters, digits, -, _ and ., and begin and end with a"
                + " letter or digit",
        fieldPath = ".labels")
public record CommonMetadata(
        @Reported(Reported.As.ALL) @JsonPropertyDescription("Labels, for example team: search.")
        Map<String, String> labels,

        @Reported(Reported.As.ANNOTATIONS)
        @JsonPropertyDescription("Annotations, for example example.com/cost-center: \"4711\".")
        Map<String, String> annotations) {

    static final String NO_OWN_LABEL = "!has(self.labels) || self.labels.all(k, !k.startsWith('shardwright.dev/')"
            + " && !(k in ['app.kubernetes.io/name', 'app.kubernetes.io/instance',"
            + " 'app.kubernetes.io/managed-by']))";

    static final String NO_OWN_LABEL_MESSAGE = "labels: the operator sets app.kubernetes.io/name, instance and"
            + " managed-by, and all labels of shardwright.dev: use another key";

    public CommonMetadata {
        labels = Copies.of(labels);
        annotations = Copies.of(annotations);
    }
}
