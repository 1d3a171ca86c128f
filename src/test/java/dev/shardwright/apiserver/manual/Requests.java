package dev.shardwright.apiserver.manual;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.apiserver.ApiServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.util.HashSet;
import java.util.Set;

/** Writes as a dry run, with the strict validation that kubectl asks for. A refusal is a {@link Mistake}. */
final class Requests {
    private static final String DRY_RUN = "?fieldValidation=Strict&dryRun=All";
    private static final String JSON = "application/json";

    private final KubernetesClient client;
    private final String emptyNamespace;
    private final String namespaceOfExamples;
    private final Set<String> storedKinds = new HashSet<>();

    Requests(ApiServer server) {
        client = server.client();
        emptyNamespace = server.newNamespace();
        namespaceOfExamples = server.newNamespace();
    }

    void tryToCreate(ServedKind kind, JsonNode manifest) {
        ObjectNode copy = manifest.deepCopy();
        copy.withObjectProperty("metadata").remove("namespace");
        send("POST", kind.collection(emptyNamespace) + DRY_RUN, JSON, copy);
    }

    void tryToPatch(ServedKind kind, JsonNode example, JsonNode patch) {
        String collection = kind.collection(namespaceOfExamples);
        if (storedKinds.add(kind.name())) {
            send("POST", collection, JSON, example);
        }
        String type = patch.isArray() ? "application/json-patch+json" : "application/merge-patch+json";
        send("PATCH", collection + "/" + example.at("/metadata/name").asText() + DRY_RUN, type, patch);
    }

    private void send(String method, String path, String type, JsonNode body) {
        HttpClient http = client.getHttpClient();
        HttpRequest request = http.newHttpRequestBuilder()
                .uri(client.getMasterUrl() + path.substring(1))
                .method(method, type, body.toString())
                .build();
        HttpResponse<String> answer = http.sendAsync(request, String.class).join();
        if (!answer.isSuccessful()) {
            throw new Mistake(Manifests.documents(answer.body())
                    .getFirst()
                    .path("message")
                    .asText());
        }
    }
}
