package dev.shardwright.cli.convert.helm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.convert.draft.ClientCertificates;
import dev.shardwright.cli.convert.draft.ClusterDraft;
import dev.shardwright.cli.convert.draft.NodeSettings;
import dev.shardwright.cli.convert.draft.PoolDraft;
import dev.shardwright.cli.convert.draft.TransportSecret;
import dev.shardwright.cli.convert.eck.EckFields;
import dev.shardwright.cli.convert.source.Field;
import dev.shardwright.cli.convert.source.Settings;
import dev.shardwright.cli.convert.source.SourcePod;
import dev.shardwright.cluster.resources.pod.PodPaths;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Elastic's Helm chart. It has one release for each group of nodes, and passes settings as variables. */
public record ElasticChart() implements Chart {
    private static final String SECURITY = "xpack.security.";
    private static final String KEYSTORE_SECRETS = "/tmp/keystoreSecrets/";

    @Override
    public Optional<Member> member(Field statefulSet) {
        JsonNode metadata = statefulSet.peek().path("metadata");
        boolean marked = metadata.path("annotations").has("esMajorVersion")
                || metadata.at("/labels/chart").asText().startsWith("elasticsearch");
        return Chart.containerWith(statefulSet, "cluster.name")
                .filter(container -> marked || container.path("name").asText().equals(Names.CONTAINER))
                .map(container -> {
                    String name = statefulSet.source().name();
                    String given = Chart.variable(container, "cluster.name");
                    String cluster = given.isEmpty() ? name : given;
                    return new Member(
                            statefulSet,
                            container.path("name").asText(),
                            cluster,
                            name.replaceFirst("^" + Pattern.quote(cluster + "-"), ""),
                            List.of(cluster, Chart.variable(container, "discovery.seed_hosts")));
                });
    }

    @Override
    public Set<String> labels() {
        return Set.of("app", "chart", "release", "heritage");
    }

    @Override
    public String dataDirectory() {
        return PodPaths.DATA;
    }

    @Override
    public void convert(ClusterDraft cluster, PoolDraft pool) {
        String version = ChartCluster.version(cluster, pool);
        Field image = pool.pod().main().get("image");
        if (!image.requiredText().equals(ElasticClusterSpec.REGISTRY + "/elasticsearch/elasticsearch:" + version)) {
            cluster.set("/image", image.take(), image);
        }
        ChartFiles.settings(cluster, pool, "elasticsearch.yml");
        ChartFiles.heap(cluster, pool);
        NodeSettings.readContainer(pool);
        // The operator forms the cluster, and lets its nodes find each other.
        Stream.of("node.name", "cluster.initial_master_nodes", "discovery.seed_hosts")
                .forEach(pool.settings()::take);
        security(cluster, pool, !version.startsWith("7."));
        keystore(cluster, pool.pod());
    }

    /** Converts the security that the settings describe. */
    static void security(ClusterDraft cluster, PoolDraft pool, boolean byDefault) {
        Settings settings = pool.settings();
        Field variables = pool.pod().main().get("env");
        Optional<Settings.Setting> enabled = settings.take(SECURITY + "enabled");
        boolean on = enabled.map(setting -> !setting.is("false")).orElse(byDefault);
        if (on) {
            ChartSecurity.password(cluster, pool.pod().variable("ELASTIC_PASSWORD"));
        } else {
            ChartSecurity.off(enabled.map(Settings.Setting::field).orElse(variables));
            pool.pod().variable("ELASTIC_PASSWORD").skip();
        }
        boolean tls = settings.take(ClientCertificates.SSL + "enabled")
                .filter(setting -> on && setting.is("true"))
                .isPresent();
        ChartSecurity.httpTls(cluster, tls, variables);
        ClientCertificates.convert(cluster, pool);
        String key = path(settings, ClientCertificates.SSL + "key");
        Optional<Settings.Setting> certificate = certificate(settings, ClientCertificates.SSL);
        if (tls) {
            certificate.ifPresent(
                    given -> ChartSecurity.httpCertificate(cluster, pool, given.text(), key, given.field()));
        }
        List<String> files = TransportSecret.files(settings);
        certificate(settings, TransportSecret.SSL)
                .ifPresent(
                        given -> ChartSecurity.transportCertificate(cluster, pool, given.text(), files, given.field()));
        settings.skipIf(SECURITY + "transport.ssl.enabled", "false");
        ChartSecurity.skipGenerated(cluster, pool);
    }

    /** Takes all settings that name the files of a certificate, and returns the first. */
    private static Optional<Settings.Setting> certificate(Settings settings, String prefix) {
        return Stream.of("certificate", "keystore.", "key", "truststore.")
                .flatMap(name ->
                        settings.takeAll(prefix + name).stream().sorted(Comparator.comparing(Settings.Setting::name)))
                .toList()
                .stream()
                .findFirst();
    }

    private static String path(Settings settings, String name) {
        return settings.peek(name).map(Settings.Setting::text).orElse("");
    }

    private static void keystore(ClusterDraft cluster, SourcePod pod) {
        Field init = pod.spec().get("initContainers").named("keystore");
        List<Field> secrets = init.get("volumeMounts").items().stream()
                .filter(mount -> SourcePod.pathOf(mount).startsWith(KEYSTORE_SECRETS))
                .map(mount -> pod.volumeOf(mount).get("secret"))
                .toList();
        if (secrets.isEmpty()) {
            return;
        }
        secrets.forEach(secret ->
                cluster.add("/secureSettings", EckFields.secureSetting(secret.get("secretName"), secret.get("items"))));
        init.skip();
        pod.main().get("volumeMounts").named("keystore").skip();
    }
}
