package dev.shardwright.argocd;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * The application controller and the repository server of Argo CD, with Redis. {@code dev/argocd/test} builds them.
 */
public final class ArgoCd implements AutoCloseable {
    private static final ResourceDefinitionContext APPLICATIONS = new ResourceDefinitionContext.Builder()
            .withGroup("argoproj.io")
            .withVersion("v1alpha1")
            .withKind("Application")
            .withNamespaced(true)
            .build();

    private final List<Process> processes = new ArrayList<>();
    private final KubernetesClient client;
    private final String kubeconfig;
    private final Path programs;
    private final Path folder;
    public final String namespace;

    /**
     * Starts all processes.
     *
     * @param programs the folder with the programs of Kubernetes
     * @param tracking how Argo CD finds the resources of an Application: label or annotation
     */
    public ArgoCd(
            KubernetesClient client, String kubeconfig, Path programs, String namespace, Path folder, String tracking)
            throws IOException {
        this.client = client;
        this.kubeconfig = kubeconfig;
        this.programs = programs;
        this.folder = folder;
        this.namespace = namespace;
        Path home = Path.of(System.getProperty("argocd.home"));
        apply("-k", home.resolve("manifests/crds").toString());
        apply("-n", namespace, "-k", home.resolve("manifests/base/config").toString());
        kubectl(
                "patch",
                "configmap",
                "argocd-cm",
                "-n",
                namespace,
                "--type=merge",
                "-p",
                "{\"data\":{\"application.resourceTrackingMethod\":\"" + tracking + "\"}}");
        kubectl(
                "patch",
                "secret",
                "argocd-secret",
                "-n",
                namespace,
                "--type=merge",
                "-p",
                "{\"stringData\":{\"server.secretkey\":\"for-tests-only\"}}");

        // The part of Argo CD that would create the project does not run.
        // kubectl wait fails for a CRD that has no conditions yet.
        patiently()
                .untilAsserted(() -> kubectl(
                        "wait",
                        "--for=condition=Established",
                        "crd/appprojects.argoproj.io",
                        "crd/applications.argoproj.io"));
        Path project = Files.writeString(folder.resolve("project.yaml"), """
                apiVersion: argoproj.io/v1alpha1
                kind: AppProject
                metadata: {name: default}
                spec:
                  sourceRepos: ["*"]
                  destinations: [{server: "*", namespace: "*"}]
                  clusterResourceWhitelist: [{group: "*", kind: "*"}]
                """);
        apply("-n", namespace, "-f", project.toString());

        String redis =
                "127.0.0.1:" + start(Path.of("redis-server"), "--save", "", "--bind", "127.0.0.1", "--port", "PORT");
        Path argocd = home.resolve("argocd");
        String repositories = "127.0.0.1:"
                + start(
                        argocd,
                        "repo-server",
                        "--disable-tls",
                        "--redis=" + redis,
                        "--port=PORT",
                        "--metrics-port=PORT");
        start(
                argocd,
                "controller",
                "--kubeconfig=" + kubeconfig,
                "--namespace=" + namespace,
                "--repo-server=" + repositories,
                "--repo-server-plaintext",
                "--redis=" + redis,
                "--metrics-port=PORT",
                "--app-resync=10",
                "--app-resync-jitter=0");
    }

    /** For an API server without controllers. */
    public void startKubernetesControllers() throws IOException {
        start(
                programs.resolve("kube-controller-manager"),
                "--kubeconfig=" + kubeconfig,
                "--secure-port=0",
                "--leader-elect=false",
                "--controllers=garbage-collector-controller,statefulset-controller,persistentvolumeclaim-protection-controller");
    }

    /** Waits up to ten minutes: Argo CD starts many processes and compares only at intervals. */
    public static ConditionFactory patiently() {
        return Awaitility.await()
                .dontCatchUncaughtExceptions()
                .ignoreExceptions()
                .atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(1));
    }

    /** Creates an Application with automated sync, prune and self-heal. */
    public void create(String name, Path repository, String path, String target, String annotations) {
        createWithSource(name, repository, "path: " + path, target, annotations);
    }

    /** The same for a chart, with these files of the repository as its values. */
    public void createFromChart(String name, Path repository, String path, String target, String... values) {
        String source = "path: %s, helm: {valueFiles: [%s]}".formatted(path, String.join(", ", values));
        createWithSource(name, repository, source, target, "");
    }

    private void createWithSource(String name, Path repository, String source, String target, String annotations) {
        client.resource("""
                        apiVersion: argoproj.io/v1alpha1
                        kind: Application
                        metadata:
                          name: %s
                          namespace: %s
                          finalizers: [resources-finalizer.argocd.argoproj.io]
                          annotations: {%s}
                        spec:
                          project: default
                          source: {repoURL: "file://%s", targetRevision: main, %s}
                          destination: {server: https://kubernetes.default.svc, namespace: %s}
                          syncPolicy:
                            automated: {prune: true, selfHeal: true}
                            syncOptions: [CreateNamespace=true]
                            retry: {limit: -1, backoff: {duration: 5s, maxDuration: 10s}}
                        """.formatted(name, namespace, annotations, repository, source, target))
                .create();
    }

    /** Returns a field of the status as text, for example sync.status. Empty if the field does not exist. */
    public String status(String application, String... path) {
        Object value = application(application).get().getAdditionalProperties().get("status");
        for (String field : path) {
            value = value instanceof Map<?, ?> map ? map.get(field) : null;
        }
        return value == null ? "" : value.toString();
    }

    /** Runs a hard refresh and returns the sync status after it. */
    public String refreshed(String application) {
        String before = status(application, "reconciledAt");
        kubectl(
                "annotate",
                "application",
                application,
                "-n",
                namespace,
                "--overwrite",
                "argocd.argoproj.io/refresh=hard");
        patiently().until(() -> !status(application, "reconciledAt").equals(before));
        return status(application, "sync", "status");
    }

    public Resource<GenericKubernetesResource> application(String name) {
        return client.genericKubernetesResources(APPLICATIONS)
                .inNamespace(namespace)
                .withName(name);
    }

    public void apply(String... arguments) {
        List<String> all = new ArrayList<>(List.of("apply", "--server-side", "--force-conflicts"));
        all.addAll(List.of(arguments));
        kubectl(all.toArray(String[]::new));
    }

    private void kubectl(String... arguments) {
        try {
            Process process = command(programs.resolve("kubectl"), arguments)
                    .redirectErrorStream(true)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.onExit().join().exitValue()).as(output).isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ProcessBuilder command(Path program, String... arguments) {
        ProcessBuilder process = new ProcessBuilder(Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                .toList());
        process.environment().put("KUBECONFIG", kubeconfig);
        return process;
    }

    /** Each PORT in the arguments becomes a free port. Returns the first one. */
    private int start(Path program, String... arguments) throws IOException {
        int first = 0;
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i].endsWith("PORT")) {
                int port = freePort();
                arguments[i] = arguments[i].replace("PORT", Integer.toString(port));
                first = first == 0 ? port : first;
            }
        }
        Path home = Files.createDirectories(folder.resolve("home"));
        ProcessBuilder process = command(program, arguments).directory(home.toFile());
        process.environment().put("ARGOCD_FAKE_IN_CLUSTER", "true");
        process.environment().put("ARGOCD_GPG_ENABLED", "false");
        process.environment().put("HOME", home.toString());
        process.environment().put("TMPDIR", home.toString());
        process.environment().merge("PATH", folder + ":" + programs, (old, added) -> added + ":" + old);
        Path log = Files.createDirectories(Path.of("target", "argocd"))
                .resolve(program.getFileName() + (arguments[0].startsWith("-") ? "" : "-" + arguments[0]) + ".log");
        processes.add(process.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start());
        return first;
    }

    private static int freePort() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        processes.reversed().forEach(Process::destroyForcibly);
    }
}
