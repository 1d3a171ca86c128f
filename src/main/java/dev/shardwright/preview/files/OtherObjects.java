package dev.shardwright.preview.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.shardwright.preview.Loss;
import dev.shardwright.preview.Manifest;
import dev.shardwright.preview.ManifestSecret;
import dev.shardwright.preview.Placeholders;
import dev.shardwright.preview.ResourceId;
import dev.shardwright.preview.ResourceReport;
import dev.shardwright.preview.ResourceReportBuilder;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What changed objects of other products do to our resources. */
final class OtherObjects {
    private final List<Manifest> before;
    private final List<Manifest> after;
    private final List<Manifest> changed;

    OtherObjects(List<Manifest> before, List<Manifest> after) {
        this.before = before;
        this.after = after;
        this.changed = Manifest.changedOthers(before, after);
    }

    ResourceReport addTo(ResourceReport plain, Manifest manifest) {
        ResourceReport report = plain;
        JsonNode spec = manifest.json().path("spec");
        Set<String> variables = Placeholders.in(manifest.json());
        for (Manifest other : changed) {
            if (isDeletedNamespace(other, manifest.id().namespace())) {
                report = manifest.id().kind().equals("ElasticCluster")
                        ? ResourceReportBuilder.builder(report)
                                .notes(List.of())
                                .build()
                                .losing(List.of(
                                        new Loss(Loss.Of.volumes, "its Namespace is deleted, with all volume claims")))
                        : report.unknown("what is lost when its Namespace is deleted");
            } else if (variables.stream().anyMatch(name -> other.json().findValue(name) != null)) {
                report = report.unknown("the values of its placeholders: " + other.id() + " has changed");
            } else if (mayProvide(other, manifest, spec.path("auth"))
                    && before.stream().anyMatch(old -> old.id().equals(other.id()))) {
                report = report.losing(List.of(new Loss(
                        Loss.Of.access, "spec.auth: " + other.id() + " is changed or removed, so logins can end")));
            } else if (mayProvide(other, manifest, ofPods(manifest)) && !isCompared(other, manifest)) {
                report = report.unknown(
                        "whether pods restart: they do if the changed " + other.id() + " gives them other values");
            }
        }
        return ResourceReportBuilder.builder(report)
                .losses(report.losses().stream().distinct().toList())
                .unchecked(report.unchecked().stream().distinct().toList())
                .build();
    }

    private boolean isDeletedNamespace(Manifest other, String namespace) {
        return other.id().kind().equals("Namespace")
                && (namespace.isEmpty() || other.id().name().equals(namespace))
                && after.stream().noneMatch(kept -> kept.id().equals(other.id()));
    }

    /** The part of a spec whose Secrets can restart pods. */
    private static JsonNode ofPods(Manifest manifest) {
        return switch (manifest.id().kind()) {
            case "ElasticCluster" -> manifest.json().at("/spec/secureSettings");
            case "Kibana", "SnapshotRepository" -> manifest.json().path("spec");
            default -> MissingNode.getInstance();
        };
    }

    /** Many operators create a Secret that has the name of their resource, or one in its spec. */
    private static boolean mayProvide(Manifest other, Manifest user, JsonNode part) {
        String namespace = other.id().namespace();
        boolean isNear = namespace.isEmpty()
                || user.id().namespace().isEmpty()
                || namespace.equals(user.id().namespace());
        return isNear
                && secretNames(part).anyMatch(name -> other.secretName()
                        .map(name::equals)
                        .orElseGet(() -> other.id().kind().contains("Secret")
                                && other.json().toString().contains('"' + name + '"')));
    }

    private static Stream<String> secretNames(JsonNode part) {
        return Stream.concat(
                part.propertyStream()
                        .filter(field -> field.getKey().matches("secretName|.*SecretName"))
                        .map(field -> field.getValue().asText()),
                part.valueStream().flatMap(OtherObjects::secretNames));
    }

    /** Whether the plan for the pods has seen the values of a Secret. */
    private boolean isCompared(Manifest secret, Manifest user) {
        ResourceId cluster = new ResourceId(
                "ElasticCluster",
                user.id().namespace(),
                user.json().at("/spec/clusterRef/name").asText());
        return secret.isSecret()
                && ManifestSecret.read(secret).isPresent()
                && secret.id().namespace().equals(user.id().namespace())
                && after.stream()
                                .filter(other -> other.id().equals(secret.id()))
                                .count()
                        <= 1
                && (!user.id().kind().equals("SnapshotRepository")
                        || after.stream().anyMatch(other -> other.id().equals(cluster)));
    }
}
