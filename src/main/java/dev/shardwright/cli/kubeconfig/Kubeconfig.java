package dev.shardwright.cli.kubeconfig;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.cli.kubectl.ConnectionOptions;
import dev.shardwright.cli.kubectl.KubectlCall;
import dev.shardwright.cli.kubectl.KubectlJson;
import dev.shardwright.cli.kubectl.PodAccount;
import dev.shardwright.cli.kubectl.UserKubectl;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.Serial;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/** The Kubernetes cluster that a command uses with the user's rights, as the options --kubeconfig, --context and --as name it. */
public record Kubeconfig(Computer computer, ConnectionOptions given) {
    /**
     * Connects through kubectl. Without kubectl, or in a pod without a current context, the library connects itself.
     *
     * @param command its name, which the API server shows in audit logs and as the manager of changed fields
     * @throws InvalidException if the kubeconfig names no cluster
     * @throws CommandFailure if the login fails, or needs a kubectl that is missing
     */
    public KubernetesAccess connect(String command, KubernetesSerialization serialization) {
        if (given.file != null && !Files.isReadable(computer.folder().resolve(given.file))) {
            throw new InvalidException("--kubeconfig: " + given.file + " cannot be read");
        }
        boolean hasKubectl = computer.find("kubectl").isPresent();
        List<JsonNode> files =
                hasKubectl ? List.of(view()) : PlainKubeconfig.files(computer, Optional.ofNullable(given.file));
        Optional<KubeconfigContext> context = KubeconfigContext.in(files, Optional.ofNullable(given.context));
        KubernetesClientBuilder builder = new KubernetesClientBuilder().withKubernetesSerialization(serialization);
        String namespace = PodAccount.namespace(
                computer, context.map(KubeconfigContext::namespace).orElse(""));
        if (context.isEmpty()) {
            return direct(builder, named(ofPod(), command), namespace);
        }
        KubeconfigContext chosen = context.get();
        if (!hasKubectl) {
            Config config = PlainKubeconfig.settings(
                    chosen, () -> PlainKubeconfig.newestToken(computer, Optional.ofNullable(given.file), chosen));
            return direct(builder, named(config, command), namespace);
        }
        UserKubectl kubectl = pinnedTo(chosen.name());
        Config config = Config.empty();
        // Only messages use the address. kubectl adds its path.
        config.setMasterUrl(chosen.server().replaceFirst("^(?:\\w+://)?([^/]*).*", "https://$1/"));
        KubernetesClient client = builder.withConfig(named(config, command))
                .withHttpClientFactory(new KubectlTransport(kubectl))
                .build();
        return new KubernetesAccess(client, namespace, PodPort.through(kubectl));
    }

    /** Returns the settings for the service account. The library itself would skip it if there is any kubeconfig. */
    private Config ofPod() {
        PodAccount account = PodAccount.of(computer)
                .orElseThrow(() ->
                        new InvalidException("no kubeconfig has a current context: use --kubeconfig or --context"));
        String token = account.token()
                .orElseThrow(() -> new CommandFailure(account.tokenFile() + " is empty, or cannot be read"));
        Config config = Config.empty();
        config.setMasterUrl(account.server());
        config.setCaCertFile(account.authorityFile().toString());
        config.setOauthTokenProvider(new RotatingToken(token, account::token));
        return config;
    }

    /** The merged kubeconfig, without its secrets. */
    private JsonNode view() {
        // Without --context, because kubectl would report a wrong one as a fault of the file.
        KubectlCall.Ending view =
                pinnedTo(null).start("config", "view", "-o", "json").ending();
        if (!view.succeeded()) {
            throw new InvalidException(
                    "the kubeconfig cannot be read: " + view.errors().strip());
        }
        return KubectlJson.tree(view.text());
    }

    /** A kubectl that starts later must reach the same cluster, also after a change of the current context. */
    private UserKubectl pinnedTo(String context) {
        ConnectionOptions pinned = new ConnectionOptions();
        pinned.file = given.file;
        pinned.user = given.user;
        pinned.context = context;
        return UserKubectl.of(computer, pinned);
    }

    private KubernetesAccess direct(KubernetesClientBuilder builder, Config config, String namespace) {
        // Netty's use of Unsafe makes newer versions of Java print a warning.
        System.setProperty("io.netty.noUnsafe", "true");
        if (given.user != null) {
            config.setImpersonateUsername(given.user);
        }
        String proxy = new ProxyVariables(computer.environment())
                .proxyFor(config.getMasterUrl())
                .orElse(null);
        config.setHttpProxy(proxy);
        config.setHttpsProxy(proxy);
        return KubernetesAccess.of(builder.withConfig(config).build(), namespace);
    }

    private static Config named(Config config, String command) {
        config.setRequestRetryBackoffLimit(2);
        config.setUserAgent("shardwright-" + command);
        return config;
    }

    /** The kubeconfig names no cluster to use. */
    public static final class InvalidException extends CommandFailure {
        @Serial
        private static final long serialVersionUID = 1;

        InvalidException(String message) {
            super(message);
        }
    }
}
