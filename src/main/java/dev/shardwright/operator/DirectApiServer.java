package dev.shardwright.operator;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.utils.Utils;
import io.quarkus.kubernetes.client.KubernetesConfigCustomizer;
import jakarta.inject.Singleton;
import java.util.stream.Stream;

/**
 * The variables for proxies are for servers outside Kubernetes. The Kubernetes client reads them too, and does not start
 * if NO_PROXY has an entry with {@code *} or a space, or if the proxy has no port. A proxy in a kubeconfig is still used.
 */
@Singleton
public class DirectApiServer implements KubernetesConfigCustomizer {
    /** For the client that the operator framework creates without this class, and never uses. */
    static void hideNoProxy() {
        System.setProperty("no.proxy", System.getenv().getOrDefault("KUBERNETES_SERVICE_HOST", "localhost"));
    }

    @Override
    public void customize(Config config) {
        if (isFromEnvironment(config.getHttpsProxy())) {
            config.setHttpsProxy(null);
        }
        if (isFromEnvironment(config.getHttpProxy())) {
            config.setHttpProxy(null);
        }
        config.setNoProxy(new String[0]);
    }

    private static boolean isFromEnvironment(String proxy) {
        return proxy != null
                && Stream.of("https.proxy", "http.proxy", "all.proxy")
                        .map(Utils::getSystemPropertyOrEnvVar)
                        .anyMatch(proxy::equals);
    }
}
