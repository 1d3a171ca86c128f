package dev.shardwright.cli.kubectl;

import dev.shardwright.cli.terminal.Computer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The service account of the pod in which a command runs. kubectl cannot print what it takes from there, so the rules
 * of client-go are repeated here.
 */
public record PodAccount(String server, Path tokenFile, Path authorityFile) {
    private static final String TOKEN_FILE = "/var/run/secrets/kubernetes.io/serviceaccount/token";

    /** Returns empty outside of a pod, and in a pod without a token. Two variables of fabric8 can name other files. */
    public static Optional<PodAccount> of(Computer computer) {
        Map<String, String> variables = computer.environment();
        String host = variables.getOrDefault("KUBERNETES_SERVICE_HOST", "");
        String port = variables.getOrDefault("KUBERNETES_SERVICE_PORT", "");
        Path token = Path.of(variables.getOrDefault("KUBERNETES_AUTH_SERVICEACCOUNT_TOKEN", TOKEN_FILE));
        if (host.isEmpty() || port.isEmpty() || !Files.isRegularFile(token)) {
            return Optional.empty();
        }
        return Optional.of(new PodAccount(
                "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port + "/",
                token,
                token.resolveSibling(variables.getOrDefault("KUBERNETES_CERTS_CA_FILE", "ca.crt"))));
    }

    /**
     * Returns the namespace that kubectl uses without -n.
     *
     * @param ofContext empty if the context has no namespace, or if there is no context
     */
    public static String namespace(Computer computer, String ofContext) {
        if (!ofContext.isEmpty()) {
            return ofContext;
        }
        Optional<PodAccount> account = of(computer);
        if (account.isEmpty()) {
            return "default";
        }
        String ofVariable = computer.environment().getOrDefault("POD_NAMESPACE", "");
        if (!ofVariable.isEmpty()) {
            return ofVariable;
        }
        return read(account.get().tokenFile().resolveSibling("namespace")).orElse("default");
    }

    /** Reads the token that the kubelet has written last. */
    public Optional<String> token() {
        return read(tokenFile);
    }

    private static Optional<String> read(Path file) {
        try {
            String text = Files.readString(file).strip();
            return text.isEmpty() ? Optional.empty() : Optional.of(text);
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
