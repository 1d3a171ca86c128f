package dev.shardwright.cli.preview.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.kubernetes.errors.Rejection;
import dev.shardwright.cli.kubeconfig.JsonRequests;
import dev.shardwright.cli.kubeconfig.JsonRequests.Resources;
import dev.shardwright.cli.preview.PreviewFailedException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.Serial;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The requests of a preview to Kubernetes: reads and dry runs. It has no method that changes anything. */
final class ApiServer {
    private static final String MERGE = "application/merge-patch+json";
    private static final String APPLY = "application/apply-patch+yaml";
    private static final String DRY_RUN = "?dryRun=All&fieldValidation=Strict";
    private static final Pattern NO_RIGHT = Pattern.compile("cannot (create|patch|update) resource");

    private final KubernetesClient client;
    private final JsonRequests requests;

    ApiServer(KubernetesClient client) {
        this.client = client;
        requests = new JsonRequests(client, Duration.ofSeconds(40));
    }

    /** The user lacks a right. The message names it, for example "you may not get secrets". */
    static final class DeniedException extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1;

        DeniedException(String verb, String resource) {
            super("you may not " + verb + " " + resource);
        }
    }

    /**
     * Reads an object; empty if the object, its namespace or its CRD does not exist. It can throw a
     * {@link DeniedException}.
     */
    Optional<ObjectNode> get(Resources kind, String name) {
        return read("get", kind, () -> requests.get(kind.path(name)));
    }

    <T extends HasMetadata> Optional<T> get(Class<T> kind, String namespace, String name) {
        return get(Resources.of(kind, namespace), name).map(json -> typed(json, kind));
    }

    /** Can throw a {@link DeniedException}. */
    List<ObjectNode> list(Class<? extends HasMetadata> kind, String namespace, String labels) {
        Resources resources = Resources.of(kind, namespace);
        return read("list", resources, () -> requests.list(resources, labels, ""));
    }

    <T extends HasMetadata> List<T> objects(Class<T> kind, String namespace, String labels) {
        return list(kind, namespace, labels).stream()
                .map(json -> typed(json, kind))
                .toList();
    }

    /** Throws a {@link DeniedException} if a port-forward would be refused. With the right, this request is incomplete. */
    void requirePortForward(String namespace, String pod) {
        String path = Resources.of(Pod.class, namespace).path(pod) + "/portforward";
        try {
            requests.get(path);
        } catch (KubernetesClientException e) {
            requireAccess(e);
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                throw new DeniedException("get and create", "pods/portforward");
            }
        }
    }

    /** Like the other dry runs, it throws a {@link DeniedException}, or a KubernetesClientException with the refusal. */
    ObjectNode tryCreate(Resources kind, JsonNode object) {
        return dryRun("create", kind, () -> requests.send("POST", kind.path() + DRY_RUN, JsonRequests.JSON, object));
    }

    ObjectNode tryMerge(Resources kind, String name, JsonNode patch) {
        return dryRun("patch", kind, () -> requests.send("PATCH", kind.path(name) + DRY_RUN, MERGE, patch));
    }

    /** With force, as Flux and Argo CD apply. */
    ObjectNode tryApply(Resources kind, String name, JsonNode object, String manager) {
        String path = kind.path(name) + DRY_RUN + "&force=true&fieldManager=" + JsonRequests.encoded(manager);
        return dryRun("patch", kind, () -> requests.send("PATCH", path, APPLY, object));
    }

    <T> T typed(JsonNode json, Class<T> kind) {
        return client.getKubernetesSerialization().unmarshal(json.toString(), kind);
    }

    ObjectNode json(Object object) {
        return client.getKubernetesSerialization().convertValue(object, ObjectNode.class);
    }

    private <T> T read(String verb, Resources kind, Supplier<T> request) {
        try {
            return request.get();
        } catch (KubernetesClientException e) {
            requireAccess(e);
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                throw new DeniedException(verb, kind.plural());
            }
            throw new PreviewFailedException(
                    "Kubernetes cannot " + verb + " " + kind.plural() + ": " + Rejection.message(e));
        }
    }

    /** Admission answers with 403 too, and that is a result. */
    private ObjectNode dryRun(String verb, Resources kind, Supplier<ObjectNode> request) {
        try {
            return request.get();
        } catch (KubernetesClientException e) {
            requireAccess(e);
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
                    && NO_RIGHT.matcher(Rejection.message(e)).find()) {
                throw new DeniedException(verb, kind.plural());
            }
            throw e;
        }
    }

    /** Ends the preview if the API server has not answered, or does not know the user. */
    private void requireAccess(KubernetesClientException failure) {
        if (failure.getCode() == 0) {
            throw new PreviewFailedException(failure.getStatus().getMessage());
        }
        if (failure.getCode() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            throw new PreviewFailedException(
                    client.getMasterUrl() + " does not accept the credentials in the kubeconfig: log in again");
        }
    }
}
