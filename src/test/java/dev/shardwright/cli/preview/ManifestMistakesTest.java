package dev.shardwright.cli.preview;

import static dev.shardwright.cli.preview.PreviewFiles.CLUSTER;
import static dev.shardwright.cli.preview.PreviewFiles.check;
import static dev.shardwright.cli.preview.PreviewFiles.cluster;
import static dev.shardwright.cli.preview.PreviewFiles.resource;
import static dev.shardwright.cli.preview.PreviewFiles.secret;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.shardwright.cli.command.CommandRun;
import dev.shardwright.cli.preview.check.Checklist;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What the preview finds in files alone. */
class ManifestMistakesTest {
    private static final String OF_SEARCH = "clusterRef: {name: search}, ";
    private static final String REPOSITORY = resource("SnapshotRepository", "r", OF_SEARCH + "fs: {location: /s}");
    private static final String TEMPLATE = "template: {spec: {repositoryRef: {name: r}}}, ";

    static Stream<Arguments> mistakes() {
        return Stream.of(
                arguments(
                        CLUSTER.replace("replicas: 5", "replica: 5"),
                        "spec.nodePools[data].replica: unknown field. Did you mean replicas? (standard input:13)"),
                arguments(cluster("heap: 1Gi"), "spec.heap: unknown field. It belongs in spec.nodePools[]"),
                arguments(CLUSTER + "paused: true\n", "paused: unknown field. It belongs in spec (standard input:18)"),
                arguments(CLUSTER.replace("9.5.3", "9.5"), "spec.version: must be a text: put it in quotes"),
                arguments(CLUSTER.replace("[data]", "[dta]"), "Did you mean data? (standard input:14)"),
                arguments(CLUSTER.replace("name: data", "name: master"), "master is in the list twice"),
                arguments(CLUSTER.replace("4Gi", "32Gi"), "heap (32Gi) must be below resources.limits.memory (16Gi)"),
                arguments(CLUSTER.replace("ElasticCluster", "Elasticcluster"), "Did you mean ElasticCluster?"),
                arguments(
                        CLUSTER.replace("shardwright.dev", "shardwrigth.dev"), "apiVersion: must be shardwright.dev/"),
                arguments(CLUSTER.replace("apiVersion", "apiversion"), "Did you mean apiVersion?"),
                arguments(CLUSTER + "---\n" + CLUSTER, "the files have this resource twice"),
                arguments(
                        cluster("config:", "  a: b", "  node.roles: [data]"),
                        "spec.config: node.roles is set by the operator"),
                arguments(
                        CLUSTER + "      podTemplate: {spec: {nodeSelecter: {a: b}}}\n", "Did you mean nodeSelector?"),
                arguments(cluster("image: registry.example/elasticsearch:8.19.1"), "spec.image"),
                arguments(cluster("http: {tls: {subjectAltNames: [not a name]}}"), "neither a host name"),
                arguments(
                        cluster("secureSettings: [{secretName: s, entries: [{key: k, path: bootstrap.password}]}]"),
                        "has no effect"),
                arguments(cluster("auth: {users: [{secretName: u}]}") + secret("u", "username: ann"), "password"),
                arguments(
                        cluster("http: {tls: {secretName: t}}") + secret("t", "tls.crt: x, tls.key: y"),
                        "spec.http.tls.secretName: Secret t"),
                arguments(
                        resource("Kibana", "k", "external: {url: 'https://es', credentialsSecretName: a}")
                                + secret("a", "username: elastic, password: x, url: 'https://es'"),
                        "Kibana does not start with the user elastic"),
                arguments(resource("Kibana", "k", OF_SEARCH + "config: {server.port: 1}"), "server.port"),
                arguments(CLUSTER + resource("Kibana", "k", OF_SEARCH + "version: 9.6.0"), "is newer than the cluster"),
                arguments(resource("Kibana", "k", OF_SEARCH + "version: 9.5.3, image: 'kibana:9.5.1'"), "same version"),
                arguments(
                        resource(
                                "Kibana",
                                "k",
                                "external: {url: 'https://es', credentialsSecretName: a, caSecretName: b}"),
                        "spec.external.caSecretName: cannot be used together"),
                arguments(
                        resource("SnapshotRepository", "r", OF_SEARCH + "fs: {location: /s}, settings: {location: x}"),
                        "spec.settings: location cannot be set here"),
                arguments(
                        CLUSTER
                                + resource(
                                        "SnapshotRepository",
                                        "r",
                                        OF_SEARCH + "s3: {bucket: b-1, credentials: {type: PodIdentity}}"),
                        "needs Elasticsearch 9.6"),
                arguments(
                        REPOSITORY + resource("SnapshotRepository", "s", OF_SEARCH + "name: r, fs: {location: /t}"),
                        "already manages the repository r"),
                arguments(resource("SnapshotSchedule", "s", TEMPLATE + "schedule: '0 25 * * *'"), "spec.schedule"),
                arguments(resource("Snapshot", "s", "repositoryRef: {name: R}"), "spec.repositoryRef.name"),
                arguments(
                        resource("Restore", "r", "snapshotRef: {name: s}, rename: {pattern: '(', replacement: x}"),
                        "spec.rename.pattern is not a valid regular expression"),
                arguments(
                        REPOSITORY
                                + resource(
                                        "Restore", "r", "snapshot: s, repositoryRef: {name: r}, clusterRef: {name: b}"),
                        "belongs to cluster search and not to b"),
                arguments(
                        resource(
                                "Migration",
                                "m",
                                "source: {clusterRef: {name: a}}, target: {clusterRef: {name: b}}, indices: [a],"
                                        + " repository: {fs: {location: /s}}, definitions: {skip: [x]}"),
                        "spec.definitions.skip"),
                arguments(
                        resource(
                                "IndexLifecycle",
                                "l",
                                OF_SEARCH + "indices: [a-*], rules: {optimizeAfter: 9d, closeAfter: 1d}"),
                        "spec.rules.optimizeAfter must be shorter than closeAfter"),
                arguments(
                        resource("ClusterContent", "c", OF_SEARCH + "indices: {'a b': {}}"),
                        "spec.indices.a b: the name is not valid"),
                arguments(
                        resource("ElasticUser", "u", OF_SEARCH + "roles: [a], secretName: search-elastic-user"),
                        "is the name of a Secret of the cluster"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("mistakes")
    void aMistakeIsAnErrorWithItsLine(String manifests, String message) {
        CommandRun run = check(manifests);

        assertThat(run.output().lines().filter(line -> line.startsWith("  error: ")))
                .as(run.toString())
                .anySatisfy(line -> assertThat(line).contains(message).containsPattern("standard input:\\d+\\)$"));
        assertThat(run.exitCode()).isEqualTo(2);
    }

    @Test
    void kindsOfOtherProductsAreIgnoredAndListsAreRead() {
        CommandRun run = check("""
                kind: List
                items:
                  - {apiVersion: kibana.k8s.elastic.co/v1, kind: Kibana, metadata: {name: k}, spec: {count: 1}}
                  - {apiVersion: shardwright.dev/v1alpha1, kind: Snapshot, metadata: {generateName: s-}, spec: {x: 1}}
                """);

        assertThat(run.output()).startsWith("Snapshot s-: invalid").doesNotContain("Kibana");
    }

    @Test
    void filesWithoutAResourceAreNoSafeChange() {
        CommandRun run = check(secret("s", "a: b"));

        assertThat(run.errors()).isEqualTo("preview: no resource of Shardwright is in standard input\n");
        assertThat(run.exitCode()).isEqualTo(2);
    }

    @Test
    void aMisspelledReferenceIsAWarning() {
        assertThat(check(CLUSTER + resource("Kibana", "k", "clusterRef: {name: serach}"))
                        .output())
                .contains("spec.clusterRef: ElasticCluster serach was not found. Did you mean search?");
    }

    @Test
    void eachItemOfTheChecklistIsAWarningThatFailsNoJob() {
        String risky = cluster(
                                "volumeRetention: Delete",
                                "http: {tls: {disabled: true}, service: {type: LoadBalancer}}",
                                "metadata: {annotations: {karpenter.sh/do-not-disrupt: 'true'}}",
                                "update: {ignoreRules: [ClusterNotHealthy]}")
                        .replaceAll("replicas: .", "replicas: 1")
                        .replace("{limits: {memory: 16Gi}}", "{requests: {memory: 5Gi}, limits: {memory: 6Gi}}")
                + REPOSITORY
                + resource("SnapshotSchedule", "s", TEMPLATE + "schedule: '0 2 * * *'")
                + resource(
                        "IndexLifecycle",
                        "l",
                        OF_SEARCH + "indices: [a-*], rules: {deleteAfter: 9d}, allowDeletionWithoutSnapshot: true")
                + resource(
                        "IndexLifecycle",
                        "m",
                        OF_SEARCH
                                + "indices: [b-*], rules: {deleteAfter: 9d}, requireSnapshot: {scheduleName: s, proof: false}")
                + "---\n"
                + CLUSTER.replace("search", "other");

        CommandRun run = check(risky);

        assertThat(Stream.of(Checklist.values()).filter(Checklist::isAutomatic))
                .allSatisfy(item -> assertThat(run.output()).contains("[" + item + "]"));
        assertThat(run.exitCode()).isZero();
        assertThat(check(risky, "--no-checklist").output()).doesNotContain("warning");
    }

    @Test
    void aPoolThatKarpenterMayNotDisruptIsNamed() {
        String files = resource(
                "ElasticCluster",
                "search",
                "version: 8.19.21, nodePools: [{name: all, replicas: 3, roles: [master, data], storage: {size: 1Gi},"
                        + " podTemplate: {metadata: {annotations: {karpenter.sh/do-not-disrupt: 'true'}}}}]");

        assertThat(check(files).output())
                .contains("[KarpenterDoNotDisrupt]", "spec.nodePools[all].podTemplate.metadata.annotations");
        assertThat(check(files.replace("'true'", "'false'")).output()).doesNotContain("Karpenter");
    }

    @Test
    void onlyAProofThatIsTurnedOffGetsAWarning() {
        String lifecycle = resource(
                "IndexLifecycle",
                "l",
                OF_SEARCH
                        + "indices: [a-*], rules: {deleteAfter: 1y}, requireSnapshot: {scheduleName: s, proof: false}");

        assertThat(check(CLUSTER + lifecycle).output()).contains("[DeletionWithoutProof]");
        assertThat(check(CLUSTER + lifecycle.replace(", proof: false", "")).output())
                .doesNotContain("[DeletionWithoutProof]");
    }

    @Test
    void aClusterForProductionHasNoWarning() {
        String drill = "drill: {schedule: '0 5 * * 0', scratchIndices: {prefix: drill-}}";

        CommandRun run = check(cluster(
                        "placement: {spread: Required, zoneKey: topology.kubernetes.io/zone}",
                        "restoreFrom: {repositoryRef: {name: r}}")
                + REPOSITORY
                + resource("SnapshotSchedule", "s", TEMPLATE + "schedule: '0 2 * * *', " + drill));

        assertThat(run.output()).doesNotContain("warning").endsWith("3 resources are valid.\n");
    }
}
