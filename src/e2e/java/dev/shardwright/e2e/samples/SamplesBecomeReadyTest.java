package dev.shardwright.e2e.samples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Samples;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.e2e.harness.external.TokenService;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every sample works with the newest available version. The quickstart, the demo and the folders for kubectl apply -k have their
 * own tests.
 */
@EndToEnd
@Tag("full")
@DisplayName("Samples")
class SamplesBecomeReadyTest {
    private static final Path SAMPLES = Path.of("samples");
    private static final String STORAGE = "\n  s3:\n";
    private static final String CLOSED_PORT = "http://127.0.0.1:9";

    /** Runs in parallel, because the tests spend half of their time waiting. */
    @Execution(ExecutionMode.CONCURRENT)
    @ParameterizedTest(name = "sample {0} reaches Ready")
    @MethodSource("files")
    @DisplayName("samples:")
    void reachesReady(String file, TestNamespaces namespaces) {
        TestNamespace namespace = namespaces.open("sample");
        String sample = Samples.read(file);
        Path backups = Path.of(file).resolveSibling("backups.yaml");
        if (Files.exists(SAMPLES.resolve(backups))) {
            sample = Samples.read(backups.toString()) + "---\n" + sample;
        }
        sample = sample.contains("restoreFrom:") ? withOwnBucket(sample, namespace) : withoutAws(sample);
        // A user who has tried the sample has its namespace, which the test must not change or delete.
        List<HasMetadata> items = namespace.apply(sample.replace("search-restricted", namespace.name()));

        List<Cluster> clusters = items.stream()
                .filter(i -> "ElasticCluster".equals(i.getKind()))
                .map(i -> namespace.cluster(i.getMetadata().getName()))
                .toList();
        assertThat(clusters).as("clusters in " + file).isNotEmpty();
        clusters.forEach(Cluster::awaitGreen);
        clusters.forEach(
                c -> assertThat(c.elastic().nodes()).hasSameSizeAs(c.pods()).isNotEmpty());
        namespace.close();
    }

    /** A cluster with restoreFrom serves only after it has read its repository. */
    private static String withOwnBucket(String sample, TestNamespace namespace) {
        S3Server server = S3Server.deploy(namespace).bucket("my-backups");
        assertThat(sample).contains(STORAGE);
        namespace.apply(server.keys().credentials("backup-keys"));
        return Stream.of(withEndpoint(sample, server.endpoint()).split("(?m)^---\n", -1))
                .filter(document -> !document.contains("\nkind: Secret\n"))
                .collect(Collectors.joining("---\n"));
    }

    /**
     * The nodes must not ask AWS for the bucket or the role that a sample names. A new cluster would wait for a writable
     * repository that it cannot read.
     */
    private static String withoutAws(String sample) {
        String local = withEndpoint(
                sample.contains("readOnly: true") ? sample : sample.replace(STORAGE, "\n  readOnly: true" + STORAGE),
                CLOSED_PORT);
        if (!sample.contains("type: WebIdentity")) {
            return local;
        }
        String ofPool = "      storage:";
        assertThat(sample).contains(ofPool);
        return local.replace(
                ofPool,
                "      podTemplate:\n"
                        + TokenService.podTemplateFor(CLOSED_PORT).indent(8) + ofPool);
    }

    private static String withEndpoint(String sample, String endpoint) {
        return sample.replace(STORAGE, STORAGE + "    endpoint: " + endpoint + "\n    pathStyleAccess: true\n");
    }

    static List<String> files() throws IOException {
        try (Stream<Path> found = Files.walk(SAMPLES)) {
            List<String> all = found.filter(p -> p.toString().endsWith(".yaml")
                            && !p.endsWith("quickstart.yaml")
                            && !p.endsWith("demo.yaml"))
                    .filter(p -> Files.notExists(p.resolveSibling("kustomization.yaml")))
                    .filter(SamplesBecomeReadyTest::holdsCluster)
                    .map(p -> SAMPLES.relativize(p).toString())
                    .sorted()
                    .toList();
            return SuiteShare.rotating(all, 2);
        }
    }

    private static boolean holdsCluster(Path file) {
        try {
            return Files.readString(file).contains("kind: ElasticCluster");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
