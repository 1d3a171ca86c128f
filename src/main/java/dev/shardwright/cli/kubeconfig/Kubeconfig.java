package dev.shardwright.cli.kubeconfig;

import dev.shardwright.cli.kubectl.ConnectionOptions;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.Serial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/** The Kubernetes cluster that a command uses with the user's rights, as the options --kubeconfig, --context and --as name it. */
public record Kubeconfig(Optional<Path> file, Optional<String> context, Optional<String> user) {
    public static Kubeconfig of(ConnectionOptions given) {
        return new Kubeconfig(
                Optional.ofNullable(given.file), Optional.ofNullable(given.context), Optional.ofNullable(given.user));
    }
    /**
     * Returns a client that the caller must close. It sends nothing yet.
     *
     * @param command its name, which the API server shows in audit logs and as the manager of changed fields
     */
    public KubernetesClient connect(String command, KubernetesSerialization serialization) {
        // Netty's use of Unsafe makes newer versions of Java print a warning.
        System.setProperty("io.netty.noUnsafe", "true");
        Config config = read();
        Optional<String> used = Optional.ofNullable(config.getCurrentContext()).map(current -> current.getName());
        // The library would use another context or cluster if the given one does not exist.
        if (context.isPresent() && !context.equals(used)) {
            throw new InvalidException("--context: the kubeconfig has no context " + context.get());
        }
        if (used.isEmpty() && (file.isPresent() || System.getenv("KUBERNETES_SERVICE_HOST") == null)) {
            throw new InvalidException("no kubeconfig has a current context: use --kubeconfig or --context");
        }
        user.ifPresent(config::setImpersonateUsername);
        config.setRequestRetryBackoffLimit(2);
        config.setUserAgent("shardwright-" + command);
        return new KubernetesClientBuilder()
                .withConfig(config)
                .withKubernetesSerialization(serialization)
                .build();
    }

    private Config read() {
        if (file.isPresent() && !Files.isReadable(file.get())) {
            throw new InvalidException("--kubeconfig: " + file.get() + " cannot be read");
        }
        try {
            return file.isPresent()
                    ? Config.fromKubeconfig(context.orElse(null), file.get().toFile())
                    : Config.autoConfigure(context.orElse(null));
        } catch (RuntimeException e) {
            throw new InvalidException("the kubeconfig "
                    + file.map(path -> path + " ").orElse("") + "cannot be read: check it with kubectl config view");
        }
    }

    /** Returns the namespace that kubectl would use without -n. */
    public static String defaultNamespace(KubernetesClient client) {
        return Objects.requireNonNullElse(client.getNamespace(), "default");
    }

    /** The kubeconfig names no cluster to use. */
    public static final class InvalidException extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1;

        InvalidException(String message) {
            super(message);
        }
    }
}
