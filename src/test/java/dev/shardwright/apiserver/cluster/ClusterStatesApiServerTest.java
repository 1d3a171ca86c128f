package dev.shardwright.apiserver.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.shardwright.apiserver.FakeSearch;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.argocd.Kstatus;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.Pluralize;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each kind in each state of its cluster. The expected values follow the rule in docs/waits.md. */
class ClusterStatesApiServerTest extends OperatorTest {
    private static final String ONE_NODE = """
            version: 8.19.21
            nodePools: [{name: all, replicas: 1, roles: [master, data], storage: {size: 1Gi}}]
            """;
    private static final String UUID_OF_CLUSTER = "q1w2e3r4t5y6u7i8o9p0ab";
    private static final String OWN = "clusterRef: {name: es}";

    /** The spec of each kind. The placeholder is for the fields that name the cluster. */
    private static final Map<String, String> SPECS = Map.of(
            "SnapshotRepository", "{%s, s3: {bucket: backups}}",
            "SnapshotSchedule",
                    "{schedule: '0 0 29 2 *', template: {spec: {repositoryRef: {name: snapshotrepository}}}}",
            "Snapshot", "{repositoryRef: {name: snapshotrepository}}",
            "Restore", "{repositoryRef: {name: snapshotrepository}, snapshot: old, verification: None}",
            "Migration", "{source: {%s}, target: {external: {url: 'TARGET'}}, repository: {s3: {bucket: move}}}",
            "IndexLifecycle", "{%s, indices: ['logs-*'], rules: {closeAfter: 30d}}",
            "ClusterContent", "{%s, roles: {reader: {}}}",
            "ElasticUser", "{%s, roles: [viewer]}",
            "Kibana", "{%s}");

    private FakeSearch external;
    private FakeSearch target;

    enum State {
        Missing("does not exist"),
        NotFormed("has not formed"),
        Hibernated("is hibernated"),
        NoAnswer("does not answer"),
        WrongPassword("is external and refuses the password"),
        NoSecret("is external and its Secret is missing"),
        SecretOfAnotherAddress("is external and its Secret does not name the address");

        private final String text;

        State(String text) {
            this.text = text;
        }

        /** An ElasticUser is only for an ElasticCluster. */
        Set<String> kinds() {
            Set<String> kinds = new TreeSet<>(SPECS.keySet());
            kinds.removeIf(kind -> kind.equals("ElasticUser") && text.startsWith("is external"));
            return kinds;
        }
    }

    private record Row(String reason, String stalled) {}

    @BeforeEach
    void startServers() throws IOException {
        external = new FakeSearch();
        target = new FakeSearch();
    }

    @AfterEach
    void stopServers() {
        stop();
        external.close();
        target.close();
    }

    static List<State> states() {
        return SuiteShare.oneIn(7, List.of(State.values()));
    }

    @ParameterizedTest
    @MethodSource("states")
    void everyKindReportsTheStateAsDocumented(State state) throws IOException {
        Map<String, Row> table = table(state);
        assertThat(table.keySet()).isEqualTo(state.kinds());
        String cluster = prepare(state);
        for (String kind : state.kinds()) {
            createResource(kind, cluster);
        }

        awaitStatuses(table, Set.of("at once"));
        assertWarningsOnlyFor(table, Set.of("at once"));

        // Another process of the operator continues to count.
        settle();
        stop();
        clock.set(Instant.now().plus(Duration.ofMinutes(16)));
        startOperator();
        awaitStatuses(table, Set.of("at once", "after 15 minutes"));
        settle();
        awaitStatuses(table, Set.of("at once", "after 15 minutes"));
        assertWarningsOnlyFor(table, Set.of("at once", "after 15 minutes"));
    }

    /** The nodes of a paused cluster keep running whatever its spec says, so its backups must go on. */
    @Test
    void pausedClusterWithRunningNodesIsNotHibernated() throws IOException {
        createFormedCluster();
        podOf(statefulSet("es-all"));
        update("es", ONE_NODE + "hibernate: true\npaused: true\n");
        settle();

        createResource("SnapshotRepository", OWN);

        awaitStatuses(Map.of("SnapshotRepository", new Row("Unreachable", "later")), Set.of());
    }

    private void createResource(String kind, String cluster) {
        String spec = SPECS.get(kind).replace("%s", cluster).replace("TARGET", target.url());
        client.resource("apiVersion: shardwright.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec: %s"
                        .formatted(kind, name(kind), spec))
                .inNamespace(namespace)
                .create();
    }

    /** Brings the cluster into the state, and returns the fields that name it. */
    private String prepare(State state) {
        String outside = "external: {url: '" + external.url() + "', credentialsSecretName: login}";
        return switch (state) {
            case Missing -> OWN;
            case NotFormed -> {
                create("es", ONE_NODE);
                yield OWN;
            }
            case NoAnswer -> {
                createFormedCluster();
                yield OWN;
            }
            case Hibernated -> {
                createFormedCluster();
                update("es", ONE_NODE + "hibernate: true\n");
                yield OWN;
            }
            case WrongPassword -> {
                external.locked.set(true);
                secret("login", Map.of("username", "app", "password", "wrong", "url", external.url()));
                yield outside;
            }
            case NoSecret -> outside;
            case SecretOfAnotherAddress -> {
                secret("login", Map.of("username", "app", "password", "right", "url", "http://localhost:1"));
                yield outside;
            }
        };
    }

    /** No pod runs here, so the test writes the UUID that the nodes would report. */
    private void createFormedCluster() {
        create("es", ONE_NODE);
        patiently().until(() -> statefulSet("es-all") != null);
        PersistentVolumeClaim template =
                statefulSet("es-all").getSpec().getVolumeClaimTemplates().getFirst();
        Map<String, String> labels = new TreeMap<>(template.getMetadata().getLabels());
        labels.put(Labels.CLUSTER_UUID, UUID_OF_CLUSTER);
        settle();
        stop();
        keepClaim(template.getMetadata().getName() + "-es-all-0", labels);
        client.resource(live("es")).subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), """
                        {"status": {"clusterUUID": "%s", "bootstrap": {"state": "Complete"}}}""".formatted(
                        UUID_OF_CLUSTER));
        startOperator();
    }

    private void awaitStatuses(Map<String, Row> table, Set<String> stalled) {
        Map<String, String> expected = new TreeMap<>();
        table.forEach((kind, row) ->
                expected.put(kind, row.reason() + " " + (stalled.contains(row.stalled()) ? "Failed" : "InProgress")));
        patiently().untilAsserted(() -> {
            Map<String, String> found = new TreeMap<>();
            for (String kind : table.keySet()) {
                JsonNode resource = stored(kind);
                found.put(kind, resultReason(resource) + " " + Kstatus.of(resource));
            }
            assertThat(found).isEqualTo(expected);
        });
    }

    private void assertWarningsOnlyFor(Map<String, Row> table, Set<String> stalled) {
        Set<String> expected = new TreeSet<>(table.keySet());
        expected.removeIf(kind -> !stalled.contains(table.get(kind).stalled()));
        patiently()
                .untilAsserted(() -> assertThat(client.v1().events().inNamespace(namespace).list().getItems().stream()
                                .filter(event -> event.getType().equals("Warning")
                                        && event.getInvolvedObject()
                                                .getName()
                                                .equals(name(event.getInvolvedObject()
                                                        .getKind())))
                                .map(event -> event.getInvolvedObject().getKind()))
                        .containsExactlyInAnyOrderElementsOf(expected));
    }

    private static String resultReason(JsonNode resource) {
        return resource.at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().matches("Ready|Succeeded"))
                .map(condition -> condition.path("reason").asText())
                .collect(Collectors.joining());
    }

    private JsonNode stored(String kind) throws IOException {
        return new ObjectMapper()
                .readTree(client.raw("/apis/shardwright.dev/v1alpha1/namespaces/%s/%s/%s"
                        .formatted(namespace, Pluralize.toPlural(name(kind)), name(kind))));
    }

    /** The name of the resource of a kind. Those that a Migration creates have other names. */
    private static String name(String kind) {
        return kind.toLowerCase(Locale.ROOT);
    }

    private static Map<String, Row> table(State state) throws IOException {
        Map<String, Row> rows = new TreeMap<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/manual/cluster-states.md"))) {
            if (line.startsWith("| " + state.text + " |")) {
                String[] cells = line.replace("`", "").split(" ?\\| ?", -1);
                for (String kind : cells[2].split(", ", -1)) {
                    assertThat(rows.put(kind, new Row(cells[3], cells[4])))
                            .as("a second row for %s", kind)
                            .isNull();
                }
            }
        }
        return rows;
    }
}
