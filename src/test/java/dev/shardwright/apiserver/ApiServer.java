package dev.shardwright.apiserver;

import static org.awaitility.Awaitility.await;

import dev.shardwright.apiserver.plugin.BuiltPlugin;
import dev.shardwright.apiserver.plugin.PluginRun;
import dev.shardwright.base.kubernetes.client.ApiServerConnections;
import dev.shardwright.base.kubernetes.json.ClientJson;
import io.fabric8.kubeapitest.KubeAPIServer;
import io.fabric8.kubeapitest.KubeAPIServerConfigBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.ServiceCIDR;
import io.fabric8.kubernetes.api.model.networking.v1.ServiceCIDRBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A real etcd and kube-apiserver with our CRDs, started once and shared by all tests of a run. No controllers run: a
 * StatefulSet creates no pods, and a deleted namespace stays. Each test uses its own namespace.
 *
 * <pre>{@code
 * ApiServer server = ApiServer.shared();
 * String namespace = server.newNamespace();
 * long mark = server.auditLog().mark();
 * ...
 * assertThat(server.auditLog().since(mark, userAgent)).filteredOn(AuditLog.Call::isWrite).isEmpty();
 * }</pre>
 */
public final class ApiServer {
    private static final Path HOME = Path.of("target", "apiserver").toAbsolutePath();
    private static final Path CRDS = Path.of("deploy", "crds");

    /** kube-api-test looks for binaries in a folder named after a version. We link ours there, so any name works. */
    private static final String VERSION = "0.0.0";

    private static final String AUDIT_POLICY = """
            apiVersion: audit.k8s.io/v1
            kind: Policy
            omitStages: [RequestReceived, ResponseStarted]
            rules:
            - level: Metadata
            """;

    /** Long, because the machine can be busy. An operator does not start if one list request takes longer than this. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final KubernetesSerialization SERIALIZATION = ClientJson.serialization();

    private final AtomicInteger namespaces = new AtomicInteger();
    private final KubeAPIServer server;
    private final AuditLog auditLog;
    private final Path kubeconfig = HOME.resolve("kubeconfig");
    private final Path binaries = KubeBinaries.folder();
    private final String address;
    private final KubernetesClient client;

    private ApiServer() throws IOException {
        Files.createDirectories(HOME);
        Path policy = HOME.resolve("audit-policy.yaml");
        Path log = HOME.resolve("audit.log");
        Files.writeString(policy, AUDIT_POLICY);
        Files.deleteIfExists(log);
        linkBinaries();
        server = new KubeAPIServer(KubeAPIServerConfigBuilder.anAPIServerConfig()
                .withTestDir(HOME.toString())
                .withOfflineMode(true)
                .withApiServerVersion(VERSION)
                .withApiServerFlags(List.of(
                        // As on OpenShift: setting an owner reference needs permissions.
                        "--enable-admission-plugins=OwnerReferencesPermissionEnforcement",
                        "--feature-gates=" + KubeBinaries.featureGates(),
                        "--audit-policy-file=" + policy,
                        "--audit-log-path=" + log,
                        // In megabytes. A mark is a position in the file, so the log must not be rotated.
                        "--audit-log-maxsize=100000"))
                .build());
        server.start();
        Runtime.getRuntime().addShutdownHook(new Thread(server::stop));
        Files.writeString(kubeconfig, server.getKubeConfigYaml());
        address = startProxy();
        client = client("shardwright-tests");
        auditLog = new AuditLog(log, client::raw);
        addServiceAddresses();
        installCrds();
    }

    /**
     * Nothing deletes the Services of a test, and all tests together fill the 254 addresses that kube-api-test sets. A server
     * before 1.33 cannot get more, but runs only some classes.
     */
    private void addServiceAddresses() {
        if (client.supports(ServiceCIDR.class)) {
            client.resource(new ServiceCIDRBuilder()
                            .withNewMetadata()
                            .withName("more")
                            .endMetadata()
                            .withNewSpec()
                            .withCidrs("10.0.16.0/20")
                            .endSpec()
                            .build())
                    .create();
        }
    }

    /** The server of this run, started at the first call. */
    public static ApiServer shared() {
        return Shared.SERVER;
    }

    /** A client with all rights. */
    public KubernetesClient client() {
        return client;
    }

    /** A new client with all rights. The user agent identifies its requests in the audit log. The caller closes it. */
    public KubernetesClient client(String userAgent) {
        return build(config(userAgent));
    }

    /** A client with the rights that our manifests grant to a service account. The caller closes it. */
    public KubernetesClient clientAs(String namespace, String serviceAccount) {
        return clientAs(namespace, serviceAccount, serviceAccount + "/" + namespace);
    }

    /** A client with the rights of a service account and with this user agent. The caller closes it. */
    public KubernetesClient clientAs(String namespace, String serviceAccount, String userAgent) {
        Config config = config(userAgent);
        config.setImpersonateUsername(user(namespace, serviceAccount));
        return build(config);
    }

    /** A client with the rights of a service account that uses a proxy. The caller closes it. */
    public KubernetesClient clientBehind(DelayingProxy proxy, String namespace, String serviceAccount) {
        Config config = config(serviceAccount + "/" + namespace);
        config.setImpersonateUsername(user(namespace, serviceAccount));
        config.setMasterUrl(proxy.client().getMasterUrl().toString());
        return build(config);
    }

    private Config config(String userAgent) {
        Config config = Config.empty();
        config.setMasterUrl(address);
        config.setUserAgent(userAgent);
        config.setRequestTimeout((int) TIMEOUT.toMillis());
        return config;
    }

    /** A client that connects and deserializes as the operator's client does. All clients share Jackson's type caches. */
    private static KubernetesClient build(Config config) {
        return new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientFactory(new ApiServerConnections(config))
                .withKubernetesSerialization(SERIALIZATION)
                .build();
    }

    /** Waits until a user has a right: the API server uses a new role or binding only when its own cache has it. */
    public void awaitRight(String user, String verb, Class<? extends HasMetadata> kind, String namespace) {
        SubjectAccessReview review = new SubjectAccessReviewBuilder()
                .withNewSpec()
                .withUser(user)
                .withNewResourceAttributes()
                .withVerb(verb)
                .withGroup(HasMetadata.getGroup(kind))
                .withResource(HasMetadata.getPlural(kind))
                .withNamespace(namespace)
                .endResourceAttributes()
                .endSpec()
                .build();
        await().dontCatchUncaughtExceptions()
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(() -> client.authorization()
                        .v1()
                        .subjectAccessReview()
                        .create(review)
                        .getStatus()
                        .getAllowed());
    }

    /** The user name of a service account. */
    public static String user(String namespace, String serviceAccount) {
        return "system:serviceaccount:" + namespace + ":" + serviceAccount;
    }

    /** A namespace that no other test uses. */
    public String newNamespace() {
        return newNamespace(Map.of());
    }

    /** A new namespace with labels, for example a Pod Security level. */
    public String newNamespace(Map<String, String> labels) {
        String name = "test-" + namespaces.incrementAndGet();
        client.namespaces()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withLabels(labels)
                        .endMetadata()
                        .build())
                .create();
        return name;
    }

    /** The minor version of Kubernetes: 29 for 1.29.4. */
    public int minorVersion() {
        return Integer.parseInt(client.getKubernetesVersion().getMinor());
    }

    public AuditLog auditLog() {
        return auditLog;
    }

    /** Runs kubectl with all rights. */
    public Kubectl kubectl(String... arguments) {
        return Kubectl.run(binaries.resolve("kubectl"), kubeconfig, arguments);
    }

    /**
     * Runs kubectl with all rights and our plugin. The folder is first in PATH and is also TMPDIR. A command of the plugin runs in this
     * JVM.
     */
    public Kubectl plugin(Path folder, String... arguments) {
        ProcessBuilder command = pluginCommand(folder, arguments);
        return arguments[0].equals("shardwright") ? PluginRun.of(command) : Kubectl.run(command);
    }

    /** Prepares the same command as {@link #plugin}, for a process that runs until the test stops it. */
    public ProcessBuilder pluginCommand(Path folder, String... arguments) {
        List<String> command =
                new ArrayList<>(List.of(binaries.resolve("kubectl").toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder process = new ProcessBuilder(command).directory(folder.toFile());
        Map<String, String> environment = process.environment();
        Path plugin = BuiltPlugin.program().getParent();
        environment.put("PATH", folder + ":" + plugin + ":" + binaries + ":" + environment.get("PATH"));
        environment.put("KUBECONFIG", kubeconfig.toString());
        environment.put("TMPDIR", folder.toString());
        return process;
    }

    /** Runs Helm 3 or 4 with all rights. Its settings and caches are in the folder. */
    public Kubectl helm(int version, Path folder, String... arguments) {
        ProcessBuilder helm = command(KubeBinaries.versioned("helm-v" + version), arguments);
        for (String place : List.of("HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME")) {
            helm.environment().put(place, folder.resolve("helm").toString());
        }
        return Kubectl.run(helm);
    }

    /** Prepares a command for any program, with a kubeconfig that has all rights. */
    public ProcessBuilder command(Path program, String... arguments) {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder process = new ProcessBuilder(command);
        process.environment().put("KUBECONFIG", kubeconfig.toString());
        return process;
    }

    /**
     * Starts a proxy without TLS and returns its address. Each operator opens about a hundred connections, and Java
     * encrypts slowly without its optimizing compiler: TLS took a third of the time of these tests.
     */
    private String startProxy() throws IOException {
        Process proxy = new ProcessBuilder(
                        binaries.resolve("kubectl").toString(), "--kubeconfig=" + kubeconfig, "proxy", "--port=0")
                .redirectError(HOME.resolve("proxy.log").toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(proxy::destroy));
        String line = proxy.inputReader().readLine();
        if (line == null) {
            throw new IOException("kubectl proxy did not start: see " + HOME.resolve("proxy.log"));
        }
        return "http://" + line.substring(line.lastIndexOf(' ') + 1);
    }

    private void linkBinaries() throws IOException {
        String machine =
                System.getProperty("os.arch").replace("aarch64", "arm64").replace("x86_64", "amd64");
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        Path folder = HOME.resolve(Path.of("k8s", VERSION + "-" + system + "-" + machine));
        Files.createDirectories(folder);
        for (String program : KubeBinaries.PROGRAMS) {
            Path link = folder.resolve(program);
            Files.deleteIfExists(link);
            Files.createSymbolicLink(link, KubeBinaries.program(program));
        }
    }

    private void installCrds() throws IOException {
        List<CustomResourceDefinition> crds = new ArrayList<>();
        try (Stream<Path> files = Files.list(CRDS)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".shardwright.dev.yaml"))
                    .toList()) {
                crds.add(Serialization.unmarshal(Files.readString(file), CustomResourceDefinition.class));
            }
        }
        for (CustomResourceDefinition crd : crds) {
            client.resource(crd).forceConflicts().serverSideApply();
            awaitEstablished(crd.getMetadata().getName());
        }
    }

    /** Waits until the API server serves this CRD. kubectl wait fails instead if the CRD has no conditions yet. */
    void awaitEstablished(String crd) {
        client.resources(CustomResourceDefinition.class)
                .withName(crd)
                .waitUntilCondition(
                        live -> live != null
                                && live.getStatus() != null
                                && live.getStatus().getConditions() != null
                                && live.getStatus().getConditions().stream()
                                        .anyMatch(condition -> "Established".equals(condition.getType())
                                                && "True".equals(condition.getStatus())),
                        30,
                        TimeUnit.SECONDS);
    }

    private static final class Shared {
        static final ApiServer SERVER = start();

        private static ApiServer start() {
            try {
                return new ApiServer();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
