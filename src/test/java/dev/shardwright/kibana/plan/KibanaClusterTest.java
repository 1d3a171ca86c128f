package dev.shardwright.kibana.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.LeafRequest;
import dev.shardwright.base.connection.ExternalCluster;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.kibana.plan.rules.KibanaLogin;
import dev.shardwright.kibana.resources.Connection;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KibanaClusterTest {
    private static final String EXTERNAL =
            "external: {url: 'https://search.example.org:9200', credentialsSecretName: login}";

    @Test
    void connectsToTheServiceAndVerifiesItsName() {
        assertThat(KibanaCluster.connection(kibana("clusterRef: {name: es}"), target(Optional.empty()), false))
                .isEqualTo(new Connection("https://es-http.ns.svc:9200", List.of("ca"), true, Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a.example.org es-http.ns.svc | es-http.ns.svc",
                "*.ns.svc | es-http.ns.svc",
                "search.example.org | search.example.org",
                "*.example.org | es-http.example.org",
                "localhost 127.0.0.1 search.example.org | search.example.org",
                "search | search",
                "10.0.0.7 |"
            })
    void ownCertificateOfTheClusterMustHaveOneOfItsNames(String names, String checked) {
        String own = certificate(names);
        assertThat(KibanaCluster.connection(kibana("clusterRef: {name: es}"), target(Optional.of(own)), true))
                .isEqualTo(new Connection(
                        "https://es-http.ns.svc:9200",
                        List.of("ca", own),
                        false,
                        Optional.ofNullable(checked),
                        Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource({"search.example.org,", "es-http.ns.svc,es-http.ns.svc"})
    void whileTheOperatorsCertificateReplacesItOnlyANameOfBothIsChecked(String name, String checked) {
        Target target = target(Optional.of(certificate(name)));
        assertThat(KibanaCluster.connection(kibana("clusterRef: {name: es}"), target, false)
                        .ownName())
                .isEqualTo(Optional.ofNullable(checked));
    }

    private static String certificate(String names) {
        Instant now = Instant.parse("2026-11-01T12:00:00Z");
        return CertificateAuthority.create("company", now, Duration.ofDays(30))
                .issue(LeafRequest.of("our search", List.of(names.split(" ", -1))), now, Duration.ofDays(1))
                .certificatePem();
    }

    @Test
    void passwordOfAnExternalClusterIsSentOnlyToTheUrlInItsSecret() {
        assertThat(external("kb", "https://search.example.org:9200").login()).contains(new KibanaLogin("kb", "secret"));
        KibanaCluster refused = external("kb", "https://elsewhere.example.org");
        assertThat(refused.login()).isEmpty();
        assertThat(refused.target()).isEmpty();
        assertThat(refused.problem().map(ResourceFinding::reason)).contains(KibanaReason.SecretMissing);
    }

    @Test
    void userThatKibanaRejectsIsReportedAsAProblem() {
        assertThat(external("elastic", "https://search.example.org:9200").problem())
                .hasValueSatisfying(
                        why -> assertThat(why.message()).contains("use a user with the role kibana_system"));
    }

    private static KibanaCluster external(String user, String url) {
        Secret login = Serialization.unmarshal(
                "metadata: {name: login, namespace: ns}\ndata: {username: " + base64(user) + ", password: "
                        + base64("secret") + ", url: " + base64(url) + "}",
                Secret.class);
        return KibanaCluster.of(
                kibana(EXTERNAL),
                ExternalCluster.find(kibana(EXTERNAL).getSpec().external(), Map.of("login", Optional.of(login))));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Target target(Optional<String> pinned) {
        return new Target(List.of(), true, "shardwright-operator", "p", List.of("ca"), pinned);
    }

    private static Kibana kibana(String spec) {
        return Serialization.unmarshal("metadata: {name: kb, namespace: ns}\nspec: {" + spec + "}", Kibana.class);
    }
}
