package dev.shardwright.kibana.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.kubernetes.ElasticVersion;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsRuleTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "server.port | 8.19.21 | `server.port` is set by the operator",
                "server.ssl.keystore.path | 8.19.21 | use http.tls.secretName",
                "elasticsearch.hosts | 7.17.29 | use clusterRef or external",
                "xpack.security.encryptionKey | 9.5.0 | use encryptionKeysSecretName",
                "logging.dest | 8.0.0 | Kibana 8.0.0 does not have the setting `logging.dest` any more",
                "logging.events.log | 9.5.0 | use logging.appenders",
                "kibana.index | 8.19.21 | any more"
            })
    void refusesWithAHelpfulMessage(String setting, String version, String message) {
        assertThat(SettingsRule.problem("spec.config", List.of("a.b", setting), ElasticVersion.parse(version)))
                .hasValueSatisfying(flaw ->
                        assertThat(flaw.message()).startsWith("spec.config: ").contains(message));
    }

    @ParameterizedTest
    @CsvSource({
        "logging.dest, 7.17.29",
        "logging.root.level, 8.19.21",
        "server.ssl.supportedProtocols, 9.5.0",
        "server.portal, 9.5.0",
        "xpack.encryptedSavedObjects.keyRotation.decryptionOnlyKeys, 9.5.0"
    })
    void allowsTheRest(String setting, String version) {
        assertThat(SettingsRule.problem("spec.config", List.of(setting), ElasticVersion.parse(version)))
                .isEmpty();
    }

    @Test
    void variableOfTheImageDoesNotOverrideASetting() {
        Map<String, Object> template = Map.of(
                "spec",
                Map.of(
                        "containers",
                        List.of(Map.of(
                                "name",
                                "kibana",
                                "env",
                                List.of(Map.of("name", "ELASTICSEARCH_HOSTS", "value", "http://elsewhere:9200"))))));
        assertThat(PodTemplateRule.problem(template)).hasValueSatisfying(flaw -> assertThat(flaw.message())
                .contains("ELASTICSEARCH_HOSTS overrides `elasticsearch.hosts`", "Remove it"));
    }

    @Test
    void malformedTemplateAndOwnLabelsAreRefused() {
        assertThat(PodTemplateRule.problem(Map.of("spec", "no object"))).isPresent();
        assertThat(PodTemplateRule.problem(Map.of("metadata", Map.of("labels", Map.of("shardwright.dev/kibana", "x")))))
                .hasValueSatisfying(flaw -> assertThat(flaw.message()).contains("`shardwright.dev/kibana`"));
        assertThat(PodTemplateRule.problem(Map.of("metadata", Map.of("labels", Map.of("team", "x")))))
                .isEmpty();
    }
}
