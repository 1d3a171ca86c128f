package dev.shardwright.apiserver.plugin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.IndexLifecycleStatus;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.fakes.ExecutableFile;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code kubectl shardwright} with a real kubectl and API server. */
class KubectlPluginTest {
    private static final String PASSWORD = "s3cret \"quoted\" \\ $HOME";

    private static final String CLUSTER = """
            apiVersion: shardwright.dev/v1alpha1
            kind: ElasticCluster
            metadata: {name: %s}
            spec:
              version: 9.5.3
              nodePools: [{name: node, replicas: 3, roles: [master, data], storage: {size: 1Gi}}]
            """;

    private final ApiServer server = ApiServer.shared();
    private final KubernetesClient client = server.client();
    private final String namespace = server.newNamespace();

    @TempDir
    private Path folder;

    @Test
    void whyExplainsConditionsNodesAndEvents() {
        String since = Instant.now()
                .minus(Duration.ofMinutes(200))
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
        cluster("broken", """
                conditions:
                - {type: Ready, status: "False", reason: NodesMissing, message: "1 of 3 nodes is missing", lastTransitionTime: "%1$s"}
                - {type: Bootstrapped, status: "True", reason: Formed, message: formed, lastTransitionTime: "%1$s"}
                - {type: Reconciling, status: "True", reason: ChangesPending, message: all nodes again, lastTransitionTime: "%1$s"}
                - {type: Stalled, status: "True", reason: NodesUnschedulable, lastTransitionTime: "%1$s",
                   message: "broken-node-2: 0/3 nodes | \\"full\\"\\nC:\\\\next"}
                plan:
                - {node: broken-node-0, intent: Keep, state: Member}
                - {node: broken-node-1, intent: Restart, state: Member, blockedBy: ClusterNotHealthy, message: health is yellow}
                - {node: broken-node-2, intent: Keep, state: Scheduling, message: no host has room}
                - {node: broken-node-3, intent: Keep, state: Joining}
                """.formatted(since));
        event("broken", "NodesUnschedulable", "no room");
        event("other", "Unrelated", "not here");

        Kubectl why = plugin("why", "broken");

        assertThat(why.output())
                .contains("Stalled is True for 3 hours, since " + since + ": NodesUnschedulable")
                .contains("broken-node-2: 0/3 nodes | \"full\"\n    C:\\next\n")
                .contains("What to do: check capacity, taints, placement.spread: Required")
                .contains("broken-node-1, Member, Restart, blocked by ClusterNotHealthy\n    health is yellow")
                .contains("broken-node-2, Scheduling\n    no host has room")
                .contains("broken-node-3, Joining\n\nLast events")
                .containsPattern("Last events:\n.*NodesUnschedulable +no room")
                .doesNotContain(
                        "ChangesPending", "all nodes again", "broken-node-0", "Formed", "Unrelated", "has not read");
        assertThat(why.output().indexOf("Stalled is")).isLessThan(why.output().indexOf("Ready is"));
        assertThat(why.exitCode()).isZero();
    }

    @Test
    void aMessageBeginsNoLineAndControlsNoTerminal() {
        cluster("es", "nodes: 0/3");
        event("es", "Refused", "index a\nkubectl delete esc es\u2028\u001b[2K\u009b");

        assertThat(plugin("why", "es").output()).endsWith("index a\n    kubectl delete esc es\\u2028\\x1b[2K\\u009b\n");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aReportIsYamlWhateverAMessageContains() throws Exception {
        cluster("es", "recovery: {state: Restored, message: \"a\\x80\\N\\x7f\\\"\\\\ 주문\"}");

        plugin("report", "es");

        assertThat(new YAMLMapper()
                        .readTree(PluginReport.in(folder).get("resources.yaml").getBytes(ISO_8859_1))
                        .at("/items/0/status/recovery/message")
                        .asText())
                .isEqualTo("a\u0080\u0085\u007f\"\\ 주문");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void whyAndStatusShowWhatALossWouldCost() {
        String start = Instant.now()
                .minus(Duration.ofDays(10))
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
        cluster("saved", """
                recoveryPoint:
                  repository: backups
                  outcome: Restores
                  snapshot: nightly-7
                  startedAt: "%s"
                  overdueAt: "2026-01-03T02:00:00Z"
                  fuller: nightly-5
                  missing: {count: 23, names: [orders, feature security]}
                  excluded: {count: 1, names: ["a|b\\ncondition|c"]}
                  message: some data would not come back
                  action: add it to a schedule
                """.formatted(start));
        cluster("stops", """
                recoveryPoint: {repository: backups, outcome: Stops, untilNextRun: true, snapshot: nightly-7, missing: {count: 1, names: [orders]}}
                """);
        cluster("unread", "recoveryPoint: {repository: backups, outcome: Unknown}\n");

        assertThat(plugin("why", "saved").output()).endsWith("""

                Recovery after a loss, from SnapshotRepository backups: Restores
                    some data would not come back
                  Snapshot: nightly-7, 10 days old
                  Overdue at: 2026-01-03T02:00:00Z
                  Earlier run with more documents: nightly-5
                  Missing: orders, feature security and 21 more
                  Excluded: a|b
                    condition|c
                  What to do: add it to a schedule
                """);
        assertThat(plugin("status", "saved").output())
                .contains("the last 10 days (snapshot nightly-7", "orders, feature security and 21 more");
        assertThat(plugin("why", "stops").output())
                .endsWith("backups: Stops, until the next run\n  Snapshot: nightly-7\n  Missing: orders\n");
        assertThat(plugin("why", "unread").output()).endsWith("backups: Unknown\n");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void whyShowsAnEndedRecoveryAndABudgetThatAllowsNoEviction() {
        cluster("back", "recovery: {state: Restored, message: restored 3 indices}");
        create("""
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: back-node, labels: {shardwright.dev/cluster: back}}
                spec: {maxUnavailable: 0}
                """);
        assertThat(plugin("why", "back").output())
                .contains("Restored\n    restored 3 indices", "allow no eviction now: back-node")
                .doesNotContain("nothing blocks");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void statusShowsAllClustersOrTheNodesOfOne() {
        cluster("one", """
                nodes: 2/3
                plan: [{node: one-node-0, intent: Restart, state: Member, blockedBy: OnlyCopyOfShard, message: index logs}]
                """);
        create(
                "apiVersion: shardwright.dev/v1alpha1\nkind: Kibana\nmetadata: {name: view}\nspec: {clusterRef: {name: one}}");

        assertThat(plugin("status").output())
                .containsPattern("(?m)^ElasticCluster\nNAME .*\none +2/3")
                .containsPattern("(?m)^\nKibana\nNAME .*\nview ")
                .doesNotContain("SnapshotSchedule");
        assertThat(plugin("status", "one").output())
                .contains("2/3 nodes")
                .containsPattern("one-node-0 +Member .* Restart, blocked by OnlyCopyOfShard: index logs")
                .doesNotContain("view");
        assertThat(server.plugin(folder, "shardwright", "status", "-A").output())
                .containsPattern(namespace + " +one ")
                .containsPattern(namespace + " +view ");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void restartPauseAndResumeSetWhatTheOperatorReads() {
        cluster("es", """
                conditions:
                - {type: Bootstrapped, status: "True", reason: Formed, message: formed, lastTransitionTime: "2026-01-01T00:00:00Z"}
                """);
        assertThat(plugin("restart", "es").output()).contains("es restarts as soon as");
        assertThat(spec("es").update().restartTrigger()).startsWith("20");
        assertThat(plugin("pause", "es").exitCode()).isZero();
        assertThat(spec("es").paused()).isTrue();
        assertThat(plugin("restart", "es").output()).contains("kubectl shardwright resume es");
        assertThat(plugin("resume", "es").exitCode()).isZero();
        assertThat(spec("es").paused()).isFalse();

        create(
                "apiVersion: shardwright.dev/v1alpha1\nkind: Kibana\nmetadata: {name: kb}\nspec: {clusterRef: {name: es}}");
        plugin("restart", "eskb/kb");
        plugin("pause", "eskb/kb");
        Kibana kibana = client.resources(Kibana.class)
                .inNamespace(namespace)
                .withName("kb")
                .get();
        assertThat(kibana.getSpec().paused()).isTrue();
        assertThat(kibana.getSpec().podTemplate().toString()).contains("kubectl.kubernetes.io/restartedAt=20");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void explainsAndPausesAnIndexLifecycle() {
        create("""
                apiVersion: shardwright.dev/v1alpha1
                kind: IndexLifecycle
                metadata: {name: old}
                spec: {clusterRef: {name: es}, indices: [app-*], rules: {closeAfter: 30d}}
                """);
        IndexLifecycle lifecycle = client.resources(IndexLifecycle.class)
                .inNamespace(namespace)
                .withName("old")
                .get();
        lifecycle.setStatus(Serialization.unmarshal("""
                observedGeneration: 1
                conditions:
                - {type: Ready, status: "False", reason: PolicyConflict, message: "app-1 has one", lastTransitionTime: "2026-01-01T00:00:00Z"}
                """, IndexLifecycleStatus.class));
        client.resource(lifecycle).updateStatus();

        assertThat(plugin("status").output()).containsPattern("(?m)^old ");
        assertThat(plugin("why", "eslife/old").output())
                .contains("Ready is False", "PolicyConflict\n    app-1 has one", "What to do: remove the policy");
        assertThat(plugin("pause", "eslife/old").output()).contains("eslife/old is paused");
        assertThat(client.resource(lifecycle).get().getSpec().paused()).isTrue();
        assertThat(plugin("restart", "eslife/old").output()).contains("needs a cluster or a Kibana");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void explainsAClusterContentWithItsObjects() {
        withStatus("ClusterContent", "base", "{clusterRef: {name: es}, dryRun: true}", """
                changes: [{action: Update, object: indexTemplates/logs}]
                problems:
                - {object: "roles/a|b\\nnode|x", reason: ObjectRefused, message: unknown privilege}
                - {object: indices/old, reason: NeedsNewIndex, message: another type}
                warnings: [{object: lifecyclePolicies/week, reason: DeletesIndices, message: a delete phase}]
                conditions:
                - {type: Stalled, status: "True", reason: ObjectRefused, message: two objects, lastTransitionTime: "2026-01-01T00:00:00Z"}
                """);

        assertThat(plugin("status").output()).containsPattern("(?m)^base ");
        assertThat(plugin("status", "clustercontent/base").output())
                .containsPattern("change +Update +indexTemplates/logs");
        assertThat(plugin("why", "escontent/base").output())
                .contains("What to do: ", "each object in status.problems")
                .contains("  ObjectRefused roles/a|b\n    node|x: unknown privilege\n  NeedsNewIndex indices/old")
                .contains("not made yet:\n  Update indexTemplates/logs", "Warnings:\n  DeletesIndices")
                .doesNotContain("Nodes that wait");
        assertThat(plugin("pause", "escontent/base").output()).contains("needs a cluster, a Kibana or");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void explainsAndCompletesAnElasticUser() {
        withStatus("ElasticUser", "shop", "{clusterRef: {name: es}, roles: [writer]}", """
                conditions:
                - {type: Stalled, status: "True", reason: RoleMissing, message: no writer, lastTransitionTime: "2026-01-01T00:00:00Z"}
                """);

        assertThat(plugin("status").output()).containsPattern("(?m)^shop +es ");
        assertThat(plugin("why", "esuser/shop").output()).contains("no writer", "What to do: create the role");
        assertThat(plugin("connect", "esuser/shop").output()).contains("needs a cluster or a Kibana");
        assertThat(server.plugin(folder, "shardwright", "__complete", "why", "-n", namespace, "esuser/")
                        .output())
                .contains("esuser/shop\n");
    }

    /** The bodies use names that the report shows in other kinds. */
    @Tag(SuiteShare.FULL)
    @Test
    void aReportHasTheNamesOfContentAndNoBody() throws Exception {
        withStatus("ClusterContent", "base", """
                {clusterRef: {name: es}, existing: Adopt,
                 clusterSettings: {search.max_buckets: 20000, xpack.notification.slack.url: hidden-1},
                 ingestPipelines: {name: {processors: [{set: {field: key, value: hidden-2}}]}},
                 componentTemplates: {template: {name: hidden-3}}, indexTemplates: {logs: {version: hidden-4}},
                 roles: {metadata: {name: hidden-5, labels: {key: hidden-6}}}, roleMappings: {rules: {path: hidden-7}},
                 lifecyclePolicies: {rules: {key: hidden-8}}, indices: {storage: {aliases: {key: hidden-9}}}}""", """
                problems: [{object: ingestPipelines/name, reason: ObjectRefused, message: "cannot parse [hidden-10]"}]
                conditions:
                - {type: Stalled, status: "True", reason: ObjectRefused, message: "[hidden-11]", lastTransitionTime: "2026-01-01T00:00:00Z"}
                """);
        event("ClusterContent", "base", "ObjectRefused", "cannot parse [hidden-12]");
        withStatus(
                "ElasticUser",
                "shop",
                "{clusterRef: {name: es, namespace: other}, roles: [writer], credential: ApiKey, rotateEvery: 2160h}",
                "conditions: [{type: Ready, status: 'False', reason: NotGranted, message: no grant, lastTransitionTime: '2026-01-01T00:00:00Z'}]");
        create(CLUSTER.formatted("es") + """
                auth: {grants: [{namespace: shop, roles: [writer]}]}
                secureSettings: [{secretName: keys, entries: [{key: a, path: s3.client.default.access_key}]}]
                transport: {trustedCAs: [{configMapName: old, key: ca.pem}]}
                takeover: {clusterUUID: pV0f5hJzQ1mXk3bA9tWcUg, seedHosts: [old-master], podLabels: {app: old}}
                """.indent(2));

        assertThat(plugin("report").exitCode()).isZero();

        Map<String, String> files = PluginReport.in(folder);
        assertThat(String.join("\n", files.values())).doesNotContain("hidden-");
        assertThat(files.get("events.txt")).containsPattern("ObjectRefused +clustercontent/base +\\(removed\\)");
        JsonNode items = new YAMLMapper().readTree(files.get("resources.yaml")).path("items");
        assertThat(items.path(0).toString())
                .contains("\"existing\":\"Adopt\"", "\"search.max_buckets\":20000", "\"logs\":\"(removed)\"")
                .contains("ingestPipelines/name", "ObjectRefused");
        assertThat(items.at("/1/spec").toString())
                .contains("old-master", "ca.pem")
                .doesNotContain("(removed)");
        assertThat(items.path(2).toString()).contains("2160h", "no grant").doesNotContain("(removed)");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aClusterThatFormsIsNotPaused() {
        create(CLUSTER.formatted("new"));
        Kubectl pause = plugin("pause", "new");
        assertThat(pause.exitCode()).isEqualTo(1);
        assertThat(pause.output()).contains("has not formed yet");
        assertThat(spec("new").paused()).isFalse();
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a user who is refused gets the command for the role that is enough, and no role writes a status")
    void theAdviceForForbiddenGrantsTheRoleOfATeam() {
        String as = "--as=ada@example.org";
        create(CLUSTER.formatted("search"));
        // The tests of the chart install and remove the roles under their real names.
        client.resourceList(server.kubectl("kustomize", "deploy/team-roles")
                        .output()
                        .replaceAll("name: (shardwright-(viewer|editor))", "name: $1-" + namespace))
                .create();

        grantAsAdvised(plugin("restart", "search", as), "shardwright-viewer");
        server.awaitRight("ada@example.org", "get", ElasticCluster.class, namespace);
        assertThat(plugin("why", "search", as).output()).doesNotContain("Forbidden");

        grantAsAdvised(plugin("restart", "search", as), "shardwright-editor");
        server.awaitRight("ada@example.org", "patch", ElasticCluster.class, namespace);
        assertThat(server.kubectl("annotate", "-n", namespace, "esc", "search", "team=ada", as)
                        .exitCode())
                .isZero();
        assertThat(server.kubectl(
                                "patch",
                                "-n",
                                namespace,
                                "esc",
                                "search",
                                "--subresource=status",
                                "--type=merge",
                                "-p={}",
                                as)
                        .output())
                .contains("Forbidden", "elasticclusters/status");
        assertThat(plugin("connect", "search", as).output())
                .contains("Forbidden", "are only for the kinds of Shardwright")
                .doesNotContain("create rolebinding");
        assertThat(plugin("why", "search", "--as=it's $(me)").output()).contains("--user=<your user>");
    }

    private void grantAsAdvised(Kubectl refused, String role) {
        assertThat(refused.output()).contains("--clusterrole=" + role + " ");
        String command = refused.output()
                .lines()
                .filter(line -> line.startsWith("  kubectl "))
                .findFirst()
                .orElseThrow()
                .substring("  kubectl ".length())
                .replace("<name>", "ada")
                .replace("=" + role, "=" + role + "-" + namespace);
        Kubectl granted = server.kubectl(command.split(" ", -1));
        assertThat(granted.exitCode()).as(granted.output()).isZero();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void errorMessagesSayWhatToDo() throws IOException {
        create(CLUSTER.formatted("search"));
        assertThat(plugin("why", "serach"))
                .satisfies(missing -> assertThat(missing.exitCode()).isEqualTo(1))
                .extracting(Kubectl::output)
                .asString()
                .contains("\"serach\" not found", "namespace " + namespace, "  search\n", "Did you mean search?");
        assertThat(plugin("restart", "search", "--as=somebody").output())
                .contains("cannot get resource \"elasticclusters\"", "ask an administrator of Kubernetes");
        assertThat(plugin("connect", "search").output()).contains("\"search-http-certs\" not found", "why search");
        assertThat(plugin("why").output()).contains("name a cluster");
        assertThat(plugin("why", "pod/x").output()).contains("'pod' is not supported");
        assertThat(plugin("why", "search", "--wrong").output()).contains("unknown option --wrong");
        assertThat(plugin("explode", "search").output()).contains("unknown command 'explode'");

        Path config = folder.resolve("config");
        Files.writeString(config, server.kubectl("config", "view", "--raw").output());
        server.plugin(
                folder,
                "config",
                "--kubeconfig=" + config,
                "set-context",
                "second",
                "--cluster=" + value(config, "cluster"),
                "--user=" + value(config, "user"),
                "--namespace=" + namespace);
        assertThat(server.plugin(
                                folder,
                                "shardwright",
                                "status",
                                "search",
                                "--kubeconfig",
                                config.toString(),
                                "--context=second")
                        .exitCode())
                .isZero();
        assertThat(server.plugin(folder, "shardwright", "why", "search", "--kubeconfig=" + config)
                        .output())
                .contains("namespace default", "use --context: ", "second");
    }

    /** A kubectl that records its arguments. Instead of forwarding a port, it copies the plugin's temporary files. */
    private static final String RECORDING_KUBECTL = """
            #!/bin/bash
            cd "$(dirname "$0")"
            echo "$*" >>arguments
            case $* in
            *port-forward*)
                echo "Forwarding from 127.0.0.1:9200 -> 9200"
                mkdir kept
                cp shardwright.*/* kept
                stat -c %a shardwright.* >kept/rights
                ;;
            *) PATH=${PATH#*:} exec kubectl "$@" ;;
            esac
            """;

    @Test
    void connectKeepsThePasswordOutOfArgumentsAndOutput() throws IOException {
        useKubectl(RECORDING_KUBECTL);
        create(CLUSTER.formatted("es"));
        secret("es-http-certs", Map.of("ca.crt", "authority"));
        secret("es-elastic-user", Map.of("username", "elastic", "password", PASSWORD));

        String output = plugin("connect", "es").output();

        assertThat(output).contains("curl -K " + folder, "'https://localhost:9200/_cluster/health?pretty'");
        assertThat(output + Files.readString(folder.resolve("arguments")))
                .contains("port-forward")
                .doesNotContain("s3cret");
        Path kept = folder.resolve("kept");
        assertThat(kept.resolve("password")).hasContent(PASSWORD);
        assertThat(kept.resolve("ca.crt")).hasContent("authority");
        assertThat(kept.resolve("rights")).hasContent("700");
        assertThat(Files.readString(kept.resolve("curl")))
                .contains("user = \"elastic:s3cret \\\"quoted\\\" \\\\ $HOME\"\n")
                .contains("cacert = \"" + folder);
        assertThat(leftovers()).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({"Waiting, es-nodes", "Restoring, es-nodes", "Restored, es-http"})
    void connectUsesAServiceThatHasPodsDuringARecovery(String state, String service) throws IOException {
        useKubectl(RECORDING_KUBECTL);
        cluster("es", "recovery: {state: " + state + "}");
        secret("es-http-certs", Map.of("ca.crt", "authority"));
        secret("es-elastic-user", Map.of("username", "elastic", "password", PASSWORD));

        plugin("connect", "es");

        assertThat(Files.readString(folder.resolve("arguments"))).contains("service/" + service + " 9200:9200");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void connectUsesThePasswordThatTheSpecNames() throws IOException {
        useKubectl(RECORDING_KUBECTL);
        create(CLUSTER.formatted("es")
                .replaceFirst("(?m)^spec:\n", "spec:\n  auth: {elasticUser: {secretName: vault}}\n"));
        secret("es-http-certs", Map.of("ca.crt", "authority"));
        secret("vault", Map.of("password", PASSWORD + "\r\n"));

        assertThat(plugin("connect", "es").output() + Files.readString(folder.resolve("arguments")))
                .doesNotContain("s3cret");

        assertThat(Files.readString(folder.resolve("kept/password"))).isEqualTo(PASSWORD + "\n");
        assertThat(Files.readString(folder.resolve("kept/curl")))
                .contains("user = \"elastic:s3cret \\\"quoted\\\" \\\\ $HOME\"\n");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void connectHasAClientCertificateIfTheClusterRequiresOne() throws IOException {
        useKubectl(RECORDING_KUBECTL);
        create(CLUSTER.formatted("es")
                .replaceFirst("(?m)^spec:\n", "spec:\n  http: {tls: {clientAuthentication: Required}}\n"));
        secret("es-http-certs", Map.of("ca.crt", "authority"));
        secret("es-elastic-user", Map.of("password", PASSWORD));
        secret("es-client-certificate", Map.of("tls.crt", "certificate", "tls.key", "private"));

        plugin("connect", "es");

        assertThat(folder.resolve("kept/tls.crt")).hasContent("certificate");
        assertThat(folder.resolve("kept/tls.key")).hasContent("private");
        assertThat(Files.readString(folder.resolve("kept/curl")))
                .containsPattern("cert = \".*/tls.crt\"\nkey = \".*/tls.key\"\n");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void consoleOpensTheBrowserOfADesktopWithoutItsKeyInAnArgument() throws IOException {
        useKubectl("""
                #!/bin/bash
                [[ $* == *" proxy "* ]] || PATH=${PATH#*:} exec kubectl "$@"
                PATH=${PATH#*:} kubectl "$@" &
                cat browser >opened
                kill $!
                """);
        assertThat(Kubectl.run(new ProcessBuilder(
                                "mkfifo", folder.resolve("browser").toString()))
                        .exitCode())
                .isZero();
        ExecutableFile.write(folder.resolve("xdg-open"), "#!/bin/sh\necho \"$1\" | cat - \"$1\" >browser");
        create(CLUSTER.formatted("es"));
        ProcessBuilder console = server.pluginCommand(folder, "shardwright", "console", "es", "-n", namespace);
        console.environment().put("DISPLAY", ":0");

        String link = PluginRun.of(console)
                .output()
                .lines()
                .filter(line -> line.startsWith("  http"))
                .findFirst()
                .orElseThrow()
                .strip();

        assertThat(link)
                .matches("http://127.0.0.1:\\d+/[0-9a-f]{32}/[?]namespace=%1$s#/elasticclusters/%1$s/es"
                        .formatted(namespace));
        List<String> opened = Files.readAllLines(folder.resolve("opened"));
        assertThat(opened.getFirst()).startsWith(folder + "/shardwright.").doesNotContain("http");
        assertThat(opened.getLast()).contains("url=" + link);
        assertThat(leftovers()).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void consoleNeedsAFreePort() throws IOException {
        try (ServerSocket used = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(plugin("console", "--port=" + used.getLocalPort()).output())
                    .contains("Address already in use", "leave out --port");
        }
    }

    @Test
    void aReportHasNoSecretValue() throws Exception {
        Path manifest = Files.writeString(folder.resolve("manifest.yaml"), """
                apiVersion: shardwright.dev/v1alpha1
                kind: ElasticCluster
                metadata: {name: es}
                spec:
                  version: 9.5.3
                  config: {xpack.security.authc.realms.ldap.one.bind_password: hidden-1, http.max_content_length: 200mb}
                  nodePools:
                  - name: node
                    replicas: 3
                    roles: [master, data]
                    storage: {size: 1Gi}
                    podTemplate:
                      spec:
                        containers:
                        - name: exporter
                          image: example.org/exporter
                          args: [--uri=https://me:hidden-2@localhost:9200, --api-key=hidden-3]
                          env:
                          - {name: LOGIN, value: "hidden-4\\n hidden-5\\n\\nhidden-6"}
                          - {name: AFTER, value: hidden-7}
                        terminationGracePeriodSeconds: 77
                ---
                apiVersion: shardwright.dev/v1alpha1
                kind: Kibana
                metadata: {name: kb}
                spec:
                  clusterRef: {name: es}
                  config:
                    xpack.encryptedSavedObjects: {encryptionKey: hidden-8, keyRotation: {decryptionOnlyKeys: [hidden-9]}}
                    xpack.actions.preconfigured: {mail: {name: hidden-17, secrets: {user: hidden-10}}}
                ---
                apiVersion: v1
                kind: Secret
                metadata: {name: login, annotations: {note: hidden-11}}
                stringData: {password: hidden-12}
                ---
                apiVersion: v1
                kind: Pod
                metadata:
                  name: es-node-0
                  labels: {app.kubernetes.io/managed-by: shardwright, shardwright.dev/cluster: es}
                  annotations:
                    copy: '{"apiVersion":"v1","a":"b: hidden-13"}'
                    example.org/file: "number: 1\\nbind_password: hidden-15\\nlast: line\\n"
                    example.org/quoted: "number: 1 \\n\\tbind_password: hidden-16\\n"
                spec:
                  nodeName: lost-host
                  containers: [{name: elasticsearch, image: example.org/es, env: [{name: A, value: hidden-14}]}]
                """);
        assertThat(server.kubectl("apply", "-n", namespace, "-f", manifest.toString())
                        .exitCode())
                .isZero();
        event("es", "Formed", "an event");
        useKubectl("""
                #!/bin/bash
                [ "${*: -4:2}" != "get nodes" ] || { echo "not allowed" >&2; exit 1; }
                PATH=${PATH#*:} exec kubectl "$@"
                """);

        String output = plugin("report", "es").output();

        assertThat(output).contains("tar.gz contains").contains("see errors.txt");
        Map<String, String> files = PluginReport.in(folder);
        String all = String.join("\n", files.values());
        assertThat(all).doesNotContain("hidden-");
        for (int i = 1; i <= 17; i++) {
            assertThat(all).doesNotContain(Base64.getEncoder().encodeToString(("hidden-" + i).getBytes(UTF_8)));
        }
        assertThat(files.get("resources.yaml"))
                .contains("http.max_content_length: 200mb", "name: LOGIN", "name: AFTER")
                .contains("terminationGracePeriodSeconds: 77");
        assertThat(files.get("objects.yaml"))
                .contains("name: es-node-0", "image: example.org/es", "example.org/file: (removed)");
        assertThat(files.get("secrets.txt")).isEqualTo("login (Opaque): password\n");
        assertThat(files.get("events.txt")).contains("an event");
        assertThat(files.get("logs/es-node-0.log")).contains("lost-host");
        assertThat(files.get("errors.txt")).isEqualTo("kubectl get nodes -o wide: not allowed\n");
        assertThat(leftovers()).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aReportShowsOnlyKnownFields() throws Exception {
        Path manifest = Files.writeString(folder.resolve("manifest.yaml"), """
                apiVersion: shardwright.dev/v1alpha1
                kind: ElasticCluster
                metadata:
                  name: es
                  annotations: {note: hidden-1, shardwright.dev/note: hidden-2, shardwright.dev/adopt-orphans: "true"}
                spec:
                  version: 9.5.3
                  config:
                    my.plugin.login: hidden-3
                    my.plugin.pin: 918273645
                    my.plugin.enabled: true
                    thread_pool: {write: {queue_size: 500}}
                    other: {name: hidden-4, list: [hidden-5, {image: hidden-6}]}
                  nodePools:
                  - name: node
                    replicas: 3
                    roles: [master, data]
                    storage: {size: 1Gi}
                    podTemplate:
                      spec:
                        unknown: {name: hidden-7, status: {message: hidden-8}}
                        "odd \\": {": ["}", hidden-9, "]"]
                        containers:
                        - {name: exporter, image: example.org/exporter, env: [A=hidden-10], login: hidden-11}
                ---
                apiVersion: shardwright.dev/v1alpha1
                kind: SnapshotRepository
                metadata: {name: backups}
                spec:
                  clusterRef: {name: es}
                  s3: {bucket: kept-bucket, endpoint: "https://s3.example.org"}
                  settings: {signature: hidden-12, compress: "true", chunk_size: 1gb}
                ---
                apiVersion: v1
                kind: Pod
                metadata:
                  name: es-node-0
                  labels: {app.kubernetes.io/managed-by: shardwright, shardwright.dev/cluster: es}
                  annotations: {example.org/file: "login: hidden-13\\n"}
                spec:
                  containers:
                  - name: elasticsearch
                    image: example.org/es
                    command: [sh, -c, "curl -u me:hidden-14 localhost"]
                    args: [--login, hidden-15]
                    env: [{name: FROM, valueFrom: {secretKeyRef: {name: login, key: password}}}]
                    resources: {limits: {memory: 2Gi}}
                    livenessProbe: {exec: {command: [check, hidden-16]}, periodSeconds: 7}
                    readinessProbe: {httpGet: {port: 80, path: /hidden-17, httpHeaders: [{name: A, value: hidden-18}]}}
                  volumes: [{name: share, csi: {driver: example.org, volumeAttributes: {name: hidden-19}}}]
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: operator, labels: {app.kubernetes.io/name: shardwright-operator}}
                spec:
                  containers: [{name: operator, image: example.org/operator, args: [-Dlogin=hidden-20]}]
                """);
        Kubectl apply = server.kubectl("apply", "-n", namespace, "-f", manifest.toString());
        assertThat(apply.exitCode()).as(apply.output()).isZero();

        assertThat(plugin("report", "es").exitCode()).isZero();

        Map<String, String> files = PluginReport.in(folder);
        assertThat(String.join("\n", files.values())).doesNotContain("hidden-", "918273645");
        JsonNode resources = new YAMLMapper().readTree(files.get("resources.yaml"));
        assertThat(resources.at("/items/0/metadata/annotations")).isEqualTo(new YAMLMapper().readTree("""
                kubectl.kubernetes.io/last-applied-configuration: (removed)
                note: (removed)
                shardwright.dev/adopt-orphans: "true"
                shardwright.dev/note: (removed)
                """));
        assertThat(resources.at("/items/0/spec/config")).isEqualTo(new YAMLMapper().readTree("""
                my.plugin.login: (removed)
                my.plugin.pin: (removed)
                my.plugin.enabled: true
                thread_pool: {write: {queue_size: 500}}
                other: {name: (removed), list: [(removed), {image: (removed)}]}
                """));
        assertThat(resources.at("/items/0/spec/nodePools/0/roles")).hasToString("[\"master\",\"data\"]");
        assertThat(resources.at("/items/0/status/observedGeneration").asInt()).isEqualTo(-1);
        assertThat(files.get("resources.yaml")).contains("bucket: kept-bucket", "s3.example.org", "chunk_size: 1gb");
        assertThat(files.get("objects.yaml"))
                .contains("key: password", "memory: 2Gi", "periodSeconds: 7", "args: (removed)", "phase: Pending");
        assertThat(files.get("operator/" + namespace + "/pods.yaml")).contains("image: example.org/operator");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void kubectlCompletesCommandsAndNames() {
        create(CLUSTER.formatted("es"));
        assertThat(server.plugin(folder, "__complete", "shardwright", "").output())
                .contains(
                        "\nconnect\tOpens a cluster",
                        "\nconsole\tShows all clusters",
                        "\nreplace-volume\tMoves the data",
                        "\nresume\tEnds a pause",
                        "\nstatus\tShows ",
                        "\n:4\n");
        assertThat(server.plugin(folder, "__complete", "shardwright", "why", "-n", namespace, "")
                        .output())
                .contains("\nes\n:4\n");
        assertThat(server.plugin(folder, "__complete", "shardwright", "why", "-n", "")
                        .output())
                .contains("\n" + namespace + "\n");
    }

    private Kubectl plugin(String... arguments) {
        return server.plugin(
                folder,
                Stream.concat(Stream.of("shardwright"), Stream.concat(Stream.of(arguments), Stream.of("-n", namespace)))
                        .toArray(String[]::new));
    }

    /** The plugin runs this program in place of kubectl. */
    private void useKubectl(String script) throws IOException {
        ExecutableFile.write(folder.resolve("kubectl"), script);
    }

    private void create(String yaml) {
        client.resource(yaml).inNamespace(namespace).create();
    }

    /** Creates a cluster with this status and a current observedGeneration. */
    private void cluster(String name, String status) {
        HasMetadata cluster = Serialization.unmarshal(
                CLUSTER.formatted(name) + "status:\n" + ("observedGeneration: 1\n" + status).indent(2),
                ElasticCluster.class);
        client.resource(cluster).inNamespace(namespace).create();
        client.resource(cluster).inNamespace(namespace).patchStatus();
    }

    private void withStatus(String kind, String name, String spec, String status) {
        HasMetadata resource = client.resource(
                        "apiVersion: shardwright.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec:\n%sstatus:\n%s"
                                .formatted(kind, name, spec.indent(2), ("observedGeneration: 1\n" + status).indent(2)))
                .item();
        client.resource(resource).inNamespace(namespace).create();
        client.resource(resource).inNamespace(namespace).patchStatus();
    }

    private ElasticClusterSpec spec(String name) {
        return client.resources(ElasticCluster.class)
                .inNamespace(namespace)
                .withName(name)
                .get()
                .getSpec();
    }

    private void secret(String name, Map<String, String> data) {
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withStringData(data)
                .build();
        client.resource(secret).inNamespace(namespace).create();
    }

    private void event(String cluster, String reason, String message) {
        event("ElasticCluster", cluster, reason, message);
    }

    private void event(String kind, String name, String reason, String message) {
        client.resource(new EventBuilder()
                        .withNewMetadata()
                        .withGenerateName(name + ".")
                        .withNamespace(namespace)
                        .endMetadata()
                        .withNewInvolvedObject()
                        .withApiVersion("shardwright.dev/v1alpha1")
                        .withKind(kind)
                        .withNamespace(namespace)
                        .withName(name)
                        .endInvolvedObject()
                        .withType("Warning")
                        .withReason(reason)
                        .withMessage(message)
                        .withLastTimestamp("2026-01-01T00:00:00Z")
                        .build())
                .create();
    }

    /** The first value of this key in a kubeconfig. */
    private static String value(Path config, String key) throws IOException {
        return Files.readString(config)
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith(key + ": "))
                .findFirst()
                .orElseThrow()
                .substring(key.length() + 2);
    }

    private List<Path> leftovers() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(f -> f.getFileName().toString().startsWith("shardwright."))
                    .toList();
        }
    }
}
