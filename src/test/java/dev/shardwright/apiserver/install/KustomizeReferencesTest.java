package dev.shardwright.apiserver.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.base.kubernetes.references.NameReferences;
import dev.shardwright.base.kubernetes.references.Reference;
import dev.shardwright.base.kubernetes.references.ReferenceFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Kustomize in kubectl builds our kinds with generators and a prefix. */
class KustomizeReferencesTest {
    private static final String KUSTOMIZATION = """
            resources: [resources.yaml]
            namespace: search
            namePrefix: test-
            secretGenerator: [{name: keys, literals: [a=b]}]
            configMapGenerator: [{name: words, literals: [a=b]}]
            """;
    private static final String RESOURCES = """
            apiVersion: shardwright.dev/v1alpha1
            kind: ElasticCluster
            metadata: {name: es}
            spec:
              secureSettings: [{secretName: keys}, {secretName: of-others}]
              http: {tls: {trustSecrets: [keys]}}
              transport: {trustedCAs: [{configMapName: words}]}
              restoreFrom: {repositoryRef: {name: backups}}
              nodePools:
              - name: all
                podTemplate:
                  spec:
                    volumes: [{name: words, configMap: {name: words}}]
                    containers: [{name: elasticsearch, envFrom: [{secretRef: {name: keys}}]}]
            ---
            apiVersion: shardwright.dev/v1alpha1
            kind: SnapshotRepository
            metadata: {name: backups}
            spec: {clusterRef: {name: es}, s3: {bucket: keys, credentials: {secretName: keys}}}
            """;

    @TempDir
    Path folder;

    /** The references that lead to no object of the build. */
    private List<String> dangling(String more) throws IOException {
        Files.writeString(folder.resolve("resources.yaml"), RESOURCES);
        Files.writeString(folder.resolve("kustomization.yaml"), KUSTOMIZATION + more);
        String built =
                ApiServer.shared().kubectl("kustomize", folder.toString()).output();
        try (var documents = new YAMLMapper().readerFor(JsonNode.class).<JsonNode>readValues(built)) {
            List<JsonNode> objects = documents.readAll();
            return objects.stream()
                    .flatMap(object -> ReferenceFields.in(object.path("kind").asText(), object.path("spec")).stream())
                    .filter(reference -> objects.stream().noneMatch(object -> isTarget(object, reference)))
                    .map(Reference::name)
                    .toList();
        }
    }

    private static boolean isTarget(JsonNode object, Reference reference) {
        return object.path("kind").asText().equals(reference.kind())
                && object.at("/metadata/name").asText().equals(reference.name());
    }

    @Test
    void referencesFollowTheNewNamesOnlyWithTheConfiguration() throws IOException {
        assertThat(dangling("")).hasSize(9).contains("keys", "words", "es", "backups");

        Files.copy(NameReferences.FILE, folder.resolve("name-references.yaml"));
        assertThat(dangling("configurations: [name-references.yaml]")).containsExactly("of-others");
    }
}
