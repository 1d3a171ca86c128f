package dev.shardwright.base.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.target.BaseUrl;
import dev.shardwright.base.kubernetes.Message;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialsRuleTest {
    private static final BaseUrl ADDRESS = BaseUrl.of("https://es.example.org:9200");

    private static Secret secret(String addresses) {
        return new SecretBuilder()
                .withNewMetadata()
                .withName("login")
                .withNamespace("ns")
                .endMetadata()
                .addToData("url", Base64.getEncoder().encodeToString(addresses.getBytes(StandardCharsets.UTF_8)))
                .build();
    }

    @ParameterizedTest(name = "{0} for {1}: {2}")
    @CsvSource(
            delimiter = '|',
            value = {
                "https://es.example.org              | https://es.example.org:443       | true",
                "https://ES.example.org/             | HTTPS://es.Example.org/prefix    | true",
                "https://a ; ; https://es:9200 ;       | https://es:9200                  | true",
                "http://es:9200                      | http://es:9200                   | true",
                "http://es                           | http://es:80                     | true",
                "https://[::1]:9200                  | https://[::1]:9200               | true",
                "https://es:9200                     | http://es:9200                   | false",
                "http://es:9200                      | https://es:9200                  | false",
                "https://es:9200                     | https://es:9201                  | false",
                "https://es                          | https://es:9200                  | false",
                "https://es.example.org              | https://es.example.org.          | false",
                "https://es.example.org              | https://es.example.org.evil.test | false",
                "https://es.example.org              | https://evil-es.example.org      | false",
                "https://*.example.org               | https://es.example.org           | false",
                "https://me:secret@es.example.org    | https://es.example.org           | false",
                "https://es.example.org?x            | https://es.example.org           | false",
                "https://127.0.0.1                   | https://[::ffff:127.0.0.1]       | false",
                "es.example.org                      | https://es.example.org           | false",
                "' '                                 | https://es.example.org           | false",
            })
    void onlyTheSameSchemeHostAndPort(String addresses, String url, boolean allowed) {
        assertThat(CredentialsRule.refusal(secret(addresses.replace(";", "\n")), BaseUrl.of(url))
                        .isEmpty())
                .isEqualTo(allowed);
    }

    @Test
    void secretWithoutAddressIsRefusedWithTheCommandThatAddsIt() {
        Secret old = new SecretBuilder(secret("")).withData(null).build();
        assertThat(CredentialsRule.refusal(old, ADDRESS).map(Message::text))
                .get()
                .asString()
                .endsWith("""
                kubectl patch secret login --type merge -p '{"stringData":{"url":"https://es.example.org:9200"}}' -n ns""");
    }

    @Test
    void secretOfTheOperatorIsRefusedEvenWithAMatchingAddress() {
        Secret allowed = secret("https://es.example.org:9200");
        assertThat(CredentialsRule.refusal(allowed, ADDRESS)).isEmpty();
        for (Secret made : List.of(
                new SecretBuilder(allowed)
                        .editMetadata()
                        .withLabels(Map.of("app.kubernetes.io/managed-by", "shardwright"))
                        .endMetadata()
                        .build(),
                new SecretBuilder(allowed)
                        .editMetadata()
                        .withLabels(Map.of("shardwright.dev/cluster", "es"))
                        .endMetadata()
                        .build(),
                new SecretBuilder(allowed)
                        .editMetadata()
                        .withAnnotations(Map.of("shardwright.dev/applied-hash", "1"))
                        .endMetadata()
                        .build(),
                new SecretBuilder(allowed)
                        .editMetadata()
                        .withOwnerReferences(new OwnerReferenceBuilder()
                                .withApiVersion("shardwright.dev/v1alpha1")
                                .withKind("ElasticCluster")
                                .build())
                        .endMetadata()
                        .build())) {
            assertThat(CredentialsRule.refusal(made, ADDRESS).map(Message::text))
                    .get()
                    .asString()
                    .contains("the operator created Secret login");
        }
    }
}
