package dev.shardwright.snapshot.schedule.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.HttpTls.ClientAuthentication;
import dev.shardwright.api.NodePool;
import dev.shardwright.cluster.resources.pod.UserSettings;
import dev.shardwright.snapshot.schedule.Scene;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The temporary cluster of a drill keeps what restricts access to the original, and none of its logins. */
class TemporaryClusterAccessTest {
    private static final String DUE = "2026-11-22T05:00:00Z";
    private static final String ROLES = "xpack.security.authc.anonymous.roles";
    private static final String REALMS = "xpack.security.authc.realms.";

    private final Scene scene = new Scene(Scene.THROW_AWAY);

    private ElasticCluster copy(String version, String ofCluster, String ofPool) {
        String yaml = "{version: %s, nodePools: [{name: a, replicas: 1, roles: [data], %s}], %s}";
        scene.clusters
                .getFirst()
                .setSpec(Serialization.unmarshal(
                        "---\n" + yaml.formatted(version, ofPool, ofCluster), ElasticClusterSpec.class));
        return TemporaryCluster.createCluster(scene.view(), Scene.at(DUE));
    }

    private ElasticCluster copy(String ofCluster, String ofPool) {
        return copy("9.5.3", ofCluster, ofPool);
    }

    private static String container(String fields) {
        return "podTemplate: {spec: {containers: [{name: elasticsearch, " + fields + "}]}}";
    }

    private static NodePool pool(ElasticCluster cluster) {
        return cluster.getSpec().nodePools().getFirst();
    }

    private static Map<String, String> settings(ElasticCluster cluster) {
        Map<String, String> settings = new TreeMap<>();
        UserSettings.of(cluster, pool(cluster)).entries().forEach(entry -> settings.put(entry.name(), entry.text()));
        return settings;
    }

    @Test
    void getsThePodTemplateOfAllPoolsWithoutItsLogins() {
        ElasticCluster copy = copy(container("env: [{name: " + ROLES + ", value: all}, {name: a.b, value: c}]"), "");

        assertThat(settings(copy)).containsEntry("a.b", "c").doesNotContainKey(ROLES);
    }

    @Test
    void networkPolicyIsNeverDisabled() {
        assertThat(copy("networkPolicy: {disabled: true}", "")
                        .getSpec()
                        .networkPolicy()
                        .disabled())
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Required", "Optional"})
    void clientsNeedACertificateOfItsOwnAuthority(ClientAuthentication mode) {
        ElasticClusterSpec spec = copy(
                        "http: {service: {type: LoadBalancer}, tls: {clientAuthentication: " + mode
                                + ", secretName: own, clientCAs: [{secretName: apps}], trustSecrets: [trust]}}",
                        "service: {type: NodePort}")
                .getSpec();
        assertThat(spec.http().tls().clientAuthentication()).isEqualTo(mode);
        assertThat(Serialization.asJson(spec)).doesNotContain("LoadBalancer", "NodePort", "own\"", "apps", "trust\"");
    }

    @Test
    void plainHttpIsNotCopied() {
        assertThat(copy("http: {tls: {disabled: true}}", "")
                        .getSpec()
                        .http()
                        .tls()
                        .enabled())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "xpack.security.authc.anonymous.roles: viewer",
                "xpack: {security: {authc: {anonymous: {roles: [viewer], username: all}}}}",
                "xpack.security: {authc.anonymous: {roles.0: viewer}}",
                "force.xpack.security.authc.anonymous.roles: viewer"
            })
    void anonymousAccessInConfigIsLeftOut(String setting) {
        String config = "config: {path.repo: /backups, " + setting + "}";
        assertThat(settings(copy(config, ""))).containsOnlyKeys("path.repo");
        assertThat(settings(copy("", config))).containsOnlyKeys("path.repo");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{name: xpack.security.authc.anonymous.roles, value: viewer}",
                "{name: ES_SETTING_XPACK_SECURITY_AUTHC_ANONYMOUS_ROLES, valueFrom: {secretKeyRef: {name: s, key: k}}}"
            })
    void anonymousAccessInAVariableIsLeftOut(String variable) {
        assertThat(settings(copy("", container("env: [{name: path.repo, value: /backups}, " + variable + "]"))))
                .containsOnlyKeys("path.repo");
    }

    @ParameterizedTest
    @CsvSource({"9.5.3, []", "8.3.0, []", "8.2.3, ''", "8.1.0, ''", "7.17.29, ''"})
    void anonymousAccessThatEnvFromMayBringIsOverridden(String version, String none) {
        ElasticCluster copy = copy(version, "", container("envFrom: [{configMapRef: {name: settings}}]"));
        assertThat(UserSettings.of(copy, pool(copy)).entries())
                .hasSize(2)
                .allMatch(entry -> entry.name().equals(ROLES) && entry.text().equals(none));
        assertThat(pool(copy).podTemplate().toString()).contains("configMapRef");
    }

    /** A node does not start if its keystore has an entry for a realm without settings. */
    @Test
    void realmsKeepTheirSettingsAndAreDisabled() {
        ElasticCluster copy = copy(
                "config: {xpack.security.authc.realms: {ldap.corp: {order: 1, enabled: true}, native.n.order: 0,"
                        + " file.default_file.order: -100}}",
                "config: {" + REALMS + "pki.certs.order: 2}, "
                        + container("env: [{name: " + REALMS + "jwt.sso.order, value: '3'}, {name: " + REALMS
                                + "jwt.sso.enabled, value: 'true'}]"));
        assertThat(settings(copy))
                .containsEntry(REALMS + "ldap.corp.order", "1")
                .containsEntry(REALMS + "ldap.corp.enabled", "false")
                .containsEntry(REALMS + "pki.certs.enabled", "false")
                .containsEntry(REALMS + "jwt.sso.enabled", "false")
                .doesNotContainKeys(REALMS + "native.n.enabled", REALMS + "file.default_file.enabled");
    }

    @Test
    void probesThatMayNeedALoginAreLeftOut() {
        ElasticCluster copy = copy(
                "",
                container("livenessProbe: {httpGet: {path: /_cluster/health, port: 9200}},"
                        + " startupProbe: {exec: {command: [curl]}}, readinessProbe: {timeoutSeconds: 60}"));
        assertThat(pool(copy).podTemplate().toString())
                .contains("timeoutSeconds=60")
                .doesNotContain("livenessProbe", "startupProbe");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            args: [eswrapper, -Expack.security.authc.anonymous.roles=viewer]                | true
            command: [sh, -c, 'elasticsearch -E xpack.security.authc.anonymous.roles=$ROLE'] | true
            args: [eswrapper, -Expack.security.authc.realms.ldap.corp.enabled=true]          | true
            args: [eswrapper, -Epath.repo=/backups]                                          | false
            """)
    void loginOnTheCommandLinePreventsTheDrill(String fields, boolean isPrevented) {
        copy("", container(fields));
        assertThat(TemporaryCluster.obstacle(scene.view()).filter(why -> why.contains("Move it to config")))
                .matches(why -> why.isPresent() == isPrevented);
    }
}
