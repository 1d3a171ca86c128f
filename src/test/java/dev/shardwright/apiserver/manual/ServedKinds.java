package dev.shardwright.apiserver.manual;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds kinds by the names that kubectl accepts. */
final class ServedKinds {
    static final String OURS = "shardwright.dev/v1alpha1";

    private static final List<String> API_VERSIONS = List.of(
            OURS,
            "v1",
            "apps/v1",
            "batch/v1",
            "policy/v1",
            "coordination.k8s.io/v1",
            "discovery.k8s.io/v1",
            "networking.k8s.io/v1",
            "storage.k8s.io/v1",
            "scheduling.k8s.io/v1",
            "rbac.authorization.k8s.io/v1",
            "apiextensions.k8s.io/v1");

    /** The API server of the tests does not have the CRDs of these projects. */
    private static final Pattern OF_OTHER_PROJECTS =
            Pattern.compile("applications?|elasticsearch|podmonitor|prometheusrule"
                    + "|.*\\b(k8s\\.elastic\\.co|cert-manager\\.io|strimzi\\.io|fluxcd\\.io|argoproj\\.io"
                    + "|kustomize\\.config\\.k8s\\.io|gateway\\.networking\\.k8s\\.io)");

    private final KubernetesClient client;
    private final Map<String, List<APIResource>> resources = new LinkedHashMap<>();
    private final Map<String, JsonNode> components = new HashMap<>();

    ServedKinds(KubernetesClient client) {
        this.client = client;
        for (String apiVersion : API_VERSIONS) {
            resources.put(
                    apiVersion,
                    client.getApiResources(apiVersion).getResources().stream()
                            .filter(resource -> !resource.getName().contains("/"))
                            .toList());
        }
    }

    static String pathOf(String apiVersion) {
        return (apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion;
    }

    /** The kind with this name, such as esc or snapshots.shardwright.dev. It is empty for a kind of another project. */
    Optional<ServedKind> named(String name) {
        String wanted = name.toLowerCase(Locale.ROOT);
        if (OF_OTHER_PROJECTS.matcher(wanted).matches()) {
            return Optional.empty();
        }
        for (String apiVersion : API_VERSIONS) {
            String withoutGroup = wanted.replace("." + groupOf(apiVersion), "");
            for (APIResource resource : resources.get(apiVersion)) {
                if (namesOf(resource).contains(withoutGroup)) {
                    return Optional.of(new ServedKind(
                            apiVersion,
                            resource.getKind(),
                            resource.getName(),
                            resource.getNamespaced(),
                            components.computeIfAbsent(apiVersion, this::readComponents)));
                }
            }
        }
        throw new Mistake("the API server has no kind " + name);
    }

    /** The kind of a manifest. It is empty for a kind of another project. */
    Optional<ServedKind> of(JsonNode manifest) {
        String apiVersion = manifest.path("apiVersion").asText(OURS);
        String kind = manifest.path("kind").asText();
        return named(apiVersion.contains("/") ? kind + "." + groupOf(apiVersion) : kind);
    }

    private static String groupOf(String apiVersion) {
        return apiVersion.replaceFirst("/.*", "");
    }

    private static List<String> namesOf(APIResource resource) {
        List<String> names = new ArrayList<>(resource.getShortNames());
        names.add(resource.getName());
        names.add(resource.getKind().toLowerCase(Locale.ROOT));
        return names;
    }

    /** The API server publishes the schema of a CRD a moment after it has begun to serve the kind. */
    private JsonNode readComponents(String apiVersion) {
        String document = await().dontCatchUncaughtExceptions()
                .atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .until(() -> client.raw("/openapi/v3" + pathOf(apiVersion)), text -> hasAllKinds(text, apiVersion));
        try {
            return new ObjectMapper().readTree(document).at("/components/schemas");
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the OpenAPI document of " + apiVersion + " is not JSON", e);
        }
    }

    private boolean hasAllKinds(String document, String apiVersion) {
        return document != null
                && resources.get(apiVersion).stream()
                        .allMatch(resource -> document.contains("." + resource.getKind() + "\""));
    }
}
