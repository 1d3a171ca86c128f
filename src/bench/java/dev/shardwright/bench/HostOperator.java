package dev.shardwright.bench;

import dev.shardwright.e2e.harness.LocalKubernetes;
import dev.shardwright.e2e.harness.Operator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The operator as a process on this host, started with {@code java -jar}. */
final class HostOperator implements AutoCloseable {
    private static final int PORT = 18_080;
    private static final int GRACE_SECONDS = 30;

    private final Process process;
    private final int port;

    private HostOperator(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /** The operator of this checkout, without options. */
    static HostOperator start() {
        return start(Path.of(""), 0, List.of(), Map.of("POD_NAMESPACE", Operator.NAMESPACE));
    }

    /** @param number distinguishes the ports and logs of operators that run at the same time */
    static HostOperator start(Path checkout, int number, List<String> options, Map<String, String> environment) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.addAll(List.of("-jar", LocalKubernetes.operatorJar(checkout).toString()));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(
                        Path.of("target", "bench-operator-" + number + ".log").toFile());
        builder.environment().putAll(Map.of("POD_NAME", "bench", "QUARKUS_HTTP_PORT", Integer.toString(PORT + number)));
        builder.environment().putAll(environment);
        try {
            return new HostOperator(builder.start(), PORT + number);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    HostOperator awaitReady() {
        return FastWaiting.when("ready", () -> endpoint().ready() ? Optional.of(this) : Optional.empty());
    }

    OperatorProcess process() {
        return new OperatorProcess(process.pid());
    }

    OperatorEndpoint endpoint() {
        return new OperatorEndpoint("127.0.0.1", port);
    }

    /** Stops the process as the kubelet does: kills it only after a grace period. */
    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(GRACE_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
