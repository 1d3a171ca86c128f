package dev.shardwright.kibana.resources;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.shardwright.api.PodUser;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.apply.Drift;
import dev.shardwright.base.kubernetes.pods.YmlSettings;
import dev.shardwright.kibana.plan.rules.KeysRule;
import dev.shardwright.kibana.plan.rules.KibanaLogin;
import dev.shardwright.kibana.plan.rules.PodState;
import dev.shardwright.kibana.plan.rules.Rollout;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the pods of a Kibana get. */
class RenderingTest {
    private static final String REGISTRY = "docker.elastic.co";
    private static final Map<String, String> KEYS =
            KeysRule.NAMES.stream().collect(Collectors.toMap(name -> name, name -> "k".repeat(48)));

    private String fields = "";
    private String version = "8.19.21";
    private String certificate = "pem";
    private Map<String, String> secure = Map.of();
    private Optional<IssuedCertificate> client = Optional.empty();

    /**
     * If this digest changes, the next version of the operator restarts all Kibanas. Add new fields only if they are
     * set.
     */
    @Test
    void revisionIsTheSameInEveryRelease() {
        assertThat(inputs().revision()).isEqualTo("be2b687acf");
        fields = "basePath: /kibana\nconfig: {telemetry.optIn: false}\nresources: {limits: {memory: 3Gi}}\n";
        assertThat(inputs().revision()).isEqualTo("6af3818351");
    }

    @Test
    void clientCertificateIsShownInAllRequestsUnlessTheUserHasOne() {
        String without = inputs().revision();
        client = Optional.of(new IssuedCertificate("certificate", "key"));
        Rendering rendering = Rendering.of(inputs(), Optional.empty(), REGISTRY);
        assertThat(rendering.revision()).isNotEqualTo(without);
        assertThat(rendering.texts()).containsEntry(rendering.revision() + "-elasticsearch-client.key", "key");
        assertThat(rendering.yml())
                .contains("\"elasticsearch.ssl.key\": \"/usr/share/kibana/config/elasticsearch-client.key\"")
                .contains("\"elasticsearch.ssl.alwaysPresentCertificate\": true");
        assertThat(main(rendering.template()).getVolumeMounts())
                .anyMatch(mount -> mount.getMountPath().equals("/usr/share/kibana/config/elasticsearch-client.key"));

        fields = "config: {elasticsearch.ssl: {certificate: /own/tls.crt, key: /own/tls.key}}";
        assertThat(yml()).contains("/own/tls.key").doesNotContain("elasticsearch-client", "alwaysPresentCertificate");
    }

    @Test
    void laterVersionOfTheOperatorKeepsTheExistingRendering() {
        Rendering before = Rendering.of(inputs(), Optional.empty(), REGISTRY);
        Rendering after =
                Rendering.of(inputs(), Rendering.read(config(before, Optional.empty())), "registry.example.org");
        assertThat(after).isEqualTo(before);
        fields = "image: mine:1\n";
        assertThat(main(Rendering.of(inputs(), Rendering.read(config(before, Optional.empty())), REGISTRY)
                                .template())
                        .getImage())
                .isEqualTo("mine:1");
    }

    @Test
    void theAutoscalerMayRemoveEveryEmptyDirUnlessTheUserSaysOtherwise() {
        String key = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";
        PodTemplateSpec template =
                Rendering.of(inputs(), Optional.empty(), REGISTRY).template();
        assertThat(template.getMetadata().getAnnotations())
                .containsEntry(
                        key,
                        template.getSpec().getVolumes().stream()
                                .filter(volume -> volume.getEmptyDir() != null)
                                .map(volume -> volume.getName())
                                .collect(Collectors.joining(",")));
        fields = "podTemplate: {metadata: {annotations: {" + key + ": tmp}}}\n";
        assertThat(Rendering.of(inputs(), Optional.empty(), REGISTRY)
                        .template()
                        .getMetadata()
                        .getAnnotations())
                .containsEntry(key, "tmp");
    }

    /** While the new pods cannot start, a container of an old pod can restart, and must find its own configuration. */
    @Test
    void oldPodsKeepTheirFilesUntilAllAreReplaced() {
        Rendering old = Rendering.of(inputs(), Optional.empty(), REGISTRY);
        Secret before = config(old, Optional.empty());
        fields = "config: {unknown: setting}\n";
        Rendering failed = Rendering.of(inputs(), Optional.of(old), REGISTRY);
        Secret during = config(failed, Optional.of(before), old);
        assertThat(files(old)).hasSize(2).doesNotContainAnyElementsOf(files(failed));
        assertThat(during.getData()).containsKeys(keys(failed));
        files(old).forEach(file -> assertThat(during.getData())
                .containsEntry(file, before.getData().get(file)));
        assertThat(Rendering.read(during)).contains(failed);

        fields = "config: {other: setting}\n";
        Rendering next = Rendering.of(inputs(), Optional.of(failed), REGISTRY);
        assertThat(config(next, Optional.of(during), old).getData())
                .containsKeys(keys(old))
                .containsKeys(keys(next))
                .doesNotContainKeys(keys(failed));
        assertThat(config(next, Optional.of(during), old, failed).getData())
                .containsKeys(keys(old))
                .containsKeys(keys(failed));
        assertThat(config(next, Optional.of(during), next).getData()).doesNotContainKeys(keys(old));
    }

    /** @param ready the configurations of the pods that are ready */
    private Secret config(Rendering rendering, Optional<Secret> before, Rendering... ready) {
        Rollout rollout = new Rollout(Stream.of(ready)
                .map(r -> new PodState(
                        r.version(), r.revision(), true, true, false, Optional.empty(), Optional.empty(), Message.NONE))
                .toList());
        return rendering.config(inputs().kibana(), before, rollout);
    }

    @Test
    void podsThatCheckNoNameStayUntilTheirNextChange() {
        Rendering earlier = Rendering.of(withOwnCertificate("own", null), Optional.empty(), REGISTRY);
        assertThat(YmlSettings.read(earlier.yml(), "elasticsearch.ssl.verificationMode", String.class))
                .contains("certificate");
        assertThat(Rendering.of(withOwnCertificate("own", "search.example.org"), Optional.of(earlier), REGISTRY))
                .isSameAs(earlier);

        Rendering renewed =
                Rendering.of(withOwnCertificate("renewed", "search.example.org"), Optional.of(earlier), REGISTRY);
        assertThat(YmlSettings.read(renewed.yml(), "elasticsearch.ssl.verificationMode", String.class))
                .contains("full");
        assertThat(YmlSettings.read(renewed.yml(), "elasticsearch.customHeaders.host", String.class))
                .contains("search.example.org");

        assertThat(Rendering.of(withOwnCertificate("renewed", null), Optional.of(renewed), REGISTRY)
                        .yml())
                .as("the nodes are about to get a certificate without that name")
                .doesNotContain("search.example.org");
    }

    @Test
    void aHostHeaderOfTheUserIsNotCheckedAgainstTheCertificate() {
        fields = "config: {elasticsearch.customHeaders: {Host: proxy.example.org}}";
        String yml = KibanaYml.of(withOwnCertificate("own", "search.example.org"));
        assertThat(yml).contains("proxy.example.org").doesNotContain("search.example.org");
        assertThat(YmlSettings.read(yml, "elasticsearch.ssl.verificationMode", String.class))
                .contains("certificate");

        fields = "config: {elasticsearch.customHeaders: {X-Team: shop}}";
        assertThat(KibanaYml.of(withOwnCertificate("own", "search.example.org")))
                .contains("shop", "search.example.org");
    }

    private static String[] keys(Rendering rendering) {
        return files(rendering).toArray(String[]::new);
    }

    private static List<String> files(Rendering rendering) {
        return rendering.template().getSpec().getVolumes().getFirst().getSecret().getItems().stream()
                .map(KeyToPath::getKey)
                .toList();
    }

    @Test
    void logsInWithItsOwnUserAndVerifiesTheCluster() {
        assertThat(yml().lines())
                .contains(
                        "\"elasticsearch.hosts\": [\"https://es-http.ns.svc:9200\"]",
                        "\"elasticsearch.username\": \"shardwright-kibana-kb-1\"",
                        "\"elasticsearch.ssl.verificationMode\": \"full\"",
                        "\"elasticsearch.ssl.certificateAuthorities\": [\"/usr/share/kibana/config/elasticsearch-ca.crt\"]",
                        "\"server.ssl.enabled\": true",
                        "\"xpack.encryptedSavedObjects.encryptionKey\": \"" + "k".repeat(48) + "\"")
                .noneMatch(line -> line.contains("allowAnonymous"));
        assertThat(KibanaYml.login(yml())).contains(new KibanaLogin("shardwright-kibana-kb-1", "secret"));
        assertThat(KibanaYml.keys(yml())).contains(KEYS);
    }

    /**
     * Before users change the key, they add it to decryptionOnlyKeys. Kibana does not start if that list contains the
     * current key.
     */
    @Test
    void earlierKeysDoNotContainTheCurrentOne() {
        String current = "k".repeat(48);
        fields = "config: {xpack.encryptedSavedObjects.keyRotation.decryptionOnlyKeys: [" + current + ", old]}\n";
        assertThat(yml()).contains("decryptionOnlyKeys\": [\"old\"]");
        secure = Map.of(KeysRule.EARLIER, "[\"" + current + "\"]");
        assertThat(yml()).contains("decryptionOnlyKeys\": []");
        secure = Map.of(KeysRule.EARLIER, current);
        assertThat(yml()).contains("decryptionOnlyKeys\": \"" + current + "\"");
    }

    @Test
    void pathAndAddressOfAProxy() {
        fields = "basePath: /kibana\npublicBaseUrl: https://example.org/kibana\n";
        assertThat(yml().lines())
                .contains(
                        "\"server.basePath\": \"/kibana\"",
                        "\"server.rewriteBasePath\": true",
                        "\"server.publicBaseUrl\": \"https://example.org/kibana\"");
        assertThat(main(template()).getReadinessProbe().getHttpGet().getPath()).isEqualTo("/kibana/api/status");
    }

    /** /login answers 200 long before Kibana is ready, and a restart would interrupt the migration of saved objects. */
    @Test
    void probeNeedsNoPasswordAndNothingRestartsASlowStart() {
        Container kibana = main(template());
        assertThat(kibana.getReadinessProbe().getHttpGet().getPath()).isEqualTo("/api/status");
        assertThat(kibana.getReadinessProbe().getHttpGet().getScheme()).isEqualTo("HTTPS");
        assertThat(kibana.getLivenessProbe()).isNull();
        assertThat(kibana.getStartupProbe()).isNull();
        version = "8.8.2";
        assertThat(yml()).contains("\"status.allowAnonymous\": true");
    }

    @Test
    void withoutTls() {
        certificate = null;
        assertThat(yml()).doesNotContain("server.ssl");
        assertThat(main(template()).getReadinessProbe().getHttpGet().getScheme())
                .isEqualTo("HTTP");
    }

    @Test
    void memoryAndImageByDefault() {
        Container kibana = main(template());
        assertThat(kibana.getImage()).isEqualTo("docker.elastic.co/kibana/kibana:8.19.21");
        assertThat(kibana.getResources().getLimits()).containsEntry("memory", new Quantity("2Gi"));
        assertThat(kibana.getResources().getRequests()).containsEntry("memory", new Quantity("2Gi"));
        fields = "resources: {limits: {memory: 3Gi, cpu: 1}}\n";
        assertThat(main(template()).getResources().getRequests()).isEqualTo(Map.of("memory", new Quantity("3Gi")));
    }

    @Test
    void podTemplateIsMergedAndCannotOverrideTheSelectorLabels() {
        fields = """
                podTemplate:
                  metadata: {labels: {team: search, app.kubernetes.io/managed-by: me}}
                  spec:
                    initContainers: [{name: first, command: [ls]}]
                    containers: [{name: kibana, env: [{name: NODE_OPTIONS, value: --max-old-space-size=900}]}]
                """;
        PodTemplateSpec template = template();
        assertThat(template.getMetadata().getLabels())
                .containsEntry("team", "search")
                .containsAllEntriesOf(KibanaObjects.selector(inputs().kibana()));
        assertThat(main(template).getEnv())
                .containsExactly(new EnvVar("NODE_OPTIONS", "--max-old-space-size=900", null));
        assertThat(template.getSpec().getInitContainers())
                .extracting(Container::getImage)
                .containsExactly("docker.elastic.co/kibana/kibana:8.19.21");
    }

    @Test
    void unchangedTemplateWithSeveralMountsOfOneVolumeHasNoDrift() {
        JsonNode template = new ObjectMapper().valueToTree(template());
        assertThat(Drift.find(template, template)).isEmpty();
    }

    @Test
    void keysOutliveTheResource() {
        assertThat(KibanaObjects.encryptionKeys(inputs().kibana(), KEYS).getMetadata())
                .satisfies(metadata -> assertThat(metadata.getOwnerReferences()).isEmpty())
                .satisfies(
                        metadata -> assertThat(metadata.getLabels()).doesNotContainKey("app.kubernetes.io/instance"));
    }

    private String yml() {
        return Rendering.of(inputs(), Optional.empty(), REGISTRY).yml();
    }

    private PodTemplateSpec template() {
        return Rendering.of(inputs(), Optional.empty(), REGISTRY).template();
    }

    private static Container main(PodTemplateSpec template) {
        return template.getSpec().getContainers().getFirst();
    }

    private KibanaInputs withOwnCertificate(String pem, String name) {
        return inputs(new Connection(
                "https://es-http.ns.svc:9200", List.of("ca", pem), false, Optional.ofNullable(name), client));
    }

    KibanaInputs inputs() {
        return inputs(new Connection("https://es-http.ns.svc:9200", List.of("ca"), true, client));
    }

    private KibanaInputs inputs(Connection connection) {
        Kibana kibana = Serialization.unmarshal(
                "metadata: {name: kb, namespace: ns, uid: u}\nspec:\n"
                        + ("clusterRef: {name: es}\n" + fields).indent(2),
                Kibana.class);
        return new KibanaInputs(
                kibana,
                ElasticVersion.parse(version).orElseThrow(),
                connection,
                new KibanaLogin("shardwright-kibana-kb-1", "secret"),
                KEYS,
                secure,
                Optional.ofNullable(certificate),
                PodUser.Image);
    }
}
