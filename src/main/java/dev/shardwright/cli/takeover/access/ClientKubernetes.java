package dev.shardwright.cli.takeover.access;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.util.Json;
import dev.shardwright.cli.kubeconfig.JsonRequests;
import dev.shardwright.cli.kubeconfig.JsonRequests.Resources;
import dev.shardwright.cli.takeover.objects.Edits;
import dev.shardwright.cli.takeover.objects.HelmReleases;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.Metadata;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The API server of a kubeconfig. */
public final class ClientKubernetes implements Kubernetes {
    private final JsonRequests requests;
    private final String namespace;

    public ClientKubernetes(KubernetesClient client, String namespace) {
        requests = new JsonRequests(
                client, Duration.ofMillis(client.getConfiguration().getRequestTimeout()));
        this.namespace = namespace;
    }

    @Override
    public String namespace() {
        return namespace;
    }

    @Override
    public <T extends HasMetadata> List<T> list(Kind<T> kind) {
        return list(kind, resources(kind));
    }

    private <T extends HasMetadata> List<T> list(Kind<T> kind, Resources place) {
        String fields = kind == Kind.SECRET ? "type!=helm.sh/release.v1" : "";
        try {
            return call(() -> requests.list(place, "", fields)).stream()
                    .map(kind::read)
                    .toList();
        } catch (KubernetesFailure e) {
            // RBAC refuses a request before the server looks for the kind.
            if (e.isForbidden() && !isInstalled(place)) {
                return List.of();
            }
            throw e;
        }
    }

    @Override
    public Kubernetes in(String other) {
        return new ClientKubernetes(requests.client(), other);
    }

    @Override
    public <T extends HasMetadata> Optional<List<T>> listEverywhere(Kind<T> kind) {
        try {
            return Optional.of(list(kind, new Resources(kind.apiVersion(), kind.plural(), "")));
        } catch (KubernetesFailure e) {
            if (e.isForbidden()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private boolean isInstalled(Resources kind) {
        return call(() -> requests.get(kind.groupPath()))
                .filter(group ->
                        group.path("resources").findValuesAsText("name").contains(kind.plural()))
                .isPresent();
    }

    @Override
    public List<Secret> helmRecords(String release) {
        String labels = HelmReleases.labels(release).entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(","));
        return call(() -> objects(Secret.class, namespace, labels, ""));
    }

    @Override
    public Optional<String> lastWarning(HasMetadata object) {
        try {
            return objects(Event.class, namespace, "", "type=Warning,involvedObject.uid=" + Metadata.uid(object))
                    .stream()
                    .max(Comparator.comparing(ClientKubernetes::time))
                    .map(event -> event.getReason() + ", " + event.getMessage());
        } catch (KubernetesClientException e) {
            return Optional.empty();
        }
    }

    private static String time(Event event) {
        return Objects.requireNonNullElse(
                event.getLastTimestamp(), event.getMetadata().getCreationTimestamp());
    }

    @Override
    public <T extends HasMetadata> Optional<T> get(Kind<T> kind, String name) {
        return call(() -> requests.get(resources(kind).path(name))).map(kind::read);
    }

    @Override
    public void write(HasMetadata object) {
        if (Metadata.version(object).isEmpty()) {
            create(object, "");
            return;
        }
        JsonNode stored = call(() -> requests.get(path(object)))
                .filter(found -> found.at("/metadata/resourceVersion").asText().equals(Metadata.version(object)))
                .orElseThrow(() -> KubernetesFailure.outdated(object));
        send("PUT", path(object), Edits.applied(stored, object));
    }

    @Override
    public void tryCreate(HasMetadata object) {
        create(object, "?dryRun=All&fieldValidation=Strict");
    }

    private void create(HasMetadata object, String query) {
        JsonNode document = Json.tree(object);
        // The path decides the namespace, whichever a manifest names.
        document.withObject("/metadata").remove("namespace");
        send("POST", resources(Kind.of(object)).path() + query, document);
    }

    @Override
    public void delete(HasMetadata object) {
        DeleteOptions options = new DeleteOptionsBuilder()
                .withNewPreconditions(Metadata.version(object), null)
                .withPropagationPolicy("Background")
                .build();
        try {
            send("DELETE", path(object), Json.tree(options));
        } catch (KubernetesFailure e) {
            if (!e.isNotFound()) {
                throw e;
            }
        }
    }

    @Override
    public boolean may(String verb, Kind<?> kind, String subresource) {
        SelfSubjectAccessReview review = new SelfSubjectAccessReviewBuilder()
                .withNewSpec()
                .withNewResourceAttributes()
                .withVerb(verb)
                .withGroup(kind.group())
                .withResource(kind.plural())
                .withSubresource(subresource)
                .withNamespace(resources(kind).namespace())
                .endResourceAttributes()
                .endSpec()
                .build();
        return send("POST", Resources.of(SelfSubjectAccessReview.class, "").path(), Json.tree(review))
                .at("/status/allowed")
                .asBoolean();
    }

    @Override
    public Optional<Boolean> hasOperator() {
        try {
            return Optional.of(objects(Lease.class, "", "", "metadata.name=shardwright-operator").stream()
                    .map(lease -> lease.getSpec().getHolderIdentity())
                    .anyMatch(holder -> holder != null && !holder.isEmpty()));
        } catch (KubernetesClientException e) {
            return Optional.empty();
        }
    }

    private <T extends HasMetadata> List<T> objects(Class<T> type, String place, String labels, String fields) {
        return requests.list(Resources.of(type, place), labels, fields).stream()
                .map(document -> requests.client().getKubernetesSerialization().convertValue(document, type))
                .toList();
    }

    private Resources resources(Kind<?> kind) {
        return new Resources(kind.apiVersion(), kind.plural(), kind.isNamespaced() ? namespace : "");
    }

    private String path(HasMetadata object) {
        if (Metadata.name(object).isEmpty()) {
            throw new IllegalArgumentException("without a name, the path would be that of all objects of the kind");
        }
        return resources(Kind.of(object)).path(Metadata.name(object));
    }

    private JsonNode send(String method, String path, JsonNode body) {
        return call(() -> requests.send(method, path, JsonRequests.JSON, body));
    }

    private static <T> T call(Supplier<T> request) {
        try {
            return request.get();
        } catch (KubernetesClientException e) {
            throw new KubernetesFailure(e.getCode(), e.getStatus().getMessage());
        }
    }
}
