package dev.shardwright.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What deployment tools need in the CRDs. */
class DeploymentToolsTest {
    /** With a CRD, the API server deletes all its resources. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            Helm                | helm.sh/resource-policy                 | keep
            Argo CD, deletion   | argocd.argoproj.io/sync-options         | Delete=false
            Argo CD, pruning    | argocd.argoproj.io/sync-options         | Prune=false
            Flux                | kustomize.toolkit.fluxcd.io/prune       | disabled
            kapp                | kapp.k14s.io/delete-strategy            | orphan
            Config Sync and kpt | client.lifecycle.config.k8s.io/deletion | detach
            """)
    void noToolDeletesACrd(String tool, String annotation, String value) throws IOException {
        assertThat(crds()).isNotEmpty().allSatisfy(crd -> assertThat(crd.at("/metadata/annotations")
                        .path(annotation)
                        .asText()
                        .split(",", -1))
                .as("%s for %s", crd.at("/metadata/name"), tool)
                .contains(value));
    }

    @Test
    void aNewResourceHasAStatusOfNoGeneration() throws IOException {
        assertThat(crds()).isNotEmpty().allSatisfy(crd -> assertThat(
                        crd.at("/spec/versions/0/schema/openAPIV3Schema/properties/status/default"))
                .as("%s", crd.at("/metadata/name"))
                .hasToString("{\"observedGeneration\":-1}"));
    }

    private static List<JsonNode> crds() throws IOException {
        List<JsonNode> crds = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("deploy/crds"))) {
            for (Path file :
                    files.filter(f -> !f.endsWith("kustomization.yaml")).toList()) {
                crds.add(new YAMLMapper().readTree(Files.readString(file)));
            }
        }
        return crds;
    }
}
