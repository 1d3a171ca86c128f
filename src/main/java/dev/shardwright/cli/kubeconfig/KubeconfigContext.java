package dev.shardwright.cli.kubeconfig;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.List;
import java.util.Optional;

/** The context that a command uses, with the fields of its cluster and its user. A part that is absent is a missing node. */
record KubeconfigContext(String name, JsonNode context, JsonNode cluster, JsonNode user) {
    /**
     * Finds the wanted context, or else the current one. As for kubectl, the first file that has a name counts.
     *
     * @return empty if none is wanted, and none is current
     */
    static Optional<KubeconfigContext> in(List<JsonNode> files, Optional<String> wanted) {
        return wanted.or(() -> files.stream()
                        .map(file -> file.path("current-context").asText(""))
                        .filter(name -> !name.isEmpty())
                        .findFirst())
                .map(name -> named(files, name));
    }

    private static KubeconfigContext named(List<JsonNode> files, String name) {
        JsonNode context = entry(files, "context", name);
        if (context.isMissingNode()) {
            throw new Kubeconfig.InvalidException("the kubeconfig has no context " + name);
        }
        JsonNode cluster = entry(files, "cluster", context.path("cluster").asText(""));
        if (cluster.path("server").asText("").isEmpty()) {
            throw new Kubeconfig.InvalidException("the kubeconfig has no server for the context " + name);
        }
        String userName = context.path("user").asText("");
        JsonNode user = entry(files, "user", userName);
        // A server without TLS gets no credentials, and so needs no user.
        if (!userName.isEmpty()
                && user.isMissingNode()
                && !cluster.path("server").asText().startsWith("http://")) {
            throw new Kubeconfig.InvalidException(
                    "the context " + name + " names the user " + userName + ", which the kubeconfig does not have");
        }
        return new KubeconfigContext(name, context, cluster, user);
    }

    private static JsonNode entry(List<JsonNode> files, String kind, String name) {
        return files.stream()
                .flatMap(file -> file.path(kind + "s").valueStream())
                .filter(entry -> entry.path("name").asText("").equals(name))
                .map(entry -> entry.path(kind))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    String server() {
        return cluster.path("server").asText();
    }

    /** Returns an empty text if the context has no namespace. */
    String namespace() {
        return context.path("namespace").asText("");
    }
}
