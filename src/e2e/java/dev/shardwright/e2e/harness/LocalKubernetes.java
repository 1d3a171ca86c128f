package dev.shardwright.e2e.harness;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;

import dev.shardwright.e2e.harness.run.Disturbance;
import dev.shardwright.e2e.harness.versions.ElasticsearchImage;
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

/** Operations that need a Kubernetes of dev/: stop a node, restart the API server, load an image. */
public final class LocalKubernetes {
    /** The commands of dev/, by the path of their kubeconfig. */
    private static final Map<String, String> COMMANDS =
            Map.of("/shardwright-dev/kubeconfig/admin", "dev/cluster", "/kind/kubeconfig", "dev/kind/cluster");

    LocalKubernetes() {}

    /** Skips the test on any other Kubernetes. */
    public LocalKubernetes require() {
        Assumptions.assumeTrue(isTarget(), "needs a Kubernetes of dev/cluster or dev/kind/cluster");
        return this;
    }

    /** Skips the test on any other Kubernetes, where what it does would cause harm or cannot work. */
    public static void requireBecauseIt(String does) {
        Assumptions.assumeTrue(isTarget(), does + ", so it runs only on a Kubernetes of dev/");
    }

    /** Skips the test unless this machine reaches the addresses of pods and Services. */
    public static void requireRoutesToPods() {
        Assumptions.assumeTrue(isOneHost(), "connects to the address of a Service, which needs dev/cluster");
    }

    /** Skips the test on any Kubernetes but that of dev/cluster. */
    public LocalKubernetes requireOneHost() {
        Assumptions.assumeTrue(isOneHost(), "needs the Kubernetes of dev/cluster");
        return this;
    }

    public static boolean isTarget() {
        return command().isPresent();
    }

    /** Whether all nodes share the folders of one host. */
    public static boolean isOneHost() {
        return command().filter("dev/cluster"::equals).isPresent();
    }

    private static Optional<String> command() {
        String target = Objects.requireNonNullElse(System.getenv("KUBECONFIG"), "");
        return COMMANDS.entrySet().stream()
                .filter(e -> target.endsWith(e.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** Kills all processes of the node at once. */
    public void stop(String node) {
        Disturbance.HOSTS.begin();
        cluster("stop-node", number(node));
    }

    /** Starts the node again and waits until it is ready. */
    public void start(String node) {
        cluster("start-node", number(node));
    }

    /** Removes the node with its Node object and its volumes, and starts an empty one with a new name. */
    public void replace(String node) {
        Disturbance.HOSTS.begin();
        cluster("remove-node", number(node));
        start(node);
    }

    /** Kills the API server and starts a new one. */
    public void restartApiServer() {
        Disturbance.HOSTS.begin();
        cluster("restart-api");
    }

    /** Runs the body while NetworkPolicies are enforced. That affects all pods, so the test must be isolated. */
    public void enforcingPolicies(Runnable body) {
        requireOneHost();
        Disturbance.HOSTS.begin();
        Undo undo = () -> cluster("ignore-policies");
        try (undo) {
            cluster("enforce-policies");
            body.run();
        }
    }

    /** Unlike a finally block, its failure does not hide that of the test. */
    private interface Undo extends AutoCloseable {
        @Override
        void close();
    }

    /** Builds an operator image with this name from a jar, and loads it onto every node. */
    public void load(Path jar, String image) {
        load("operator", jar.toString(), image);
    }

    /** Builds the operator of an earlier commit, loads it onto every node, and returns the name of its image. */
    public String loadRelease(String commit) {
        String image = "ghcr.io/shardwright/shardwright:" + commit;
        load("release", commit, image);
        return image;
    }

    /**
     * Loads an image of dev/images that has the name of an official one onto the nodes of a Kubernetes of dev/. In a run
     * with the official images, and on any other Kubernetes, the nodes pull the official one.
     */
    public static void provide(String... image) {
        if (isTarget() && !ElasticsearchImage.isOfficial()) {
            load(image);
        }
    }

    /** Provides a version of Elasticsearch beside those of the run. Skips the test if it cannot be downloaded. */
    public static void provideElasticsearch(String version) {
        if (ElasticsearchImage.IN_USE == ElasticsearchImage.MODULES) {
            // A test image must not replace the ready-made one, or run in its place.
            Assumptions.assumeTrue(
                    version.equals(AVAILABLE.newest()), "needs another version than that of the ready-made image");
        } else {
            provide("elasticsearch", version, "--optional");
        }
    }

    /** Builds an image of dev/images if necessary, and loads it onto the nodes that do not have it. */
    public static synchronized void load(String... image) {
        Assumptions.assumeTrue(
                Files.exists(Path.of("/etc/debian_version")) && "root".equals(System.getProperty("user.name")),
                "needs an image that dev/images builds only on Debian and Ubuntu, as root");
        List<String> command = new ArrayList<>(List.of("dev/images/build"));
        command.addAll(List.of(image));
        Optional<String> archive = Command.run(command)
                .lines()
                .filter(line -> line.startsWith("/"))
                .reduce((first, last) -> last);
        Assumptions.assumeTrue(archive.isPresent(), () -> "cannot download " + image[0] + " " + image[1]);
        cluster("load", archive.orElseThrow());
    }

    /** The jar from which the operator's image was built. */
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

    /** The nodes of dev/cluster are named node-NUMBER or node-NUMBER-SUFFIX, and its commands take only the number. */
    private static String number(String node) {
        return node.replaceFirst("^node-([0-9]).*", "$1");
    }

    private static void cluster(String... arguments) {
        List<String> command = new ArrayList<>(List.of(command().orElseThrow()));
        command.addAll(List.of(arguments));
        Command.run(command);
    }
}
