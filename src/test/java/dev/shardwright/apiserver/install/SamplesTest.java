package dev.shardwright.apiserver.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The API server accepts every sample unchanged. The end-to-end tests check whether the samples run. */
class SamplesTest {
    private static final Path SAMPLES = Path.of("samples");

    /** They have none of our kinds, and need a controller of another project. {@link RouteSamplesTest} checks them. */
    private static final List<Path> ROUTES =
            List.of(SAMPLES.resolve("ingress.yaml"), SAMPLES.resolve("http-route.yaml"));

    @ParameterizedTest(name = "{0}")
    @MethodSource("shareOfSamples")
    void isAcceptedWithoutWarningAndAppliedAgainChangesNothing(Path sample) throws IOException {
        ApiServer server = ApiServer.shared();
        boolean ownNamespace = Files.readString(sample).contains("kind: Namespace");
        List<String> place = ownNamespace ? List.of() : List.of("--namespace", server.newNamespace());
        String[] command = Stream.concat(
                        Stream.of("apply", "--warnings-as-errors", "--validate=strict", "-f", sample.toString()),
                        place.stream())
                .toArray(String[]::new);
        Kubectl apply = server.kubectl(command);
        assertThat(apply.output()).contains(".shardwright.dev/").doesNotContain("Warning");
        assertThat(apply.exitCode()).isZero();
        assertThat(server.kubectl(command).output().lines().filter(line -> line.contains(".shardwright.dev/")))
                .isNotEmpty()
                .allMatch(line -> line.endsWith(" unchanged"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("files")
    void beginsWithACommentAndIsListedInTheReadme(Path sample) throws IOException {
        List<String> lines = Files.readAllLines(sample);
        assertThat(lines.stream().takeWhile(line -> line.startsWith("#"))).hasSizeBetween(2, 4);
        if (lines.contains("kind: ElasticCluster")) {
            assertThat(lines).contains("  version: 9.5.3");
        }
        assertThat(Files.readString(SAMPLES.resolve("README.md"))).contains("(" + sample.getFileName() + ")");
    }

    /**
     * Argo CD reports a difference if the API server changes what is in Git. The Applications are tested with Argo CD.
     */
    @ParameterizedTest
    @CsvSource({"-f, samples/argocd/search, 3", "-k, samples/dev-stack, 11"})
    void argoCdFindsNoDifferenceInFolders(String option, String folder, int objects) {
        ApiServer server = ApiServer.shared();
        String namespace = server.newNamespace();
        String[] command = {"apply", "--warnings-as-errors", "--validate=strict", option, folder, "-n", namespace};
        assertThat(server.kubectl(command).output().lines())
                .hasSize(objects)
                .allMatch(line -> line.endsWith(" created"));
        Kubectl diff = server.kubectl("diff", option, folder, "-n", namespace);
        assertThat(diff.exitCode()).as(diff.output()).isZero();
        // Before 1.34, the server adds creationTimestamp: null to claim templates, and kubectl sends a patch without
        // effect.
        boolean emptyPatch = server.minorVersion() < 34;
        assertThat(server.kubectl(command).output().lines())
                .hasSize(objects)
                .allMatch(line -> line.endsWith(" unchanged") || (emptyPatch && line.startsWith("statefulset.apps/")));
    }

    static Stream<Path> samples() throws IOException {
        return files().filter(file -> !ROUTES.contains(file));
    }

    /** The tests of the preview check each sample against the CRDs, which needs no kubectl. */
    static Stream<Path> shareOfSamples() throws IOException {
        return SuiteShare.oneIn(8, samples().toList()).stream();
    }

    static Stream<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(SAMPLES)) {
            return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList().stream();
        }
    }
}
