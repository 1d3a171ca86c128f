package dev.shardwright.e2e.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** What only a Kubernetes that dev/ has made can do: lose a node, stop the API server, take a new image. */
public final class LocalKubernetes {
    /** The commands of dev/, by where their kubeconfig is. */
    private static final Map<String, String> COMMANDS =
            Map.of("/shardwright-dev/kubeconfig/admin", "dev/cluster", "/kind/kubeconfig", "dev/kind/cluster");

    LocalKubernetes() {}

    /** Ends the test as skipped on any other Kubernetes. */
    public LocalKubernetes require() {
        Assumptions.assumeTrue(isTarget(), "needs a Kubernetes of dev/cluster or dev/kind/cluster");
        return this;
    }

    static boolean isTarget() {
        return command().isPresent();
    }

    /** Whether all nodes share the folders of one host. */
    static boolean isOneHost() {
        return command().filter("dev/cluster"::equals).isPresent();
    }

    private static Optional<String> command() {
        String target = Objects.requireNonNullElse(System.getenv("KUBECONFIG"), "");
        return COMMANDS.entrySet().stream()
                .filter(e -> target.endsWith(e.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** All processes of the node die at once. */
    public void stop(String node) {
        cluster("stop-node", number(node));
    }

    /** Brings the node back, and waits until it is ready. */
    public void start(String node) {
        cluster("start-node", number(node));
    }

    /** The API server dies, and comes back as soon as a new one has started. */
    public void restartApiServer() {
        cluster("restart-api");
    }

    /** Makes the operator's image of that name from a jar, and puts it on every node. */
    public void load(Path jar, String image) {
        load("operator", jar.toString(), image);
    }

    /** On a Kubernetes of dev/, puts one of the images of dev/images on the nodes. Other nodes pull the official one. */
    public static void provide(String... image) {
        if (isTarget()) {
            load(image);
        }
    }

    /** Makes one of the images of dev/images, unless it is there already, and puts it on those nodes that lack it. */
    static synchronized void load(String... image) {
        Assumptions.assumeTrue(
                Files.exists(Path.of("/etc/debian_version")) && "root".equals(System.getProperty("user.name")),
                "needs an image that dev/images makes on Debian and Ubuntu only, as root");
        List<String> command = new ArrayList<>(List.of("dev/images/build"));
        command.addAll(List.of(image));
        cluster("load", Command.run(command).lines().toList().getLast());
    }

    /** The jar that the operator's image was made from. */
    public static Path operatorJar() {
        return operatorJar(Path.of(""));
    }

    public static Path operatorJar(Path checkout) {
        try (Stream<Path> files = Files.list(checkout.resolve("target"))) {
            return files.filter(f -> f.toString().endsWith("-runner.jar"))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("no jar in target: run make jar"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Nodes of dev/cluster are called node- and a number, and known to it by the number. */
    private static String number(String node) {
        return node.replaceFirst("^node-", "");
    }

    private static void cluster(String... arguments) {
        List<String> command = new ArrayList<>(List.of(command().orElseThrow()));
        command.addAll(List.of(arguments));
        Command.run(command);
    }
}
