package dev.shardwright.apiserver.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.cli.command.CommandRun;
import dev.shardwright.times.SuiteShare;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The chart in {@code deploy/cluster-chart} with the real Helm 3 and 4. */
class ClusterChartTest {
    private static final String CHART = "deploy/cluster-chart";
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final String SHORTEST = """
            name: search
            cluster: {version: 9.5.3}
            repository:
              s3: {bucket: my-backups, region: eu-central-1, basePath: search, credentials: {type: Static, secretName: backup-keys}}
            """;

    private final ApiServer server = ApiServer.shared();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void theShortestValuesGiveTheManifestForProduction(int version) throws IOException {
        Map<String, JsonNode> expected = byKind(blocks("docs/production.md")
                .getFirst()
                .replaceAll("name: (backups|nightly)", "name: search")
                .replace("{cpu: 1, memory: 8Gi}", "{cpu: 1}"));
        ((ObjectNode) expected.get("ElasticCluster").at("/spec/restoreFrom")).put("ifNone", "Wait");

        Map<String, JsonNode> actual = byKind(template(version));

        actual.values().forEach(resource -> ((ObjectNode) resource.get("metadata")).remove("annotations"));
        assertThat(actual).isEqualTo(expected);
    }

    @Test
    void previewHasNoWarningForTheValuesOfThePage() throws IOException {
        String values = blocks("docs/cluster-chart.md").getFirst();
        String rendered = template(4, values);

        CommandRun preview = preview(rendered);

        assertThat(values).hasLineCount(10);
        assertThat(byKind(rendered)).hasSize(6);
        assertThat(preview.output() + preview.errors()).contains("Valid").doesNotContainIgnoringCase("warning");
        assertThat(preview.exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"3, 1, ''", "4, 1, ''", "4, 400, ''", "3, -1, Wait", "4, -1, Wait", "4, -400, Wait"})
    void thePermissionToStartEmptyEndsByItself(int version, int days, String ifNone) throws IOException {
        JsonNode from = spec(
                        "ElasticCluster",
                        template(
                                version,
                                "startEmptyUntil: "
                                        + LocalDate.now(ZoneOffset.UTC).plusDays(days)))
                .get("restoreFrom");

        assertThat(from.path("ifNone").asText()).isEqualTo(ifNone);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void aFieldOfTheUserWinsAlsoIfItIsEmpty(int version) throws IOException {
        String rendered = template(version, """
                cluster:
                  metadata: {labels: {team: shop}}
                  restoreFrom: {ifNone: StartEmpty, repositoryRef: {name: other}}
                  placement: {zoneKey: null}
                  config: {http.max_content_length: 200mb, indices.query.bool.max_nested_depth: 10000000}
                  nodePools:
                    - {name: node, storage: {storageClassName: ""}}
                    - {name: front, replicas: 0, roles: [], resources: {limits: {memory: 1Gi}}}
                nodes: {storage: {storageClassName: fast}}
                schedule: {retention: {minCount: 0}, drill: {throwAwayCluster: {storage: {size: 1Gi}}}}
                users: {shop: {roles: [viewer]}}
                """);

        JsonNode cluster = spec("ElasticCluster", rendered);
        assertThat(cluster.get("restoreFrom")).isEqualTo(tree("{ifNone: StartEmpty, repositoryRef: {name: other}}"));
        assertThat(cluster.get("placement")).isEqualTo(tree("{spread: Required}"));
        assertThat(rendered).contains("max_nested_depth: 10000000");
        assertThat(cluster.at("/nodePools/0/storage")).isEqualTo(tree("{size: 100Gi, storageClassName: ''}"));
        assertThat(cluster.at("/nodePools/1")).isEqualTo(tree("""
                {name: front, replicas: 0, roles: [], storage: {size: 100Gi, storageClassName: fast},
                 resources: {requests: {cpu: 1}, limits: {memory: 1Gi}}}"""));
        JsonNode schedule = spec("SnapshotSchedule", rendered);
        assertThat(schedule.get("retention")).isEqualTo(tree("{maxAge: 30d, minCount: 0}"));
        assertThat(schedule.get("drill").fieldNames()).toIterable().containsOnly("schedule", "throwAwayCluster");
        assertThat(byKind(rendered).values())
                .allMatch(each -> each.at("/metadata/labels/team").asText().equals("shop"));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void nullRemovesAPart(int version) throws IOException {
        String rendered = template(version, "{cluster: {restoreFrom: null}, schedule: {drill: null}}");

        assertThat(spec("ElasticCluster", rendered).has("restoreFrom")).isFalse();
        assertThat(spec("SnapshotSchedule", rendered).has("drill")).isFalse();
        assertThat(byKind(template(version, "schedule: null")))
                .containsOnlyKeys("ElasticCluster", "SnapshotRepository");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", textBlock = """
            {name: ''} => /name
            {repository: null} => repository
            {startEmptyUntil: tomorrow} => /startEmptyUntil
            {startEmptyUntil: 2027-31-01} => /startEmptyUntil
            {user: {shop: {roles: [viewer]}}} => additional properties 'user'
            """)
    void aMistakeInTheValuesOfTheChartIsRefused(String values, String cause) throws IOException {
        Kubectl refused = helm(4, List.of("template", "a", CHART), values);

        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output()).contains("schema", cause);
    }

    @Test
    void itCanBeAPartOfAnotherChart() throws IOException {
        Path company = Files.createDirectories(folder.resolve("company/charts")).getParent();
        Files.writeString(company.resolve("Chart.yaml"), "{apiVersion: v2, name: company, version: 1.0.0}");
        Files.writeString(company.resolve("values.yaml"), "shardwright-cluster:\n" + SHORTEST.indent(2));
        server.helm(4, folder, "package", CHART, "--destination=" + company.resolve("charts"));

        Kubectl rendered = server.helm(4, folder, "template", "other", company.toString());

        assertThat(byKind(rendered.output())).isEqualTo(byKind(template(4)));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    @Tag(SuiteShare.FULL)
    void aStandbyIsPromotedAndSurvivesItsRelease(int version) throws IOException {
        String namespace = server.newNamespace();
        String page = blocks("docs/cluster-chart.md").getFirst();
        List<String> install = List.of("upgrade", "--install", "first", CHART, "-n", namespace);
        succeeded(helm(version, install, page, "{cluster: {restoreFrom: {follow: true}}, users: {old: {roles: [a]}}}"));
        JsonNode standby = cluster(namespace);
        assertThat(standby.at("/spec/restoreFrom/follow").asBoolean()).isTrue();

        succeeded(helm(version, install, page));
        JsonNode promoted = cluster(namespace);
        assertThat(promoted.at("/spec/restoreFrom").has("follow")).isFalse();
        assertThat(resources(namespace))
                .hasSize(6)
                .contains("elasticuser/search-shop")
                .doesNotContain("elasticuser/search-old");

        succeeded(server.helm(version, folder, "uninstall", "first", "-n", namespace));
        assertThat(resources(namespace))
                .containsExactly("elasticcluster/search", "snapshotrepository/search", "snapshotschedule/search");

        List<String> renamed = new ArrayList<>(List.of("install", "second", CHART, "-n", namespace));
        assertThat(helm(version, renamed, page).output()).contains("invalid ownership metadata");
        renamed.add("--take-ownership");
        succeeded(helm(version, renamed, page));
        assertThat(resources(namespace)).hasSize(6);
        assertThat(cluster(namespace).at("/metadata/uid")).isEqualTo(standby.at("/metadata/uid"));
        assertThat(cluster(namespace).get("spec")).isEqualTo(promoted.get("spec"));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    @Tag(SuiteShare.FULL)
    void installingAgainNeverIgnoresAChangedValue(int version) throws IOException {
        String namespace = server.newNamespace();
        List<String> install = List.of("upgrade", "--install", "a", CHART, "-n", namespace);
        String standby = "cluster: {restoreFrom: {follow: true}}";
        succeeded(helm(version, install, standby));
        succeeded(server.helm(version, folder, "uninstall", "a", "-n", namespace));

        if (version == 3) {
            for (String other : List.of("{}", "cluster: {version: 9.5.4, restoreFrom: {follow: true}}")) {
                assertThat(helm(version, install, other).output()).contains("ElasticCluster search exists");
            }
            assertThat(helm(version, install, standby, "repository: {s3: {bucket: other}}")
                            .output())
                    .contains("SnapshotRepository search exists");
            succeeded(helm(version, install, standby));

            succeeded(server.helm(version, folder, "uninstall", "a", "-n", namespace));
            String advice = helm(version, install).output().replaceAll("(?s).*\n  kubectl (patch [^\n]*)'.*", "$1");
            List<String> arguments = new ArrayList<>(List.of(advice.split(" ", 8)));
            arguments.add(arguments.removeLast().substring(1));
            succeeded(server.kubectl(arguments.toArray(String[]::new)));
        }
        succeeded(helm(version, install));

        assertThat(cluster(namespace).at("/spec/restoreFrom").has("follow")).isFalse();
    }

    /** The page says why preview is needed. */
    @Test
    @Tag(SuiteShare.FULL)
    void aMistypedFieldOfASpecIsFoundByPreviewAndHelm4() throws IOException {
        String typo = "cluster: {restoreFrom: {folow: true}}";
        List<String> install = List.of("install", "a", CHART, "-n");

        assertThat(preview(template(4, typo)).exitCode()).isNotZero();
        for (int version : List.of(3, 4)) {
            Kubectl run = helm(
                    version,
                    Stream.concat(install.stream(), Stream.of(server.newNamespace()))
                            .toList(),
                    typo);
            assertThat(run.output()).contains("restoreFrom.folow");
            assertThat(run.exitCode() == 0).as(run.output()).isEqualTo(version == 3);
        }
    }

    private static CommandRun preview(String manifests) {
        return CommandRun.withInput(new ByteArrayInputStream(manifests.getBytes(UTF_8)), "preview", "--offline", "-");
    }

    private JsonNode cluster(String namespace) throws IOException {
        return tree(succeeded(server.kubectl("get", "esc/search", "-n", namespace, "-o", "json")));
    }

    private List<String> resources(String namespace) {
        return succeeded(server.kubectl("get", "esc,esrepo,essched,escontent,esuser,eskb", "-n", namespace, "-oname"))
                .replace(".shardwright.dev", "")
                .lines()
                .toList();
    }

    private String template(int version, String... values) throws IOException {
        return succeeded(helm(version, List.of("template", "any", CHART), values));
    }

    /** Runs Helm with the shortest values, and these on top of them. */
    private Kubectl helm(int version, List<String> command, String... values) throws IOException {
        List<String> arguments = new ArrayList<>(command);
        arguments.add("--values=" + Files.writeString(folder.resolve("shortest.yaml"), SHORTEST));
        for (int i = 0; i < values.length; i++) {
            arguments.add("--values=" + Files.writeString(folder.resolve(i + ".yaml"), values[i]));
        }
        return server.helm(version, folder, arguments.toArray(String[]::new));
    }

    private static String succeeded(Kubectl run) {
        assertThat(run.exitCode()).as(run.output()).isZero();
        return run.output();
    }

    private static List<String> blocks(String page) throws IOException {
        return Pattern.compile("(?s)```yaml\n(.*?)```")
                .matcher(Files.readString(Path.of(page)))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    private static JsonNode spec(String kind, String text) throws IOException {
        return byKind(text).get(kind).get("spec");
    }

    private static JsonNode tree(String text) throws IOException {
        return YAML.readTree(text);
    }

    private static Map<String, JsonNode> byKind(String text) throws IOException {
        try (var documents = YAML.readerFor(JsonNode.class).<JsonNode>readValues(text)) {
            return documents.readAll().stream()
                    .filter(JsonNode::isObject)
                    .collect(toMap(resource -> resource.get("kind").asText(), resource -> resource));
        }
    }
}
