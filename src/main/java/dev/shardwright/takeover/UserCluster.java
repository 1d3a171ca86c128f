package dev.shardwright.takeover;

import dev.shardwright.takeover.access.ClientKubernetes;
import dev.shardwright.takeover.access.Observer;
import dev.shardwright.takeover.access.PortForwards;
import dev.shardwright.takeover.access.Time;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.PrintStream;
import java.io.Serial;
import java.nio.file.Path;
import java.util.Optional;

/** Runs a takeover in the Kubernetes cluster of the user's kubeconfig. */
public record UserCluster(Optional<Path> kubeconfig, Optional<String> context, Optional<String> namespace) {
    public Ending run(TakeoverRequest request, PrintStream out, PrintStream err) throws InterruptedException {
        // Netty's use of Unsafe makes newer versions of Java print a warning.
        System.setProperty("io.netty.noUnsafe", "true");
        try (KubernetesClient client = connect()) {
            String name = namespace
                    .or(() -> Optional.ofNullable(client.getNamespace()))
                    .orElse("default");
            try (PortForwards forwards = new PortForwards(client, name)) {
                Observer observer = new Observer(new ClientKubernetes(client, name), forwards);
                return new Takeover(observer, Time.REAL, request, out, err).run();
            }
        }
    }

    /** The library would use another context or cluster if the given one does not exist. */
    private KubernetesClient connect() {
        Config config;
        try {
            config = kubeconfig.isPresent()
                    ? Config.fromKubeconfig(
                            context.orElse(null), kubeconfig.get().toFile())
                    : Config.autoConfigure(context.orElse(null));
        } catch (RuntimeException e) {
            throw new InvalidKubeconfigException(
                    "the kubeconfig " + kubeconfig.map(file -> file + " ").orElse("")
                            + "cannot be read: check it with kubectl config view");
        }
        Optional<String> used = Optional.ofNullable(config.getCurrentContext()).map(current -> current.getName());
        if (context.isPresent() && !context.equals(used)) {
            throw new InvalidKubeconfigException("--context: the kubeconfig has no context " + context.get());
        }
        if (used.isEmpty() && (kubeconfig.isPresent() || System.getenv("KUBERNETES_SERVICE_HOST") == null)) {
            throw new InvalidKubeconfigException("no kubeconfig has a current context: use --kubeconfig or --context");
        }
        config.setRequestRetryBackoffLimit(2);
        return new KubernetesClientBuilder().withConfig(config).build();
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
