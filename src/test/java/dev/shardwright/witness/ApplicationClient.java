package dev.shardwright.witness;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClient;

/** The client of the witness, for requests of a test. It has only the Secret of an ElasticUser, and reads it each time. */
public record ApplicationClient(KubernetesClient client, String namespace, String user) {
    /** The body of a successful answer. An empty body stands for none. */
    public JsonNode send(String method, String path, String body) {
        Kubernetes kubernetes = new Kubernetes(client);
        return Service.ofUser(kubernetes, kubernetes.get("ElasticUser", namespace, user))
                .ask(node -> node.send(method, path, body).accepted(method + " " + path));
    }
}
