package dev.shardwright.apiserver.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.certificates.CompanyAuthority;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator follows the ConfigMaps and Secrets with certificate authorities. */
class TrustApiServerTest extends OperatorTest {
    private static final Instant END = Instant.parse("2099-01-01T00:00:00Z");
    private static final CompanyAuthority ONE = CompanyAuthority.root("one", "EC", END);
    private static final CompanyAuthority TWO = CompanyAuthority.root("two", "EC", END);

    @Test
    void changedSourcesReachTheNodesWithoutNewPods() {
        create("es", Fixtures.SPEC + """
                transport: {trustedCAs: [{configMapName: others}]}
                http: {tls: {clientAuthentication: Required, clientCAs: [{secretName: clients}]}}
                """);
        patiently().untilAsserted(() -> assertThat(
                        condition("es", "CredentialsValid").getMessage())
                .contains("spec.transport.trustedCAs[0]: there is no ConfigMap others")
                .contains("spec.http.tls.clientCAs[0]: there is no Secret clients"));
        settle();
        long generation = statefulSet("es-data").getMetadata().getGeneration();

        client.resource(others(ONE)).create();
        patiently().untilAsserted(() -> assertThat(text("es-transport-certs", "ca.crt"))
                .endsWith(ONE.certificate()));
        secret("clients", Map.of("ca.crt", ONE.certificate()));
        patiently().untilAsserted(() -> assertThat(text("es-client-certificate", "client-ca.crt"))
                .endsWith(ONE.certificate()));
        client.resource(others(TWO)).update();
        patiently().untilAsserted(() -> assertThat(text("es-transport-certs", "ca.crt"))
                .isEqualTo(text("es-transport-authority", "ca.crt") + TWO.certificate()));
        client.resource(others(TWO)).delete();
        patiently().untilAsserted(() -> assertThat(
                        condition("es", "CredentialsValid").getMessage())
                .contains("Nodes keep trusting"));

        settle();
        long mark = server.auditLog().mark();
        touch(live("es"), 1);
        catchUp();
        assertThat(writes(mark)).isEmpty();
        assertThat(text("es-transport-certs", "ca.crt")).endsWith(TWO.certificate());
        assertThat(statefulSet("es-data").getMetadata().getGeneration()).isEqualTo(generation);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void newClusterWaitsForItsAuthority() {
        create("es", Fixtures.SPEC + "certificates: {authoritySecretName: company}");
        patiently().untilAsserted(() -> assertThat(condition("es", "Stalled").getReason())
                .isEqualTo("SecretMissing"));
        assertThat(statefulSet("es-data")).isNull();

        secret("company", ONE.secret(ONE));
        patiently().untilAsserted(() -> assertThat(statefulSet("es-data")).isNotNull());
        assertThat(text("es-transport-certs", "ca.crt")).isEqualTo(ONE.certificate());
    }

    @Tag(SuiteShare.FULL)
    @Test
    void clientCertificatesNeedTls() {
        for (String field : new String[] {"clientAuthentication: Optional", "clientCAs: [{secretName: a}]"}) {
            assertThatThrownBy(() -> create("es", Fixtures.SPEC + "http: {tls: {disabled: true, " + field + "}}"))
                    .hasMessageContaining("clientAuthentication and clientCAs need TLS");
        }
        create("es", Fixtures.SPEC + "http: {tls: {disabled: true, clientAuthentication: None}}");
    }

    private ConfigMap others(CompanyAuthority authority) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName("others")
                .endMetadata()
                .withData(Map.of("ca.crt", authority.certificate()))
                .build();
    }

    private String text(String secret, String key) {
        return SecretData.text(Optional.ofNullable(secret(secret)), key).orElse("");
    }
}
