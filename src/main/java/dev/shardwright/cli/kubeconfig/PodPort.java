package dev.shardwright.cli.kubeconfig;

import dev.shardwright.base.kubernetes.errors.Rejection;
import dev.shardwright.cli.kubectl.KubectlServer;
import dev.shardwright.cli.kubectl.UserKubectl;
import dev.shardwright.cli.terminal.CommandFailure;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.IOException;
import java.io.Serial;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/** A port on the loopback address that leads to a port of one pod, until {@code end} runs. */
public record PodPort(String address, int port, BooleanSupplier works, Runnable end) {
    /** Opens a port-forward, or throws an {@link UnreachableException}. */
    public interface Opener {
        PodPort open(ObjectMeta pod, int port);
    }

    /** No port-forward to a pod could be opened. Another pod may still be reachable. */
    public static final class UnreachableException extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1;

        public UnreachableException(String cause) {
            super("no port-forward: " + cause);
        }
    }

    /** Each port gets its own kubectl, because kubectl proxy ignores proxy-url for a port-forward. */
    static Opener through(UserKubectl kubectl) {
        return (pod, port) -> {
            AtomicReference<String> lastLine = new AtomicReference<>("kubectl has not answered");
            KubectlServer forward;
            try {
                forward = kubectl.in(pod.getNamespace())
                        .serve(
                                "Forwarding from 127.0.0.1:",
                                lastLine::set,
                                "port-forward",
                                "--address=127.0.0.1",
                                "pod/" + pod.getName(),
                                ":" + port);
            } catch (CommandFailure e) {
                // A takeover may have moved nodes by now, so it must not end as if nothing was changed.
                throw new UnreachableException(e.getMessage());
            }
            Optional<String> ports = forward.awaitStart();
            if (ports.isEmpty()) {
                forward.close();
                throw new UnreachableException(lastLine.get());
            }
            int local = Integer.parseInt(ports.get().replaceFirst(" .*", ""));
            return new PodPort("127.0.0.1", local, forward::runs, forward::close);
        };
    }

    static Opener through(KubernetesClient client) {
        return (pod, port) -> {
            InetAddress loopback = InetAddress.getLoopbackAddress();
            try {
                LocalPortForward forward = client.pods()
                        .inNamespace(pod.getNamespace())
                        .withName(pod.getName())
                        .portForward(port, loopback, 0);
                return new PodPort(
                        loopback.getHostAddress(),
                        forward.getLocalPort(),
                        () -> forward.isAlive() && !forward.errorOccurred(),
                        () -> close(forward));
            } catch (KubernetesClientException e) {
                throw new UnreachableException(Rejection.message(e));
            }
        };
    }

    private static void close(LocalPortForward forward) {
        try {
            forward.close();
        } catch (IOException e) {
            // The pod is gone, and the port ends with the process.
        }
    }
}
