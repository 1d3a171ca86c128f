package dev.shardwright.kubernetes.access;

import dev.shardwright.kubernetes.json.ClientJson;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.Serial;
import java.nio.file.Path;
import java.util.Optional;

/** The Kubernetes cluster that a command uses with the rights of its user. Empty parts have the defaults of kubectl. */
public record Kubeconfig(Optional<Path> file, Optional<String> context, Optional<String> namespace) {

    /** Sends no request. The library would use another context or cluster if the given one does not exist. */
    public KubernetesClient connect() {
        // Netty's use of Unsafe makes newer versions of Java print a warning.
        System.setProperty("io.netty.noUnsafe", "true");
        Config config;
        try {
            config = file.isPresent()
                    ? Config.fromKubeconfig(context.orElse(null), file.get().toFile())
                    : Config.autoConfigure(context.orElse(null));
        } catch (RuntimeException e) {
            throw new InvalidKubeconfigException("the kubeconfig "
                    + file.map(path -> path + " ").orElse("") + "cannot be read: check it with kubectl config view");
        }
        Optional<String> used = Optional.ofNullable(config.getCurrentContext()).map(current -> current.getName());
        if (context.isPresent() && !context.equals(used)) {
            throw new InvalidKubeconfigException("--context: the kubeconfig has no context " + context.get());
        }
        if (used.isEmpty() && (file.isPresent() || System.getenv("KUBERNETES_SERVICE_HOST") == null)) {
            throw new InvalidKubeconfigException("no kubeconfig has a current context: use --kubeconfig or --context");
        }
        config.setRequestRetryBackoffLimit(2);
        return new KubernetesClientBuilder()
                .withConfig(config)
                .withKubernetesSerialization(ClientJson.serialization())
                .build();
    }

    /** The given namespace, or else that of the context. */
    public String namespaceOf(KubernetesClient client) {
        return namespace.or(() -> Optional.ofNullable(client.getNamespace())).orElse("default");
    }

    /** The kubeconfig names no cluster to use. */
    public static final class InvalidKubeconfigException extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1;

        InvalidKubeconfigException(String message) {
            super(message);
        }
    }
}
