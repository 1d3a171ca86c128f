package dev.shardwright.kibana;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.kibana.plan.Finding;
import dev.shardwright.kibana.resources.KibanaObjects;
import dev.shardwright.kubernetes.KibanaNames;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.kubernetes.Ownership;
import dev.shardwright.kubernetes.apply.ServerSideApply;
import dev.shardwright.kubernetes.errors.ApiErrors;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The objects of a Kibana that have no owner, as backup tools and {@code --cascade=orphan} leave them. They are adopted only with
 * the consent of the user, because everyone who may write Secrets can prepare such objects.
 */
record KibanaOrphans(KibanaContext tools, Kibana kibana) {

    /** Adopts them. Returns why nothing else may be written now; empty if there are none. */
    Optional<Finding> adopt() {
        List<HasMetadata> orphans = find();
        if (orphans.isEmpty()) {
            return Optional.empty();
        }
        String names = orphans.stream()
                .map(object -> object.getKind() + " " + object.getMetadata().getName())
                .collect(Collectors.joining(", "));
        if (!Labels.isTrue(kibana, Labels.ADOPT_ORPHANS)) {
            return Optional.of(new Finding(
                    KibanaReason.NameTaken,
                    names
                            + ": already exists and is not owned by this Kibana. If an earlier Kibana of this name left it,"
                            + " take it over with the annotation " + Labels.ADOPT_ORPHANS + ": \"true\" on this Kibana."
                            + " Otherwise delete or rename it, or give the Kibana another name"));
        }
        try {
            if (!kibana.getSpec().paused()) {
                orphans.forEach(this::adopt);
            }
        } catch (KubernetesClientException e) {
            if (!ApiErrors.isConflict(e) && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                return Optional.of(new Finding(
                        KibanaReason.Rejected, ApiErrors.failure(names, e).message()));
            }
        }
        return Optional.of(new Finding(KibanaReason.Starting, "adopting " + names));
    }

    private List<HasMetadata> find() {
        String name = kibana.getMetadata().getName();
        return Stream.of(
                        cached(Secret.class, KibanaNames.user(name)),
                        cached(Secret.class, KibanaNames.authority(name)),
                        cached(Secret.class, KibanaNames.httpCertificates(name)),
                        cached(Secret.class, KibanaNames.config(name)),
                        cached(Service.class, KibanaNames.service(name)),
                        cached(Deployment.class, KibanaNames.deployment(name)))
                .flatMap(Optional::stream)
                .filter(object -> object.getMetadata().getOwnerReferences().isEmpty() && !object.isMarkedForDeletion())
                .filter(object -> object.getMetadata()
                        .getLabels()
                        .entrySet()
                        .containsAll(KibanaObjects.selector(kibana).entrySet()))
                .toList();
    }

    private Optional<HasMetadata> cached(Class<? extends HasMetadata> kind, String name) {
        return tools.objects()
                .get(kind, kibana.getMetadata().getNamespace(), name)
                .map(HasMetadata.class::cast);
    }

    /** The patch fails if the object is no longer the one in the cache. */
    private void adopt(HasMetadata orphan) {
        Map<String, Object> metadata = Map.of(
                "resourceVersion", orphan.getMetadata().getResourceVersion(),
                "ownerReferences", Ownership.metadata(kibana, "").build().getOwnerReferences(),
                "managedFields", managers(orphan));
        tools.client()
                .resource(orphan)
                .patch(ServerSideApply.MERGE, Serialization.asJson(Map.of("metadata", metadata)));
    }

    /**
     * The field managers, with the operator in place of the tool that has created the object again. Otherwise no apply could
     * remove a field: a volume would stay in the pod template, and the strategy for an upgrade would be refused. The client does not
     * read them, so the answer is read as plain JSON.
     */
    private List<JsonNode> managers(HasMetadata orphan) {
        String path = (orphan instanceof Deployment ? "/apis/" : "/api/") + orphan.getApiVersion() + "/namespaces/"
                + orphan.getMetadata().getNamespace() + "/" + orphan.getPlural() + "/"
                + orphan.getMetadata().getName();
        String json = Optional.ofNullable(tools.client().raw(path)).orElse("{}");
        List<JsonNode> managers = StreamSupport.stream(
                        Serialization.unmarshal(json, JsonNode.class)
                                .at("/metadata/managedFields")
                                .spliterator(),
                        false)
                .toList();
        if (managers.stream().noneMatch(entry -> entry.path("manager").asText().equals(Names.OPERATOR))) {
            managers.stream()
                    .filter(entry -> Stream.of("/f:spec/f:selector", "/f:type")
                            .anyMatch(field -> !entry.path("fieldsV1").at(field).isMissingNode()))
                    .findFirst()
                    .ifPresent(creator -> ((ObjectNode) creator)
                            .put("manager", Names.OPERATOR)
                            .put("operation", "Apply"));
        }
        return managers;
    }
}
