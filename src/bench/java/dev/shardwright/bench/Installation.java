package dev.shardwright.bench;

import dev.shardwright.e2e.harness.AuditLog;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Requests;
import dev.shardwright.e2e.harness.TestEnvironment;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;

/** A Kubernetes with the operator, deployed as users deploy it. */
final class Installation implements AutoCloseable {
    private final TestEnvironment environment = new TestEnvironment();
    private final TestNamespaces namespaces = environment.namespaces();

    private Installation() {}

    /** A new one: nothing of earlier sections is left. */
    static Installation fresh() {
        run("dev/bench", "fresh");
        Installation installation = new Installation();
        if (!installation.audit().available()) {
            installation.close();
            throw new IllegalStateException(
                    "the API server's audit log cannot be read: nothing can count the requests");
        }
        installation.operator().awaitReady();
        return installation;
    }

    KubernetesClient client() {
        return environment.client();
    }

    Operator operator() {
        return environment.operator();
    }

    AuditLog audit() {
        return environment.audit();
    }

    /** A namespace, whose name begins so. */
    TestNamespace namespace(String prefix) {
        return namespaces.open(prefix);
    }

    Pod operatorPod() {
        return operator().pods().getFirst();
    }

    OperatorProcess process() {
        return OperatorProcess.in(operatorPod()).orElseThrow();
    }

    OperatorEndpoint endpoint() {
        return OperatorEndpoint.of(operatorPod().getStatus().getPodIP());
    }

    /** What the operator has asked the API server in that time. */
    Requests requests(Instant from, Instant to) {
        return audit().of(Operator.USER, from, to);
    }

    /** Runs a command of the host that must succeed. */
    static void run(String... command) {
        try {
            int code = new ProcessBuilder(List.of(command)).inheritIO().start().waitFor();
            if (code != 0) {
                throw new IllegalStateException(String.join(" ", command) + " ended with exit code " + code);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Its namespaces go only if the Kubernetes stays: otherwise they go with it. */
    @Override
    public void close() {
        if (System.getenv("BENCH_KEEP") != null) {
            Console.say("  removing what was made");
            namespaces.close();
            environment.close();
        } else {
            environment.client().close();
        }
    }
}
