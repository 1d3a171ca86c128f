package dev.shardwright.cli.convert.helm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.convert.draft.ClusterDraft;
import dev.shardwright.cli.convert.draft.InitContainers;
import dev.shardwright.cli.convert.draft.Memory;
import dev.shardwright.cli.convert.draft.NodeSettings;
import dev.shardwright.cli.convert.draft.PoolDraft;
import dev.shardwright.cli.convert.source.Field;
import dev.shardwright.cli.convert.source.Settings;
import dev.shardwright.cli.convert.source.SourcePod;
import dev.shardwright.cli.convert.source.ValueList;
import dev.shardwright.cluster.resources.pod.PodPaths;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Bitnami's Helm chart. Its image has other paths than the official one, and turns variables into settings. */
public record BitnamiChart() implements Chart {
    private static final String PREFIX = "ELASTICSEARCH_";
    private static final String HOME = "/opt/bitnami/elasticsearch";
    private static final Pattern GROUP = Pattern.compile("(.+)-(master|data|coordinating(?:-only)?|ingest)");
    private static final Pattern STOCK_IMAGE =
            Pattern.compile("((registry-1.)?docker.io/)?bitnami(legacy)?/elasticsearch[:@].*|docker.elastic.co/.*");

    /** The operator forms the cluster and issues certificates without them. */
    private static final List<String> NOT_NEEDED = ValueList.split("CLUSTER_HOSTS CLUSTER_MASTER_HOSTS TOTAL_NODES"
            + " MINIMUM_MASTER_NODES ADVERTISED_HOSTNAME TLS_VERIFICATION_MODE TLS_USE_PEM KEYSTORE_LOCATION"
            + " KEYSTORE_PASSWORD KEYSTORE_PASSWORD_FILE TRUSTSTORE_LOCATION TRUSTSTORE_PASSWORD TRUSTSTORE_PASSWORD_FILE"
            + " KEY_PASSWORD KEY_PASSWORD_FILE");

    private static final List<String> ONLY_WITHOUT_OWN_FILE = ValueList.split("CLUSTER_NAME HTTP_PORT_NUMBER"
            + " TRANSPORT_PORT_NUMBER FS_SNAPSHOT_REPO_PATH IS_DEDICATED_NODE NODE_ROLES NODE_TYPE LOCK_ALL_MEMORY"
            + " ENABLE_SECURITY ENABLE_REST_TLS ENABLE_FIPS_MODE SKIP_TRANSPORT_TLS ACTION_DESTRUCTIVE_REQUIRES_NAME");

    @Override
    public Optional<Member> member(Field statefulSet) {
        return Chart.containerWith(statefulSet, PREFIX + "CLUSTER_NAME")
                .or(() -> Chart.containerWith(statefulSet, PREFIX + "IS_DEDICATED_NODE"))
                .filter(container -> container.path("name").asText().equals(Names.CONTAINER))
                .map(container -> {
                    String name = statefulSet.source().name();
                    JsonNode labels = statefulSet.peek().at("/metadata/labels");
                    String release = labels.path("app.kubernetes.io/instance").asText("");
                    Matcher group = GROUP.matcher(name);
                    String cluster =
                            group.matches() ? group.group(1) : release.isEmpty() ? name : release + "-elasticsearch";
                    return new Member(
                            statefulSet,
                            Names.CONTAINER,
                            cluster,
                            group.matches()
                                    ? group.group(2)
                                    : labels.path("app.kubernetes.io/component").asText(name),
                            List.of(
                                    release.isEmpty() ? cluster : release,
                                    Chart.variable(container, PREFIX + "CLUSTER_NAME")));
                });
    }

    @Override
    public Set<String> labels() {
        return Set.of(
                "app",
                "helm.sh/chart",
                "app.kubernetes.io/name",
                "app.kubernetes.io/instance",
                "app.kubernetes.io/component",
                "app.kubernetes.io/version",
                "app.kubernetes.io/managed-by");
    }

    @Override
    public String dataDirectory() {
        return "/bitnami/elasticsearch/data";
    }

    @Override
    public void convert(ClusterDraft cluster, PoolDraft pool) {
        SourcePod pod = pool.pod();
        String version = ChartCluster.version(cluster, pool);
        Field image = pod.main().get("image");
        if (!STOCK_IMAGE.matcher(image.requiredText()).matches()) {
            image.warn(
                    "the nodes get the official image, because Bitnami's has other paths. If you need your own, build"
                            + " it on the official one, and set image");
        }
        mounts(pod);
        ChartFiles.heap(cluster, pool);
        if (ChartFiles.settings(cluster, pool, "elasticsearch.yml")) {
            settingsOfOwnFile(cluster, pool, version);
        } else {
            settingsOfVariables(cluster, pool);
        }
        pool.settings().skipIf("path.data", dataDirectory());
        Stream.of("command", "args")
                .map(pod.main()::get)
                .filter(Field::hasContent)
                .forEach(line -> line.refuse("the official image has other scripts. Do the work in an init container"));
        otherVariables(cluster, pool);
        // The operator keeps the plugins of the image, and Kubernetes gives the volume to the group of the pod.
        Stream.of("copy-default-plugins", "volume-permissions")
                .forEach(name -> pod.spec().get("initContainers").named(name).skip());
        pod.main().get("env").items().stream()
                .filter(variable -> variable.name().matches(PREFIX + ".*|BITNAMI_.*"))
                .forEach(variable -> variable.refuse(
                        "only Bitnami's image reads it. Put its setting into config or secureSettings"));
    }

    private void mounts(SourcePod pod) {
        for (Field mount : pod.mounts()) {
            String path = SourcePod.pathOf(mount);
            boolean ofImage = path.matches("(/opt)?/bitnami/.*|/docker-entrypoint-initdb.d.*");
            if (path.equals(dataDirectory())) {
                continue;
            }
            if (((ofImage || path.equals("/tmp")) && pod.volumeOf(mount).peek().has("emptyDir"))
                    || path.equals(HOME + "/secrets")) {
                mount.skip();
            } else if (path.startsWith(HOME + "/config/")) {
                mount.get("mountPath").replace(TextNode.valueOf(path.replace(HOME + "/config", PodPaths.CONFIG)));
            } else if (ofImage) {
                mount.refuse("the official image does not use " + path + ". Mount the volume at another path, and run"
                        + " scripts in an init container");
            }
        }
    }

    /** The image starts with a mounted elasticsearch.yml as it is. It adds neither variables nor my_elasticsearch.yml. */
    private static void settingsOfOwnFile(ClusterDraft cluster, PoolDraft pool, String version) {
        SourcePod pod = pool.pod();
        Settings settings = pool.settings();
        ONLY_WITHOUT_OWN_FILE.forEach(name -> pod.variable(PREFIX + name).skip());
        pod.mounts().stream()
                .filter(mount -> SourcePod.pathOf(mount).endsWith("/my_elasticsearch.yml"))
                .forEach(Field::skip);
        NodeSettings.readContainer(pool);
        if (settings.peek("cluster.name").isEmpty()) {
            settings.add("cluster.name", TextNode.valueOf("elasticsearch"), pod.variable(PREFIX + "CLUSTER_NAME"));
        }
        for (Settings.Setting setting : settings.list()) {
            if (setting.text().startsWith(HOME + "/config/")) {
                String path = setting.text().replace(HOME + "/config", PodPaths.CONFIG);
                settings.add(setting.name(), TextNode.valueOf(path), setting.field());
            }
        }
        Stream.of("cluster.initial_master_nodes", "discovery.seed_hosts").forEach(settings::take);
        ElasticChart.security(cluster, pool, !version.startsWith("7."));
        passwords(cluster, pod);
    }

    /** The image writes the variables for the node, then my_elasticsearch.yml, and then the variables for security. */
    private static void settingsOfVariables(ClusterDraft cluster, PoolDraft pool) {
        nodeVariables(pool);
        ChartFiles.settings(cluster, pool, "my_elasticsearch.yml");
        NodeSettings.readContainer(pool);
        pool.settings().skipIf("xpack.security.enabled", "false");
        security(cluster, pool);
    }

    private static void nodeVariables(PoolDraft pool) {
        SourcePod pod = pool.pod();
        Map.of(
                        "CLUSTER_NAME",
                        "cluster.name",
                        "HTTP_PORT_NUMBER",
                        "http.port",
                        "TRANSPORT_PORT_NUMBER",
                        "transport.port")
                .entrySet()
                .stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(variable -> setting(pool, variable.getKey(), variable.getValue()));
        setting(pool, "FS_SNAPSHOT_REPO_PATH", "path.repo");
        // The image gives a node all roles unless it is dedicated.
        if (isYes(pod, "IS_DEDICATED_NODE")) {
            setting(pool, "NODE_ROLES", "node.roles");
            Field type = pod.variable(PREFIX + "NODE_TYPE");
            pod.takeVariable(type.name()).ifPresent(role -> pool.settings()
                    .add("node.roles", TextNode.valueOf(role.replace("coordinating", "")), type));
        } else {
            pod.takeVariable(PREFIX + "NODE_ROLES");
            pod.takeVariable(PREFIX + "NODE_TYPE");
        }
    }

    private static void otherVariables(ClusterDraft cluster, PoolDraft pool) {
        SourcePod pod = pool.pod();
        NOT_NEEDED.forEach(name -> pod.variable(PREFIX + name).skip());
        pod.takeVariable("BITNAMI_DEBUG");
        if (!pod.main().get("env").rest().toString().contains("$(MY_POD_NAME)")) {
            pod.variable("MY_POD_NAME").skip();
        }
        Field heap = pod.variable(PREFIX + "HEAP_SIZE");
        if (Memory.heap(pool, "-Xmx" + heap.peek().path("value").asText(), heap)) {
            heap.skip();
        }
        Field plugins = pod.variable(PREFIX + "PLUGINS");
        pod.takeVariable(PREFIX + "PLUGINS")
                .ifPresent(list -> InitContainers.addPlugins(
                        cluster,
                        ValueList.split(list).stream()
                                .map(plugin -> plugin.replaceFirst("^[\\w-]+=", ""))
                                .toList(),
                        plugins));
    }

    private static void setting(PoolDraft pool, String variable, String setting) {
        Field field = pool.pod().variable(PREFIX + variable);
        pool.pod().takeVariable(PREFIX + variable).ifPresent(value -> pool.settings()
                .add(setting, TextNode.valueOf(value), field));
    }

    private static void security(ClusterDraft cluster, PoolDraft pool) {
        SourcePod pod = pool.pod();
        Field variables = pod.main().get("env");
        Field enabled = pod.variable(PREFIX + "ENABLE_SECURITY");
        boolean on = isYes(pod, "ENABLE_SECURITY");
        boolean tls = isYes(pod, "ENABLE_REST_TLS") && on;
        ChartSecurity.httpTls(cluster, tls, variables);
        if (!on) {
            ChartSecurity.off(variables);
            return;
        }
        Field fips = pod.variable(PREFIX + "ENABLE_FIPS_MODE");
        if (isYes(pod, "ENABLE_FIPS_MODE")) {
            fips.warn("the operator does not set up FIPS mode. It needs an image of your own, and settings in config");
        }
        passwords(cluster, pod);
        if (tls) {
            ChartSecurity.httpCertificate(cluster, pool, "certs/tls.crt", "certs/tls.key", enabled);
        }
        ChartSecurity.transportCertificate(
                cluster, pool, "certs/tls.crt", List.of("certs/tls.crt", "certs/tls.key", "certs/ca.crt"), enabled);
        ChartSecurity.skipGenerated(cluster, pool);
    }

    private static void passwords(ClusterDraft cluster, SourcePod pod) {
        Stream.of("PASSWORD", "PASSWORD_FILE")
                .forEach(name -> ChartSecurity.password(cluster, pod.variable(PREFIX + name)));
    }

    private static boolean isYes(SourcePod pod, String variable) {
        return pod.takeVariable(PREFIX + variable)
                .filter(value -> value.matches("(?i)yes|true|1"))
                .isPresent();
    }
}
