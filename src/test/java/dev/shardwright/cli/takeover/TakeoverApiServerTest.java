package dev.shardwright.cli.takeover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.KubeBinaries;
import dev.shardwright.cli.command.CommandRun;
import dev.shardwright.cli.takeover.TakeoverRequest.Goal;
import dev.shardwright.cli.takeover.TakeoverRequest.Mode;
import dev.shardwright.cli.takeover.access.ClientKubernetes;
import dev.shardwright.cli.takeover.access.KubernetesFailure;
import dev.shardwright.cli.takeover.objects.Data;
import dev.shardwright.cli.takeover.objects.Edits;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.Metadata;
import dev.shardwright.cli.takeover.objects.ObjectJson;
import dev.shardwright.cli.takeover.plan.Cleanup;
import dev.shardwright.cli.takeover.plan.TakeoverRecord;
import dev.shardwright.operator.Main;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("the command takeover on a real API server")
@Tag(KubeBinaries.TAG)
class TakeoverApiServerTest {
    private final ApiServer server = ApiServer.shared();
    private final String namespace = server.newNamespace();
    private final ClientKubernetes kubernetes = new ClientKubernetes(server.client(), namespace);
    private final String kubeconfig =
            Path.of("target", "apiserver", "kubeconfig").toString();

    @Test
    @DisplayName("an outdated object is neither replaced nor deleted, and a trial stores nothing")
    void preconditions() {
        Secret wanted = Data.with(Data.newSecret("copy", Map.of()), "key", "one");
        kubernetes.tryCreate(wanted);
        assertThat(kubernetes.get(Kind.SECRET, "copy")).isEmpty();
        kubernetes.write(wanted);
        Secret first = kubernetes.list(Kind.SECRET).getFirst();
        kubernetes.write(Data.with(first, "key", "two"));

        for (Runnable outdated : List.<Runnable>of(
                () -> kubernetes.write(wanted), () -> kubernetes.write(first), () -> kubernetes.delete(first))) {
            assertThatThrownBy(outdated::run)
                    .isInstanceOfSatisfying(KubernetesFailure.class, failure -> assertThat(failure.isOutdated())
                            .isTrue());
        }
        Secret second = kubernetes.get(Kind.SECRET, "copy").orElseThrow();
        assertThat(Data.text(second, "key")).contains("two");
        kubernetes.delete(second);
        assertThat(kubernetes.list(Kind.SECRET)).isEmpty();
        assertThat(kubernetes.list(Kind.ECK)).isEmpty();
    }

    @Test
    @DisplayName("it names the rights that a user lacks")
    void rights() {
        assertThat(Rights.missingForReading(kubernetes)).isEmpty();
        try (KubernetesClient nobody = server.clientAs(namespace, "default")) {
            ClientKubernetes limited = new ClientKubernetes(nobody, namespace);
            assertThat(Rights.missingForWriting(limited)).anyMatch(text -> text.contains("update persistentvolumes"));
            assertThat(limited.hasOperator()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(Fixture.class)
    @DisplayName("the API server accepts the ElasticCluster and the claims of a simulated takeover")
    void acceptsObjects(Fixture fixture) {
        World world = new World(fixture, fixture == Fixture.BITNAMI, 1);
        Map<String, StoredObject> created = new LinkedHashMap<>();
        world.afterWrite = () -> Stream.of(Kind.CLUSTER, Kind.CLAIM, Kind.SECRET, Kind.CONFIG_MAP)
                .flatMap(kind -> world.api.all(kind).stream())
                .filter(object ->
                        object.kind() == Kind.CLUSTER || object.labels().containsKey(TakeoverRecord.LABEL))
                .forEach(object -> created.put(object + " " + object.at("/spec"), object));
        assertThat(world.forwards()).isEqualTo(ExitCode.DONE);

        assertThat(created).hasSizeGreaterThan(6);
        created.values()
                .forEach(object -> kubernetes.tryCreate(ObjectJson.asWritten(object.with(json -> {
                            json.remove("status");
                            json.withObject("/metadata").retain("name", "labels");
                        })
                        .json())));
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("the main class reports a node that it cannot reach, and prints no log of a library")
    void unreachableNode() throws IOException, InterruptedException {
        Fixture.ELASTIC_CHART.objects().forEach(object -> kubernetes.write(object.typed()));
        kubernetes.write(StoredObject.of(Kind.POD, "elasticsearch-master-0", Map.of("app", "elasticsearch-master"))
                .with(json -> json.withArray("/spec/containers")
                        .addObject()
                        .put("name", "elasticsearch")
                        .put("image", "any"))
                .typed());
        server.kubectl(
                "patch",
                "pod",
                "elasticsearch-master-0",
                "-n",
                namespace,
                "--subresource=status",
                "-p",
                "{\"status\": {\"phase\": \"Running\"}}");

        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "takeover",
                        "--kubeconfig",
                        kubeconfig,
                        "-n",
                        namespace)
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertThat(process.waitFor()).as(output).isEqualTo(1);
        assertThat(output)
                .contains(
                        "Source: elasticsearch (Elastic's Helm chart)",
                        "no usable answer",
                        "elasticsearch-master-0: ",
                        "Nothing was changed")
                .doesNotContain("refuses the ElasticCluster", "io.fabric8", "LogManager", "Unsafe", "\tat ");
        assertThat(kubernetes.list(Kind.CLUSTER)).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a kind that is not installed has no objects, also for a user who may not list it")
    void forbiddenKinds() {
        try (KubernetesClient nobody = server.clientAs(namespace, "default")) {
            ClientKubernetes limited = new ClientKubernetes(nobody, namespace);
            assertThat(limited.list(Kind.ECK_POLICY)).isEmpty();
            for (Kind<?> kind : List.of(Kind.DEPLOYMENT, Kind.SECRET, Kind.KIBANA)) {
                assertThatThrownBy(() -> limited.list(kind))
                        .isInstanceOfSatisfying(KubernetesFailure.class, failure -> assertThat(failure.isForbidden())
                                .isTrue());
            }
        }
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("it finds the last warning of an object")
    void lastWarning() {
        kubernetes.write(Data.newSecret("object", Map.of()));
        Secret object = kubernetes.get(Kind.SECRET, "object").orElseThrow();
        assertThat(kubernetes.lastWarning(object)).isEmpty();
        Map.of("2", "Warning", "1", "Warning", "3", "Normal").forEach((second, type) -> server.client()
                .resource(new EventBuilder()
                        .withNewMetadata()
                        .withName("event-" + second)
                        .withNamespace(namespace)
                        .endMetadata()
                        .withNewInvolvedObject()
                        .withNamespace(namespace)
                        .withUid(Metadata.uid(object))
                        .endInvolvedObject()
                        .withType(type)
                        .withReason("Failed")
                        .withMessage("at " + second)
                        .withLastTimestamp("2026-01-01T00:00:0" + second + "Z")
                        .build())
                .create());
        assertThat(kubernetes.lastWarning(object)).contains("Failed, at 2");
    }

    @Test
    @DisplayName("--finish removes a release, and a second run changes nothing")
    void finishes() {
        World world = FinishTest.takenOver(Fixture.ELASTIC_CHART);
        Fixture.ELASTIC_CHART.objects().stream()
                .filter(object -> object.kind() != Kind.SECRET)
                .forEach(object -> kubernetes.write(object.typed()));
        server.kubectl("scale", "statefulset", "elasticsearch-master", "-n", namespace, "--replicas=0");
        Stream.of(Kind.SECRET, Kind.CLUSTER, Kind.CLAIM, Kind.CONFIG_MAP)
                .flatMap(kind -> world.api.all(kind).stream())
                .filter(object ->
                        object.kind() != Kind.CONFIG_MAP || object.labels().containsKey(TakeoverRecord.LABEL))
                .forEach(object -> kubernetes.write(ObjectJson.asWritten(object.with(json -> {
                            json.remove("status");
                            json.withObject("/metadata").retain("name", "labels");
                            if (object.kind() == Kind.CLAIM) {
                                json.withObject("/spec").putArray("accessModes").add("ReadWriteOnce");
                            }
                        })
                        .json())));
        String[] finish = {"takeover", "--finish", "--kubeconfig", kubeconfig, "-n", namespace, "--timeout", "1s"};

        // No controller removes the finalizer that protects a claim.
        CommandRun held = CommandRun.of(finish);
        assertThat(held.exitCode()).as(held::toString).isEqualTo(3);
        assertThat(held.errors()).contains("No progress for 1 seconds", "kubernetes.io/pvc-protection");
        kubernetes
                .list(Kind.CLAIM)
                .forEach(claim -> kubernetes.write(Edits.copy(
                        claim, copy -> copy.getMetadata().getFinalizers().clear())));
        CommandRun done = CommandRun.of(finish);
        assertThat(done.exitCode()).as(done::toString).isZero();

        assertThat(kubernetes.list(Kind.STATEFUL_SET)).isEmpty();
        assertThat(kubernetes.list(Kind.BUDGET)).isEmpty();
        assertThat(kubernetes.list(Kind.CLAIM)).hasSize(3).allMatch(claim -> Metadata.name(claim)
                .startsWith("data-"));
        assertThat(kubernetes.list(Kind.SERVICE)).hasSize(2);
        assertThat(kubernetes.helmRecords("logs")).isEmpty();
        assertThat(kubernetes.helmRecords("other")).hasSize(1);
        assertThat(CommandRun.of(finish).output()).hasLineCount(1).contains("The old cluster is removed");
    }

    @Test
    @DisplayName("the printed commands keep a Secret of ECK, and put a pod's password back")
    void pastedCommandsWork() {
        World chart = new World(Fixture.ELASTIC_CHART, false, 1);
        chart.api.all(Kind.POD).forEach(pod -> chart.passwords.put(pod.name(), "of the pods"));
        chart.forwards();
        World eck = FinishTest.takenOver(Fixture.ECK);
        String used = "shop-es-transport-certs-public";
        eck.api.edit(
                Kind.CLUSTER, "shop", json -> json.withObject("/spec/http/tls").put("secretName", used));
        eck.run(Mode.RUN, Goal.FINISH);
        String credentials = "elasticsearch-master-credentials";
        kubernetes.write(Data.newSecret(credentials, Map.of()));
        kubernetes.write(Data.newSecret(used, eck.api.require(Kind.SECRET, used).labels()));

        for (World world : List.of(FinishTest.takenOver(Fixture.ELASTIC_CHART), eck)) {
            ObjectNode cluster = world.api.all(Kind.CLUSTER).getFirst().json().deepCopy();
            cluster.remove("status");
            cluster.withObject("/metadata").retain("name");
            server.client().resource(cluster.toString()).inNamespace(namespace).create();
        }

        for (String command : Pasted.commands(chart.output() + eck.output())) {
            List<String> words = new ArrayList<>(Pasted.calls(command).getLast());
            words.set(words.indexOf(Fixture.NAMESPACE), namespace);
            assertThat(server.kubectl(words.stream().skip(1).toArray(String[]::new))
                            .exitCode())
                    .as(command)
                    .isZero();
        }
        assertThat(Data.text(kubernetes.get(Kind.SECRET, credentials).orElseThrow(), "password"))
                .contains(Pasted.PASSWORD_OF_PODS);
        assertThat(Metadata.labels(kubernetes.get(Kind.SECRET, used).orElseThrow())
                        .keySet())
                .isNotEmpty()
                .doesNotContainAnyElementsOf(Cleanup.OWNER_LABELS_OF_ECK);
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a context that does not exist is not replaced by the current one")
    void unknownContext() {
        CommandRun run = CommandRun.of("takeover", "--kubeconfig", kubeconfig, "--context", "other", "-n", namespace);
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.errors()).contains("no context other");
    }
}
