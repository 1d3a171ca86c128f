package dev.shardwright.e2e.harness;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The optional permission that the operator needs to reload the keystore of running nodes. */
public final class KeystoreReload {
    private static final Path CLUSTER_ROLE =
            Path.of("deploy", "secure-settings-reload", "component", "cluster-role.yaml");
    private static final String FLAG = "SECURE_SETTINGS_RELOAD";

    private KeystoreReload() {}

    /** Grants the permission to the operator, runs the body, and revokes the permission. */
    public static synchronized void allowed(Operator operator, KubernetesClient client, Runnable body) {
        Disturbance.OPERATOR.begin();
        try (InputStream clusterRole = clusterRole()) {
            client.load(clusterRole).serverSideApply();
            operator.with(FLAG, "true");
            body.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            operator.with(FLAG, null);
            revoke(client);
        }
    }

    private static void revoke(KubernetesClient client) {
        try (InputStream clusterRole = clusterRole()) {
            client.load(clusterRole).delete();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InputStream clusterRole() throws IOException {
        return Files.newInputStream(CLUSTER_ROLE);
    }
}
