package dev.shardwright.cli.convert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cli.convert.text.Documents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user's Secret with the transport certificate becomes spec.transport.tls.secretName. */
class TransportSecretTest {
    private static final String SSL = "xpack.security.transport.ssl.";

    @ParameterizedTest
    @CsvSource({
        "mine/tls.key, mine/ca.crt, nodes",
        "mine/node.key, mine/ca.crt, ''",
        "mine/tls.key, other/ca.crt, ''",
        "mine/tls.key, 'mine/ca.crt, other/ca.crt', ''"
    })
    void eckWithItsOwnCertificatesTurnedOff(String key, String authorities, String expected) {
        Conversion conversion = convert("""
                apiVersion: elasticsearch.k8s.elastic.co/v1
                kind: Elasticsearch
                metadata: {name: a}
                spec:
                  version: 8.19.0
                  transport: {tls: {selfSignedCertificates: {disabled: true}}}
                  nodeSets:
                  - name: all
                    count: 3
                    config:
                      xpack.security.transport.ssl: {certificate: mine/tls.crt, key: %s, certificate_authorities: [%s]}
                    podTemplate:
                      spec:
                        containers:
                        - name: elasticsearch
                          volumeMounts:
                          - {name: mine, mountPath: /usr/share/elasticsearch/config/mine}
                          - {name: other, mountPath: /usr/share/elasticsearch/config/other}
                        volumes: [{name: mine, secret: {secretName: nodes}}, {name: other, secret: {secretName: other}}]
                """.formatted(key, authorities));

        assertThat(secret(conversion)).isEqualTo(expected);
        assertThat(conversion.warnings().isEmpty())
                .as(conversion.warnings().toString())
                .isEqualTo(!expected.isEmpty());
    }

    @Test
    void elasticsChartUnlessItHasGeneratedTheSecret() throws IOException {
        String variable = "            - {name: ELASTIC_PASSWORD";
        String chart = sample("elastic-chart.yaml")
                .replace(
                        variable,
                        variable("certificate", "tls.crt")
                                + variable("key", "tls.key")
                                + variable("certificate_authorities", "ca.crt")
                                + variable);
        assertThat(secret(convert(chart))).isEmpty();
        assertThat(secret(convert(chart.replace("logs-master-certs", "nodes")))).isEqualTo("nodes");
    }

    @Test
    void bitnamiUnlessItHasGeneratedTheSecret() throws IOException {
        String chart = sample("bitnami.yaml");
        assertThat(secret(convert(chart))).isEmpty();
        assertThat(secret(convert(chart.replace("wiki-elasticsearch-master-crt", "nodes"))))
                .isEqualTo("nodes");
    }

    private static String variable(String setting, String file) {
        return "            - {name: " + SSL + setting + ", value: certs/" + file + "}\n";
    }

    private static String sample(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/convert", name));
    }

    private static Conversion convert(String yaml) {
        return Converter.convert(Documents.parse(yaml).list());
    }

    private static String secret(Conversion conversion) {
        return conversion
                .resources()
                .getFirst()
                .at("/spec/transport/tls/secretName")
                .asText();
    }
}
