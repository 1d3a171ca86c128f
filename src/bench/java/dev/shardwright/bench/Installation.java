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

/** A Kubernetes cluster with the operator, deployed in the same way as by users. */
final class Installation implements AutoCloseable {
    private final TestEnvironment environment = new TestEnvironment();
    private final TestNamespaces namespaces = environment.namespaces();

    private Installation() {}

    /** Creates a new installation, without leftovers of earlier sections. */
    static Installation fresh() {
        run("dev/bench", "fresh", "elasticsearch");
        return connect();
    }

    /** The same without the image of Elasticsearch, which takes most of the time. */
    static Installation withoutElasticsearch() {
        run("dev/bench", "fresh");
        return connect();
    }

    private static Installation connect() {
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

    /** Creates a namespace whose name has this prefix. */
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

    /** The requests that the operator sent to the API server in this period. */
    Requests requests(Instant from, Instant to) {
        return audit().of(Operator.USER, from, to);
    }

    /** Runs a command on the host. Fails if the command fails. */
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

    /** Deletes the namespaces only if the Kubernetes cluster is kept. Otherwise they are deleted with it. */
    @Override
    public void close() {
        EndedProcesses.print(client(), operator());
        if (System.getenv("BENCH_KEEP") != null) {
            Console.print("  deleting the namespaces");
            namespaces.close();
            environment.close();
        } else {
            environment.client().close();
        }
    }
}
