package dev.shardwright.apiserver.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.RawResources;
import dev.shardwright.apiserver.crds.SpecGenerator;
import dev.shardwright.cli.convert.text.Documents;
import dev.shardwright.cli.convert.text.SyntaxException;
import dev.shardwright.cli.preview.Manifest;
import dev.shardwright.cli.preview.Preview;
import dev.shardwright.cli.preview.check.Previewer;
import dev.shardwright.cli.preview.files.OldFiles;
import dev.shardwright.cli.preview.output.Format;
import dev.shardwright.cli.preview.schema.CrdCheck;
import dev.shardwright.cli.preview.schema.Kinds;
import dev.shardwright.cli.preview.schema.Violation;
import dev.shardwright.times.SuiteShare;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The preview without a cluster refuses exactly the resources and changes that the API server refuses. */
class PreviewVerdictTest {
    private static final int RUNS = Integer.getInteger("fuzz.runs", SuiteShare.ALL ? 600 : 150);
    private static final long SEED = Long.getLong("fuzz.seed", 1);

    private final ApiServer server = ApiServer.shared();
    private final String namespace = server.newNamespace();
    private final RawResources raw = new RawResources(server.client(), namespace);
    private final List<String> differences = new ArrayList<>();
    private int accepted;
    private int refused;

    @AfterEach
    void bothAgree() {
        assertThat(differences).as("seed %s", SEED).isEmpty();
        assertThat(accepted).as("accepted").isPositive();
        assertThat(refused).as("refused").isPositive();
    }

    @Test
    void randomResourcesOfAllKindsAndChangesBetweenThem() {
        assertThat(Kinds.names()).containsExactlyInAnyOrderElementsOf(SpecGenerator.KINDS);
        SpecGenerator generator = new SpecGenerator(SEED, "https://a.example", "https://b.example");
        Map<String, ObjectNode> last = new HashMap<>();
        for (int i = 0; i < RUNS; i++) {
            String kind = generator.kind();
            JsonNode spec = specOfFile(generator, kind);
            ObjectNode resource = resource(kind, "r" + i, spec);
            if (!create(resource)) {
                continue;
            }
            ObjectNode before = last.put(kind, resource);
            if (before != null) {
                change(before, resource(kind, before.at("/metadata/name").asText(), spec));
            }
        }
    }

    @Test
    void quantities() {
        for (String size : List.of(
                "1", "0", "-1", "+1", "1.5Gi", ".5", "1.", "Gi", "1gi", "1GB", "1G", "1Ki", "1ki", "1K", "1k", "1m",
                "1n", "1e3", "1E3", "1E", "1Ei", "1e", "1e-3", "1 Gi", " 1", "1,5Gi", "1.5.5", "0x10", "1e3Gi", "")) {
            create(
                    "ElasticCluster",
                    "{version: 9.5.3, nodePools: [{name: a, replicas: 1, roles: [master, data]," + " storage: {size: '"
                            + size + "'}}]}");
        }
    }

    @Tag(SuiteShare.FULL)
    @Test
    void urls() {
        for (String url : List.of(
                "https://es",
                "HTTP://es:9200/",
                "es:9200",
                "//es",
                "/es",
                "es",
                "https://",
                "https:es",
                "https://es:x",
                "https://es_1",
                "https://e s",
                "https://es/a b",
                "https://es/%zz",
                "https://es/%20",
                "https://es?",
                "https://es?a",
                "https://es?a=1",
                "https://es#a",
                "https://es/#a",
                "https://[::1]:9200",
                "https://[::1",
                "https://a:b@es",
                "ftp://es",
                "https://\u00e9s",
                "https://es:",
                "https://es\\a")) {
            create("Kibana", "{external: {url: '" + url + "'}}");
            create("Kibana", "{clusterRef: {name: a}, publicBaseUrl: '" + url + "'}");
            create("ElasticUser", "{clusterRef: {name: a}, roles: [a], url: '" + url + "'}");
        }
    }

    @Tag(SuiteShare.FULL)
    @Test
    void rangesOfAddressesAndDurations() {
        for (String range : List.of(
                "10.0.0.0/8",
                "10.0.0.0",
                "10.0.0.0/33",
                "10.0.0/8",
                "010.0.0.0/8",
                "256.0.0.0/8",
                "::/0",
                "fd00::/129",
                "a/8",
                "10.0.0.0/8/8",
                " 10.0.0.0/8")) {
            create(
                    "Kibana",
                    "{clusterRef: {name: a}, http: {service: {type: LoadBalancer," + " loadBalancerSourceRanges: ['"
                            + range + "']}}}");
        }
        for (String every : List.of("15m", "14m59s", "900s", "1h30m", "0h", "1d", "")) {
            create("ElasticUser", "{clusterRef: {name: a}, roles: [a], rotateEvery: '" + every + "'}");
        }
    }

    /** The next spec that a file can contain: not one with thousands of levels, or with half of a character. */
    private static JsonNode specOfFile(SpecGenerator generator, String kind) {
        String text = new String(RawResources.text(generator.spec(kind)).getBytes(UTF_8), UTF_8);
        try {
            return Documents.parse(text).list().getFirst();
        } catch (SyntaxException e) {
            return specOfFile(generator, kind);
        }
    }

    private void create(String kind, String spec) {
        create(resource(kind, "r" + (accepted + refused), RawResources.yaml(spec)));
    }

    private boolean create(ObjectNode resource) {
        RawResources.Answer answer = raw.create(
                        resource.get("kind").asText(),
                        resource.at("/metadata/name").asText(),
                        resource.get("spec"))
                .join();
        List<Violation> found = CrdCheck.of(resource);
        compare(resource, answer, found);
        return answer.isAccepted() && found.isEmpty();
    }

    private void change(ObjectNode before, ObjectNode after) {
        RawResources.Answer answer = raw.tryToReplace(
                after.get("kind").asText(), after.at("/metadata/name").asText(), after.get("spec"));
        compare(after, answer, CrdCheck.ofChange(before, MissingNode.getInstance(), after));

        // Whatever the API server accepts also has a preview.
        OldFiles old = OldFiles.of(List.of(Manifest.of(before, namespace)), Instant.now());
        Preview preview = new Preview(
                true, Previewer.reports(List.of(Manifest.of(after, namespace)), old, true), List.of(), List.of());
        assertThat(Format.json.write(preview))
                .contains(after.at("/metadata/name").asText());
    }

    private void compare(ObjectNode resource, RawResources.Answer answer, List<Violation> found) {
        accepted += answer.isAccepted() ? 1 : 0;
        refused += answer.isAccepted() ? 0 : 1;
        if (answer.isAccepted() != found.isEmpty()) {
            differences.add("%.600s%n  server: %.400s%n  preview: %.400s"
                    .formatted(resource, answer.isAccepted() ? "accepted" : answer.body(), found));
        }
    }

    private static ObjectNode resource(String kind, String name, JsonNode spec) {
        ObjectNode resource = JsonNodeFactory.instance.objectNode();
        resource.put("apiVersion", Kinds.API_VERSION).put("kind", kind).set("spec", spec);
        resource.putObject("metadata").put("name", name);
        return resource;
    }
}
