package dev.shardwright.kibana;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Stack Monitoring needs a node with remote_cluster_client. Fleet and the Security app need one with transform. */
class KibanaSamplesTest {
    private static final Pattern EXAMPLE = Pattern.compile("(?s)```yaml\n(apiVersion: shardwright.*?)```");

    @Test
    void eachClusterOfAKibanaInTheSamplesHasTheRolesThatKibanaNeeds() throws IOException {
        List<JsonNode> objects = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("samples"))) {
            for (Path file : files.filter(f -> f.toString().endsWith(".yaml")).toList()) {
                objects.addAll(documents(Files.readString(file)));
            }
        }

        assertRoles(objects);
    }

    @Test
    void theClusterOfTheReadmeHasThemForTheKibanaOfTheManual() throws IOException {
        List<JsonNode> objects = new ArrayList<>();
        for (String page : List.of("README.md", "docs/kibana.md")) {
            Matcher example = EXAMPLE.matcher(Files.readString(Path.of(page)));
            assertThat(example.find()).as("an example in " + page).isTrue();
            objects.addAll(documents(example.group(1)));
        }

        assertRoles(objects);
    }

    private static void assertRoles(List<JsonNode> objects) {
        List<String> names = ofKind(objects, "Kibana")
                .map(kibana -> kibana.at("/spec/clusterRef/name").asText())
                .toList();
        List<JsonNode> clusters = ofKind(objects, "ElasticCluster")
                .filter(cluster -> names.contains(cluster.at("/metadata/name").asText()))
                .toList();

        assertThat(clusters).isNotEmpty().hasSizeGreaterThanOrEqualTo(names.size());
        assertThat(clusters).allSatisfy(cluster -> assertThat(cluster.at("/spec/nodePools").findValues("roles").stream()
                        .flatMap(JsonNode::valueStream)
                        .map(JsonNode::asText))
                .as("roles of %s", cluster.at("/metadata/name"))
                .contains("remote_cluster_client", "transform"));
    }

    private static Stream<JsonNode> ofKind(List<JsonNode> objects, String kind) {
        return objects.stream().filter(object -> object.path("kind").asText().equals(kind));
    }

    private static List<JsonNode> documents(String yaml) throws IOException {
        return new YAMLMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(yaml)
                .readAll();
    }
}
